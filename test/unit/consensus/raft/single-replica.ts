/** Drives a single Raft replica with a fake clock and disk, and inspects its effects. */
import { listVoters } from '../../../../src-main/consensus/members.ts';
import { extendChainHash } from '../../../../src-main/consensus/chain-hash.ts';
import { createVoterConfiguration } from '../../../../src-main/consensus/configuration.ts';
import type {
  AppendEntriesBody,
  AppendEntriesReplyBody,
  InstallSnapshotBody,
  InstallSnapshotReplyBody,
  RequestVoteBody,
  RequestVoteReplyBody,
} from '../../../../src-main/consensus/raft/messages.ts';
import type { RaftOptionsInput } from '../../../../src-main/consensus/raft/options.ts';
import { createRaft, type RaftReplica } from '../../../../src-main/consensus/raft/replica.ts';
import type { RaftBug } from '../../../../src-main/consensus/raft/planted-bugs.ts';
import type {
  Configuration,
  ReplicaEffects,
  Entry,
  ReplicaInput,
  LogIndex,
  StateMachineResponse,
  Message,
  NodeId,
  OperatorInput,
  PersistRequestId,
  ReadMode,
  StorageRow,
  StorageId,
  Term,
  ReplicaTransition,
} from '../../../../src-main/consensus/replica.ts';

export const FIVE: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4', 'n5'];
export const THREE: readonly NodeId[] = ['n1', 'n2', 'n3'];

export interface Setup {
  readonly id?: NodeId;
  readonly voters?: readonly NodeId[];
  /** Overrides `voters`. */
  readonly configuration?: Configuration;
  readonly storageId?: StorageId;
  /** The term of each entry on disk, starting at index 1. */
  readonly terms?: readonly Term[];
  /** The persisted current term. Defaults to the term of the last entry. */
  readonly term?: Term;
  readonly votedFor?: NodeId | null;
  readonly applied?: LogIndex;
  readonly options?: Partial<RaftOptionsInput>;
  readonly random?: () => number;
  readonly bug?: RaftBug;
  /** Overrides `terms`, `term` and `votedFor`. */
  readonly rows?: readonly StorageRow[];
}

/** Returns the entry that the leader of `term` would create at `index`. */
export function entryOf(index: LogIndex, term: Term): Entry {
  return { index, term, kind: 'command', data: `command ${index}@${term}`, id: `c${term}/${index}` };
}

/** Returns the entries that follow `prevLogIndex`, one for each of `terms`. */
export function entriesAfter(prevLogIndex: LogIndex, ...terms: Term[]): Entry[] {
  return terms.map((term, offset) => entryOf(prevLogIndex + 1 + offset, term));
}

export function rowsOf(terms: readonly Term[], term: Term, votedFor: NodeId | null): StorageRow[] {
  const rows: StorageRow[] = [{ space: 'meta', key: 0, value: { term, votedFor } }];
  let hash = 0;
  for (const { index, ...entry } of entriesAfter(0, ...terms)) {
    hash = extendChainHash(hash, entry);
    rows.push({ space: 'log', key: index, value: { ...entry, hash } });
  }
  return rows;
}

export class SingleReplica {
  readonly id: NodeId;
  readonly voters: readonly NodeId[];
  readonly raft: RaftReplica;
  now = 0;
  /** Writes that the replica has requested and that have not been reported as durable. */
  readonly outstanding: PersistRequestId[] = [];

  constructor(setup: Setup = {}) {
    this.id = setup.id ?? 'n1';
    this.voters =
      setup.configuration === undefined ? (setup.voters ?? THREE) : listVoters(setup.configuration);
    const terms = setup.terms ?? [];
    const term = setup.term ?? terms.at(-1) ?? 0;
    this.raft = createRaft({
      id: this.id,
      configuration: setup.configuration ?? createVoterConfiguration(this.voters),
      options: { electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50, ...setup.options },
      rows: setup.rows ?? (term === 0 ? [] : rowsOf(terms, term, setup.votedFor ?? null)),
      applied: setup.applied ?? 0,
      random: setup.random ?? (() => 0.5),
      now: 0,
      ...(setup.storageId === undefined ? undefined : { storageId: setup.storageId }),
      ...(setup.bug === undefined ? undefined : { bug: setup.bug }),
    });
  }

  get status(): RaftReplica['status'] {
    return this.raft.status;
  }

  /** The term of each entry in memory. */
  get terms(): Term[] {
    return this.raft.status.runs.flatMap((run) =>
      Array.from({ length: run.last - run.first + 1 }, () => run.term),
    );
  }

  get deadline(): number {
    const { deadline } = this.raft;
    if (deadline === undefined) throw new Error('no timer is armed');
    return deadline;
  }

  step(input: ReplicaInput): ReplicaEffects {
    const effects = this.raft.step(input, this.now);
    if (effects.persist !== undefined) this.outstanding.push(effects.persist.id);
    return effects;
  }

  /** Advances the clock to the deadline and fires the timer. */
  timeout(): ReplicaEffects {
    this.now = Math.max(this.now, this.deadline);
    return this.step({ kind: 'timeout' });
  }

  receive(message: Message): ReplicaEffects {
    return this.step({ kind: 'receive', message });
  }

  operator(command: OperatorInput): ReplicaEffects {
    return this.step({ kind: 'operator', command });
  }

  /** Delivers a response from the state machine. */
  machine(answer: StateMachineResponse): ReplicaEffects {
    return this.step({ kind: 'machine', answer });
  }

  read(mode: ReadMode, ...ids: string[]): ReplicaEffects {
    return this.step({ kind: 'read', reads: ids.map((id) => ({ id, mode })) });
  }

  /** Reports every entry in `effects.apply` as applied. */
  applied(effects: ReplicaEffects): ReplicaEffects {
    const last = effects.apply.at(-1);
    if (last === undefined) throw new Error('the effects contain no entries to apply');
    return this.step({ kind: 'applied', index: last.index });
  }

  preVote(from: NodeId, term: Term, body: Partial<RequestVoteBody> = {}): ReplicaEffects {
    const whole: RequestVoteBody = { lastLogIndex: 0, lastLogTerm: 0, ...body };
    return this.receive({ type: 'PreVote', from, to: this.id, term, body: whole });
  }

  preVoteReply(from: NodeId, term: Term, granted = true): ReplicaEffects {
    return this.receive({ type: 'PreVoteReply', from, to: this.id, term, body: { granted } });
  }

  installSnapshot(from: NodeId, term: Term, body: InstallSnapshotBody): ReplicaEffects {
    return this.receive({ type: 'InstallSnapshot', from, to: this.id, term, body });
  }

  snapshotReply(from: NodeId, term: Term, body: InstallSnapshotReplyBody): ReplicaEffects {
    return this.receive({ type: 'InstallSnapshotReply', from, to: this.id, term, body });
  }

  requestVote(
    from: NodeId,
    term: Term,
    lastLogIndex: LogIndex,
    lastLogTerm: Term,
    body: Partial<RequestVoteBody> = {},
  ): ReplicaEffects {
    return this.receive({
      type: 'RequestVote',
      from,
      to: this.id,
      term,
      body: { lastLogIndex, lastLogTerm, ...body },
    });
  }

  voteReply(from: NodeId, term: Term, granted = true): ReplicaEffects {
    return this.receive({ type: 'RequestVoteReply', from, to: this.id, term, body: { granted } });
  }

  append(from: NodeId, term: Term, body: Partial<AppendEntriesBody> = {}): ReplicaEffects {
    const whole: AppendEntriesBody = {
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
      round: 1,
      ...body,
    };
    return this.receive({ type: 'AppendEntries', from, to: this.id, term, body: whole });
  }

  appendReply(from: NodeId, term: Term, body: Partial<AppendEntriesReplyBody>): ReplicaEffects {
    const whole: AppendEntriesReplyBody = {
      success: true,
      prevLogIndex: 0,
      matchIndex: 0,
      round: 1,
      ...body,
    };
    return this.receive({ type: 'AppendEntriesReply', from, to: this.id, term, body: whole });
  }

  /** Delivers a successful reply from `from` that acknowledges the entries up to `matchIndex`. */
  acknowledge(from: NodeId, matchIndex: LogIndex, round = 1): ReplicaEffects {
    return this.appendReply(from, this.status.term, { matchIndex, round });
  }

  propose(...datas: string[]): ReplicaEffects {
    return this.step({ kind: 'propose', proposals: datas.map((data) => ({ id: `c1/${data}`, data })) });
  }

  /** Reports the oldest pending write as durable. */
  persistOne(): ReplicaEffects {
    const id = this.outstanding.shift();
    if (id === undefined) throw new Error('no write is outstanding');
    return this.step({ kind: 'persisted', id });
  }

  /** Reports all pending writes as durable. */
  persistAll(): void {
    while (this.outstanding.length > 0) this.persistOne();
  }

  /**
   * Wins an election: fires the timer, collects pre-votes if necessary, persists the replica's own vote, and
   * collects just enough votes.
   */
  becomeLeader(): ReplicaEffects {
    this.timeout();
    for (const voter of this.voters) {
      if (this.status.role === 'pre-candidate' && voter !== this.id)
        this.preVoteReply(voter, this.status.term + 1);
    }
    let effects = this.persistOne();
    for (const voter of this.voters) {
      if (this.status.role === 'leader') break;
      if (voter !== this.id) effects = this.voteReply(voter, this.status.term);
    }
    if (this.status.role !== 'leader') throw new Error(`${this.id} did not win`);
    return effects;
  }
}

export function transitionsOf<Kind extends ReplicaTransition['kind']>(
  effects: ReplicaEffects,
  kind: Kind,
): Extract<ReplicaTransition, { kind: Kind }>[] {
  return effects.transitions.filter(
    (each): each is Extract<ReplicaTransition, { kind: Kind }> => each.kind === kind,
  );
}

/** Returns the messages of one type that a step sent. */
export function sentOfType(effects: ReplicaEffects, type: string): Message[] {
  return sentIn(effects).filter((message) => message.type === type);
}

/** Returns all messages that a step sent, including those that wait for a write. */
export function sentIn(effects: ReplicaEffects): Message[] {
  return [...effects.send, ...effects.sendAfterPersist];
}

export function appendsIn(effects: ReplicaEffects): { to: NodeId; body: AppendEntriesBody }[] {
  return sentIn(effects)
    .filter((message) => message.type === 'AppendEntries')
    .map(({ to, body }) => ({ to, body: body as AppendEntriesBody }));
}

export function appendReplyIn(effects: ReplicaEffects): AppendEntriesReplyBody {
  return onlyBody(effects, 'AppendEntriesReply') as AppendEntriesReplyBody;
}

export function voteReplyIn(effects: ReplicaEffects): RequestVoteReplyBody {
  return onlyBody(effects, 'RequestVoteReply') as RequestVoteReplyBody;
}

function onlyBody(effects: ReplicaEffects, type: string): object {
  const [message, ...rest] = sentIn(effects);
  if (message?.type !== type || rest.length > 0)
    throw new Error(`expected one ${type}, found ${JSON.stringify(sentIn(effects))}`);
  return message.body;
}
