/** Adds the tables of what each node holds at the end of a harmful run and of its harmless twin. */
import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import type { Harm, HarmRun } from '../../api/rule-answer.ts';
import { loadEndState } from '../../explain/end-state/load-end-state.ts';
import { planFromHeader } from '../../scenarios/forking/plan-from-header.ts';
import { recordSimulatedScenario } from '../../scenarios/run-simulated.ts';
import { writeSimulatedTrace } from '../../simulation/write-trace.ts';
import { withTraceQueries } from '../../trace/reader/open.ts';
import { planRunFile } from './plan-run-file.ts';

/** @param scratch Receives the traces, which the caller removes. */
export async function addEndStates(harm: Harm | null, scratch: string): Promise<Harm | null> {
  if (harm === null || harm.changed.steps.length === 0) return harm;
  const add = async (run: HarmRun): Promise<HarmRun> => {
    const atNs = (run.steps.at(-1) ?? harm.changed.steps.at(-1))?.endNs;
    const file = path.join(mkdtempSync(path.join(scratch, 'run-')), 'run.qlab');
    const { header, schedule } = planRunFile(run.file);
    if (schedule === undefined) await recordSimulatedScenario(planFromHeader({ header, file }, header.title));
    else await writeSimulatedTrace(schedule, file, header);
    const end = await withTraceQueries(file, { foreign: false }, (ask) => loadEndState(ask, atNs));
    return { ...run, end: { ...end, harm: run === harm.changed ? run.outcome : null, outcome: run.outcome } };
  };
  return { ...harm, changed: await add(harm.changed), standard: await add(harm.standard) };
}
