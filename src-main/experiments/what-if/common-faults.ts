/** Finds the faults that all members had at once, which added members get too, and which need no particular member. */
import type { NodeId } from '../../consensus/replica.ts';
import { listNodesInFault } from '../../scenarios/language/faults.ts';
import { getFaultEffect, haltsNode, takesNodeDown, type AnyFault } from '../../trace/model/faults/effects.ts';
import { listLinksBetween } from '../../trace/model/faults/links.ts';
import type { StepFault } from './record-step-faults.ts';
import { mapSteps, omitActions, type DraftStep } from './scenario-draft.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** A fault of one member is on its node, or on all its links in one direction or in both. */
const SCOPES = ['node', 'from', 'to', 'both'] as const;
type Scope = (typeof SCOPES)[number];

interface MemberFault extends StepFault {
  readonly node: NodeId;
  readonly fault: AnyFault;
  readonly scope: Scope;
  /** Its duration times its delay, if it has one. Only faults of the same type can be compared. */
  readonly severity: number;
}

export interface CommonFault {
  /** One for each member that was not down already, the mildest first. */
  readonly all: readonly MemberFault[];
  /** That of the median member, because copies of it favour no size, or that of a member that was hardly affected. */
  readonly typical: MemberFault;
}

/** A fault below this share of the median severity is a different event. */
const MILD_SHARE = 0.1;
/** Estimates are only compared with each other, so any timers will do. */
const UNIT_TIMERS = { heartbeatNs: 1, minNs: 1, maxNs: 1 };

/** @param among The members that must all have the fault. */
export function findCommonFaults(
  faults: readonly StepFault[],
  nodes: readonly NodeId[],
  among: readonly NodeId[] = nodes,
): CommonFault[] {
  const common: CommonFault[] = [];
  const members = faults
    .flatMap((one) => toMemberFault(one, nodes))
    .filter(({ node }) => among.includes(node));
  const getKind = ({ fault: { type }, scope }: MemberFault): string =>
    `${type === 'stop' ? 'kill' : type} ${scope}`;
  for (const alike of Map.groupBy(members, getKind).values()) {
    const down = members.filter((one) => takesNodeDown(one.fault) && !alike.includes(one));
    let active: MemberFault[] = [];
    for (const fault of alike) {
      const overlaps = ({ order: [start, end] }: MemberFault): boolean =>
        start < fault.order[0] && fault.order[0] < end;
      active = [...active.filter((one) => one.node !== fault.node && overlaps(one)), fault];
      // The target `all` skips the nodes that are down.
      const covered = new Set(
        [...active, ...(fault.scope === 'node' ? down.filter(overlaps) : [])].map(({ node }) => node),
      );
      if (covered.size < among.length || active.length < Math.max(getQuorumSize(among.length, MAJORITY), 2))
        continue;
      const all = active.splice(0).sort((a, b) => a.severity - b.severity || a.node.localeCompare(b.node));
      const [mildest = fault, middle = fault] = [all[0], all[Math.floor(all.length / 2)]];
      common.push({ all, typical: mildest.severity < MILD_SHARE * middle.severity ? mildest : middle });
    }
  }
  return common;
}

/** Finds the faults that hit all members of a zone, but not the whole cluster. A role is in another zone in each run. */
export function findZoneFaults(
  faults: readonly StepFault[],
  nodes: readonly NodeId[],
  zone: readonly NodeId[],
): CommonFault[] {
  const everywhere = findCommonFaults(faults, nodes).flatMap(({ all }) => all.map(({ order }) => order));
  return findCommonFaults(faults, nodes, zone).filter(({ all }) =>
    all.every((one) => hasTarget(one, one.node) && !everywhere.includes(one.order)),
  );
}

function toMemberFault(recorded: StepFault, nodes: readonly NodeId[]): MemberFault[] {
  const { draft, targets, durationMs } = recorded;
  // These steps already include added members.
  if (draft.kind === 'regions' || hasTarget(recorded, 'followers') || hasTarget(recorded, 'random'))
    return [];
  const fault = 'fault' in draft ? draft.fault : { type: 'partition' };
  const { delayNs, estimate } = getFaultEffect(fault);
  const severity = durationMs * (delayNs(0) ?? estimate?.(UNIT_TIMERS, 0).usualNs ?? 1);
  const owner = SCOPES.flatMap((scope) => nodes.map((node) => ({ scope, node }))).find(
    ({ scope, node }) => listTargets(scope, node, nodes).sort().join() === targets.toSorted().join(),
  );
  return owner ? [{ ...recorded, ...owner, fault, severity }] : [];
}

function listTargets(scope: Scope, node: NodeId, nodes: readonly NodeId[]): string[] {
  const [from, to] = [listLinksBetween([node], nodes), listLinksBetween(nodes, [node])];
  return { node: [node], from, to, both: [...from, ...to] }[scope];
}

function hasTarget({ draft }: StepFault, target: string): boolean {
  return listNodesInFault(draft).includes(target);
}

/** Adds the steps that start and end each of these faults on its added members. `nodes` includes them. */
export function copyFaults(
  steps: readonly DraftStep[],
  common: readonly (CommonFault & { readonly added: readonly NodeId[] })[],
  nodes: readonly NodeId[],
): DraftStep[] {
  // The key drops repetitions, because a step inside `repeat` starts its fault several times.
  const additions = new Map<string, { at: number | undefined; step: DraftStep }>();
  for (const { all, typical, added } of common) {
    const { fault, scope, endStep } = typical;
    if (all.some((one) => hasTarget(one, 'all'))) {
      // The added members get this fault anyway, but the step that ends it may name only one node.
      const [field, status] = takesNodeDown(fault)
        ? (['restart', 'down'] as const)
        : (['resume', 'paused'] as const);
      for (const node of haltsNode(fault) ? added : [])
        additions.set(`${field} ${node} ${endStep}`, {
          at: endStep,
          step: { if: `${node} is ${status}`, [field]: node },
        });
      continue;
    }
    // A role may select an added member, so then every member that is left gets the fault after the last step.
    const isByName = all.every((one) => hasTarget(one, one.node));
    const { startStep } = isByName ? typical : all.reduce((a, b) => (a.order[0] > b.order[0] ? a : b));
    const duration = typical.forMs !== undefined && { for: `${typical.forMs}ms` };
    for (const node of isByName ? added : [...all.map((one) => one.node), ...added]) {
      const as = `step-${startStep + 1}-on-${node}`;
      const target = scope === 'node' ? { node } : { links: listTargets(scope, node, nodes) };
      additions.set(as, { at: startStep, step: { fault: { ...fault, ...target }, ...duration, as } });
      additions.set(`end of ${as}`, { at: endStep, step: { heal: as } });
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
  const own = common.flatMap(({ all }) => all).filter((one) => one.node === node && hasTarget(one, node));
  return omitActions(steps, 'This step was for a removed member', (step, at) =>
    own.some(({ startStep }) => startStep === at || (step.restart ?? step.resume) === node),
  );
}
