import type { NodeId } from '../../../consensus/replica.ts';
import { formatEventId, type EventHeader, type EventId } from '../../../trace/model/events.ts';
import { FindingCollector, toEventRef, type AnsweredOperation, type EventRef } from '../finding.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { RuleId } from '../rule-book.ts';
import type { RuleHandlers } from '../rule-handlers.ts';
import { UNREADABLE_MESSAGES } from '../rule-needs.ts';
import { AnsweringNodes } from './answering-nodes.ts';
import { Restarts } from './restarts.ts';
import { SentMessages, type SentMessage } from './sent-messages.ts';

const QUOTED_LENGTH_MAX = 200;
const UNPROVED_MAX = 4_096;

/** The message type that each rule cannot do without. */
const NEEDED_TYPES: Readonly<Partial<Record<RuleId, SentMessage['type']>>> = {
  'elected-by-majority': 'RequestVoteReply',
  'leader-completeness': 'RequestVote',
  'committed-by-majority': 'AppendEntriesReply',
};
const RULES_ON_ENTRIES: ReadonlySet<RuleId> = new Set([
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'committed-by-majority',
  'confirmed-is-kept',
  'votes-for-recent-log',
  'leader-append-only',
  'checks-previous-entry',
  'reports-own-log',
]);
/** The rules that accuse a node because a message was not delivered. A gap in the trace may hide that delivery. */
const RULES_ON_ABSENCE: ReadonlySet<RuleId> = new Set([
  'elected-by-majority',
  'committed-by-majority',
  'refuses-old-terms',
  'checks-previous-entry',
  'reports-own-log',
]);

/** What Raft requires, for the rules whose sentences are shared with the lab's own nodes and do not say it. */
const REQUIREMENTS: Readonly<Partial<Record<RuleId, string>>> = {
  'election-safety':
    'A term may have only one leader, so each node must vote only once per term, and a candidate needs a majority',
  'leader-completeness':
    'A leader must have every committed entry, so a voter must refuse a candidate whose log is less up to date than its own, and only entries that a majority stores may be committed',
  'state-machine-safety':
    'A committed entry must never be replaced, and a follower may commit only entries that match the leader’s log',
};

/** Collects the findings about a user's program, and adds what its author needs to understand them. */
export class ProgramFindingCollector extends FindingCollector {
  readonly messages = new SentMessages();
  readonly #hasGaps: () => boolean;
  /** For each derived event, the message from which it was inferred. */
  readonly #proofs = new BoundedRecentEntriesMap<EventId, EventRef>();
  /** For each node, the derived events and findings that wait for its next message. */
  readonly #unproved = new Map<NodeId, { events: EventId[]; reports: (() => void)[] }>();
  /** The findings that wait for the first message of the type that their rule needs. */
  #deferred: { readonly rule: RuleId; readonly record: () => void }[] = [];
  readonly #restarts = new Restarts();
  readonly #answering = new AnsweringNodes(this.#restarts);
  override readonly follows = [this.#restarts, this.#answering];

  constructor(hasGaps: () => boolean) {
    super('raft');
    this.#hasGaps = hasGaps;
  }

  override readonly on: RuleHandlers = {
    role: (_event, at) => this.#awaitProof(at),
    leader: (_event, at) => this.#awaitProof(at),
    append: (_event, at) => this.#awaitProof(at),
    revealed: (_event, at) => this.#awaitProof(at),
    commit: (_event, at) => this.#awaitProof(at),
    send: (_event, at) => {
      this.#recordDeferred();
      this.#prove(at.source, toEventRef(at));
    },
    deliver: () => this.#recordDeferred(),
  };

  override report(
    rule: RuleId,
    sentence: string,
    at: EventRef,
    others: readonly (EventRef | undefined)[],
  ): void {
    if (this.#explainUnreadable(rule) !== undefined || (RULES_ON_ABSENCE.has(rule) && this.#hasGaps()))
      return;
    const ref = { source: at.source, incarnation: at.incarnation, seq: at.seq, atNs: at.atNs };
    const text = [sentence, REQUIREMENTS[rule]].filter(Boolean).join('. ');
    const report = (): void => {
      const cited = [...others, ref].flatMap((one) =>
        one ? [one, this.#proofs.get(formatEventId(one))] : [],
      );
      const inOrder = cited.filter((one) => one !== undefined).sort((a, b) => a.atNs - b.atNs);
      this.#deferred.push({ rule, record: () => super.report(rule, text, ref, inOrder) });
      this.#recordDeferred();
    };
    const unproved = this.#unproved.get(at.source);
    if (unproved?.events.at(-1) === formatEventId(at)) unproved.reports.push(report);
    else report();
  }

  override explainWithheld(rule: RuleId): string | undefined {
    return (
      this.#explainUnreadable(rule) ?? (this.#hasNeededType(rule) ? undefined : UNREADABLE_MESSAGES.some)
    );
  }

  override explainAnswers(operations: readonly AnsweredOperation[]): string | undefined {
    return this.#answering.explain(operations);
  }

  protected override findRemark(
    rule: RuleId,
    at: EventRef,
    others: readonly (EventRef | undefined)[],
  ): string | undefined {
    const { ownFirstIndex } = this.messages;
    const numbering =
      ownFirstIndex !== 1 &&
      RULES_ON_ENTRIES.has(rule) &&
      `Entry 1 in the lab has index ${ownFirstIndex} in the program.`;
    return (
      [this.#restarts.explainFinding(rule, at, others), numbering].filter(Boolean).join(' ') || undefined
    );
  }

  override finish(): void {
    for (const node of Array.from(this.#unproved.keys())) this.#prove(node, undefined);
    this.#recordDeferred();
  }

  #explainUnreadable(rule: RuleId): string | undefined {
    const { types } = this.messages;
    if (rule === 'well-behaved') return undefined;
    if (types.has('InstallSnapshot') && RULES_ON_ENTRIES.has(rule)) return UNREADABLE_MESSAGES.snapshot;
    // The derived events of the first message come before the message itself.
    return types.size === 0 && this.#unproved.size === 0 ? UNREADABLE_MESSAGES.all : undefined;
  }

  #hasNeededType(rule: RuleId): boolean {
    const needed = NEEDED_TYPES[rule];
    return needed === undefined || this.messages.types.has(needed);
  }

  /**
   * A leader that does not wait for replies breaks a rule before the first reply exists. That reply then
   * proves that the lab can read such messages, and so has not overlooked an earlier one.
   */
  #recordDeferred(): void {
    if (this.#deferred.length === 0) return;
    const ready = this.#deferred.filter(({ rule }) => this.#hasNeededType(rule));
    this.#deferred = this.#deferred.filter(({ rule }) => !this.#hasNeededType(rule));
    for (const { record } of ready) record();
  }

  #awaitProof(at: EventHeader): void {
    const unproved = this.#unproved.get(at.source) ?? { events: [], reports: [] };
    this.#unproved.set(at.source, unproved);
    if (unproved.events.push(formatEventId(at)) > UNPROVED_MAX) this.#prove(at.source, undefined);
  }

  #prove(node: NodeId, message: EventRef | undefined): void {
    const unproved = this.#unproved.get(node);
    if (unproved === undefined) return;
    this.#unproved.delete(node);
    if (message !== undefined) for (const event of unproved.events) this.#proofs.set(event, message);
    for (const report of unproved.reports) report();
  }
}

/** Quotes the start of a text that a program wrote. Redaction hashes whatever is between these quotation marks. */
export function quote(text: string): string {
  const start = text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}…` : text;
  return `“${start.replaceAll(/[\p{Cc}\p{Cf}]/gu, '\uFFFD')}”`;
}
