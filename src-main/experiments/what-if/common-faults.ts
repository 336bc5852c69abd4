/** Finds the faults that all members had at once, which added members get too, and which need no particular member. */
import type { NodeId } from '../../consensus/replica.ts';
import { listNodesInFault } from '../../scenarios/language/faults.ts';
import { getFaultEffect, type AnyFault } from '../../trace/model/faults/effects.ts';
import type { StepFault } from './record-step-faults.ts';
import { mapSteps, omitActions, type DraftStep } from './scenario-draft.ts';

interface MemberFault extends StepFault {
  readonly node: NodeId;
  readonly fault: AnyFault;
  /** Its duration times its delay, if it has one. Only faults of the same type can be compared. */
  readonly severity: number;
}

export interface CommonFault {
  /** One for each member, the mildest first. */
  readonly all: readonly MemberFault[];
  /** That of the median member, because copies of it favour no size, or that of a member that was hardly affected. */
  readonly typical: MemberFault;
}

/** A fault below this share of the median severity is a different event. */
const MILD_SHARE = 0.1;
/** Estimates are only compared with each other, so any timers will do. */
const UNIT_TIMERS = { heartbeatNs: 1, minNs: 1, maxNs: 1 };

export function findCommonFaults(faults: readonly StepFault[], nodes: readonly NodeId[]): CommonFault[] {
  const common: CommonFault[] = [];
  const members = faults.flatMap(toMemberFault).filter(({ node }) => nodes.includes(node));
  for (const alike of Map.groupBy(members, ({ fault: { type } }) =>
    type === 'stop' ? 'kill' : type,
  ).values()) {
    let active: MemberFault[] = [];
    for (const fault of alike) {
      active = [
        ...active.filter(({ node, order }) => node !== fault.node && order[1] > fault.order[0]),
        fault,
      ];
      if (active.length < Math.max(nodes.length, 2)) continue;
      const all = active.splice(0).sort((a, b) => a.severity - b.severity || a.node.localeCompare(b.node));
      const [mildest = fault, middle = fault] = [all[0], all[Math.floor(all.length / 2)]];
      common.push({ all, typical: mildest.severity < MILD_SHARE * middle.severity ? mildest : middle });
    }
  }
  return common;
}

function toMemberFault(recorded: StepFault): MemberFault[] {
  const { draft, targets, durationMs } = recorded;
  // These targets already include added members.
  if (!('fault' in draft) || hasTarget(recorded, 'followers') || hasTarget(recorded, 'random')) return [];
  const { delayNs, estimate } = getFaultEffect(draft.fault);
  const severity = durationMs * (delayNs(0) ?? estimate?.(UNIT_TIMERS, 0).usualNs ?? 1);
  return [{ ...recorded, node: targets[0] ?? '', fault: draft.fault, severity }];
}

function hasTarget({ draft }: StepFault, target: string): boolean {
  return listNodesInFault(draft).includes(target);
}

/** Adds the steps that start and end each of these faults on the added members. */
export function copyFaults(
  steps: readonly DraftStep[],
  common: readonly CommonFault[],
  added: readonly NodeId[],
): DraftStep[] {
  // The key drops repetitions, because a step inside `repeat` starts its fault several times.
  const additions = new Map<string, { at: number | undefined; step: DraftStep }>();
  for (const { all, typical } of common.filter(({ all }) => !all.some((one) => hasTarget(one, 'all')))) {
    // A role may select an added member, so then every member that is left gets the fault after the last step.
    const isByName = all.every((one) => hasTarget(one, one.node));
    const { startStep } = isByName ? typical : all.reduce((a, b) => (a.order[0] > b.order[0] ? a : b));
    const duration = typical.forMs !== undefined && { for: `${typical.forMs}ms` };
    for (const node of isByName ? added : [...all.map((one) => one.node), ...added]) {
      const as = `step-${startStep + 1}-on-${node}`;
      additions.set(as, { at: startStep, step: { fault: { ...typical.fault, node }, ...duration, as } });
      additions.set(`end of ${as}`, { at: typical.endStep, step: { heal: as } });
    }
  }
  const byStep = Map.groupBy(additions.values(), ({ at }) => at);
  return mapSteps(steps, (own, at) => [
    own,
    ...(byStep.get(at) ?? []).map(({ step }) => ({ ...step, refused: 'allowed' })),
  ]);
}

/** Removes the actions that start and end these faults on one member by its name. */
export function omitFaults(
  steps: readonly DraftStep[],
  common: readonly CommonFault[],
  node: NodeId,
): DraftStep[] {
  const own = common.flatMap(({ all }) => all).filter((one) => hasTarget(one, node));
  return omitActions(steps, 'This step was for a removed member', (step, at) =>
    own.some(({ startStep }) => startStep === at || (step.restart ?? step.resume) === node),
  );
}
