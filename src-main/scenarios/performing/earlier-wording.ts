/**
 * How earlier releases worded the phrases of rejections and node errors, because scenarios quote them. Each
 * row has the current phrase, its earlier form and, if it differs, its form in the first release. `{1}` stands
 * for one word. The rows are applied in order.
 *
 * The earlier forms must never change. If you reword a current phrase, keep its released form in this table.
 */
export const EARLIER_WORDING: readonly (readonly [current: string, previous: string, first?: string])[] = [
  // Nodes
  ['. Its nodes are', '; it has'],
  ['. The remaining nodes are', '; it has'],
  ['This cluster already has a node {1}', 'There is a node {1} in this cluster already'],
  ['{1} is not a valid node name. Use n1 to n9', 'A node is called n1 to n9, not {1}'],
  ['receive commands', 'hear a command'],
  ['release held messages', 'release anything'],
  ['is down, and {1} needs a running node', 'is down; {1} needs a node that runs'],
  ['is still starting. Copy its disk', 'is still starting; copy its disk'],
  ['did not confirm that it released its held messages', 'did not say what became of its held messages'],
  ['did not acknowledge the change', 'did not hear of it'],
  [
    'it has not responded for {1} s; kill it, or find out what is blocking it',
    'no answer for {1} s, so it hangs; kill it, or see what keeps it',
  ],
  ['could not be healed', 'is not mended'],
  ['No node currently matches "{1}"', 'There is no {1} now'],
  [
    'The load process is restarting. Try again in a moment',
    'The load process is being started again; try once more in a moment',
  ],
  ['The load process exited', 'The load process ended'],
  ['so this run no longer has clients. Stop it and', 'so there are no clients any more. Stop this run and'],
  // Faults
  ['Fault {1} is not active. Active faults:', 'There is no fault {1} under way; there are'],
  ['No fault is named', 'No fault was given the name'],
  [
    'Cannot inject {1} on {2}: it conflicts with fault {3} ({4}) on the same',
    '{1} on {2} contradicts the fault {3}, {4} on the same',
  ],
  ['. Heal that fault first', ': end that first'],
  ['This fault would never trigger', 'It would not die'],
  ['a Basic Paxos node never reaches the crash point', 'a node of Basic Paxos never comes to the point'],
  ['a {1} node never reaches the crash point', 'a node of {1} never comes to the point'],
  ['No links currently match this selector', 'There are no such links now'],
  ['This partition does not separate any nodes', 'This partition parts nobody'],
  ['Cannot flip a bit on {1}', 'No bit of {1} can be flipped'],
  ['. Make one first with copy-disk', ': make one first (copy-disk)'],
  [
    'The simulation does not support {1}, which needs real disks',
    'The simulation has no {1}; it needs real disks',
  ],
  ['A simulated cluster cannot be frozen at a finding', 'A simulated cluster is not frozen at findings'],
  ['so nodes cannot be paused on this system', 'so a node cannot be paused here'],
  // Step mode and held messages
  ['The cluster is already in step mode', 'The cluster goes step by step already'],
  ['The cluster is not in step mode', 'The cluster does not go step by step'],
  ['There are no held messages', 'No message is held anywhere'],
  ['did not release its held message', 'did not release the message that it holds'],
  ['Cannot determine the next message without', 'Which message is next is not known, because of'],
  ['Too few matching messages are held for {1}: found {2}', '{1} holds {2} such messages'],
  [' after skipping {1}', ' behind the {1} to skip'],
  [', need at least 1', ', not any'],
  [', need {1}', ', not {1}'],
  // Leadership and membership
  ['rejected the command', 'refused'],
  ['is already the leader of {1} {2}', 'leads {1} {2} already'],
  ['is already the leader', 'leads already'],
  ['is the leader of term', 'leads term'],
  ['is not a voter, so it cannot become the leader', 'has no vote, so it cannot lead'],
  ['is not a voter', 'has no vote'],
  ['is not a member', 'is no member'],
  ['is already a {1}', 'is a {1} already'],
  ['the cluster is not in a joint configuration', 'the configuration is not joint'],
  ['the cluster is in a joint configuration', 'the configuration is joint'],
  ['leave it before making another change', 'leave that first'],
  ['{1} appears in more than one change', 'two changes concern {1}'],
  ['the request contains no changes', 'no change is asked for'],
  [
    'so the old and new majorities might not overlap: change one voter at a time or use a joint configuration (Raft dissertation',
    'and two majorities of such configurations need not overlap: change one at a time or go through a joint configuration (dissertation',
  ],
  [
    'is a voter with disk {1}: remove it first, then add it as a learner with disk',
    'is a voter on the disk {1}: remove it before it comes back, as a learner, on the disk',
  ],
  [
    'has a different disk than the configuration lists: it can rejoin only',
    'comes with another disk than it is known by: it may come back only',
  ],
  [
    'the change would leave the cluster without any voters',
    'the last voter would be gone, and nobody could decide anything any more',
  ],
  [
    'would return with a new disk, without its earlier votes and entries. Add it as a learner and then promote it',
    'comes back on another disk, without what it promised on the old one: add it as a learner and promote it',
  ],
  [
    'the configuration expects {1} to have disk {2}, but it has disk',
    'the configuration knows {1} by the disk {2}, not by',
  ],
  ['lease may depend on', 'lease may rest on'],
  ['or transfer leadership instead', 'or transfer the leadership'],
  [
    'Paxos membership is fixed when the cluster starts',
    'who takes part in Paxos is settled when the cluster begins',
  ],
  [
    'Paxos has no leadership transfer: any node that starts a ballot can win, even if its log is behind',
    'in Paxos nobody hands over: whoever campaigns may win, however much it lacks',
  ],
  ['basic Paxos has no leader: every node', 'in basic Paxos nobody leads: every node'],
  // Errors of a node that stops or does not start
  ['Invariant violated', 'Invariant broken'],
  [
    '{1} was not started: it has lost votes and entries that other nodes rely on. Replace the disk, so that {2} rejoins as a learner with a new storage id. ',
    '{1} was not started: it has forgotten votes and entries that others rely on. Replace the disk: with a new storage id {2} comes back as a learner. ',
    '',
  ],
  [
    'is missing or empty, although {1} has run before with disk {2}',
    'is missing or empty, though {1} has run before on the disk {2}',
    'is missing or empty, though {1} has run before on the disk that the others know as {2}: it was deleted or replaced, and with it went votes and entries that others rely on. The node was not started. Start it with a new storage id, then remove {1} from the cluster and add it again as a learner',
  ],
  [
    'may have lost votes or entries that other nodes rely on',
    'may have forgotten votes or entries that others rely on',
  ],
  [
    'it rejoins as a learner with an empty disk and a new storage id, and catches up from the others',
    'it comes back with an empty disk and a new storage id, as a learner, and gets everything from the others',
  ],
  [
    'this snapshot is its only copy of the compacted entries',
    'entries that its log has let go of stand only there',
  ],
  ['. Alternatively, start the node with an empty folder', ', or start the node with an empty folder'],
  [
    'so it is unknown which data is durable. Free up space on that disk or replace it, then restart the node',
    'so it is unknown what is durable. Free space on that disk or replace it, then start the node again',
  ],
  [
    'fsync failed, and a successful retry would prove nothing',
    'the sync failed, and one that succeeds now would prove nothing',
  ],
  ['its write-ahead log contains commits', 'its write-ahead log holds commits'],
  [', although', ', though'],
  ['it is not the same log in which', 'it is not the log of which'],
  [
    "the snapshot's checksum does not match its contents",
    'the checksum of the image does not match what it holds',
  ],
  ['checksum does not match its contents', 'checksum does not match what it holds'],
  ['the snapshot does not start with', 'the image does not begin with'],
  ['the snapshot does not contain a valid key-value store', 'the image holds no state of a key-value store'],
  ['its {1} tables do not match the expected schema', 'it holds {1} tables that are not the ones written'],
  ['has format version {1}, but this node reads', 'is of version {1}, and this node reads'],
  [
    'has storage id {1}, but the configuration expects {2}: the disk belongs to another node or run',
    'carries storage id {1}, but the configuration knows {2}: it is the disk of another node or run',
  ],
  [
    'it is a valid but older copy of what {1} wrote, so all later writes are missing',
    'it is sound, but not what {1} wrote last: it is an older copy, and everything since then is missing',
  ],
  ['it has the wrong column types', 'it is not of the type that was written'],
  ['the next row is {1}', 'the next row found is {1}'],
  [', but the header alone needs', ', and the header alone has'],
  [
    'it is the snapshot at entry {1}, but entry {2} was expected',
    'it is the snapshot of entry {1}, not of {2}',
  ],
  ['it contains the state at entry', 'it is that of entry'],
  [
    'Delete state.db and the other files whose names start with state.db. The node rebuilds them from its snapshot and log',
    'Delete state.db and the files beside it that begin with its name: the node rebuilds them from its snapshot and its log',
  ],
  [", but the database's is", " and the database's is"],
  ['its salts do not match the header', 'it carries foreign salts'],
  [
    ', but the later commit in frame {1} is valid, so this is not a torn tail',
    ', yet the commit in frame {1} behind it is sound, so it is no torn tail',
  ],
  [', but the commit in frame {1} is valid', ', yet the commit in frame {1} behind it is sound'],
  ['does not follow from the earlier entries', 'does not continue the log before it'],
  ['is malformed: it is not an object', 'is malformed: it holds no record'],
];
