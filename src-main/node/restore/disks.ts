/** Selects how each protocol's disks are reconstructed from a trace. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { EventKind, Nanoseconds } from '../../trace/model/events.ts';
import { readEventsOfKinds } from '../../trace/reader/rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { ClusterDiskReconstructor } from './reconstructed-node.ts';
import {
  BASIC_PAXOS_DISK_EVENT_KINDS,
  PAXOS_DISK_EVENT_KINDS,
  PaxosClusterDiskReconstructor,
} from './paxos-disks.ts';
import { reconstructRaftDisks } from './raft-disks.ts';
import type { RestoredNode } from './restore-messages.ts';

type ReadDisks = (
  trace: SqliteDatabase,
  atNs: Nanoseconds,
  /** The nodes' initial states, if this run was forked from another run. */
  written: ReadonlyMap<NodeId, RestoredNode>,
) => ClusterDiskReconstructor;

export const DISK_RECONSTRUCTORS: Readonly<Record<ProtocolId, ReadDisks>> = {
  raft: reconstructRaftDisks,
  paxos: (trace, atNs, written) =>
    replayEvents(new PaxosClusterDiskReconstructor(written), PAXOS_DISK_EVENT_KINDS, trace, atNs),
  'basic-paxos': (trace, atNs, written) =>
    replayEvents(new PaxosClusterDiskReconstructor(written, true), BASIC_PAXOS_DISK_EVENT_KINDS, trace, atNs),
};

function replayEvents(
  disks: PaxosClusterDiskReconstructor,
  kinds: ReadonlySet<EventKind>,
  trace: SqliteDatabase,
  atNs: Nanoseconds,
): PaxosClusterDiskReconstructor {
  for (const event of readEventsOfKinds(trace, kinds, 0, atNs + 1)) disks.feed(event);
  return disks;
}
