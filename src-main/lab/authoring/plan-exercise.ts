/** Plans an exercise draft from a recorded run, or from a scenario by simulating it first. */
import { parse } from 'yaml';
import { DraftError, type Draft } from '../../exercises/draft/draft.ts';
import { planDraft, type DraftSource } from '../../exercises/draft/plan-draft.ts';
import { findExerciseObstacle, MANY_RANGES } from '../../exercises/model/exercise-obstacle.ts';
import { generateScenarioFromRun } from '../../scenarios/generate-scenario.ts';
import { findEngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { listProfileNames } from '../../scenarios/profile.ts';
import { withSimulatedTrace } from '../../scenarios/run-simulated.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { withTraceQueries } from '../../trace/reader/open.ts';
import { readRecordedRun } from '../reruns/recorded-scenario.ts';

/** Rejects with {@link DraftError} if the run cannot become an exercise. */
export async function planExerciseFromRun(ask: TraceQueryFunction, title?: string): Promise<Draft> {
  return planDraft(await readDraftSource(ask, title));
}

export async function readDraftSource(ask: TraceQueryFunction, title?: string): Promise<DraftSource> {
  const info = await ask('info', {});
  const obstacle = findExerciseObstacle(info, listProfileNames());
  if (obstacle !== undefined) throw new DraftError(obstacle);
  const run = await readRecordedRun(ask, title);
  const scenario = parse(generateScenarioFromRun(run)) as {
    cluster: Draft['cluster'] & Record<string, unknown>;
  };
  const { system, awaitLeader: _, ...cluster } = scenario.cluster;
  return {
    title: run.info.title,
    cluster: info.givenLogs ? { ...cluster, nodes: info.givenLogs.logs.length } : cluster,
    timeoutMs: run.timeoutMs,
    protocol: info.protocol,
    durationNs: info.durationNs,
    events: run.events,
    stateAt: (atNs) => ask('stateAt', { atNs: Math.max(0, atNs) }),
    notes: [
      ...(system === undefined
        ? []
        : [`It uses the lab's own nodes, so students do not need ${String(system)}.`]),
      ...(run.bug === undefined ? [] : [`Its nodes do not have the planted bug ${run.bug}.`]),
    ],
  };
}

/** Rejects with {@link DraftError} if the scenario cannot become an exercise. It leaves no run behind. */
export async function planExerciseFromScenario(scenario: Scenario, seed = 1): Promise<Draft> {
  if (scenario.cluster.groups !== undefined) throw new DraftError(MANY_RANGES);
  const obstacle = findEngineObstacle(scenario, readSystem(scenario.cluster.system), 'simulation');
  if (obstacle !== undefined && obstacle !== 'bug')
    throw new DraftError('this scenario cannot be simulated. Run it, and make the exercise from the run.');
  // An exercise does not keep the bug, so the run can do without it. The header still names it, for the draft's note.
  const plan = planScenarioRun(scenario, { seed });
  if (obstacle === 'bug') delete plan.bug;
  return withSimulatedTrace(plan, ({ performed, traceFile }) => {
    if (performed.failure !== null) throw new DraftError(`the scenario stops early. ${performed.failure}`);
    return withTraceQueries(traceFile, { foreign: false }, planExerciseFromRun);
  });
}
