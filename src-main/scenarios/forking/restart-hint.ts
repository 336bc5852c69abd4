/** Finds out whether a scenario failed because of `advanceOnRestart`, which a profile can turn on unnoticed. */
import { isDeepStrictEqual } from 'node:util';
import { openDatabase } from '../../trace/sqlite.ts';
import type { ScenarioResult } from '../evaluate-scenario.ts';
import { canSimulate } from '../planning/engine-obstacle.ts';
import { evaluateSimulatedRun, withSimulatedTrace, type SimulatedRunOptions } from '../run-simulated.ts';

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
  const { cluster } = scenario;
  const isOn = 'advanceOnRestart' in options && options.advanceOnRestart;
  if (result.ok || !isOn || 'advanceOnRestart' in { ...cluster.options }) return false;
  const isOrdinaryFailure = !result.interrupted && result.violations === 0 && result.safety !== 'violated';
  const isSmall = cluster.groups === undefined && result.trace.events <= EVENTS_MAX;
  return (
    isOrdinaryFailure && canSimulate(scenario, header.system?.id) && isSmall && hasRestart(result.trace.file)
  );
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

function simulate(run: FailedRun, advanceOnRestart: boolean): Promise<ScenarioResult> {
  // A run that failed early may be long when it passes.
  const limit = new AbortController();
  let events = 0;
  const onEvent = (): void => {
    if (++events === EVENTS_MAX) limit.abort();
  };
  const options = { ...run.options, advanceOnRestart };
  const signal = AbortSignal.any([limit.signal, run.signal ?? []].flat());
  return withSimulatedTrace({ ...run, options, signal, onEvent }, evaluateSimulatedRun);
}

/** On real processes another node may win the early election, so that a different step fails. */
function failsAlike(simulated: ScenarioResult, result: ScenarioResult): boolean {
  if (result.failure !== null) return simulated.failure !== null;
  const listUnmet = ({ expectations }: ScenarioResult): string[] =>
    expectations.filter(({ met }) => !met).map(({ text }) => text);
  return !simulated.ok && isDeepStrictEqual(listUnmet(simulated), listUnmet(result));
}
