/**
 * Arranges a run's verdict for the Checks view, the Summary and reports. Until a trace has been checked, the
 * live checker's status and the recorded findings take its place.
 */
import { countLostWrites, NO_LOST_WRITES } from '../../checks/model/count-lost-writes.ts';
import { getSymptomRank, orderFindings } from '../../checks/model/finding-order.ts';
import { isDiskFinding } from '../../checks/model/recorded-findings.ts';
import { toRunVerdict, type RunVerdict } from '../../checks/model/run-verdict.ts';
import { describeStaleness } from '../../checks/model/staleness.ts';
import type { FindingWithEvidence, TraceCheckResult } from '../../checks/model/verdict.ts';
import { getRuleOutcome } from '../../trace/model/coverage/rule-outcome.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { FindingRow } from '../../trace/model/queries/rows.ts';
import type { LiveCheckResults, LiveRuleStatus } from '../../trace/model/state/live-snapshot.ts';
import { formatLostWrites } from './describe-harm.ts';
import { listCountNotes } from './describe-findings.ts';
import type { SelectedItem } from '../following/selected-item.ts';
import { getRuleName, RULE_OUTCOMES, RULE_IDS } from '../wording/verdicts.ts';

export interface RuleStatusRow extends LiveRuleStatus {
  /** Why the verdict is unknown. */
  readonly reason: string | null;
  /** A sentence with additional measurements, such as staleness. */
  readonly measured?: string;
}

/** A finding. One that has only been read from the trace has the ids of its events, but no `evidence`. */
export type FindingListItem = FindingRow & Partial<FindingWithEvidence>;

/** Returns the operation or event to select when the user opens a finding (a rule violation). */
export function getSelectionForFinding({
  event,
  explanation,
}: Pick<FindingListItem, 'event' | 'explanation'>): SelectedItem | null {
  if (explanation !== undefined) return { kind: 'operation', id: explanation.stuckAt };
  return event === null ? null : { kind: 'event', id: event };
}

/**
 * Returns one row per rule, with violated rules first, causes before symptoms, and otherwise in documentation
 * order. Results from the live checker take precedence, because they are newer than any check of the whole trace.
 */
export function buildRuleStatusRows(
  check: TraceCheckResult | null,
  live: LiveCheckResults | null,
  verdict: RunVerdict | null = check && toRunVerdict(check),
): readonly RuleStatusRow[] {
  const known: readonly RuleStatusRow[] =
    live?.rules.map((rule) => ({ ...rule, reason: rule.reason ?? null })) ?? verdict?.rules ?? [];
  const staleness = check?.staleness ?? null;
  const lost = live === null && verdict !== null ? countLostWrites(verdict.rules) : null;
  const rows = known.map((rule) => {
    if (rule.id === NO_LOST_WRITES && lost !== null) {
      const note = rule.violations > lost ? ' One lost write can violate the rule more than once.' : '';
      return { ...rule, measured: `${formatLostWrites(lost)}.${note}` };
    }
    return rule.id === 'stale-reads' && staleness !== null
      ? { ...rule, measured: describeStaleness(staleness, getVocabulary(check?.protocol ?? 'raft')) }
      : rule;
  });
  const outcome = (rule: RuleStatusRow): number => RULE_OUTCOMES.indexOf(getRuleOutcome(rule));
  const rank = ({ id, verdict }: RuleStatusRow): number => (verdict === 'violated' ? getSymptomRank(id) : 0);
  return rows.toSorted(
    (a, b) => outcome(a) - outcome(b) || rank(a) - rank(b) || RULE_IDS.indexOf(a.id) - RULE_IDS.indexOf(b.id),
  );
}

/** Returns the findings of the check or, if there is no check, those that the trace has recorded. */
export function listFindings(
  verdict: RunVerdict | null,
  recorded: readonly FindingRow[],
): readonly FindingListItem[] {
  if (verdict !== null) return verdict.findings;
  return orderFindings(recorded).map((row) => (isDiskFinding(row) ? { ...row, origin: 'disks' } : row));
}

/** Explains why a list of findings is shorter than the number of violations, or than the trace's own list. */
export function listFindingNotes(verdict: RunVerdict | null): string[] {
  return verdict === null ? [] : listCountNotes(verdict, (id) => `“${getRuleName(id)}”`);
}
