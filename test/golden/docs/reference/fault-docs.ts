/**
 * Describes, for the manual, what each fault does and what the protocol guarantees under it. The UI has its
 * own shorter descriptions.
 */
import type { FaultType } from '../../../../src-main/trace/model/faults/fault.ts';

interface FaultDoc {
  readonly does: string;
  readonly promised: string;
}

export const FAULT_DOCS: Readonly<Record<FaultType, FaultDoc>> = {
  kill: {
    does: 'Sends SIGKILL immediately or, if `at` is given, when the node reaches that crash point (a named place in its code) for the `nth` time (default: the first). Data that SQLite has written survives, because the operating system’s cache outlives the process.',
    promised:
      'Acknowledged writes are on a majority and survive. A node that has stored its vote does not vote again in that term.',
  },
  stop: {
    does: 'Shuts the process down gracefully: it finishes its current work, closes its storage and exits.',
    promised:
      'The same as for a kill. A leader does not transfer leadership automatically, so transfer it first. Only a real etcd does that itself.',
  },
  pause: {
    does: 'Sends SIGSTOP. The process freezes with all its state. Its clock keeps running, and the operating system buffers incoming data. On [Windows](limits.md#windows), the node blocks itself instead.',
    promised:
      'A paused leader is replaced, and steps down when it sees the higher term. Until then it must not serve reads without confirming its leadership or holding a valid lease.',
  },
  'cpu-stall': {
    does: 'Blocks the node’s thread for the time `busy`, once in each interval `every`, like a long garbage collection pause. `busy` must be shorter than `every`.',
    promised:
      'Safety is preserved. Writes continue as long as the stalls are shorter than the election timeout.',
  },
  'slow-apply': {
    does: 'The state machine stops applying entries, while replication continues.',
    promised:
      'Commits do not wait for the state machine. A leader replies only to operations that it has applied.',
  },
  'clock-step': {
    does: 'The clock jumps once by the given time, forwards or backwards. The fault ends immediately and can be repeated.',
    promised:
      'Safety is preserved. After a jump forwards, timers fire immediately. After a jump backwards, the node’s time pauses until the clock catches up.',
  },
  'clock-drift': {
    does: 'The clock runs at `rate` times real time.',
    promised:
      'Without leases, safety is preserved. With leases, it is preserved only if the drift is within `clockDriftBound`, because a leader with a slow clock trusts its lease for too long.',
  },
  'clock-strobe': {
    does: 'The clock jumps back and forth by the given time, at the interval `every`.',
    promised: 'Safety is preserved. The node’s time never decreases: it jumps forwards, then pauses.',
  },
  'clock-freeze': {
    does: 'The clock stops.',
    promised: 'Safety is preserved. The node still replies, but never times out and sends no heartbeats.',
  },
  'slow-disk': {
    does: 'Adds the given delay to every sync. A write has one sync, or [several](performance.md#syncs) in the profiles of Consul, Nomad and Vault. On a busy disk it also waits for the syncs of other writes, and takes two to four times as long.',
    promised:
      'Safety is preserved. A slow leader delays every write. One slow follower delays only the clients that call it, as those of a real etcd may.',
  },
  'slow-restore': {
    does: 'Restoring a snapshot from another node takes longer by the given time, as if the snapshot were large. Until then, the node acknowledges neither the snapshot nor later entries. A restore that has begun keeps its delay.',
    promised:
      'Safety is preserved. If the leader meanwhile compacts the entries that follow the snapshot, the node needs another snapshot.',
  },
  'failing-sync': {
    does: 'The `nth` fsync from now fails (default: the next one).',
    promised:
      'The process exits, because a successful retry would not prove that the data is on disk. Messages that depended on the write were not sent.',
  },
  'full-disk': {
    does: 'Only `bytesLeft` more bytes can be written (default: 0).',
    promised: 'The node stops, and existing data stays intact. It can continue once space is available.',
  },
  'lying-disk': {
    does: 'The disk reports data as synced when it is not. Only a power loss reveals this; a kill alone loses nothing.',
    promised: 'No guarantee. If a majority of nodes have such disks, acknowledged writes can be lost.',
  },
  'power-loss': {
    does: 'The process dies right after it commits a database transaction, before it sends anything. Only part of the data written since the last fsync survives. `kept` gives that fraction; by default it is random.',
    promised:
      'If disks honour fsync, no acknowledged write is lost, wherever the write-ahead log is truncated. The node restarts from the part that is intact.',
  },
  'bit-rot': {
    does: 'Kills the node, then flips one bit in its log, or in the given `file`, at a position derived from `seed`.',
    promised: 'The node detects the damage, because every row has a checksum.',
  },
  'stale-disk': {
    does: 'Kills the node and restores the latest copy of its disk. The step `copyDisk: n2` makes that copy, and the fault is rejected if there is none.',
    promised:
      'The node refuses to rejoin, because a node that has forgotten its vote could allow two leaders in one term.',
  },
  'wiped-disk': {
    does: 'Kills the node and erases its disk.',
    promised:
      'The node cannot vote under its old name: the cluster configuration records each node’s storage id, and the empty disk has a different one.',
  },
  partition: {
    does: 'Blocks all messages on the given links.',
    promised:
      'Only a side with a majority can make progress. A leader in the minority appends entries but cannot commit them. With CheckQuorum, it steps down.',
  },
  delay: {
    does: 'Delays each message by the given time, counted from when it was sent and accurate to half a millisecond. Messages on a link stay in order. With a random distribution, consecutive messages get similar delays, as they would in a real queue.',
    promised:
      'Safety is preserved. Writes continue as long as the round-trip time is well below the election timeout (§5.6 of the Raft paper).',
  },
  loss: {
    does: 'Drops each message with probability `share`.',
    promised: 'Messages are retransmitted until they are acknowledged.',
  },
  duplicate: { does: 'Delivers messages twice.', promised: 'A duplicate has no effect.' },
  reorder: {
    does: 'Delays some messages so that later ones overtake them.',
    promised:
      'An old AppendEntries never truncates newer entries (unless the bug [append-truncates-match](planted-bugs.md#append-truncates-match) is planted).',
  },
  rate: {
    does: 'Limits each link separately to the given number of bytes per second. Excess messages are queued in order, and are all delivered when the fault ends.',
    promised:
      'Safety is preserved. Heartbeats queue behind entries, so under heavy writes the followers may time out and replace the leader.',
  },
  clog: {
    does: 'Queues all messages until the fault ends, then delivers them in order.',
    promised:
      'The same as for a partition. When the fault ends, the nodes must also cope with very old messages.',
  },
  replay: {
    does: 'Delivers a fraction of the messages again. `after` is the time between the two deliveries.',
    promised:
      'Messages from old terms are rejected. Repeating a message from the current term has no effect.',
  },
  hold: {
    does: 'Holds messages until you deliver, drop or duplicate them, individually and in any order. When the fault ends, the remaining messages are delivered, or dropped if the link is partitioned.',
    promised:
      'Safety is preserved, whatever you do with the messages. Timers keep running, except in step-by-step mode (`stepping`). In that mode all clocks freeze, every link is held (including those of nodes that restart or join), and `step` delivers the oldest message in the cluster. Clients wait without timing out.',
  },
  corrupt: {
    does: 'Flips one bit in the given fraction of the messages on the wire.',
    promised: 'The length and CRC32 checks detect the damage. The receiver rejects the frame and reconnects.',
  },
  reset: {
    does: 'Resets the connection at the interval `every`, which must be at least 1 ms.',
    promised: 'Nodes reconnect with backoff, and the protocol retransmits.',
  },
  'half-open': {
    does: 'The receiver silently drops the connection, as after a machine crash or a firewall timeout. It reads nothing, and the sender is not notified. When the fault ends, the connection is reset and the data written to it is lost.',
    promised: 'The same as for a one-way partition. The sender keeps writing until its buffers are full.',
  },
  slice: {
    does: 'Delivers data in small slices with gaps between them.',
    promised: 'Frames are reassembled however the data is split.',
  },
  'slow-close': {
    does: 'The node notices late that its peer has closed the connection.',
    promised: 'The protocol is not affected, because a new connection replaces the old one anyway.',
  },
};
