/** Bounds the starts and ends that the logs do not show, by the quorum and the outage that they do show. */
import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { ModelInputs } from '../../formats/model/reproduction.ts';
import { formatDuration } from '../../text/time-format.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import type { IncidentContext, PlannedFault } from './cause-faults.ts';
import type { Estimate, Notes } from './cluster-settings.ts';

export interface BoundedFault extends PlannedFault {
  readonly toNs: Nanoseconds;
  /**
   * `recovery`: it had ended when the cluster recovered. `lasting`: it continues in a working cluster.
   * `open`: it continues, and so does the outage, but the model ends both at `toNs`.
   */
  readonly end: 'logged' | 'recovery' | 'lasting' | 'open';
}

/** The members react to a lost or a returning member within this many of the longest election timeouts. */
const REACTION_TIMEOUTS = 1.5;
/** The model follows a fault without an end for at least this many of the longest election timeouts. */
const OPEN_FAULT_TIMEOUTS = 5;
/** How far each estimate is from the shortest possible fault to the longest. */
const SHARES: Readonly<Record<Estimate, number>> = { min: 0, value: 0.5, max: 1 };

export function boundFaults(
  planned: readonly PlannedFault[],
  size: number,
  context: IncidentContext,
  estimate: Estimate,
): BoundedFault[] {
  const { logs, incident, settings } = context;
  const timeoutNs = settings.electionTimeoutMs.max * 1e6;
  const share = SHARES[estimate];
  const endNs = incident.toNs ?? logs.run.info.durationNs;
  const settledNs = Math.max(...planned.map(({ fromNs }) => fromNs)) + OPEN_FAULT_TIMEOUTS * timeoutNs;
  const hasRecovered = incident.outage !== null && incident.toNs !== null;
  const needed = listNeededForQuorum(planned, size, context);
  return planned.map((fault) => {
    // A partition is planned from the longest timeout before its first sign, but the shortest may have expired.
    const lateNs = fault.type === 'isolate' && estimate === 'min' ? timeoutNs / 2 : 0;
    const fromNs = fault.fromNs + lateNs - share * (fault.fromNs - findEarliestNs(fault, planned, context));
    const endAt = (end: BoundedFault['end'], toNs: number): BoundedFault => ({
      ...fault,
      fromNs,
      toNs: Math.max(toNs, fault.fromNs),
      end,
    });
    if (needed.includes(fault) && hasRecovered) return endAt('recovery', endNs - (1 - share) * timeoutNs);
    if (fault.toNs !== null)
      return endAt(
        'logged',
        fault.isSeenByPeers && estimate === 'min' ? Math.min(fault.toNs, endNs) : fault.toNs,
      );
    if (needed.length > 0 && !hasRecovered) return endAt('open', Math.max(endNs, settledNs));
    // The end of a partition could cause an election that the logs do not show.
    const mayEnd = estimate === 'min' && fault.type !== 'isolate';
    return mayEnd ? endAt('recovery', endNs) : endAt('lasting', settledNs);
  });
}

/** Returns what is known about the duration of each fault, and notes those that are far from certain. */
export function measureFaults(
  planned: readonly PlannedFault[],
  size: number,
  context: IncidentContext,
  { caveats }: Notes,
): ModelInputs['faultsMs'] {
  const { logs, settings } = context;
  const list = (estimate: Estimate): (number | null)[] =>
    boundFaults(planned, size, context, estimate).map(({ fromNs, toNs, end }) => {
      const hasEnded = end === 'logged' || end === 'recovery';
      if (!hasEnded && estimate !== 'min') return null;
      return Math.round(
        ((hasEnded ? toNs : (context.incident.toNs ?? logs.run.info.durationNs)) - fromNs) / 1e6,
      );
    });
  const [shortest, likeliest, longest] = [list('min'), list('value'), list('max')];
  const mayCostQuorum =
    size - new Set(planned.map(({ server }) => server)).size < getQuorumSize(size, MAJORITY);
  return planned.flatMap(({ type, server }, at) => {
    if (type === 'transfer') return [];
    const [min, value, max] = [shortest[at] ?? 0, likeliest[at] ?? null, longest[at] ?? null];
    if (mayCostQuorum && max !== null && max - min > OPEN_FAULT_TIMEOUTS * settings.electionTimeoutMs.max)
      caveats.push(
        `${server} was down for an unknown time of up to ${formatDuration(max * 1e6)}, so the modelled times are only examples.`,
      );
    // No line marks the start of a stall.
    const certainty = type === 'pause' ? 'assumed' : min === max ? 'known' : 'bounded';
    return { server, certainty, value, min, max };
  });
}

/** A member that was running would soon have noticed the fault, but only if it cost the leader or the quorum. */
function findEarliestNs(
  { server, fromNs, earliestNs = fromNs, isSeenByPeers }: PlannedFault,
  planned: readonly PlannedFault[],
  { logs, incident, settings }: IncidentContext,
): Nanoseconds {
  const hasWitness = logs.run.info.nodes.some(
    (node) =>
      logs.showsRoles(node, incident.atNs) &&
      !planned.some((one) => one.server === node && one.type !== 'transfer'),
  );
  const unnoticedNs = incident.atNs - REACTION_TIMEOUTS * settings.electionTimeoutMs.max * 1e6;
  // It was running at the end of its previous fault, and during a transfer.
  const earlier = planned.filter(
    (one) => (one.server === server || one.type === 'transfer') && one.fromNs < fromNs,
  );
  const limits = [
    earliestNs,
    ...earlier.map(({ toNs }) => toNs ?? fromNs),
    ...(hasWitness || isSeenByPeers ? [unnoticedNs] : []),
  ];
  return Math.min(fromNs, Math.max(...limits));
}

/** Returns the faults without a logged end that must end before the cluster has a quorum and its next leader. */
function listNeededForQuorum(
  planned: readonly PlannedFault[],
  size: number,
  { incident }: IncidentContext,
): PlannedFault[] {
  const active = planned.filter(
    ({ type, toNs }) => type !== 'slow-disk' && (toNs === null || toNs > (incident.toNs ?? Infinity)),
  );
  const missing = new Set(active.map(({ server }) => server)).size - (size - getQuorumSize(size, MAJORITY));
  const elected = selectClaims(incident.claims, 'leader-elected').at(-1)?.node;
  return active
    .filter(({ toNs, isSeenByPeers }) => toNs === null || isSeenByPeers)
    .sort((a, b) => Number(b.server === elected) - Number(a.server === elected))
    .filter(({ server }, at) => at < missing || server === elected);
}
