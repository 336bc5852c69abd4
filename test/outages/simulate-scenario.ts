/** Runs a generated scenario in the simulation, with or without a trace. */
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { resolveClusterSetup } from '../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../src-main/scenarios/header.ts';
import { recordSimulatedScenario } from '../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../src-main/trace/model/events.ts';
import { openTrace } from '../../src-main/trace/reader/open.ts';
import { ExchangeFolder } from '../unit/exchange/exchange-helpers.ts';

export function formatScenario(fields: object): string {
  return JSON.stringify({ format: 'quorum-lab/scenario', version: 1, title: 'Generated run', ...fields });
}

function plan(fields: object, seed: number) {
  const text = formatScenario(fields);
  const scenario = parseScenario('generated.yaml', text);
  const { protocol, profile, options } = resolveClusterSetup(scenario);
  const { title, cluster } = scenario;
  const header = createRunHeader({
    title,
    protocol,
    profile,
    options,
    seed,
    nodes: cluster.nodes,
    scenario: text,
  });
  return { scenario, header, protocol, options, seed, nodes: header.nodes };
}

/** Returns the events of the run or, with many groups, of range 0. */
export async function listEvents(fields: object, seed: number): Promise<TraceEvent[]> {
  const events: TraceEvent[] = [];
  await new VirtualTimeScenarioRun(plan(fields, seed), (event) => events.push(event)).perform();
  return events;
}

/** Returns what the lab says about the run. With many groups, the trace is that of range 0. */
export async function diagnoseScenario(fields: object, seed: number) {
  const files = new ExchangeFolder();
  try {
    const place = { folder: files.file('run'), traceFile: files.file('qlab'), group: 0 };
    const { performed } = await recordSimulatedScenario({ ...plan(fields, seed), ...place });
    if (performed.failure !== null) throw new Error(`Seed ${seed}: ${performed.failure}`);
    const trace = openTrace(place.traceFile);
    try {
      return {
        summary: await loadSummary(async (name, params) => trace.query(name, params), null),
        outages: trace.query('outages', {}).outages,
        faults: trace.query('faults', {}).faults,
        overview: trace.query('groups', {}),
      };
    } finally {
      trace.close();
    }
  } finally {
    files.remove();
  }
}
