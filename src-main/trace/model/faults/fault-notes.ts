/**
 * Describes, for the manual, what each fault does and what the protocol guarantees under it. The UI has its
 * own shorter descriptions.
 */
import type { FaultType } from './fault.ts';

export interface FaultNote {
  readonly does: string;
  readonly promised: string;
}

export const FAULT_NOTES: Readonly<Record<FaultType, FaultNote>> = {
  kill: {
    does: 'SIGKILL, at once or the `nth` time, the first unless said, that the node comes to a `point` of its work. What SQLite had written stays: the page cache outlives the process.',
    promised: 'What was acknowledged is on a majority and survives. A written vote is not given twice.',
  },
  stop: {
    does: 'Asks the process to end: it finishes its turn, closes its disk and leaves.',
    promised: 'As for a kill. A leader does not hand over by itself: transfer first.',
  },
  pause: {
    does: 'SIGSTOP. The process stands still with everything it holds; its clock goes on, and the system takes in bytes for it. Not on Windows.',
    promised:
      'A leader is replaced, and steps down once it hears the higher term. Until then it must not answer reads without asking, or without a sound lease.',
  },
  'cpu-stall': {
    does: 'Every `everyMs` the thread of the node is busy with nothing for `busyMs`, as in a long garbage collection.',
    promised: 'Safe; live while stalls are shorter than the election timeout.',
  },
  'slow-apply': {
    does: 'The state machine takes in nothing new; the log goes on.',
    promised: 'Commit does not wait for it. A leader answers only what it has applied.',
  },
  'clock-step': {
    does: 'The clock jumps by `byMs`, forward or back, once. It is over as soon as it is made, and can be made again.',
    promised:
      "Safe. Forward, timers are due at once; back, the node's time stands still until it is reached again.",
  },
  'clock-drift': {
    does: 'The clock runs at `rate` times real time.',
    promised:
      'Safe without leases. With them, only within `clockDriftBound`: a slower leader believes in its lease too long.',
  },
  'clock-strobe': {
    does: 'The clock jumps to and fro by `byMs`, every `everyMs`.',
    promised: "Safe. The node's time never decreases: it jumps forward, then stands.",
  },
  'clock-freeze': {
    does: 'The clock stands still.',
    promised: 'Safe. The node answers, but never times out and sends no heartbeats.',
  },
  'slow-disk': {
    does: 'Every write takes longer by the given time.',
    promised: 'Safe. One slow follower costs nothing, a slow leader every write.',
  },
  'failing-sync': {
    does: 'The `nth` sync from now fails.',
    promised:
      'The process ends: a second sync that succeeds would prove nothing. What depended on it was not sent.',
  },
  'full-disk': {
    does: 'No more than `bytesLeft` can still be written.',
    promised: 'The node stops; what was written stays whole. With room again it goes on.',
  },
  'lying-disk': {
    does: 'Reports as synced what is not. Only a loss of power shows it; a kill alone loses nothing.',
    promised: 'Nothing: with a majority of such disks acknowledged writes can be lost.',
  },
  'power-loss': {
    does: 'The process dies right after a commit and before anything leaves. Of the bytes after the last sync a share stays: `kept`, or one drawn when the fault begins. The write-ahead log is cut there while the node is down; nothing is moved out of it meanwhile.',
    promised:
      'With honest disks no acknowledged write is lost, wherever the cut falls: the node reopens on a clean prefix.',
  },
  'bit-rot': {
    does: 'Kills the node. While it is down one bit of its log flips, or of the `file` named, at a place drawn from the `seed`.',
    promised:
      'Rows have checksums, and the write-ahead log is scanned before SQLite opens it, which would take a bad frame for the end.',
  },
  'stale-disk': {
    does: 'Kills the node; it comes back on the copy of its disk that was made last. Refused while there is no copy.',
    promised:
      'A node that forgets its vote could make two leaders in one term. The copy looks sound; a note outside the disk names what was written last, so the node stays out.',
  },
  'wiped-disk': {
    does: 'Kills the node; its disk is empty when it comes back.',
    promised: 'The configuration knows the storage id, so the node may not vote under its old name.',
  },
  partition: {
    does: 'Nothing passes on the links it names.',
    promised:
      "Only a side with a majority decides. A minority's leader appends and cannot commit; with CheckQuorum it steps down.",
  },
  delay: {
    does: 'Messages come later, counted from their sending to half a millisecond. Nothing overtakes on a link: its delay changes gradually, over about five deviations, as that of a queue does, and still has the distribution asked for.',
    promised: 'Safe. Live while a round trip is well below the election timeout (§5.6 of the paper).',
  },
  loss: {
    does: 'Each message is lost with the probability `share`.',
    promised: 'Everything is sent again until acknowledged.',
  },
  duplicate: { does: 'A message is delivered twice.', promised: 'A second copy changes nothing.' },
  reorder: {
    does: 'A message waits, and those behind it pass.',
    promised:
      'An old AppendEntries truncates nothing newer ([append-truncates-match](planted-bugs.md#append-truncates-match) does).',
  },
  rate: {
    does: 'The link carries no more bytes a second than this. What is too much waits, in order, and passes at once when the fault ends.',
    promised: "Safe. Heartbeats wait behind entries, so writes can starve the leader's authority.",
  },
  clog: {
    does: 'Nothing passes until it ends; then everything that came passes at once, in order.',
    promised: 'As for a partition, then for very old messages.',
  },
  replay: {
    does: 'A message that was delivered comes again, `afterMs` later.',
    promised: "Old terms are refused; this term's messages change nothing again.",
  },
  hold: {
    does: 'Messages wait until somebody delivers, drops or doubles them, one by one and in any order. When the fault ends, all that wait pass, or are lost to a partition of the link.',
    promised:
      'Safe, whatever you do. Timers go on, unless the cluster goes step by step: then (`stepping`) all clocks freeze, every link is held, also of nodes that restart or join, and `step` delivers what waited longest anywhere. Clients wait as well, however long it takes.',
  },
  corrupt: {
    does: 'In this share of the frames one bit flips on the way.',
    promised: 'Length and CRC32 reveal it; the receiver refuses the frame and reconnects.',
  },
  reset: {
    does: 'The connection breaks every `everyMs`.',
    promised: 'Connections are made anew with growing pauses; the protocol sends again.',
  },
  'half-open': {
    does: 'The receiver has silently forgotten the connection: it reads nothing, and the sender does not learn of it, as after the crash of a machine or a firewall. When the fault ends, the connection is reset, and what was written to it is lost.',
    promised: 'As for a one-way partition. The sender writes until its buffers are full.',
  },
  slice: {
    does: 'Bytes come in slices with gaps between them.',
    promised: 'Frames are put together from any slices.',
  },
  'slow-close': {
    does: 'That the other end has closed the connection is noticed that much later.',
    promised: 'Nothing depends on closing: a new connection replaces the old one.',
  },
};
