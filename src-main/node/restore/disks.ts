/** Selects how each protocol's disks are reconstructed from a trace. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { EventKind, Nanoseconds } from '../../trace/model/events.ts';
import { readEventsOfKinds } from '../../trace/reader/rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { DiskReconstruction } from './reconstructed-node.ts';
import {
  BASIC_PAXOS_DISK_EVENT_KINDS,
  PAXOS_DISK_EVENT_KINDS,
  PaxosDiskReconstruction,
} from './paxos-disks.ts';
import { reconstructRaftDisks } from './raft-disks.ts';
import type { RestoredNode } from './restore-messages.ts';

type ReadDisks = (
  trace: SqliteDatabase,
  atNs: Nanoseconds,
  /** The nodes' initial states, if this run was forked from another run. */
  written: ReadonlyMap<NodeId, RestoredNode>,
) => DiskReconstruction;

export const DISK_RECONSTRUCTORS: Readonly<Record<ProtocolId, ReadDisks>> = {
  raft: reconstructRaftDisks,
  paxos: (trace, atNs, written) =>
    replayEvents(new PaxosDiskReconstruction(written), PAXOS_DISK_EVENT_KINDS, trace, atNs),
  'basic-paxos': (trace, atNs, written) =>
    replayEvents(new PaxosDiskReconstruction(written, true), BASIC_PAXOS_DISK_EVENT_KINDS, trace, atNs),
};

function replayEvents(
  disks: PaxosDiskReconstruction,
  kinds: ReadonlySet<EventKind>,
  trace: SqliteDatabase,
  atNs: Nanoseconds,
): PaxosDiskReconstruction {
  for (const event of readEventsOfKinds(trace, kinds, 0, atNs + 1)) disks.feed(event);
  return disks;
}
