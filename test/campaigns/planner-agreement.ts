/** Pretends that every change helps in every shipped scenario and stored log, and gives each printed setting to the planner. */
import { readPlanRequest } from '../../src-main/cli/experiments/plan-flags.ts';
import { modelInputs } from '../../src-main/cli/experiments/what-if-inputs.ts';
import { resolveInputs } from '../../src-main/experiments/plan/inputs.ts';
import { studyLayout } from '../../src-main/experiments/plan/layout-rows.ts';
import { getTimeoutMs } from '../../src-main/experiments/plan/timers.ts';
import { NoModelError, type IncidentModel } from '../../src-main/experiments/what-if/incident-model.ts';
import { listScenarioNames } from '../../src-main/scenarios/scenario.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../servers/causes/stored-runs.ts';
import { answer } from '../unit/experiments/what-if/known-trials.ts';

const ALL_HELP = { 'pre-vote': 0, 'longer-timeout': 0, 'shorter-timeout': 0, 'more-members': 0 };

/** The planner accepts a setting if its row has no problem, and the planner would not raise it. */
function isAccepted({ system, delays }: IncidentModel, members: number, timers: string): boolean {
  const request = readPlanRequest({
    system: system!,
    zones: [`a=${members}`],
    rtt: [`${delays.roundTripMs}ms`],
    timers: [timers],
    trials: '1',
    ...(delays.slowestSyncMs > 0 && { fsync: [`${delays.slowestSyncMs}ms`] }),
    ...(delays.stallsMs.length > 0 && { stall: `${Math.max(...delays.stallsMs)}ms` }),
  });
  const { choice, createRows } = studyLayout(resolveInputs(request), request.zones, 1);
  const row = createRows(new Map()).find(({ isRequested }) => isRequested)!;
  return (
    row.problems.length === 0 &&
    choice !== undefined &&
    getTimeoutMs(choice.timers) <= getTimeoutMs(row.timers)
  );
}

async function checkInput(files: string[]): Promise<boolean[]> {
  const { model: found } = await modelInputs(files, { format: 'auto' }, {});
  const model = {
    ...found,
    scenarios: found.scenarios.slice(0, 1),
    observed: null,
    isEndless: false,
    violatedRules: [],
  };
  const results = [await answer(model, ALL_HELP), ...(model.famous ? [await answer(model, {}, 'fix')] : [])];
  return results.flatMap(({ changes, settings }) =>
    changes.flatMap(({ name, flags }) => {
      const [text, heartbeat, timeout, multiplier] =
        /interval=(\d+).*timeout=(\d+)|multiplier = (\d+)/.exec(flags ?? '') ?? [];
      if (text === undefined) return [];
      const holds = isAccepted(model, settings.nodes, multiplier ?? `${heartbeat}ms/${timeout}ms`);
      console.log(`${holds ? 'ok ' : 'NOT'} ${files[0]} ${name}: ${text}`);
      return holds;
    }),
  );
}

export async function checkPlannerAgreement(folder: string): Promise<boolean> {
  const inputs = [
    ...readRuns(KEPT_RUNS).map(({ name, logs }) => writeLogs(`${folder}/${name}`, logs)),
    ...listScenarioNames().map((name) => [name]),
  ];
  const modelled: boolean[][] = [];
  for (const files of inputs)
    try {
      modelled.push(await checkInput(files));
    } catch (error) {
      if (!(error instanceof NoModelError)) throw error;
    }
  const outcomes = modelled.flat();
  console.log(
    `${modelled.length} of ${inputs.length} inputs have a model. The planner accepts ${outcomes.filter(Boolean).length} of ${outcomes.length} settings.`,
  );
  return outcomes.length > 0 && outcomes.every(Boolean);
}
