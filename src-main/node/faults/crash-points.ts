/**
 * Maps each named crash point (a place at which a node can be made to crash) to the failpoint hook in the
 * node's main loop that triggers it.
 */
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import type { FailpointName } from '../../trace/model/faults/failpoint-names.ts';
import type { FailpointSite } from '../host/failpoints.ts';
import { BASIC_PAXOS_CRASH_POINTS, PAXOS_CRASH_POINTS } from './paxos-crash-points.ts';
import { RAFT_CRASH_POINTS } from './raft-crash-points.ts';

/** Additional state that a crash point may depend on. */
export interface CrashPointContext {
  readonly self: NodeId;
  /**
   * The index of the last snapshot received from the leader, or 0 if there is none. A snapshot write with
   * this index installs the leader's snapshot. A snapshot write with any other index compacts the node's own
   * log.
   */
  readonly kept: LogIndex;
}

export interface CrashPointMatcher {
  readonly at: FailpointSite['at'];
  readonly is?: (seam: FailpointSite, context: CrashPointContext) => boolean;
}

/** The crash points of one protocol, by name. A crash point that is not listed never triggers. */
export type CrashPointMatchers = Readonly<Partial<Record<FailpointName, CrashPointMatcher>>>;

export const CRASH_POINT_MATCHERS: Readonly<Record<ProtocolId, CrashPointMatchers>> = {
  raft: RAFT_CRASH_POINTS,
  paxos: PAXOS_CRASH_POINTS,
  'basic-paxos': BASIC_PAXOS_CRASH_POINTS,
};

/** Returns the crash points that a node of this protocol can reach. */
export function listCrashPoints(protocol: ProtocolId): readonly FailpointName[] {
  return Object.keys(CRASH_POINT_MATCHERS[protocol]) as FailpointName[];
}

export function matchesCrashPoint(
  places: CrashPointMatchers,
  point: FailpointName,
  seam: FailpointSite,
  context: CrashPointContext,
): boolean {
  const place = places[point];
  return place?.at === seam.at && (place.is === undefined || place.is(seam, context));
}
