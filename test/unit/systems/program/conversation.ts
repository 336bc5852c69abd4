/** Passes messages through the Raft reader as the wire process does, and checks the events that result. */
import { createInvariantChecker, type InvariantChecker } from '../../../../src-main/checks/model/checks.ts';
import type { RaftNames } from '../../../../src-main/node/node-messages.ts';
import { RAFT_COVERAGE } from '../../../../src-main/systems/program/program-coverage.ts';
import { RaftReader } from '../../../../src-main/systems/program/raft/raft-reader.ts';
import {
  formatEventId,
  type EventPayload,
  type TraceEvent,
} from '../../../../src-main/trace/model/events.ts';
import type { Dialect } from './dialects.ts';

export interface Sent {
  readonly id: string;
  deliver(): Sent;
  /** Sends the receiver's reply. By default it has the request's term. */
  answer(isYes: boolean, term?: number): Sent;
}

export class Conversation {
  readonly events: TraceEvent[] = [];
  readonly reader: RaftReader;
  readonly #dialect: Dialect;
  readonly #incarnations = new Map<string, number>();
  #lastId = 0;
  #waitedNs = 0;

  constructor(dialect: Dialect, size = 3, names: RaftNames | undefined = dialect.names) {
    const nodes = Array.from({ length: size }, (_, at) => `n${at}`);
    this.#dialect = dialect;
    this.reader = new RaftReader(
      {
        record: (node, event, cause) => void this.record(node, event, cause),
        now: () => this.nowNs,
      },
      nodes,
      names,
    );
    this.record('lab', { kind: 'run-started', nodes });
    for (const node of nodes) this.start(node);
  }

  get nowNs(): number {
    return this.events.length * 1e5 + this.#waitedNs;
  }

  wait(ms: number): void {
    this.#waitedNs += ms * 1e6;
  }

  record(source: string, payload: EventPayload, cause?: string): string {
    const seq = this.events.length + 1;
    const head = {
      source,
      incarnation: this.#incarnations.get(source) ?? 1,
      seq,
      atNs: this.nowNs + 1e5,
      step: 0,
    };
    this.events.push({ ...head, ...(cause !== undefined && { cause }), ...payload } as TraceEvent);
    return formatEventId(head);
  }

  start(id: string, isWiped = false): void {
    this.#incarnations.set(id, (this.#incarnations.get(id) ?? 0) + 1);
    this.record(id, { kind: 'node-started', pid: 1, ...this.reader.start({ id, isWiped }) });
    if (isWiped) this.record(id, { kind: 'notice', about: 'kept-nothing', text: `${id} kept nothing` });
  }

  send(from: string, to: string, original: unknown, answer?: Sent['answer']): Sent {
    const { type, term, body, cause, delivered } = this.reader.read(from, to, original);
    const id = this.record(
      from,
      { kind: 'send', to, type, term, bytes: 1, body: { ...body, own: 'secret' } },
      cause,
    );
    const sent: Sent = {
      id,
      deliver: () => {
        this.record(to, { kind: 'deliver', message: id, from, type, term }, id);
        delivered?.(id);
        return sent;
      },
      answer: answer ?? (() => sent),
    };
    return sent;
  }

  askVote(from: string, to: string, term: number, last = 0, lastTerm = 0): Sent {
    const id = ++this.#lastId;
    return this.send(from, to, this.#dialect.vote({ id, term, last, lastTerm }), (isYes, own = term) =>
      this.send(to, from, this.#dialect.voteReply({ id, term: own, isYes })),
    );
  }

  /** @param entries The term of each entry, or its term and the value that it writes. */
  append(
    from: string,
    to: string,
    term: number,
    [prev, prevTerm]: readonly [number, number],
    entries: readonly (number | readonly [number, number])[],
    commit = 0,
  ): Sent {
    const id = ++this.#lastId;
    const written = entries.map((entry, at) => {
      const [of, value] = typeof entry === 'number' ? [entry, prev + 1 + at] : entry;
      return { term: of, op: { type: 'write', key: 0, value } };
    });
    const body = this.#dialect.append({ id, term, prev, prevTerm, entries: written, commit });
    return this.send(from, to, body, (isYes, own = term) =>
      this.send(to, from, this.#dialect.appendReply({ id, term: own, isYes })),
    );
  }

  elect(leader: string, term: number, voters: readonly string[], last = 0, lastTerm = 0): this {
    for (const voter of voters) accept(this.askVote(leader, voter, term, last, lastTerm));
    return this;
  }

  check(events: readonly TraceEvent[] = this.events): InvariantChecker {
    const checks = createInvariantChecker({ facts: { clientSessions: false, coverage: RAFT_COVERAGE } });
    for (const event of events) if (checks.wants(event)) checks.feed(event);
    checks.finish();
    return checks;
  }

  get findings(): string[] {
    return this.check().findings.map(({ rule, text }) => `${rule}: ${text}`);
  }
}

/** Delivers a request and its receiver's acceptance. */
export function accept(request: Sent): Sent {
  return request.deliver().answer(true).deliver();
}
