/** Maps each named crash point to the hook in the host at which it triggers. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import type { DeathPoint } from '../../trace/model/faults/death-points.ts';
import type { Seam } from '../host/failpoints.ts';
import { BASIC_PAXOS_PLACES, PAXOS_PLACES } from './paxos-places.ts';
import { RAFT_PLACES } from './raft-places.ts';

/** Additional state that a crash point may depend on. */
export interface PointContext {
  readonly self: NodeId;
  /**
   * The index of the last snapshot received from the leader, or 0. Writing the metadata of that snapshot is
   * an installation, and writing any other is a compaction.
   */
  readonly kept: LogIndex;
}

export interface Place {
  readonly at: Seam['at'];
  readonly is?: (seam: Seam, context: PointContext) => boolean;
}

/** The crash points of one protocol. A point that is not listed never triggers. */
export type Places = Readonly<Partial<Record<DeathPoint, Place>>>;

export const DEATH_PLACES: Readonly<Record<ProtocolId, Places>> = {
  raft: RAFT_PLACES,
  paxos: PAXOS_PLACES,
  'basic-paxos': BASIC_PAXOS_PLACES,
};

/** Returns the crash points that a node of this protocol can reach. */
export function deathPointsOf(protocol: ProtocolId): readonly DeathPoint[] {
  return Object.keys(DEATH_PLACES[protocol]) as DeathPoint[];
}

export function isAt(places: Places, point: DeathPoint, seam: Seam, context: PointContext): boolean {
  const place = places[point];
  return place?.at === seam.at && (place.is === undefined || place.is(seam, context));
}
