/** Rules and findings as they are listed, put together from all that is known of them. Pure. */
import type {
  Evidence,
  FindingRow,
  LiveChecks,
  LiveRule,
  OperationId,
  ShownFinding,
  TraceCheck,
} from '../../../src-main/api/index.ts';
import { LINEARIZABILITY, outcomeOf, stalenessText, wordsOf } from '../../../src-main/api/index.ts';
import type { SelectedItem } from '../../stores/selection.ts';
import { OUTCOMES, RULE_IDS } from '../../wording/verdicts.ts';

export interface RuleRow extends LiveRule {
  /** Why it is unknown. */
  readonly reason: string | null;
  /** What was measured besides, a sentence. */
  readonly measured?: string;
}

export interface ListedFinding extends FindingRow {
  /** `events` in words; absent where only the ids are known. */
  readonly evidence?: readonly Evidence[];
  /** Where the clients saw it: the operation that no order has a place for. */
  readonly operation?: OperationId;
}

/** What stands for a finding when it is selected. */
export function selectedBy({ event, operation }: ListedFinding): SelectedItem | null {
  if (operation !== undefined) return { kind: 'operation', id: operation };
  return event === null ? null : { kind: 'event', id: event };
}

/** Sorted by outcome, violated rules first, then in the order of the documentation. What is live is newer than any check. */
export function ruleRows(check: TraceCheck | null, live: LiveChecks | null): readonly RuleRow[] {
  const reasons = new Map(check?.rules.map(({ id, reason }) => [id, reason]));
  const known: readonly RuleRow[] = live?.rules.map((rule) => ({
    ...rule,
    reason: rule.reason ?? reasons.get(rule.id) ?? null,
  })) ?? [...(check?.rules ?? []), ...(check === null ? [] : [linearizabilityRow(check)])];
  const staleness = check?.staleness ?? null;
  const rows = known.map((rule) =>
    rule.id === 'stale-reads' && staleness !== null
      ? { ...rule, measured: stalenessText(staleness, wordsOf(check?.protocol ?? 'raft')) }
      : rule,
  );
  const place = (rule: RuleRow): number =>
    OUTCOMES.indexOf(outcomeOf(rule)) * RULE_IDS.length + RULE_IDS.indexOf(rule.id);
  return rows.toSorted((a, b) => place(a) - place(b));
}

function linearizabilityRow({ linearizability }: TraceCheck): RuleRow {
  const { verdict, operations, reason } = linearizability;
  const isViolated = verdict === 'not-linearizable';
  return {
    id: LINEARIZABILITY,
    verdict: isViolated ? 'violated' : verdict === 'linearizable' ? 'holds' : 'unknown',
    checked: operations,
    violations: isViolated ? 1 : 0,
    reason,
  };
}

/** In order of time: what the check found, and what stands in the trace besides. */
export function allFindings(
  check: TraceCheck | null,
  recorded: readonly FindingRow[],
): readonly ListedFinding[] {
  const found: ListedFinding[] = check?.rules.flatMap(({ findings }) => findings as ShownFinding[]) ?? [];
  const contradiction = check === null ? null : contradictionFound(check);
  if (contradiction !== null) found.push(contradiction);
  const known = new Set(found.map(placeOf));
  // Whoever looked while the run went on may have seen the same at another moment.
  const said = new Set(found.map(({ rule, text }) => `${rule} ${text}`));
  const others = recorded.filter(
    (finding) =>
      !known.has(placeOf(finding)) &&
      !said.has(`${finding.rule} ${finding.text}`) &&
      !isExplainedBy(check, finding),
  );
  return [...found, ...others].toSorted((a, b) => a.atNs - b.atNs);
}

function placeOf({ rule, atNs }: FindingRow): string {
  return `${rule} ${atNs}`;
}

/** Who looked while the run went on may have named other operations of the same contradiction. */
function isExplainedBy(check: TraceCheck | null, { rule, atNs }: FindingRow): boolean {
  const few = check?.linearizability.explanation?.contradiction ?? [];
  return (
    rule === LINEARIZABILITY &&
    few.some(({ invoked }) => invoked <= atNs) &&
    few.some(({ completed }) => completed !== null && atNs <= completed)
  );
}

function contradictionFound({ linearizability }: TraceCheck): ListedFinding | null {
  const { explanation, evidence } = linearizability;
  if (explanation === null) return null;
  const { failsAt, story, stuckAt } = explanation;
  return {
    rule: LINEARIZABILITY,
    atNs: failsAt,
    event: evidence.at(-1)?.id ?? null,
    text: story.join(' '),
    events: evidence.map(({ id }) => id),
    evidence,
    operation: stuckAt,
  };
}
