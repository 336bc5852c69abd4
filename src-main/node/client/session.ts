import type { Milliseconds, NodeId, OperationId, ReadMode } from '../../consensus/replica.ts';
import { eventId } from '../../trace/model/events.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import type { Answer, Recorder } from '../host/ports.ts';
import type { ClientCall, PeerAddress } from '../node-messages.ts';
import { Passing } from '../passing.ts';
import { LeaderSearch } from './leader-search.ts';
import { NodeLine, type NodeLineEvents } from './node-line.ts';
import { NodeRing } from './node-ring.ts';
import {
  clientOf,
  encodedCommand,
  completePayload,
  invokePayload,
  newOperation,
  readHow,
} from './operation.ts';
import type { Completion, Operation } from './operation.ts';
import { Patience, patienceWithin, type PatienceBounds } from './patience.ts';
import type { ClientClock, Connect } from './ports.ts';

export interface SessionOptions {
  readonly clock: ClientClock;
  readonly connect: Connect;
  readonly members: readonly PeerAddress[];
  readonly recorder: Recorder;
  /** An operation without an answer after this long ends. */
  readonly timeoutMs: number;
  /** How a read is made unless it says otherwise. */
  readonly reads: 'log' | ReadMode;
  /** Nobody leads: every node takes commands, and each client keeps to one. */
  readonly asksAny?: boolean;
  /** An operation without an answer is sent again under its own id (dissertation §6.3): the state machine applies it once. */
  readonly retries: boolean;
  /** With `retries`, how long an answer may take before another node is asked as well; a share of the timeout unless said. */
  readonly patience?: PatienceBounds;
  /** Uniform in [0, 1). */
  readonly random: () => number;
}

const hopsMax = 3;
const sweepMsMin = 20;
/** No election takes longer. Whoever waits longer waits for what somebody does next, and when the run ends nobody does. */
const patientMs = 20_000;
/** Then only answers that are on their way are waited for. */
const leavingMs = 1_000;
/** Late answers are looked for so often in the shortest time that one may take. */
const sweepsInPatience = 7.5;

/**
 * The clients' way to the cluster, on processes and in the simulation: one connection to each node, shared by all its clients. It finds
 * the leader by redirection and repeats what was certainly not applied. While no leader is known operations wait, and one at a time asks
 * the nodes in turn. An operation that was sent and has no answer ends as unknown when its connection breaks or its time is over; with
 * `retries` other nodes are asked as well until then, also when an answer is only late.
 */
export class ClientSession {
  readonly #clock: ClientClock;
  readonly #recorder: Recorder;
  #timeoutMs: number;
  /** How long an operation was waited for, in words. */
  #waited: string;
  readonly #reads: 'log' | ReadMode;
  readonly #asksAny: boolean;
  readonly #retries: boolean;
  readonly #patience: Patience;
  readonly #sweepMs: Milliseconds;
  readonly #ring: NodeRing;
  /** In the order of their invocation, so that the first to run out of time stands first. */
  readonly #underWay = new Passing<Operation, Operation>();
  readonly #search: LeaderSearch;
  #isFlushing = false;
  #isSweeping = false;
  #idle: (() => void) | undefined;
  #over = false;

  constructor(options: SessionOptions) {
    const { clock, members, recorder, timeoutMs, reads, asksAny = false, retries, random } = options;
    this.#clock = clock;
    this.#recorder = recorder;
    this.#timeoutMs = timeoutMs;
    this.#waited = `within ${timeoutMs} ms`;
    this.#reads = reads;
    this.#asksAny = asksAny;
    this.#retries = retries;
    const patience = options.patience ?? patienceWithin(timeoutMs);
    this.#patience = new Patience(patience);
    this.#sweepMs = Math.max(sweepMsMin, patience.min / sweepsInPatience);
    const patienceFor = ({ isBound, lates }: Operation): Milliseconds =>
      retries && !isBound ? this.#patience.ms(lates) : Infinity;
    const events: NodeLineEvents = {
      up: (node) => this.#up(node),
      down: (node, lost, reason) => this.#down(node, lost, reason),
      answered: (node, operation, answer, tookMs) => this.#answered(operation, node, answer, tookMs),
    };
    this.#ring = new NodeRing(members, (member) => new NodeLine(member, options, patienceFor, events));
    this.#search = new LeaderSearch(clock, this.#ring, random, {
      ask: (operation, node) => this.#ask(operation, node),
      send: (operation, node) => this.#send(operation, node),
    });
  }

  /** Connects to every node. Calls may be made at once. */
  start(): void {
    this.#ring.start();
  }

  /** When every node has been reached once or has failed to answer, which takes a second at most. */
  async ready(): Promise<void> {
    await this.#ring.tried();
  }

  /** Replaces the address book. What was sent to a node that is not in it any more counts as lost. */
  readdress(members: readonly PeerAddress[]): void {
    for (const node of this.#ring.readdress(members)) {
      this.#search.lost(node);
      for (const operation of node.takeStaged())
        this.#refused(operation, node, null, `${node.id} is not at that address any more`);
    }
  }

  /** Nodes that are connected. */
  get reachable(): number {
    return this.#ring.lines.filter((node) => node.open).length;
  }

  /** Operations that have not ended. */
  get underWay(): number {
    return this.#underWay.size;
  }

  /**
   * Begins an operation; `done` is called once, when it ends.
   * @throws RangeError when the call has no key, or key or value are too long; nothing is recorded then
   */
  call(
    id: OperationId,
    call: ClientCall,
    done: Operation['done'],
    options: { node?: NodeId; cause?: EventId; waitedNs?: Nanoseconds } = {},
  ): void {
    const data = encodedCommand(call);
    const head = this.#recorder.record(invokePayload(id, call, options.waitedNs), 0, options.cause);
    const operation = newOperation({
      id,
      call,
      data,
      done,
      read: readHow(call, this.#reads),
      preferred: options.node,
      invokedMs: this.#clock.now(),
      invokeSeq: head.seq,
      invokeId: eventId(head),
    });
    this.#underWay.set(operation, operation);
    this.#sweepSoon();
    if (operation.preferred === undefined) this.#toServer(operation);
    else this.#toPreferred(operation, operation.preferred);
  }

  /** The run ends: resolves when everything under way has. Its timeout bounds that, unless it was made for a person's pace. */
  async settled(): Promise<void> {
    if (this.#underWay.size === 0) return;
    if (this.#timeoutMs > patientMs) {
      this.#timeoutMs = leavingMs;
      this.#waited = 'before the run ended';
    }
    await new Promise<void>((resolve) => (this.#idle = resolve));
  }

  end(): void {
    this.#over = true;
    this.#search.end();
    this.#ring.end('the client has ended');
  }

  #up(node: NodeLine): void {
    this.#ring.noteTried(node);
    this.#search.wake();
  }

  #down(node: NodeLine, lost: readonly Operation[], reason: string): void {
    this.#ring.noteTried(node);
    this.#search.lost(node);
    for (const operation of lost)
      this.#lost(operation, node, `the connection to ${node.id} broke: ${reason}`);
  }

  #toServer(operation: Operation): void {
    const node = this.#asksAny ? this.#ring.homeOf(clientOf(operation.id)) : this.#search.leader;
    if (node === undefined || node.silent) this.#search.park(operation);
    else this.#ask(operation, node);
  }

  #toPreferred(operation: Operation, id: NodeId): void {
    const node = this.#ring.get(id);
    if (node?.open === true) this.#ask(operation, node);
    else if (operation.isBound)
      this.#fail(operation, node === undefined ? `no node ${id} is known` : `no connection to ${id}`);
    else this.#toServer(operation);
  }

  #ask(operation: Operation, node: NodeLine): void {
    operation.asked = node.id;
    operation.waiting = true;
    this.#send(operation, node);
  }

  #send(operation: Operation, node: NodeLine): void {
    operation.attempts++;
    node.stage(operation);
    this.#flushSoon();
  }

  #flushSoon(): void {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    this.#clock.soon(() => this.#flush());
  }

  /** The records of everything that leaves are written first; then one frame a node. */
  #flush(): void {
    this.#isFlushing = false;
    this.#recorder.flush();
    for (const node of this.#ring.lines) {
      const refused = node.flush();
      if (refused === undefined) continue;
      this.#search.lost(node);
      for (const operation of refused.unsent) this.#refused(operation, node, null, refused.reason);
    }
  }

  #answered(operation: Operation, node: NodeLine, answer: Answer, tookMs: Milliseconds): void {
    const { outcome, value, index, reason, read } = answer;
    switch (outcome) {
      case 'ok':
      case 'fail':
        if (operation.attempts === 1) this.#patience.learn(tookMs);
        operation.unanswered--;
        operation.ended = true;
        this.#servedBy(node, operation);
        this.#complete(operation, {
          outcome,
          value,
          index,
          node: node.id,
          error: outcome === 'fail' ? reason : null,
          read,
        });
        return;
      case 'uncertain':
        this.#search.lost(node);
        this.#lost(operation, node, reason ?? 'leadership was lost');
        return;
      case 'refused':
        operation.unanswered--;
        this.#refused(operation, node, answer.leader, reason ?? 'refused');
    }
  }

  /** Only a leader answers what went through the log; other reads a follower may serve, and then no better place is known. */
  #servedBy(node: NodeLine, { read }: Operation): void {
    if (read === 'log' || (read !== 'stale' && this.#search.leader === undefined)) this.#search.found(node);
  }

  /** That attempt certainly was not applied: follows the redirection, if it leads anywhere, or waits for a leader. */
  #refused(operation: Operation, by: NodeLine, hint: NodeId | null, reason: string): void {
    operation.refusal = `${by.id}: ${reason}`;
    if (operation.isBound) {
      this.#fail(operation, reason);
      return;
    }
    this.#search.lost(by);
    const current = isCurrent(operation, by);
    const leader = hint === null ? this.#search.leader : this.#ring.get(hint);
    const usable = leader !== undefined && leader !== by && leader.open && !leader.silent;
    if (usable && operation.hops < hopsMax) {
      operation.hops++;
      this.#search.found(leader);
      if (current) this.#ask(operation, leader);
    } else if (current) this.#search.park(operation);
  }

  /** Nobody can say what became of an attempt that was sent. Sent again, the operation takes effect once. */
  #lost(operation: Operation, node: NodeLine, error: string): void {
    if (!this.#retries || this.#over || operation.isBound) {
      this.#lose(operation, node.id, error);
      return;
    }
    operation.refusal = error;
    if (isCurrent(operation, node)) this.#toServer(operation);
  }

  #sweepSoon(): void {
    if (this.#isSweeping || this.#over || this.#underWay.size === 0) return;
    this.#isSweeping = true;
    this.#clock.after(this.#sweepMs, () => {
      this.#isSweeping = false;
      if (!this.#over) this.#expire();
      this.#sweepSoon();
    });
  }

  #expire(): void {
    const nowMs = this.#clock.now();
    if (this.#retries) this.#askElsewhere(nowMs);
    const before = nowMs - this.#timeoutMs;
    let expired = false;
    for (const operation of this.#underWay.values()) {
      if (operation.invokedMs > before) break;
      expired = true;
      this.#timeOut(operation);
    }
    if (expired) this.#search.dropEnded();
  }

  /** Operations whose answers are late wait for what one of them learns from another node. */
  #askElsewhere(nowMs: Milliseconds): void {
    for (const node of this.#ring.lines) {
      for (const operation of node.takeLate(nowMs)) {
        operation.lates++;
        operation.refusal = `${node.id} is silent`;
        if (isCurrent(operation, node)) this.#search.park(operation);
      }
    }
  }

  #timeOut(operation: Operation): void {
    const { asked, attempts, unanswered, refusal } = operation;
    const node = asked === null ? undefined : this.#ring.get(asked);
    if (operation.waiting && node !== undefined) this.#search.lost(node);
    if (unanswered === 0) {
      this.#fail(operation, `no leader ${this.#waited} (${refusal})`);
      return;
    }
    const again = attempts > 1 ? `, after ${attempts} attempts` : '';
    this.#lose(operation, asked, `no answer from ${asked} ${this.#waited}${again}`);
  }

  #lose(operation: Operation, node: NodeId | null, error: string): void {
    this.#complete(operation, { outcome: 'unknown', value: null, index: null, node, error, read: 'log' });
  }

  /** The operation certainly took no effect. */
  #fail(operation: Operation, error: string): void {
    this.#complete(operation, { outcome: 'fail', value: null, index: null, node: null, error, read: 'log' });
  }

  #complete(operation: Operation, completion: Completion): void {
    operation.ended = true;
    if (operation.unanswered > 0) for (const node of this.#ring.lines) node.forget(operation);
    this.#underWay.delete(operation);
    this.#recorder.record(completePayload(operation, completion), 0, operation.invokeId);
    this.#flushSoon();
    operation.done(operation, completion);
    if (this.#underWay.size > 0 || this.#idle === undefined) return;
    this.#idle();
    this.#idle = undefined;
  }
}

/** The answer of this node decides what comes next; otherwise another was asked since, or the operation is parked. */
function isCurrent({ asked, waiting }: Operation, { id }: NodeLine): boolean {
  return waiting && asked === id;
}
