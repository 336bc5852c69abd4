/**
 * Checks the invariants of a protocol over a stream of events from a live, simulated or saved run, and
 * reports which rules hold. Performs no I/O.
 */
import { decodeCommand } from '../../consensus/kv/command.ts';
import { FULL_COVERAGE, type Coverage } from '../../trace/model/coverage/coverage.ts';
import type {
  EventHeader,
  EventKind,
  EventPayload,
  Nanoseconds,
  TraceEvent,
} from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary, hasBallots } from '../../trace/model/protocols/protocols.ts';
import { OutsideWriteTracker } from '../../trace/model/outside-writes.ts';
import { NodeStateTracker } from './known-nodes.ts';
import { CommittedSequence } from './committed-sequence.ts';
import { CreatedEntryStore } from './created-entries.ts';
import { FindingCollector, toEventRef } from './finding.ts';
import { ForcedClusterTracker, type ForcedCluster } from './forced-clusters.ts';
import type { AnsweredOperation, Finding } from './finding.ts';
import { ValueVersionTracker } from './value-versions.ts';
import { LivenessRule } from './replicated-log/liveness.ts';
import type { HealthyMajorityPeriod } from './replicated-log/liveness.ts';
import { StaleReadsRule } from './replicated-log/stale-reads.ts';
import { INVARIANT_SETS_BY_PROTOCOL } from './protocol-rules.ts';
import { ProgramFindingCollector } from './program/program-findings.ts';
import { createProgramRules, PROGRAM_EVIDENCE } from './program/program-rules.ts';
import { KeyValueReplayer } from './replayed-values.ts';
import { RULE_IDS } from './rule-book.ts';
import type { RuleId } from './rule-book.ts';
import { explainCoverageGap, describeMissingEvidence } from './rule-needs.ts';
import { groupHandlers, type Handler } from './rule-handlers.ts';
import type { ProtocolSettings, InvariantRule, RuleContext } from './rule.ts';
import type { StaleReadStatistics } from './staleness.ts';
import { listSuspendedChecks } from './suspended-checks.ts';

interface InvariantCheckerOptions {
  readonly facts: ProtocolSettings;
  /**
   * The rules to check. By default, these are all rules that apply to the protocol settings (`facts`), plus
   * `liveness` once a stable phase (a period with a healthy majority) is declared.
   */
  readonly rules?: readonly RuleId[];
}

/**
 * `unknown` means that no violation was found, but the evidence was incomplete. It never counts as a pass.
 */
export type Verdict = 'holds' | 'violated' | 'unknown';

export interface RuleReport {
  readonly rule: RuleId;
  readonly verdict: Verdict;
  /**
   * The number of times the rule's condition was checked. If it is 0, the rule holds trivially and is shown
   * as not exercised.
   */
  readonly checked: number;
  /** The number of violations. If there are many, only the first few are kept as findings. */
  readonly violations: number;
  /** The number of distinct writes that were lost. Set only if `acknowledged-never-lost` is violated. */
  readonly lostWrites?: number;
  /** The reason why the verdict is unknown. */
  readonly reason?: string;
  readonly reasonCode?: 'outside-change';
  /** Set if the verdict is unknown only because the trace's source cannot record the evidence. */
  readonly isBeyondCoverage?: true;
}

/**
 * Creates the invariant checker for a run.
 *
 * @throws RangeError if a requested rule does not apply to the run's protocol and options.
 */
export function createInvariantChecker(options: InvariantCheckerOptions): InvariantChecker {
  return new InvariantChecker(options);
}

export class InvariantChecker {
  readonly #watch: CheckContext;
  readonly #rules: readonly InvariantRule[];
  /** The rules for which the trace records enough evidence. Other rules receive no events. */
  readonly #judged: readonly InvariantRule[];
  readonly #staleReads: StaleReadsRule;
  readonly #liveness: LivenessRule;
  readonly #livenessWanted: boolean;
  readonly #values: KeyValueReplayer;
  readonly #handlers: ReadonlyMap<EventKind, readonly Handler[]>;
  /** The event kinds that at least one rule inspects. Callers can skip all other events. */
  readonly kinds: ReadonlySet<EventKind>;
  /** The message types that at least one rule inspects. */
  readonly evidence: readonly string[];
  #finished = false;

  constructor({ facts, rules }: InvariantCheckerOptions) {
    if (rules?.includes('exactly-once') === true && !facts.clientSessions)
      throw new RangeError('The exactly-once rule requires client sessions, which are disabled');
    this.#watch = new CheckContext(facts);
    const values = new KeyValueReplayer(this.#watch);
    this.#values = values;
    this.#staleReads = new StaleReadsRule(this.#watch, values);
    this.#liveness = new LivenessRule(this.#watch);
    this.#livenessWanted = rules?.includes('liveness') === true;
    const wanted = new Set(rules ?? RULE_IDS.filter((id) => id !== 'exactly-once' || facts.clientSessions));
    for (const { id } of listSuspendedChecks(facts)) wanted.delete(id);
    const protocol = INVARIANT_SETS_BY_PROTOCOL[facts.protocol ?? 'raft'];
    const { cluster, sequence, created, versions, forced, outside, coverage, findings } = this.#watch;
    const common = [...protocol.safety(this.#watch, values), this.#staleReads, this.#liveness];
    const isProgram = findings instanceof ProgramFindingCollector;
    const all = isProgram ? createProgramRules(this.#watch, findings.messages, common) : common;
    this.evidence = isProgram ? PROGRAM_EVIDENCE : protocol.evidence;
    this.#rules = all.filter(({ id }) => wanted.has(id));
    this.#judged = this.#rules.filter(({ id }) => describeMissingEvidence(id, coverage) === undefined);
    const followed = new Set(this.#judged.flatMap(({ follows = [] }) => follows));
    // The shared state is updated first, so rules see a state that includes the current event.
    this.#handlers = groupHandlers(
      [
        cluster,
        sequence,
        created,
        ...(hasBallots(facts.protocol ?? 'raft') ? [versions] : []),
        forced,
        outside,
        ...findings.follows,
        findings,
        ...followed,
        ...this.#judged,
      ].map(({ on }) => on),
    );
    this.kinds = new Set<EventKind>([...this.#handlers.keys(), 'gap']);
  }

  /** The findings, in the order in which the violations occurred. */
  get findings(): readonly Finding[] {
    return this.#watch.findings.all;
  }

  /** The times at which an operator forced a new cluster, in order. */
  get forcedClusters(): readonly ForcedCluster[] {
    return this.#watch.forced.all;
  }

  /** The keys that outside clients may have changed. */
  get outside(): OutsideWriteTracker {
    return this.#watch.outside;
  }

  /** Returns the sentences that follow the text of a linearizability finding, if there are any. */
  explainAnswers(operations: readonly AnsweredOperation[]): string | undefined {
    return this.#watch.findings.explainAnswers(operations);
  }

  /** Staleness statistics for stale reads, or null if there were no stale reads. */
  get staleness(): StaleReadStatistics | null {
    return this.#staleReads.log.staleness;
  }

  /**
   * True if any rule inspects this event. Callers can use this to avoid building events that no rule needs.
   */
  wants(payload: EventPayload): boolean {
    if (!this.kinds.has(payload.kind)) return false;
    return payload.kind !== 'send' || this.evidence.includes(payload.type);
  }

  /**
   * Processes one event. Events must arrive in (atNs, source, incarnation, seq) order, or in the order in
   * which they happened.
   */
  feed(event: TraceEvent): void {
    this.feedParts(event, event);
  }

  /** Like {@link feed}, for callers that have the payload and the header as separate objects. */
  feedParts(event: EventPayload, at: EventHeader): void {
    const watch = this.#watch;
    if (watch.unsettled.length > 0 && at.atNs > (watch.lastEvent?.atNs ?? 0)) watch.settle();
    watch.lastEvent = at;
    const handlers = this.#handlers.get(event.kind);
    if (handlers !== undefined) for (const handler of handlers) handler(event, at);
    if (event.kind === 'gap') this.#handleGap(event.of, event.fromSeq, event.toSeq);
    if (event.kind === 'configuration' && event.forced === true) this.#rollBack(at, event.index - 1);
  }

  /**
   * Declares a stable phase: a period in which a majority is healthy, so the cluster must make progress. Call
   * this before passing the first event of the phase.
   */
  stablePhase(phase: HealthyMajorityPeriod): void {
    this.#liveness.begin(phase);
  }

  /**
   * Runs the end-of-run checks.
   *
   * @param endNs The time until which the run was observed. The default is the time of the last event.
   */
  finish(endNs?: Nanoseconds): void {
    if (this.#finished) return;
    this.#finished = true;
    this.#watch.settle();
    const end = Math.max(endNs ?? 0, this.#watch.lastEvent?.atNs ?? 0);
    for (const rule of this.#judged) {
      if (this.#isActive(rule)) rule.finish?.(end);
    }
    this.#watch.findings.finish();
  }

  /** The status of every active rule. End-of-run checks are included only after `finish`. */
  get reports(): readonly RuleReport[] {
    return this.#rules.filter((rule) => this.#isActive(rule)).map((rule) => this.#report(rule));
  }

  /** Ends the checks of the old cluster, and continues with the entries up to `keptIndex`. */
  #rollBack(at: EventHeader, keptIndex: number): void {
    const watch = this.#watch;
    watch.settle();
    const forced = watch.forced.add(toEventRef(at), keptIndex, this.#values);
    for (const rule of this.#judged) rule.rollBack?.(forced);
    watch.sequence.cutAfter(keptIndex);
    watch.cluster.keepOnly(at.source);
  }

  #isActive(rule: InvariantRule): boolean {
    return rule !== this.#liveness || this.#livenessWanted || this.#liveness.isAsked;
  }

  #report({ id, checked, lostWrites, skipReason }: InvariantRule): RuleReport {
    const { findings, doubts, coverage } = this.#watch;
    const violations = findings.count(id);
    const unobservable = describeMissingEvidence(id, coverage) ?? findings.explainWithheld(id);
    const doubt = unobservable === undefined ? doubts.get(id) : undefined;
    const reason = unobservable ?? doubt ?? skipReason ?? explainCoverageGap(id, coverage, checked);
    const lost = lostWrites === undefined ? undefined : { lostWrites };
    if (violations > 0) return { rule: id, verdict: 'violated', checked, violations, ...lost };
    if (reason === undefined) return { rule: id, verdict: 'holds', checked, violations };
    const code = reason === skipReason && ({ reasonCode: 'outside-change' } as const);
    const unknown = { rule: id, verdict: 'unknown', checked, violations, reason, ...code } as const;
    return doubt === undefined ? { ...unknown, isBeyondCoverage: true } : unknown;
  }

  /**
   * Handles missing events. They could have violated any rule that depends on their source, so those rules
   * become unknown.
   */
  #handleGap(source: string, fromSeq: number, toSeq: number): void {
    if (source === 'lab' || source === 'recorder') return;
    const clients = source === 'load';
    if (!clients) this.#watch.hasGaps = true;
    const missing = fromSeq === toSeq ? '1 event' : `${toSeq - fromSeq + 1} events`;
    const verb = fromSeq === toSeq ? 'is' : 'are';
    for (const { id, usesClientEvents } of this.#judged) {
      if (!clients || usesClientEvents === true)
        this.#watch.markUnknown(id, `${missing} from ${clients ? 'the clients' : source} ${verb} missing`);
    }
  }
}

class CheckContext implements RuleContext {
  readonly facts: ProtocolSettings;
  readonly coverage: Coverage;
  readonly words: ProtocolVocabulary;
  readonly cluster = new NodeStateTracker();
  readonly sequence = new CommittedSequence(this.cluster);
  readonly created = new CreatedEntryStore();
  readonly versions = new ValueVersionTracker(this.cluster, this.created);
  readonly forced = new ForcedClusterTracker(this);
  readonly outside: OutsideWriteTracker;
  readonly findings: FindingCollector;
  readonly doubts = new Map<RuleId, string>();
  readonly unsettled: InvariantRule[] = [];
  lastEvent: EventHeader | undefined;
  hasGaps = false;

  constructor(facts: ProtocolSettings) {
    const { protocol = 'raft', coverage = FULL_COVERAGE } = facts;
    this.facts = facts;
    this.coverage = coverage;
    this.outside = new OutsideWriteTracker(coverage, decodeCommand);
    this.words = getVocabulary(protocol);
    this.findings =
      coverage.subject === 'program'
        ? new ProgramFindingCollector(() => this.hasGaps)
        : new FindingCollector(protocol);
  }

  settleLater(rule: InvariantRule): void {
    if (!this.unsettled.includes(rule)) this.unsettled.push(rule);
  }

  settle(): void {
    for (const rule of this.unsettled) rule.settle?.();
    this.unsettled.length = 0;
  }

  markUnknown(rule: RuleId, reason: string): void {
    if (!this.doubts.has(rule)) this.doubts.set(rule, reason);
  }
}
