/**
 * Builds the events of a Paxos run step by step, as its nodes would record them, and runs the checks on them.
 */
import { createInvariantChecker } from '../../../src-main/checks/model/checks.ts';
import type { Finding } from '../../../src-main/checks/model/finding.ts';
import type { RuleId } from '../../../src-main/checks/model/rule-book.ts';
import { createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import type { ProtocolId } from '../../../src-main/consensus/protocols.ts';
import type { QuorumSizes } from '../../../src-main/consensus/paxos/options.ts';
import { getBallotProposer } from '../../../src-main/consensus/paxos/ballots.ts';
import { formatEventId, type EventPayload, type TraceEvent } from '../../../src-main/trace/model/events.ts';
import { readQuorums } from '../../../src-main/trace/model/quorums.ts';

const MS = 1e6;
const CONFIGURATION = createVoterConfiguration(['n1', 'n2', 'n3']);

/** A scripted Paxos run. Events are 1 ms apart. */
export class PaxosHistory {
  readonly events: TraceEvent[] = [];
  readonly #protocol: ProtocolId;
  readonly #incarnations = new Map<string, number>();
  readonly #commits = new Map<string, number>();

  constructor(protocol: ProtocolId = 'paxos') {
    this.#protocol = protocol;
    for (const id of CONFIGURATION.voters) this.restart(id);
  }

  record(source: string, payload: EventPayload): TraceEvent {
    const seq = this.events.length + 1;
    const incarnation = this.#incarnations.get(source) ?? 1;
    const event: TraceEvent = { source, incarnation, seq, atNs: seq * MS, step: 0, ...payload };
    this.events.push(event);
    return event;
  }

  /**
   * Restarts a node.
   * @param log The slots on the node's disk.
   */
  restart(id: string, log: Extract<TraceEvent, { kind: 'node-started' }>['log'] = []): this {
    this.#incarnations.set(id, (this.#incarnations.get(id) ?? 0) + 1);
    const found = { term: 0, votedFor: null, lastIndex: log.at(-1)?.last ?? 0, applied: 0, log };
    this.record(id, { kind: 'node-started', pid: 1, ...found, configuration: CONFIGURATION });
    return this;
  }

  /** Sends a promise from each acceptor to the ballot's proposer and delivers it. */
  promise(ballot: number, ...acceptors: string[]): this {
    const to = getBallotProposer(ballot) ?? '';
    for (const from of acceptors) {
      const about = { type: 'Promise', term: ballot } as const;
      const sent = this.record(from, {
        kind: 'send',
        to,
        ...about,
        bytes: 1,
        body: { from: 1, entries: [] },
      });
      this.record(to, { kind: 'deliver', message: formatEventId(sent), from, ...about });
    }
    return this;
  }

  /** Sends an Accept from the ballot's proposer, and lets the acceptor store its value. */
  replicate(acceptor: string, slot: number, ballot: number): this {
    const from = getBallotProposer(ballot) ?? '';
    const about = { type: 'Accept', term: ballot } as const;
    const sent = this.record(from, { kind: 'send', to: acceptor, ...about, bytes: 1, body: {} });
    this.record(acceptor, { kind: 'deliver', message: formatEventId(sent), from, ...about });
    return this.accept(acceptor, slot, ballot);
  }

  lead(ballot: number): this {
    const id = getBallotProposer(ballot) ?? '';
    this.record(id, { kind: 'role', from: 'candidate', to: 'leader', term: ballot, reason: 'promises' });
    return this;
  }

  /**
   * Makes `node` accept a value for the slot and write it to disk.
   * @param operation The client operation in the value. Pass it only when the value is first proposed.
   */
  accept(node: string, slot: number, ballot: number, term = ballot, operation?: string): this {
    const entries =
      operation === undefined
        ? undefined
        : [{ id: operation, data: `{"op":"put","key":"k","value":"${operation}"}` }];
    const said = { kind: 'accept', first: slot, last: slot, term, ballot } as const;
    this.record(node, entries === undefined ? said : { ...said, entries });
    return this.write(node, slot, ballot);
  }

  write(node: string, lastIndex: number, term: number): this {
    this.record(node, { kind: 'persist-begun', ids: [1], rows: 1 });
    this.record(node, { kind: 'persist-completed', ids: [1], tookNs: 1, lastIndex, term, votedFor: null });
    return this;
  }

  commit(node: string, to: number): this {
    const from = this.#commits.get(node) ?? 0;
    this.#commits.set(node, to);
    this.record(node, { kind: 'commit', from, to, hash: 0 });
    return this;
  }

  /** Checks one rule and returns its verdict and findings. */
  judge(
    rule: RuleId,
    quorums?: QuorumSizes,
  ): { readonly verdict: string | undefined; readonly findings: readonly Finding[] } {
    const facts = { protocol: this.#protocol, clientSessions: true };
    const checks = createInvariantChecker({
      facts: quorums === undefined ? facts : { ...facts, quorums: readQuorums({ quorums }) },
      rules: [rule],
    });
    for (const event of this.events) checks.feed(event);
    checks.finish();
    return {
      verdict: checks.reports.find((report) => report.rule === rule)?.verdict,
      findings: checks.findings,
    };
  }
}
