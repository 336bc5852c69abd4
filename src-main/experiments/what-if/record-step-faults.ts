/** Finds out by one simulation which nodes and links each step really hits, and for how long. */
import type { NodeId } from '../../consensus/replica.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { listNodesInFault, type UnresolvedFault } from '../../scenarios/language/faults.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import { flattenSteps, getStepFault, type ScenarioStep } from '../../scenarios/language/step.ts';
import { VirtualTimeScenarioRun } from '../../scenarios/virtual-run.ts';
import { getAbilities } from '../../trace/model/coverage/abilities.ts';
import type { FaultId, TraceEvent } from '../../trace/model/events.ts';
import { haltsNode } from '../../trace/model/faults/effects.ts';
import { validateDraft, type ScenarioDraft } from './scenario-draft.ts';
import { getQuorumSize, type QuorumRule } from '../../trace/model/quorums.ts';

export interface StepFault {
  readonly draft: UnresolvedFault;
  readonly targets: readonly string[];
  readonly fromMs: number;
  readonly durationMs: number;
  /** The duration that the step asks for, if any. */
  readonly forMs: number | undefined;
  /** The order of its start and its end among those of all faults, which often have the same time. */
  readonly order: readonly [start: number, end: number];
  /** The positions of the steps that start and end the fault, as `mapSteps` counts them. */
  readonly startStep: number;
  readonly endStep: number | undefined;
}

/** The simulation records the effects of a step a few nanoseconds after it. */
const RECORDING_LAG_MS = 0.001;

/** Returns the faults of the steps in the order of their start. A planted bug is left out of the run. */
export async function recordStepFaults(draft: ScenarioDraft, signal?: AbortSignal): Promise<StepFault[]> {
  const scenario = validateDraft({ ...draft, bug: undefined });
  const steps = flattenSteps(scenario.steps).filter(({ repeat, parallel }) => !repeat && !parallel);
  const drafts = steps.map((step) => getStepFault(step)?.draft);
  for (const step of steps) Object.assign(step, toSimulatedAction(step), { refused: 'allowed' });
  const events: TraceEvent[] = [];
  const startSteps = new Map<FaultId, number>();
  const endings: { at: number; fromMs: number; toMs: number }[] = [];
  const run = new VirtualTimeScenarioRun(
    {
      ...resolveClusterSetup(scenario),
      ...(signal && { signal }),
      scenario,
      nodes: createInitialNodeIds(scenario.cluster.nodes),
      seed: 1,
      onFaults: (step, ids) => ids.forEach((id) => startSteps.set(id, steps.indexOf(step))),
      onStep: (step, fromMs, toMs) => {
        if (step.heal ?? step.restart ?? step.resume) endings.push({ at: steps.indexOf(step), fromMs, toMs });
      },
    },
    (event) => {
      if (event.kind === 'fault-started' || event.kind === 'fault-ended') events.push(event);
    },
  );
  await run.perform();
  return events.flatMap((event, start): StepFault[] => {
    if (event.kind !== 'fault-started') return [];
    const startStep = startSteps.get(event.fault) ?? -1;
    const end = events.findIndex((other) => other.kind === 'fault-ended' && other.fault === event.fault);
    const [fromMs, toMs] = [event.atNs / 1e6, (events[end]?.atNs ?? run.cluster.nowNs) / 1e6];
    const endStep = endings.find(
      (one) => end >= 0 && one.fromMs <= toMs && toMs <= one.toMs + RECORDING_LAG_MS,
    )?.at;
    const times = {
      fromMs,
      forMs: steps[startStep]?.for,
      durationMs: Math.round(toMs - fromMs),
      order: [start, end < 0 ? Infinity : end] as const,
    };
    return drafts[startStep]
      ? [{ draft: drafts[startStep], targets: event.targets, ...times, startStep, endStep }]
      : [];
  });
}

/** Each fault that needs a real disk takes its node down, so a kill replaces it. */
function toSimulatedAction(step: ScenarioStep): ScenarioStep {
  const { field = '', draft } = getStepFault(step) ?? {};
  if (!draft || !('fault' in draft) || !getAbilities({ engine: 'simulation' })[draft.fault.type]) return {};
  return { [field]: { kind: 'node', node: listNodesInFault(draft)[0], fault: { type: 'kill' } } };
}

/** Returns the time in which too few members ran for a commit quorum. No timer can shorten it. */
export function sumQuorumLossMs(
  faults: readonly StepFault[],
  nodes: readonly NodeId[],
  commit: QuorumRule,
): number {
  const halts = faults.filter(({ draft }) => 'fault' in draft && haltsNode(draft.fault));
  const times = halts
    .flatMap(({ fromMs, durationMs }) => [fromMs, fromMs + durationMs])
    .sort((a, b) => a - b);
  return times.reduce((sum, ms, at) => {
    const down = halts
      .filter(({ fromMs, durationMs }) => fromMs <= ms && ms < fromMs + durationMs)
      .flatMap(({ targets }) => targets);
    const running = nodes.filter((node) => !down.includes(node));
    return running.length < getQuorumSize(nodes.length, commit) ? sum + (times[at + 1] ?? ms) - ms : sum;
  }, 0);
}
