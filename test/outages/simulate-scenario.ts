/** Runs a generated scenario in the simulation, with or without a trace. */
import type { TraceQueryFunction } from '../../src-main/api/index.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { planScenarioRun } from '../../src-main/scenarios/planning/plan-scenario-run.ts';
import { withSimulatedTrace } from '../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../src-main/trace/model/events.ts';
import { withTraceQueries } from '../../src-main/trace/reader/open.ts';

export function formatScenario(fields: object): string {
  return JSON.stringify({ format: 'quorum-lab/scenario', version: 1, title: 'Generated run', ...fields });
}

function plan(fields: object, seed: number) {
  const text = formatScenario(fields);
  const planned = planScenarioRun(parseScenario('generated.yaml', text), { text, seed });
  const { protocol, nodes } = planned.header;
  return { ...planned, protocol, nodes, seed, group: 0 };
}

/** Returns the events of the run or, with many groups, of range 0. */
export async function listEvents(fields: object, seed: number): Promise<TraceEvent[]> {
  const events: TraceEvent[] = [];
  await new VirtualTimeScenarioRun(plan(fields, seed), (event) => events.push(event)).perform();
  return events;
}

/** Records the run, and passes its trace to `use`. With many groups, the trace is that of range 0. */
export function queryScenario<T>(
  fields: object,
  seed: number,
  use: (ask: TraceQueryFunction, traceFile: string) => Promise<T>,
): Promise<T> {
  return withSimulatedTrace(plan(fields, seed), ({ performed, traceFile }) => {
    if (performed.failure !== null) throw new Error(`Seed ${seed}: ${performed.failure}`);
    return withTraceQueries(traceFile, { foreign: false }, (ask) => use(ask, traceFile));
  });
}

/** Returns what the lab says about the run. */
export function diagnoseScenario(fields: object, seed: number) {
  return queryScenario(fields, seed, async (ask) => ({
    summary: await loadSummary(ask, null),
    outages: (await ask('outages', {})).outages,
    faults: (await ask('faults', {})).faults,
    overview: await ask('groups', {}),
    operations: (await ask('totals', {})).operations,
  }));
}
