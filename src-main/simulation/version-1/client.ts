/**
 * The client for version 1 schedules. It reproduces that version's retry logic and random choices exactly.
 * All other clients use `ClientSession`.
 */
import { encodeCommand, type KeyValueCommand } from '../../consensus/kv/command.ts';
import type { NodeId, OperationId } from '../../consensus/replica.ts';
import type { ClientReply, ClientReadMode } from '../../node/host/ports.ts';
import { formatEventId, type EventId, type EventPayload } from '../../trace/model/events.ts';
import type { ProcessEventJournal } from '../engine/journal.ts';
import type { SimulatedLinks } from '../engine/links.ts';
import type { SimNode } from '../engine/sim-node.ts';
import type { RandomStream } from '../engine/streams.ts';
import type { VirtualTimeline } from '../engine/timeline.ts';
import type { ClientPlan, NodeRef, PlannedCall } from '../schedule/schedule.ts';

/** The pause after a rejection, before the next node is tried. */
const PAUSE_NS = { min: 2e6, max: 20e6 };

interface LegacyClientEnvironment {
  readonly timeline: VirtualTimeline;
  readonly links: SimulatedLinks;
  readonly recorder: ProcessEventJournal;
  readonly nodes: ReadonlyMap<NodeId, SimNode>;
  readonly resolve: (node: NodeRef) => NodeId;
}

interface PendingOperation {
  readonly id: OperationId;
  readonly planned: PlannedCall;
  /** The encoded command. */
  readonly data: string;
  readonly read: ClientReadMode;
  readonly invoke: EventId;
  attempts: number;
  /**
   * True if a node may have accepted one of the attempts, in which case the operation may have taken effect.
   */
  perhapsTaken: boolean;
  refusal: string;
}

type Completed = Extract<EventPayload, { kind: 'complete' }>;

export class LegacyClient {
  readonly #plan: ClientPlan;
  readonly #calls: Iterator<PlannedCall>;
  readonly #world: LegacyClientEnvironment;
  readonly #random: RandomStream;
  readonly #ring: readonly NodeId[];
  #leader: NodeId | undefined;
  #turnOf = 0;
  #current: PendingOperation | undefined;
  /** The value that the client last read or wrote for each key. */
  readonly #known = new Map<string, string | null>();

  /** @param ring The nodes to try, in round-robin order. */
  constructor(
    plan: ClientPlan,
    ring: readonly NodeId[],
    random: RandomStream,
    world: LegacyClientEnvironment,
  ) {
    this.#plan = plan;
    this.#calls = plan.calls[Symbol.iterator]();
    this.#ring = ring;
    this.#random = random;
    this.#world = world;
    this.#turnOf = Math.floor(random() * ring.length);
  }

  start(): void {
    const { value: planned, done } = this.#calls.next() as IteratorResult<PlannedCall, undefined>;
    if (done !== true) this.#world.timeline.after(planned.afterNs, () => this.#call(planned));
  }

  #call(planned: PlannedCall): void {
    const { id: client } = this.#plan;
    const id = `${client}/${planned.number}`;
    const command = this.#command(planned, id);
    const read = planned.call === 'get' ? planned.read : 'log';
    const head = this.#world.recorder.record(invoked(id, client, command, read), 0);
    this.#current = {
      id,
      planned,
      data: encodeCommand(command),
      read,
      invoke: formatEventId(head),
      attempts: 0,
      perhapsTaken: false,
      refusal: 'no node answered',
    };
    this.#attempt(this.#current, planned.node === undefined ? undefined : this.#world.resolve(planned.node));
  }

  #command({ call, key }: PlannedCall, value: OperationId): KeyValueCommand {
    switch (call) {
      case 'put':
        return { op: 'put', key, value };
      case 'get':
      case 'delete':
        return { op: call, key };
      case 'cas': {
        const expected = this.#known.get(key);
        return typeof expected === 'string' ? { op: 'cas', key, value, expected } : { op: 'cas', key, value };
      }
    }
  }

  #attempt(operation: PendingOperation, preferred?: NodeId): void {
    if (operation !== this.#current) return;
    if (operation.attempts >= this.#plan.attemptsMax) {
      const { attempts, perhapsTaken, refusal } = operation;
      this.#complete(operation, { outcome: perhapsTaken ? 'unknown' : 'fail', attempts, error: refusal });
      return;
    }
    operation.attempts++;
    const to = preferred ?? this.#leader ?? this.#nextNode();
    const attempt = operation.attempts;
    const { timeline, links } = this.#world;
    links.ofClient(this.#plan.id, to).carry(() => this.#reach(operation, to));
    timeline.after(this.#plan.attemptNs, () => {
      if (operation !== this.#current || attempt !== operation.attempts) return;
      operation.perhapsTaken = true;
      if (this.#leader === to) this.#leader = undefined;
      this.#attempt(operation);
    });
  }

  /**
   * Delivers a client request to a node. The request may be a duplicate, or may arrive long after the client
   * has stopped waiting for it.
   */
  #reach({ id, data, read, invoke }: PendingOperation, to: NodeId): void {
    const back = this.#world.links.ofClient(to, this.#plan.id);
    const client = {
      gone: false,
      answer: (answer: ClientReply) => void back.carry(() => this.#answered(to, answer)),
    };
    this.#world.nodes.get(to)?.request({ operation: id, data, read, client, cause: invoke });
  }

  #answered(by: NodeId, answer: ClientReply): void {
    const operation = this.#current;
    if (operation === undefined || operation.id !== answer.operation) return;
    switch (answer.outcome) {
      case 'ok':
      case 'fail':
        if (operation.read !== 'stale') this.#leader = by;
        this.#decided(operation, by, answer);
        return;
      case 'uncertain':
        operation.perhapsTaken = true;
        this.#refused(operation, by, null, answer.reason);
        return;
      case 'refused':
        this.#refused(operation, by, answer.leader, answer.reason);
    }
  }

  #nextNode(): NodeId {
    this.#turnOf = (this.#turnOf + 1) % this.#ring.length;
    return this.#ring[this.#turnOf] ?? '';
  }

  #refused(operation: PendingOperation, by: NodeId, hint: NodeId | null, reason: string | null): void {
    operation.refusal = `${by}: ${reason ?? 'refused'}`;
    if (this.#leader === by) this.#leader = undefined;
    if (hint !== null && hint !== by) {
      this.#leader = hint;
      this.#attempt(operation, hint);
      return;
    }
    const attempt = operation.attempts;
    const pause = PAUSE_NS.min + this.#random() * (PAUSE_NS.max - PAUSE_NS.min);
    this.#world.timeline.after(pause, () => {
      if (attempt === operation.attempts) this.#attempt(operation);
    });
  }

  #decided(operation: PendingOperation, node: NodeId, answer: ClientReply): void {
    const { planned, attempts } = operation;
    const { value, index, reason, read } = answer;
    const ok = answer.outcome === 'ok';
    if (ok || planned.call === 'cas') this.#known.set(planned.key, value);
    this.#complete(operation, {
      outcome: ok ? 'ok' : 'fail',
      ...(planned.call === 'put' ? undefined : { value }),
      ...(index === null ? undefined : { index }),
      ...(read === 'log' ? undefined : { read }),
      node,
      attempts,
      ...(ok || reason === null ? undefined : { error: reason }),
    });
  }

  #complete({ id, invoke }: PendingOperation, result: Omit<Completed, 'kind' | 'operation'>): void {
    this.#current = undefined;
    this.#world.recorder.record({ kind: 'complete', operation: id, ...result }, 0, invoke);
    this.start();
  }
}

function invoked(
  operation: OperationId,
  client: string,
  command: KeyValueCommand,
  read: ClientReadMode,
): EventPayload {
  const { op: call, key } = command;
  return {
    kind: 'invoke',
    operation,
    client,
    call,
    key,
    ...(command.op === 'put' || command.op === 'cas' ? { value: command.value } : undefined),
    ...(command.op === 'cas' && command.expected !== undefined ? { expected: command.expected } : undefined),
    ...(read === 'stale' ? { stale: true } : undefined),
  };
}
