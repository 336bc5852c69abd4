/** Translates the lines of one node in a CCF consensus trace to the trace format of etcd-io/raft. */
import type { CcfConfiguration, CcfLine, CcfPacket } from './ccf-line.ts';
import { ETCD_NO_NODE_ID } from '../../formats/etcd-raft/etcd-mapping.ts';
import type { EtcdLine, EtcdMessage } from '../../formats/etcd-raft/etcd-mapping.ts';

/**
 * Maps CCF function names to etcd event names. A line from any other function is used only for the node state
 * that it reports.
 */
const NAMES: Readonly<Record<string, string>> = {
  become_candidate: 'BecomeCandidate',
  become_leader: 'BecomeLeader',
  become_follower: 'BecomeFollower',
  replicate: 'Replicate',
  commit: 'Commit',
  send_append_entries: 'SendAppendEntriesRequest',
  recv_append_entries: 'ReceiveAppendEntriesRequest',
  send_append_entries_response: 'SendAppendEntriesResponse',
  recv_append_entries_response: 'ReceiveAppendEntriesResponse',
  send_request_vote: 'SendRequestVoteRequest',
  recv_request_vote: 'ReceiveRequestVoteRequest',
  send_request_vote_response: 'SendRequestVoteResponse',
  recv_request_vote_response: 'ReceiveRequestVoteResponse',
  recv_propose_request_vote: 'ReceiveTimeoutNow',
};
const STATE_ONLY = 'Ready';
/** The CCF functions that a follower logs while it is still processing the entries of a received message. */
const LOGGED_MID_MESSAGE: ReadonlySet<string> = new Set(['commit', 'add_configuration']);
const ROLES: Readonly<Record<string, string>> = {
  Leader: 'StateLeader',
  Candidate: 'StateCandidate',
  PreVoteCandidate: 'StatePreCandidate',
};
const MESSAGES: Readonly<Record<string, string>> = {
  raft_append_entries: 'MsgApp',
  raft_append_entries_response: 'MsgAppResp',
  raft_request_vote: 'MsgVote',
  raft_request_vote_response: 'MsgVoteResp',
  raft_request_pre_vote: 'MsgPreVote',
  raft_request_pre_vote_response: 'MsgPreVoteResp',
  raft_propose_request_vote: 'MsgTimeoutNow',
};

type Members = readonly [voters: readonly string[], outgoing: readonly string[]];

export class CcfNode {
  readonly #nid: string;
  readonly #nameOf: (id: string) => string;
  /**
   * The active configurations. A configuration stays active until its successor is committed, and elections
   * and commits need a majority in each active one.
   */
  #configurations: readonly CcfConfiguration[] = [];
  #vote: { readonly term: number; readonly nid: string } | undefined;
  #last: EtcdLine | undefined;
  /** The index of the entry that the leader was about to write. */
  #writing = 0;
  /**
   * The index of the last entry in the message that the follower is currently processing. CCF followers
   * process a message one entry at a time.
   */
  #receivingUpTo = 0;

  constructor(nid: string, nameOf: (id: string) => string) {
    this.#nid = nid;
    this.#nameOf = nameOf;
  }

  /**
   * Translates one line. Returns several lines for a membership change that etcd would make in several steps.
   */
  linesOf(line: CcfLine): readonly EtcdLine[] {
    const { function: originalName, state, packet } = line;
    if (originalName === 'execute_append_entries_sync') return [];
    const votedFor = this.#votedFor(line);
    if (votedFor !== undefined) this.#vote = { term: state.current_view, nid: votedFor };
    // CCF logs both `commit` and `replicate` just before the node performs them.
    const commit = originalName === 'commit' ? (line.idx ?? state.commit_idx) : state.commit_idx;
    this.#writing = originalName === 'replicate' ? (line.seqno ?? 0) : 0;
    if (originalName.startsWith('recv'))
      this.#receivingUpTo = originalName === 'recv_append_entries' ? (packet?.idx ?? 0) : 0;
    if (originalName.startsWith('send')) this.#receivingUpTo = 0;
    const before = this.#members;
    this.#configure(line, commit);
    const told: EtcdLine = {
      name: NAMES[originalName] ?? STATE_ONLY,
      nid: this.#nid,
      state: { term: state.current_view, vote: ETCD_NO_NODE_ID, commit },
      role: ROLES[state.leadership_state ?? ''] ?? 'StateFollower',
      log: LOGGED_MID_MESSAGE.has(originalName)
        ? Math.max(state.last_idx, this.#receivingUpTo)
        : state.last_idx,
      conf: [this.#committedMembers(commit), []],
      ...this.#extraFields(originalName, this.#members, state.current_view),
      msg: this.#messageOf(line),
    };
    this.#last = told;
    return [
      ...intermediateMembers(before, this.#members).map((members) => ({
        ...told,
        name: STATE_ONLY,
        msg: undefined,
        ...this.#extraFields(originalName, members, state.current_view),
      })),
      told,
    ];
  }

  /**
   * Called at the end of the trace. If the node was about to write a log entry, returns a line that includes
   * that entry.
   */
  end(): readonly EtcdLine[] {
    const last = this.#last;
    if (last === undefined || this.#writing <= last.log) return [];
    return [{ ...last, name: STATE_ONLY, log: this.#writing, msg: undefined }];
  }

  #extraFields(originalName: string, adopted: Members, term: number): Pick<EtcdLine, 'prop' | 'other'> {
    const adoptedAt = this.#configurations.at(-1)?.idx ?? 0;
    const votedFor = this.#vote?.term === term ? this.#vote.nid : undefined;
    return { prop: { adopted }, other: { originalName, votedFor, names: adopted.flat(), adoptedAt } };
  }

  /**
   * Returns the node that received this node's vote according to the line, if any. A candidate votes for
   * itself. Only newer CCF versions log votes for other nodes.
   */
  #votedFor({ function: originalName, packet, to_node_id: to }: CcfLine): string | undefined {
    if (originalName === 'become_candidate') return this.#nid;
    const isVote = packet?.msg === 'raft_request_vote_response' && packet.vote_granted;
    return originalName === 'send_request_vote_response' && isVote && to !== undefined
      ? this.#nameOf(to)
      : undefined;
  }

  /** The members of the newest configuration, and of the previous configuration while it is still active. */
  get #members(): Members {
    const [newest, previous] = this.#configurations.toReversed();
    return [this.#namesIn(newest), this.#namesIn(previous)];
  }

  #committedMembers(commit: number): readonly string[] {
    const [oldest] = this.#configurations;
    return oldest === undefined || oldest.idx > commit ? [] : this.#namesIn(oldest);
  }

  #namesIn(configuration: CcfConfiguration | undefined): readonly string[] {
    return (configuration?.nodes ?? []).map((id) => this.#nameOf(id));
  }

  #configure({ configurations, added, state }: CcfLine, commit: number): void {
    const known = configurations ?? this.#configurations;
    const all = added === undefined || known.some(({ idx }) => idx === added.idx) ? known : [...known, added];
    const newestIdx = added?.idx ?? state.last_idx;
    const there = all.filter(({ idx }) => idx <= Math.max(newestIdx, state.last_idx));
    const inForce = there.findLastIndex(({ idx }) => idx <= commit);
    this.#configurations = there.slice(Math.max(0, inForce));
  }

  #messageOf({ packet, to_node_id: to, from_node_id: from }: CcfLine): EtcdMessage | undefined {
    const type = MESSAGES[packet?.msg ?? ''];
    if (packet === undefined || type === undefined) return undefined;
    return {
      type,
      term: packet.term,
      from: from === undefined ? this.#nid : this.#nameOf(from),
      to: to === undefined ? this.#nid : this.#nameOf(to),
      vote: ETCD_NO_NODE_ID,
      rejectHint: 0,
      ...contentsOf(packet),
    };
  }
}

type Contents = Pick<EtcdMessage, 'entries' | 'logTerm' | 'index' | 'commit' | 'reject' | 'entriesTerm'>;

function contentsOf(packet: CcfPacket): Contents {
  const nothing = { entries: 0, logTerm: 0, index: 0, commit: 0, reject: false };
  switch (packet.msg) {
    case 'raft_append_entries': {
      const entries = Math.max(0, packet.idx - packet.prev_idx);
      const told = packet.term_of_idx > 0 ? { entriesTerm: packet.term_of_idx } : {};
      const { prev_idx: index, prev_term: logTerm, leader_commit_idx: commit } = packet;
      return { ...nothing, entries, index, logTerm, commit, ...told };
    }
    case 'raft_append_entries_response':
      return { ...nothing, index: packet.last_log_idx, reject: packet.success !== 'OK' };
    case 'raft_request_vote':
    case 'raft_request_pre_vote':
      return {
        ...nothing,
        index: packet.last_committable_idx,
        logTerm: packet.term_of_last_committable_idx,
      };
    case 'raft_request_vote_response':
    case 'raft_request_pre_vote_response':
      return { ...nothing, reject: !packet.vote_granted };
    default:
      return nothing;
  }
}

/**
 * Returns the intermediate configurations that etcd would go through between two CCF configurations. They are
 * needed because etcd must leave one joint configuration before it enters the next.
 */
function intermediateMembers([voters, outgoing]: Members, [next, leaving]: Members): readonly Members[] {
  if (voters.length === 0) return [];
  const isSame = (a: readonly string[], b: readonly string[]): boolean =>
    a.length === b.length && a.every((node) => b.includes(node));
  if (isSame(voters, next) && (leaving.length === 0 || isSame(outgoing, leaving))) return [];
  const steps: Members[] = outgoing.length === 0 ? [] : [[voters, []]];
  if (leaving.length === 0) return [...steps, [next, voters]];
  return isSame(voters, leaving) ? steps : [...steps, [leaving, voters], [leaving, []]];
}
