/** Selects how each protocol's disks are reconstructed from a trace. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { EventKind, Nanoseconds } from '../../trace/model/events.ts';
import { readEventsOfKinds } from '../../trace/reader/rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { DisksAtMoment } from './node-at-moment.ts';
import { BASIC_PAXOS_DISK_KINDS, PAXOS_DISK_KINDS, PaxosDisks } from './paxos-disks.ts';
import { raftDisks } from './raft-disks.ts';
import type { RestoredNode } from './restore-messages.ts';

type ReadDisks = (
  trace: SqliteDatabase,
  atNs: Nanoseconds,
  /** The nodes' initial states, if the run is itself a fork. */
  written: ReadonlyMap<NodeId, RestoredNode>,
) => DisksAtMoment;

export const READ_DISKS: Readonly<Record<ProtocolId, ReadDisks>> = {
  raft: raftDisks,
  paxos: (trace, atNs, written) => fed(new PaxosDisks(written), PAXOS_DISK_KINDS, trace, atNs),
  'basic-paxos': (trace, atNs, written) =>
    fed(new PaxosDisks(written, true), BASIC_PAXOS_DISK_KINDS, trace, atNs),
};

function fed(
  disks: PaxosDisks,
  kinds: ReadonlySet<EventKind>,
  trace: SqliteDatabase,
  atNs: Nanoseconds,
): PaxosDisks {
  for (const event of readEventsOfKinds(trace, kinds, 0, atNs + 1)) disks.feed(event);
  return disks;
}
