/**
 * The types and names in etcd-io/raft's traces (`state_trace.go`, built with the `with_tla` tag), and their
 * equivalents in Quorum Lab. For example, etcd's node 1 is called `n1`.
 */
import { z } from 'zod';
import type { LogIndex, NodeId, Role } from '../../consensus/replica.ts';
import type { DeepReadonly } from '../../text/records.ts';
import type { LogTermRange } from '../../trace/model/state/state.ts';
import { UNKNOWN_TERM } from './etcd-log.ts';

export const ETCD_NO_NODE_ID = '0';

/** Maps Quorum Lab's roles to etcd's. etcd treats a learner as a follower that does not vote. */
export const ETCD_ROLES: Readonly<Record<Role, string>> = {
  follower: 'StateFollower',
  learner: 'StateFollower',
  proposer: 'StateFollower',
  'pre-candidate': 'StatePreCandidate',
  candidate: 'StateCandidate',
  leader: 'StateLeader',
};

export const ROLES_FROM_ETCD: Readonly<Record<string, Role>> = {
  StateFollower: 'follower',
  StatePreCandidate: 'pre-candidate',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
};

const node = z.string().regex(/^\d{1,20}$/, 'must be a node number in a string');
const natural = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER);
const members = z.array(node).max(1_000);

export const etcdLineSchema = z.object({
  name: z
    .string()
    .max(64)
    .refine((name) => ETCD_EVENTS.has(name), 'must be the name of an etcd-io/raft event'),
  nid: node,
  state: z.object({ term: natural, vote: node, commit: natural }),
  role: z.enum(['StateFollower', 'StatePreCandidate', 'StateCandidate', 'StateLeader']),
  log: natural.max(1_000_000_000),
  conf: z.tuple([members, members]),
  msg: z
    .object({
      type: z.string().regex(/^[A-Za-z]{1,40}$/, 'must be a message type'),
      term: natural,
      from: node,
      to: node,
      entries: natural.max(1_000_000_000),
      logTerm: natural,
      index: natural,
      commit: natural,
      vote: node,
      reject: z.boolean(),
      rejectHint: natural,
    })
    .optional(),
  prop: z.record(z.string(), z.unknown()).nullish(),
});

type ParsedLine = DeepReadonly<z.infer<typeof etcdLineSchema>>;

/** A message as it appears in a trace line. */
export interface EtcdMessage extends NonNullable<ParsedLine['msg']> {
  /** The term of all entries in the message. Other tools may record it, but etcd does not. */
  readonly entriesTerm?: number;
}

/** The voters, and the outgoing voters of a joint configuration. */
export type EtcdConf = readonly [readonly string[], readonly string[]];

export interface EtcdLine extends Omit<ParsedLine, 'role' | 'msg' | 'prop'> {
  readonly role: string;
  readonly msg?: EtcdMessage | undefined;
  readonly prop?: Readonly<Record<string, unknown>> | undefined;
  /** Set if the line was translated from another tool's trace. */
  readonly other?: TranslatedLineInfo;
}

/** Information from another tool's trace that etcd's format cannot express. */
interface TranslatedLineInfo {
  /** The tool's own name for the event. */
  readonly originalName: string;
  /** The node that this node voted for in its current term, if known. */
  readonly votedFor: string | undefined;
  /** The nodes that the line mentions, which must have started by then. */
  readonly names: readonly string[];
  /**
   * The log index of the entry that holds the node's newest configuration (the one in `prop.adopted`), which
   * may not have been applied yet.
   */
  readonly adoptedAt: number;
}

/** Returns the event name of a line. Events that are derived from the line use it as their `reason`. */
export function getEtcdEventName({ name, other }: EtcdLine): string {
  return other?.originalName ?? name;
}

/**
 * The valid event names in an etcd trace. `Bootstrap` and `Advance` are logged by only one version of etcd.
 */
const ETCD_EVENTS: ReadonlySet<string> = new Set([
  'InitState',
  'Bootstrap',
  'BecomeCandidate',
  'BecomeFollower',
  'BecomeLeader',
  'Commit',
  'Replicate',
  'ChangeConf',
  'ApplyConfChange',
  'Ready',
  'Advance',
  'SendAppendEntriesRequest',
  'ReceiveAppendEntriesRequest',
  'SendAppendEntriesResponse',
  'ReceiveAppendEntriesResponse',
  'SendRequestVoteRequest',
  'ReceiveRequestVoteRequest',
  'SendRequestVoteResponse',
  'ReceiveRequestVoteResponse',
  'SendSnapshot',
  'ReceiveSnapshot',
]);

/** Maps etcd's membership change types to Quorum Lab's. */
export const MEMBERSHIP_CHANGES_FROM_ETCD: Readonly<Record<string, 'add-voter' | 'add-learner' | 'remove'>> =
  {
    AddNewServer: 'add-voter',
    AddLearner: 'add-learner',
    RemoveServer: 'remove',
  };

export function fromEtcdId(id: string): NodeId {
  return `n${id}`;
}

/** Returns etcd's id for a node, or undefined if its name is not `n` followed by a number. */
export function toEtcdId(node: NodeId): string | undefined {
  return /^n([1-9]\d*)$/.exec(node)?.[1];
}

/**
 * Converts an etcd message to Quorum Lab's message type and body. A type that has no equivalent keeps its
 * etcd name.
 *
 * @param runs The terms of the message's entries, taken from the sender's log, because etcd's trace does not
 *   record them.
 */
export function fromEtcdMessage(
  message: EtcdMessage,
  runs: readonly LogTermRange[],
): { type: string; body: object } {
  const { type, entries, logTerm, index, commit, reject, rejectHint } = message;
  switch (type) {
    case 'MsgApp':
    case 'MsgHeartbeat': {
      const carried = entriesBody(index + 1, entries, runs);
      return {
        type: 'AppendEntries',
        body: {
          etcd: type,
          prevLogIndex: index,
          prevLogTerm: logTerm,
          entries: carried,
          leaderCommit: commit,
        },
      };
    }
    case 'MsgAppResp':
    case 'MsgHeartbeatResp': {
      const matchIndex = reject ? 0 : index;
      const refusal = reject ? { conflictIndex: rejectHint, conflictTerm: logTerm } : {};
      return {
        type: 'AppendEntriesReply',
        body: {
          etcd: type,
          success: !reject,
          // A heartbeat response carries no information about the log.
          prevLogIndex: type === 'MsgHeartbeatResp' || reject ? index : index - 1,
          matchIndex,
          ...refusal,
        },
      };
    }
    case 'MsgVote':
    case 'MsgPreVote':
      return {
        type: type === 'MsgVote' ? 'RequestVote' : 'PreVote',
        body: { etcd: type, lastLogIndex: index, lastLogTerm: logTerm },
      };
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return {
        type: type === 'MsgVoteResp' ? 'RequestVoteReply' : 'PreVoteReply',
        body: { etcd: type, granted: !reject },
      };
    // etcd puts the snapshot index in the `entries` field.
    case 'MsgSnap':
      return { type: 'InstallSnapshot', body: { etcd: type, lastIndex: entries } };
    case 'MsgTimeoutNow':
      return { type: 'TimeoutNow', body: { etcd: type } };
    default:
      return { type, body: { etcd: type, entries, logTerm, index, commit, reject } };
  }
}

function entriesBody(first: LogIndex, count: number, runs: readonly LogTermRange[]): object {
  if (count === 0) return { count: 0, first: null, last: null, terms: [] };
  const terms = runs.filter(({ term }) => term !== UNKNOWN_TERM);
  return { count, first, last: first + count - 1, terms };
}
