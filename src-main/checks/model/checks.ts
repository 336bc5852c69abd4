/**
 * The invariants of a protocol as streaming checks over a trace: feed it the events of a run, live, simulated or saved, and it says which
 * rules hold. Pure.
 */
import { FULL_COVERAGE, type Coverage } from '../../trace/model/coverage.ts';
import type {
  EventHead,
  EventKind,
  EventPayload,
  Nanoseconds,
  TraceEvent,
} from '../../trace/model/events.ts';
import type { ProtocolWords } from '../../trace/model/protocol-words.ts';
import { wordsOf } from '../../trace/model/protocols.ts';
import { KnownNodes } from './known-nodes.ts';
import { CommittedSequence } from './committed-sequence.ts';
import { CreatedEntries } from './created-entries.ts';
import { Findings } from './finding.ts';
import type { Finding } from './finding.ts';
import { Liveness } from './replicated-log/liveness.ts';
import type { StablePhase } from './replicated-log/liveness.ts';
import { StaleReads } from './replicated-log/stale-reads.ts';
import { PROTOCOL_RULES } from './protocol-rules.ts';
import { ReplayedValues } from './replayed-values.ts';
import { RULE_IDS } from './rule-book.ts';
import type { RuleId } from './rule-book.ts';
import { coverageDoubt, missingEvidence } from './rule-needs.ts';
import type { Handlers, ProtocolFacts, Rule, Watch } from './rule.ts';
import type { Staleness } from './staleness.ts';

export interface ChecksOptions {
  readonly facts: ProtocolFacts;
  /** Rules to look at; absent: all that the facts promise, and `liveness` once a stable phase is named. */
  readonly rules?: readonly RuleId[];
}

/** unknown: it was not broken as far as could be seen, and not everything could be. It is never a pass. */
export type Verdict = 'holds' | 'violated' | 'unknown';

export interface RuleReport {
  readonly rule: RuleId;
  readonly verdict: Verdict;
  /** How often it compared something: a rule that compared nothing holds, and is shown as not exercised. */
  readonly checked: number;
  /** How often it was broken; of many, only the first are among the findings. */
  readonly violations: number;
  /** Of `acknowledged-never-lost`, if it is violated: how many different writes were lost. */
  readonly lostWrites?: number;
  /** Why the verdict is unknown. */
  readonly reason?: string;
}

type Handler = (event: EventPayload, at: EventHead) => void;

/** @throws RangeError when a rule is asked for that the facts do not promise */
export function createChecks(options: ChecksOptions): Checks {
  return new Checks(options);
}

export class Checks {
  readonly #watch: Watched;
  readonly #rules: readonly Rule[];
  /** The rules for which the trace has evidence. The others see no event. */
  readonly #judged: readonly Rule[];
  readonly #staleReads: StaleReads;
  readonly #liveness: Liveness;
  readonly #livenessWanted: boolean;
  readonly #handlers: ReadonlyMap<EventKind, readonly Handler[]>;
  /** The kinds of events that any rule looks at; all others may be kept from it. */
  readonly kinds: ReadonlySet<EventKind>;
  /** The types of messages that any rule looks at. */
  readonly evidence: readonly string[];
  #finished = false;

  constructor({ facts, rules }: ChecksOptions) {
    if (rules?.includes('exactly-once') === true && !facts.clientSessions)
      throw new RangeError('The rule exactly-once needs client sessions, and they are off');
    this.#watch = new Watched(facts);
    const values = new ReplayedValues(this.#watch);
    this.#staleReads = new StaleReads(this.#watch, values);
    this.#liveness = new Liveness(this.#watch);
    this.#livenessWanted = rules?.includes('liveness') === true;
    const wanted = new Set(rules ?? RULE_IDS.filter((id) => id !== 'exactly-once' || facts.clientSessions));
    const protocol = PROTOCOL_RULES[facts.protocol ?? 'raft'];
    this.evidence = protocol.evidence;
    this.#rules = [...protocol.safety(this.#watch, values), this.#staleReads, this.#liveness].filter(
      ({ id }) => wanted.has(id),
    );
    const { cluster, sequence, created, coverage } = this.#watch;
    this.#judged = this.#rules.filter(({ id }) => missingEvidence(id, coverage) === undefined);
    const followed = new Set(this.#judged.flatMap(({ follows = [] }) => follows));
    // What is folded comes first: rules see the state with the event in it.
    this.#handlers = tableOf([cluster, sequence, created, ...followed, ...this.#judged].map(({ on }) => on));
    this.kinds = new Set<EventKind>([...this.#handlers.keys(), 'gap']);
  }

  /** In the order in which the events broke the rules. */
  get findings(): readonly Finding[] {
    return this.#watch.findings.all;
  }

  /** How old answers to stale reads were; null where there were none. */
  get staleness(): Staleness | null {
    return this.#staleReads.log.staleness;
  }

  /** Whether any rule looks at such an event. Cheaper than feeding it, where the event would first have to be made. */
  wants(payload: EventPayload): boolean {
    if (!this.kinds.has(payload.kind)) return false;
    return payload.kind !== 'send' || this.evidence.includes(payload.type);
  }

  /** In the order of (atNs, source, incarnation, seq), or in the order in which it happened. */
  feed(event: TraceEvent): void {
    this.feedParts(event, event);
  }

  /** The same, for those that have not joined what happened with where and when. */
  feedParts(event: EventPayload, at: EventHead): void {
    const watch = this.#watch;
    if (watch.unsettled.length > 0 && at.atNs > (watch.lastEvent?.atNs ?? 0)) watch.settle();
    watch.lastEvent = at;
    const handlers = this.#handlers.get(event.kind);
    if (handlers !== undefined) for (const handler of handlers) handler(event, at);
    if (event.kind === 'gap') this.#miss(event.of, event.fromSeq, event.toSeq);
  }

  /** Before the first event of the phase is fed. */
  stablePhase(phase: StablePhase): void {
    this.#liveness.begin(phase);
  }

  /** The run is over. @param endNs until when it was watched; absent: until the last event */
  finish(endNs?: Nanoseconds): void {
    if (this.#finished) return;
    this.#finished = true;
    this.#watch.settle();
    const end = Math.max(endNs ?? 0, this.#watch.lastEvent?.atNs ?? 0);
    for (const rule of this.#judged) {
      if (this.#isInPlay(rule)) rule.finish?.(end);
    }
  }

  /** How every rule in play stands. Before `finish` the word on what is judged at the end is not spoken yet. */
  get reports(): readonly RuleReport[] {
    return this.#rules.filter((rule) => this.#isInPlay(rule)).map((rule) => this.#report(rule));
  }

  #isInPlay(rule: Rule): boolean {
    return rule !== this.#liveness || this.#livenessWanted || this.#liveness.isAsked;
  }

  #report({ id, checked, lostWrites }: Rule): RuleReport {
    const violations = this.#watch.findings.count(id);
    const reason = this.#watch.doubts.get(id) ?? coverageDoubt(id, this.#watch.coverage, checked);
    const lost = lostWrites === undefined ? undefined : { lostWrites };
    if (violations > 0) return { rule: id, verdict: 'violated', checked, violations, ...lost };
    if (reason !== undefined) return { rule: id, verdict: 'unknown', checked, violations, reason };
    return { rule: id, verdict: 'holds', checked, violations };
  }

  /** What was not recorded may have broken any rule that listens to its source. */
  #miss(source: string, fromSeq: number, toSeq: number): void {
    if (source === 'lab' || source === 'recorder') return;
    const clients = source === 'load';
    if (!clients) this.#watch.hasGaps = true;
    const missing = fromSeq === toSeq ? `event ${fromSeq}` : `events ${fromSeq} to ${toSeq}`;
    const verb = fromSeq === toSeq ? 'is' : 'are';
    for (const { id, hearsClients } of this.#judged) {
      if (!clients || hearsClients === true)
        this.#watch.unsure(id, `${missing} of ${source} ${verb} missing`);
    }
  }
}

class Watched implements Watch {
  readonly facts: ProtocolFacts;
  readonly coverage: Coverage;
  readonly words: ProtocolWords;
  readonly cluster = new KnownNodes();
  readonly sequence = new CommittedSequence(this.cluster);
  readonly created = new CreatedEntries();
  readonly findings: Findings;
  readonly doubts = new Map<RuleId, string>();
  readonly unsettled: Rule[] = [];
  lastEvent: EventHead | undefined;
  hasGaps = false;

  constructor(facts: ProtocolFacts) {
    const { protocol = 'raft', coverage = FULL_COVERAGE } = facts;
    this.facts = facts;
    this.coverage = coverage;
    this.words = wordsOf(protocol);
    this.findings = new Findings(protocol);
  }

  settleLater(rule: Rule): void {
    if (!this.unsettled.includes(rule)) this.unsettled.push(rule);
  }

  settle(): void {
    for (const rule of this.unsettled) rule.settle?.();
    this.unsettled.length = 0;
  }

  unsure(rule: RuleId, reason: string): void {
    if (!this.doubts.has(rule)) this.doubts.set(rule, reason);
  }
}

/** The handlers that are called for each kind of event. */
function tableOf(all: readonly Handlers[]): Map<EventKind, Handler[]> {
  const table = new Map<EventKind, Handler[]>();
  for (const on of all) {
    for (const kind of Object.keys(on) as EventKind[]) {
      // The table hands each handler events of its own kind alone.
      const handler = on[kind] as Handler | undefined;
      if (handler === undefined) continue;
      const handlers = table.get(kind);
      if (handlers === undefined) table.set(kind, [handler]);
      else handlers.push(handler);
    }
  }
  return table;
}
