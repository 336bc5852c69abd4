/** Pretends that every change helps in every shipped scenario and stored log, and gives each printed setting to the planner. */
import { readPlanRequest } from '../../src-main/cli/experiments/plan-flags.ts';
import { modelInputs } from '../../src-main/cli/experiments/what-if-inputs.ts';
import type { WhatIfSettings } from '../../src-main/experiments/model/what-if.ts';
import { computePlan } from '../../src-main/experiments/plan/compute-plan.ts';
import { NoModelError, type IncidentModel } from '../../src-main/experiments/what-if/incident-model.ts';
import { listScenarioNames } from '../../src-main/scenarios/scenario.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../servers/causes/stored-runs.ts';
import { answer } from '../unit/experiments/what-if/known-trials.ts';
import { TIMER_CASES, writeTimerCase } from '../unit/experiments/what-if/timer-cases.ts';

const ALL_HELP = { 'pre-vote': 0, 'longer-timeout': 0, 'shorter-timeout': 0, 'more-members': 0 };

/** Returns the text that `plan` recommends for a cluster with these timers. */
async function askPlan(
  { system, delays }: IncidentModel,
  { nodes, electionTimeoutMs }: WhatIfSettings,
  timers: string,
): Promise<string | undefined> {
  const breaksMs = delays.breaksMs.map((ms) => ms ?? Infinity).filter((ms) => ms < electionTimeoutMs.max);
  const stallMs = Math.max(0, ...delays.stallsMs, ...breaksMs);
  const request = readPlanRequest({
    system: system!,
    zones: [`a=${nodes}`],
    rtt: [`${delays.roundTripMs}ms`],
    timers: [timers],
    trials: '1',
    fsync: [`${Math.max(delays.slowestSyncMs, 2)}ms`],
    ...(stallMs > 0 && { stall: `${stallMs}ms` }),
  });
  return (await computePlan(request, { threads: 1, trials: 1 }))?.recommendation.setting?.text;
}

/** @param expected The timers that must be printed, or null if none may be. */
async function checkInput(files: string[], expected?: string | null): Promise<boolean[]> {
  const { model: found } = await modelInputs(files, { format: 'auto' }, {});
  const model = {
    ...found,
    scenarios: found.scenarios.slice(0, 1),
    observed: null,
    isEndless: false,
    violatedRules: [],
  };
  const results = [await answer(model, ALL_HELP), ...(model.famous ? [await answer(model, {}, 'fix')] : [])];
  const outcomes: boolean[] = [];
  for (const { changes, settings } of results)
    for (const { name, flags } of changes) {
      const [text, heartbeat, timeout, multiplier] =
        /interval=(\d+).*timeout=(\d+)|multiplier = (\d+)/.exec(flags ?? '') ?? [];
      if (text === undefined) continue;
      const { min } = settings.electionTimeoutMs;
      const current = multiplier ? `${min / 1_000}` : `${settings.heartbeatMs}ms/${min}ms`;
      // An operator who asks the planner before or after the change must get the same setting.
      const holds =
        (expected === undefined || flags === expected) &&
        flags === (await askPlan(model, settings, current)) &&
        flags === (await askPlan(model, settings, multiplier ?? `${heartbeat}ms/${timeout}ms`));
      console.log(`${holds ? 'ok ' : 'NOT'} ${files[0]} ${name}: ${text}`);
      outcomes.push(holds);
    }
  if (!expected || outcomes.length > 0) return outcomes;
  console.log(`NOT ${files[0]}: ${expected} is not printed`);
  return [false];
}

export async function checkPlannerAgreement(folder: string): Promise<boolean> {
  const inputs = [
    ...readRuns(KEPT_RUNS).map(({ name, logs }) => writeLogs(`${folder}/${name}`, logs)),
    ...listScenarioNames().map((name) => [name]),
  ];
  const modelled: boolean[][] = [];
  for (const one of TIMER_CASES) modelled.push(await checkInput([writeTimerCase(folder, one)], one.flags));
  for (const files of inputs)
    try {
      modelled.push(await checkInput(files));
    } catch (error) {
      if (!(error instanceof NoModelError)) throw error;
    }
  const outcomes = modelled.flat();
  console.log(
    `${modelled.length} of ${TIMER_CASES.length + inputs.length} inputs have a model. The planner chooses ${outcomes.filter(Boolean).length} of ${outcomes.length} settings.`,
  );
  return outcomes.length > 0 && outcomes.every(Boolean);
}
