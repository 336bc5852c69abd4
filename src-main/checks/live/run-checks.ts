/**
 * Checks all rules, and the linearizability of the client history, incrementally as the events of a run
 * arrive.
 */
import type { OperationId } from '../../consensus/replica.ts';
import { FULL_COVERAGE, type Coverage } from '../../trace/model/coverage/coverage.ts';
import type { EventKind, EventPayload, TraceEvent } from '../../trace/model/events.ts';
import { formatEventId } from '../../trace/model/events.ts';
import type { NewFinding } from '../../trace/model/queries/rows.ts';
import { createInvariantChecker, type InvariantChecker, type RuleReport } from '../model/checks.ts';
import { FINDINGS_MAX, type AnswerEvent, type EventRef } from '../model/finding.ts';
import { orderFindings } from '../model/finding-order.ts';
import { BoundedRecentEntriesMap } from '../model/recent-map.ts';
import { LINEARIZABILITY_CHECK_ID } from '../model/rule-book.ts';
import { explainCoverageGap } from '../model/rule-needs.ts';
import type { ProtocolSettings } from '../model/rule.ts';
import type { HistoryFinding } from '../model/linearizability/history-segment.ts';
import { IncrementalHistoryChecker } from '../model/linearizability/incremental-history-checker.ts';
import { formatOperation } from '../model/linearizability/value-text.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';
import { ForkInheritedStateTracker } from './inherited-state.ts';
import type { CheckedEventFilter } from './spooled-events.ts';

/** The current status of a rule. `rule` is an id from {@link RULE_DEFINITIONS}, or `linearizability`. */
export type RuleStatus = Omit<RuleReport, 'rule'> & { readonly rule: string };

/** The events that the linearizability check needs, even if no rule inspects them. */
const HISTORY_KINDS: ReadonlySet<EventKind> = new Set(['invoke', 'complete', 'inherited', 'operator']);
const WINDOW = { callsAtOnce: 1_000, callsMax: 50_000, openMax: 256 };
const SEARCH_MS_MAX = 2_000;
const SEARCH_BYTES_MAX = 64 * 1024 * 1024;

export class IncrementalRunChecker implements CheckedEventFilter {
  readonly kinds: ReadonlySet<EventKind>;
  readonly evidence: readonly string[];
  readonly #checks: InvariantChecker;
  readonly #history: IncrementalHistoryChecker;
  readonly #before: ForkInheritedStateTracker;
  readonly #coverage: Coverage;
  /** The events that the linearizability check and its findings need. */
  readonly #historyKinds: ReadonlySet<EventKind>;
  readonly #answers = new BoundedRecentEntriesMap<OperationId, AnswerEvent>();
  #historyFindings: NewFinding[] = [];
  #reportedCount = 0;

  constructor(facts: ProtocolSettings) {
    const { clientSessions, coverage = FULL_COVERAGE } = facts;
    this.#coverage = coverage;
    this.#checks = createInvariantChecker({ facts });
    this.evidence = this.#checks.evidence;
    this.#historyKinds =
      coverage.subject === 'program' ? new Set([...HISTORY_KINDS, 'answer']) : HISTORY_KINDS;
    this.kinds = new Set<EventKind>([...this.#checks.kinds, ...this.#historyKinds]);
    this.#before = new ForkInheritedStateTracker(clientSessions);
    const budget = () => {
      const untilMs = readAwakeMs() + SEARCH_MS_MAX;
      return { isOver: () => readAwakeMs() > untilMs, cacheBytesMax: SEARCH_BYTES_MAX };
    };
    this.#history = new IncrementalHistoryChecker(
      { ...WINDOW, budget },
      (finding) => this.#note(finding),
      (key) => this.#checks.outside.findChange(key) !== undefined,
    );
  }

  wants(payload: EventPayload): boolean {
    return this.#historyKinds.has(payload.kind) || this.#checks.wants(payload);
  }

  feed(event: TraceEvent): void {
    this.#checks.feed(event);
    switch (event.kind) {
      case 'invoke':
        this.#history.begin(this.#before.take(), event);
        this.#history.invoke(event);
        break;
      case 'complete':
        this.#history.complete(event);
        break;
      case 'answer':
        if (event.by !== undefined) this.#answers.set(event.operation, event);
        break;
      case 'configuration': {
        const forced = event.forced === true ? this.#checks.forcedClusters.at(-1) : undefined;
        if (forced !== undefined) this.#history.rollBack(forced);
        break;
      }
      case 'gap':
        if (event.of === 'load') this.#history.miss('some client events are missing from the trace');
        break;
      default:
        this.#before.feed(event);
    }
  }

  /** Runs the checks that are only possible after the last event. */
  finish(): void {
    this.#checks.finish();
    this.#history.finish();
  }

  /** The current status of every rule. */
  get standings(): readonly RuleStatus[] {
    const { checked, violations } = this.#history;
    const skipReason = this.#checks.outside.explainUnchecked('linearizable');
    const doubt =
      this.#history.doubt ??
      skipReason ??
      explainCoverageGap(LINEARIZABILITY_CHECK_ID, this.#coverage, checked);
    const verdict = violations > 0 ? 'violated' : doubt === undefined ? 'holds' : 'unknown';
    const skipped = { isBeyondCoverage: true, reasonCode: 'outside-change' } as const;
    const reason =
      verdict === 'unknown' && doubt !== undefined
        ? { reason: doubt, ...(doubt === skipReason && skipped) }
        : {};
    return [
      ...this.#checks.reports,
      { rule: LINEARIZABILITY_CHECK_ID, verdict, checked, violations, ...reason },
    ];
  }

  get keys(): number {
    return this.#history.keys;
  }

  /** Returns the findings that are new since the previous call. */
  takeFindings(): NewFinding[] {
    const found = [...this.#checks.findings.slice(this.#reportedCount), ...this.#historyFindings];
    this.#reportedCount = this.#checks.findings.length;
    this.#historyFindings = [];
    return orderFindings(found);
  }

  /** Records a linearizability finding at the time when the last of the contradicting operations returned. */
  #note({ text: summary, calls }: HistoryFinding): void {
    if (this.#history.violations > FINDINGS_MAX) return;
    const seen = calls
      .flatMap(({ called, returned }) => [called, ...(returned === undefined ? [] : [returned])])
      .sort((a, b) => a.atNs - b.atNs);
    const last: EventRef | undefined = seen.at(-1);
    if (last === undefined) return;
    const event = formatEventId(last);
    const events = [...new Set(seen.map(formatEventId))];
    const remark = this.#checks.explainAnswers(
      calls.flatMap(({ operation, returned }) => {
        const answer = returned && this.#answers.get(operation.id);
        return answer ? [{ text: formatOperation(operation), invoked: operation.invoked, answer }] : [];
      }),
    );
    const text = remark === undefined ? summary : `${summary} ${remark}`;
    this.#historyFindings.push({ rule: LINEARIZABILITY_CHECK_ID, atNs: last.atNs, event, text, events });
  }
}
