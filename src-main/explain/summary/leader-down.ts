/** Decides whether a fault took the leader down, for an incident's claims, its row and the effects of its faults. */
import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { haltsNode } from '../../trace/model/faults/effects.ts';
import type { FaultRow, LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';

export function haltsLeader(fault: FaultRow, leader: LeaderlessPeriodRow['leader']): boolean {
  return leader !== null && haltsNode(fault) && fault.targets.includes(leader);
}

/** True if the fault killed, stopped or paused the leader, and was active when the leaderless period began. */
export function hasTakenLeaderDown(
  fault: FaultRow,
  { leader, fromNs }: Pick<LeaderlessPeriodRow, 'leader' | 'fromNs'>,
): boolean {
  return (
    haltsLeader(fault, leader) &&
    fault.fromNs <= fromNs + WINDOW_NS.faultApplied &&
    fromNs <= (fault.toNs ?? Infinity)
  );
}

/** Returns the faults of an incident that took its leader down. Empty if the leader was lost in another way. */
export function listLeaderDownFaults(
  { claims, faults: own }: Incident,
  faults: readonly FaultRow[],
): FaultRow[] {
  const [loss] = selectClaims(claims, 'leader-lost');
  if (loss?.how !== 'went-down') return [];
  const period = { leader: loss.node, fromNs: loss.atNs };
  return faults.filter((fault) => hasTakenLeaderDown(fault, period) && own.some(({ id }) => id === fault.id));
}
