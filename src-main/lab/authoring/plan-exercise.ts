/** Plans an exercise draft from a recorded run, or from a scenario by simulating it first. */
import path from 'node:path';
import { parse } from 'yaml';
import { DraftError, type Draft } from '../../exercises/draft/draft.ts';
import { planDraft } from '../../exercises/draft/plan-draft.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { generateScenarioFromRun } from '../../scenarios/generate-scenario.ts';
import { createRunHeader } from '../../scenarios/header.ts';
import { listProfileNames } from '../../scenarios/profile.ts';
import { recordSimulatedScenario } from '../../scenarios/run-simulated.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { withTraceQueries } from '../../trace/reader/open.ts';
import { readRecordedRun } from '../reruns/recorded-scenario.ts';

const MANY_RANGES = 'an exercise has one Raft group, and this cluster has many ranges.';

/** Rejects with {@link DraftError} if the run cannot become an exercise. */
export async function planExerciseFromRun(ask: TraceQueryFunction, title?: string): Promise<Draft> {
  const info = await ask('info', {});
  const obstacle = findObstacle(info);
  if (obstacle !== undefined) throw new DraftError(obstacle);
  const run = await readRecordedRun(ask, title);
  const scenario = parse(generateScenarioFromRun(run)) as {
    cluster: Draft['cluster'] & Record<string, unknown>;
  };
  const { system, awaitLeader: _, ...cluster } = scenario.cluster;
  return planDraft({
    title: run.info.title,
    cluster,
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
  });
}

function findObstacle(info: TraceInfo): string | undefined {
  if (!listProfileNames().includes(info.profile))
    return 'this run was imported or has no profile of this lab, so its cluster cannot be started again. Start a cluster and repeat the faults on it.';
  if (info.groups !== undefined) return MANY_RANGES;
  if (readSystem(info.system?.id).needsProgram === true)
    return 'an exercise cannot start your own program. Repeat the faults on the lab’s own nodes.';
  if (info.gaps > 0 || info.forgotten.length > 0 || info.isMissingEvents === true)
    return 'events are missing from this run’s trace. Record a shorter run.';
  return undefined;
}

/** Rejects with {@link DraftError} if the scenario cannot become an exercise. It leaves no run behind. */
export async function planExerciseFromScenario(scenario: Scenario, seed = 1): Promise<Draft> {
  const { title, cluster, engines, bug } = scenario;
  if (cluster.groups !== undefined) throw new DraftError(MANY_RANGES);
  const { system, profile, protocol, options } = resolveClusterSetup(scenario);
  if (!engines.includes('simulation') || system.abilities.simulation !== undefined)
    throw new DraftError('this scenario cannot be simulated. Run it, and make the exercise from the run.');
  const setup = { options, ...(bug && { bug }) };
  const header = createRunHeader({ ...setup, profile, protocol, seed, title, nodes: cluster.nodes });
  const { folder, remove } = createScratchFolder('draft');
  try {
    const traceFile = path.join(folder, 'run.qlab');
    const { performed } = await recordSimulatedScenario({ ...setup, scenario, header, folder, traceFile });
    if (performed.failure !== null) throw new DraftError(`the scenario stops early. ${performed.failure}`);
    return await withTraceQueries(traceFile, { foreign: false }, planExerciseFromRun);
  } finally {
    remove();
  }
}
