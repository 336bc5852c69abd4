/**
 * An in-memory cluster that advances one event at a time. A schedule can drop, duplicate and reorder
 * messages, delay writes, crash servers with writes pending, replace disks and change the membership. Every
 * step is checked against the safety properties in Figure 3 of the Raft paper, and for linearizable reads.
 */
import {
  EMPTY_CONFIGURATION,
  createVoterConfiguration,
} from '../../../../src-main/consensus/configuration.ts';
import type { RaftOptionsInput } from '../../../../src-main/consensus/raft/options.ts';
import type { RaftBug } from '../../../../src-main/consensus/raft/planted-bugs.ts';
import { createRaft } from '../../../../src-main/consensus/raft/replica.ts';
import type { ReplicaStatus, InspectableReplica } from '../../../../src-main/consensus/status.ts';
import type {
  ChainHash,
  ReplicaEffects,
  Entry,
  ReplicaInput,
  LogIndex,
  Message,
  NodeId,
  OperationId,
  OperatorInput,
  ReadId,
  ReadMode,
  Term,
} from '../../../../src-main/consensus/replica.ts';
import { Server, type ServerEnvironment } from '../server.ts';

/** An entry that some server knows to be committed. */
interface Committed {
  readonly hash: ChainHash;
  /** The lowest term in which any server knew that the entry was committed. */
  inTerm: Term;
}

export class Network implements ServerEnvironment {
  readonly servers: readonly Server[];
  now = 0;
  /** Messages that have been sent but not yet delivered or dropped. */
  inFlight: Message[] = [];
  /** Servers that are isolated from all others. Messages to and from them are dropped. */
  readonly isolated = new Set<NodeId>();
  /**
   * Operations that a leader has appended, except those for which it later reported an unknown outcome or
   * redirected the client.
   */
  readonly proposed = new Set<OperationId>();
  elections = 0;
  truncations = 0;
  installs = 0;
  changes = 0;
  reads = 0;

  #lastOperation = 0;
  #lastRead = 0;
  readonly #leaders = new Map<Term, NodeId>();
  readonly #votes = new Map<string, NodeId>();
  readonly #hashOfEntry = new Map<string, ChainHash>();
  readonly #committed: Committed[] = [];
  readonly #appliedEntries: Entry[] = [];
  /**
   * The minimum index that each read must see: the highest index known to be committed when the read started.
   */
  readonly #readFloor = new Map<ReadId, LogIndex>();

  /** @param spare The number of extra servers that run but are not members until a change adds them. */
  constructor(size: number, options: RaftOptionsInput, seed: number, spare = 0, bug?: RaftBug) {
    const ids = Array.from({ length: size + spare }, (_, at) => `n${at + 1}`);
    const storage = Object.fromEntries(ids.map((id) => [id, `disk of ${id}`]));
    const configuration = createVoterConfiguration(ids.slice(0, size), storage);
    this.servers = ids.map(
      (id, at) =>
        new Server(this, {
          id,
          configuration: at < size ? configuration : EMPTY_CONFIGURATION,
          storageId: `disk of ${id}`,
          create: (found) => createRaft({ ...found, options, ...(bug === undefined ? undefined : { bug }) }),
          random: randomFrom(seed * 31 + at),
        }),
    );
    for (const server of this.servers) server.start();
  }

  get committedCount(): number {
    return this.#committed.length;
  }

  get applied(): readonly Entry[] {
    return this.#appliedEntries;
  }

  get leader(): Server | undefined {
    return this.servers.find(({ replica }) => replica?.status.role === 'leader');
  }

  /** Advances the shared clock to the server's deadline and fires its timer. */
  fireTimer(server: Server): void {
    const deadline = server.replica?.deadline;
    if (deadline === undefined) return;
    this.now = Math.max(this.now, deadline);
    server.step({ kind: 'timeout' });
  }

  /** Fires the earliest timer among the running servers. */
  fireNextTimer(): void {
    let next: Server | undefined;
    for (const server of this.servers) {
      const deadline = server.replica?.deadline;
      if (deadline !== undefined && deadline < (next?.replica?.deadline ?? Infinity)) next = server;
    }
    if (next !== undefined) this.fireTimer(next);
  }

  propose(server: Server, count: number): void {
    const proposals = Array.from({ length: count }, () => {
      this.#lastOperation += 1;
      return { id: `c1/${this.#lastOperation}`, data: `value ${this.#lastOperation}` };
    });
    server.step({ kind: 'propose', proposals });
  }

  read(server: Server, mode: ReadMode): void {
    this.#lastRead += 1;
    const id = `r${this.#lastRead}`;
    this.#readFloor.set(id, this.committedCount);
    server.step({ kind: 'read', reads: [{ id, mode }] });
  }

  command(server: Server, command: OperatorInput): void {
    server.step({ kind: 'operator', command });
  }

  /**
   * Delivers the in-flight message at position `at`. If `repeat` is set, the message also stays in flight.
   */
  deliver(at: number, repeat: boolean): void {
    const message = this.inFlight[at];
    if (message === undefined) return;
    if (!repeat) this.inFlight.splice(at, 1);
    const server = this.servers.find(({ id }) => id === message.to);
    if (server === undefined || this.isolated.has(message.to) || this.isolated.has(message.from)) return;
    server.step({ kind: 'receive', message });
  }

  lose(at: number): void {
    this.inFlight.splice(at, 1);
  }

  /**
   * Runs `count` random events generated from `seed`. Messages are reordered, duplicated or dropped, and
   * writes complete one at a time. If `crashes` is set, servers also crash and restart.
   */
  stir(seed: number, count: number, crashes: boolean): void {
    const draw = randomFrom(seed);
    for (let event = 0; event < count; event++) {
      const server = this.servers[Math.floor(draw() * this.servers.length)]!;
      const what = draw();
      const at = Math.floor(draw() * this.inFlight.length);
      if (what < 0.65) this.deliver(at, draw() < 0.15);
      else if (what < 0.7) this.lose(at);
      else if (what < 0.9) server.finishWrites(1);
      else if (what < 0.96) server.finishJobs(1);
      else if (crashes) {
        server.crash();
        server.start();
      } else this.fireTimer(server);
    }
  }

  /** Runs `rounds` rounds without faults: delivers every message in order and completes every write. */
  settle(rounds: number): void {
    for (let round = 0; round < rounds; round++) {
      for (let left = this.inFlight.length; left > 0; left--) this.deliver(0, false);
      for (const server of this.servers) {
        server.finishWrites(server.writes.length);
        server.finishJobs(server.jobs.length);
      }
    }
  }

  /** Like `settle`, but isolates every server whose bit is not set in `mask`. */
  settleAmong(mask: number, rounds: number): void {
    const before = new Set(this.isolated);
    this.servers.forEach(({ id }, at) => {
      if (((mask >> at) & 1) === 0) this.isolated.add(id);
    });
    this.settle(rounds);
    this.isolated.clear();
    for (const id of before) this.isolated.add(id);
  }

  // Callbacks from the servers.

  send(message: Message): void {
    this.#checkVote(message);
    this.inFlight.push(message);
  }

  stepped(server: Server, _input: ReplicaInput, before: ReplicaStatus, effects: ReplicaEffects): void {
    const { replica } = server;
    if (replica !== undefined) this.#checkStep(server, replica, before, effects);
  }

  durable(): void {
    // Nothing to check here: a completed write shows its effect in the replies that were waiting for it.
  }

  /**
   * State Machine Safety: no two servers apply different entries at the same index, and no server applies an
   * entry out of order or twice.
   */
  applying(server: Server, entry: Entry): void {
    require(entry.index ===
      server.machine.applied +
        1, `${server.id} applies entry ${entry.index} after ${server.machine.applied}`);
    const other = this.#appliedEntries[entry.index - 1];
    if (other === undefined) this.#appliedEntries.push(entry);
    else
      require(other.term === entry.term &&
        other.data === entry.data &&
        other.id ===
          entry.id, `State Machine Safety: ${server.id} applies a different entry at index ${entry.index}`);
    require(server.disk.has(
      `log/${entry.index}`,
    ), `${server.id} applies entry ${entry.index}, which is not on its disk`);
  }

  /** A snapshot must hold the same state as the entries that it replaces. */
  restored(server: Server, index: LogIndex): void {
    this.installs += 1;
    const { applied, commands } = server.machine;
    const expected = this.#appliedEntries.slice(0, index).filter(({ kind }) => kind === 'command');
    require(applied === index &&
      commands.length === expected.length &&
      commands.every(
        (data, at) => data === expected[at]?.data,
      ), `State Machine Safety: the snapshot at entry ${index} on ${server.id} holds a different state`);
  }

  /** Dissertation §6.4: a read sees everything that was committed before it started. */
  served(server: Server, id: ReadId): void {
    this.reads += 1;
    const floor = this.#readFloor.get(id) ?? 0;
    require(server.machine.applied >=
      floor, `stale read: ${server.id} serves ${id} at index ${server.machine.applied}, but ${floor} was already committed`);
  }

  /** Each disk votes for at most one candidate per term, even across crashes. */
  #checkVote({ type, from, to, term, body }: Message): void {
    if (type !== 'RequestVoteReply' || !(body as { granted: boolean }).granted) return;
    const disk = this.servers.find(({ id }) => id === from)?.storageId ?? from;
    const voter = `${disk} in term ${term}`;
    const candidate = this.#votes.get(voter) ?? to;
    require(candidate === to, `${voter} voted for ${candidate} and for ${to}`);
    this.#votes.set(voter, to);
  }

  #checkStep(server: Server, raft: InspectableReplica, before: ReplicaStatus, effects: ReplicaEffects): void {
    const { status, log } = raft;
    require(status.term >= before.term, `the term of ${server.id} decreased`);
    require(status.commitIndex >= before.commitIndex, `the commit index of ${server.id} decreased`);
    for (const each of effects.transitions) {
      if (each.kind === 'role' && each.to === 'leader') this.#checkLeader(server, raft);
      if (each.kind === 'append') {
        for (let index = each.first; index <= each.last; index++) this.#checkEntry(log, index);
      }
      if (each.kind === 'truncate') this.truncations += 1;
      if (each.kind === 'commit') {
        for (let index = each.from + 1; index <= each.to; index++)
          this.#checkCommit(server, index, log.hashAt(index), status.term);
      }
      if (each.kind === 'snapshot' && each.stage === 'installed')
        this.#checkCommit(server, each.index, each.hash, status.term);
      if (each.kind === 'configuration' && each.stage === 'committed') this.changes += 1;
    }
    for (const reply of effects.replies) this.proposed.delete(reply.id);
    if (status.role === 'leader') {
      for (let index = before.lastIndex + 1; index <= status.lastIndex; index++) {
        const { id } = log.entryAt(index);
        if (id !== undefined) this.proposed.add(id);
      }
    }
  }

  /**
   * Election Safety and Leader Completeness: a leader has every entry that was committed in a lower term. It
   * may lack entries from later terms, because a delayed election can complete after a later term has
   * committed more.
   */
  #checkLeader(server: Server, { status, log }: InspectableReplica): void {
    this.elections += 1;
    const other = this.#leaders.get(status.term) ?? server.id;
    require(other === server.id, `Election Safety: ${other} and ${server.id} both lead term ${status.term}`);
    this.#leaders.set(status.term, server.id);
    for (let index = Math.max(1, log.start.index); index <= this.#committed.length; index++) {
      const committed = this.#committed[index - 1];
      if (committed === undefined || committed.inTerm >= status.term) continue;
      require(index <= status.lastIndex &&
        log.hashAt(index) ===
          committed.hash, `Leader Completeness: ${server.id} lacks entry ${index}, committed in term ${committed.inTerm}`);
    }
  }

  /**
   * Log Matching: an index and a term identify one entry and all entries before it, in every log and at all
   * times.
   */
  #checkEntry(log: InspectableReplica['log'], index: LogIndex): void {
    const name = `${index}@${log.termAt(index)}`;
    const hash = this.#hashOfEntry.get(name) ?? log.hashAt(index);
    require(hash === log.hashAt(index), `Log Matching: two different logs end with ${name}`);
    this.#hashOfEntry.set(name, hash);
  }

  #checkCommit(server: Server, index: LogIndex, hash: ChainHash, term: Term): void {
    const known = this.#committed[index - 1];
    require(known === undefined ||
      known.hash === hash, `${server.id} commits a different entry at index ${index}`);
    if (known === undefined) {
      require(index === this.#committed.length + 1, `entry ${index} is committed before its predecessor`);
      this.#committed.push({ hash, inTerm: term });
    } else known.inTerm = Math.min(known.inTerm, term);
  }
}

export class SafetyViolated extends Error {}

function require(condition: boolean, sentence: string): void {
  if (!condition) throw new SafetyViolated(sentence);
}

/** A small seeded generator, uniform in [0, 1): a Weyl sequence with mixing. */
function randomFrom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x9e3779b9) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
    return ((mixed ^ (mixed >>> 15)) >>> 0) / 0x1_0000_0000;
  };
}
