/** Finds out whether a scenario failed because of `advanceOnRestart`, which a profile can turn on unnoticed. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import type { ScenarioResult } from '../evaluate-scenario.ts';
import { runSimulatedScenario, type SimulatedRunOptions } from '../run-simulated.ts';

type FailedRun = Pick<SimulatedRunOptions, 'scenario' | 'header' | 'options' | 'bug' | 'forMs' | 'signal'>;

/** A larger run takes too long to repeat for a hint. */
const EVENTS_MAX = 100_000;

/** Returns a hint if a run failed with its profile's option on, and the simulation fails alike and passes without it. */
export async function findRestartHint(run: FailedRun, result: ScenarioResult): Promise<string | undefined> {
  try {
    if (!isWorthRepeating(run, result) || !(await simulate(run, false)).ok) return undefined;
    const simulated = result.engine === 'simulation' ? result : await simulate(run, true);
    if (!failsAlike(simulated, result)) return undefined;
  } catch {
    // An error in the search for a hint must not hide the verdict.
    return undefined;
  }
  return `This seed passes in the simulation without advanceOnRestart, which the profile ${run.header.profile} turns on: a restarted node skips most of its election timeout. To turn it off, add "advanceOnRestart: false" to the options of the scenario's cluster.`;
}

/** A safety violation gets no hint, because other timing would only hide it. */
function isWorthRepeating({ scenario, header, options }: FailedRun, result: ScenarioResult): boolean {
  const { cluster, engines } = scenario;
  const isOn = 'advanceOnRestart' in options && options.advanceOnRestart;
  if (result.ok || !isOn || 'advanceOnRestart' in { ...cluster.options }) return false;
  const isOrdinaryFailure = !result.interrupted && result.violations === 0 && result.safety !== 'violated';
  const canSimulate = header.system === undefined && engines.includes('simulation');
  const isSmall = cluster.groups === undefined && result.trace.events <= EVENTS_MAX;
  return isOrdinaryFailure && canSimulate && isSmall && hasRestart(result.trace.file);
}

function hasRestart(traceFile: string): boolean {
  const trace = openDatabase(traceFile, { readonly: true });
  try {
    const sql = 'SELECT 1 FROM event GROUP BY source HAVING max(incarnation) > min(incarnation)';
    return trace.prepare(sql).get() !== undefined;
  } finally {
    trace.close();
  }
}

async function simulate(run: FailedRun, advanceOnRestart: boolean): Promise<ScenarioResult> {
  const { folder, remove } = createScratchFolder('hint');
  // A run that failed early may be long when it passes.
  const limit = new AbortController();
  let events = 0;
  try {
    return await runSimulatedScenario({
      ...run,
      options: { ...run.options, advanceOnRestart },
      folder,
      traceFile: path.join(folder, 'run.qlab'),
      signal: AbortSignal.any([limit.signal, run.signal ?? []].flat()),
      onEvent: () => {
        if (++events === EVENTS_MAX) limit.abort();
      },
    });
  } finally {
    remove();
  }
}

/** On real processes another node may win the early election, so that a different step fails. */
function failsAlike(simulated: ScenarioResult, result: ScenarioResult): boolean {
  if (result.failure !== null) return simulated.failure !== null;
  const listUnmet = ({ expectations }: ScenarioResult): string[] =>
    expectations.filter(({ met }) => !met).map(({ text }) => text);
  return !simulated.ok && isDeepStrictEqual(listUnmet(simulated), listUnmet(result));
}
