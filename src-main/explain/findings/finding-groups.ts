/** Groups findings for display. One mistake often violates several rules, and each of them many times. */
import { pluralizePlain } from '../../text/words.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import { orderFindings } from '../../checks/model/finding-order.ts';
import { LINEARIZABILITY_CHECK_ID } from '../../checks/model/rule-book.ts';

interface GroupableFinding {
  readonly rule: string;
  readonly atNs: Nanoseconds;
  readonly events: readonly EventId[];
  /** The timestamps of the cited events, if they are known. */
  readonly evidence?: readonly { readonly atNs: Nanoseconds }[] | undefined;
}

/** The findings of one rule. */
export interface RuleFindings<F> {
  readonly first: F;
  readonly repeats: readonly F[];
}

/** Violations of one rule that are at most this far apart count as one incident. */
const REPEAT_GAP_NS = 1e9;

/**
 * Groups the findings that probably share a cause, in the order of `orderFindings`.
 *
 * The cause of a finding lies in the interval between its earliest evidence and its detection. A finding
 * joins the previous group if this interval overlaps the group's, if it cites the same event as the group, or
 * if it violates one of the group's rules again shortly afterwards.
 */
export function groupFindings<F extends GroupableFinding>(findings: readonly F[]): RuleFindings<F>[][] {
  const groups: F[][] = [];
  for (const finding of orderFindings(findings)) {
    const group = groups.at(-1);
    if (group?.some((earlier) => areRelated(earlier, finding))) group.push(finding);
    else groups.push([finding]);
  }
  return groups.map(splitByRule);
}

/** Returns the findings of each rule, in the order in which the rules first appear. */
export function splitByRule<F extends { readonly rule: string }>(findings: readonly F[]): RuleFindings<F>[] {
  const byRule = new Map<string, { first: F; repeats: F[] }>();
  for (const finding of findings) {
    const known = byRule.get(finding.rule);
    if (known === undefined) byRule.set(finding.rule, { first: finding, repeats: [] });
    else known.repeats.push(finding);
  }
  return [...byRule.values()];
}

/** Describes the findings that are omitted from a list, such as `3 more findings of this rule`. */
export function describeOmittedFindings(count: number): string {
  return `${pluralizePlain(count, 'more violation')} of this rule`;
}

/**
 * Returns the repeats that a brief list must still name. Each linearizability finding is about another key, so
 * it is not a mere repeat.
 */
export function listDistinctRepeats<F extends { readonly rule: string }>({
  repeats,
}: RuleFindings<F>): readonly F[] {
  return repeats.filter(({ rule }) => rule === LINEARIZABILITY_CHECK_ID);
}

/** The heading above the findings that follow the first one of a group. */
export const RELATED_FINDINGS_HEADING = 'Related violations, probably with the same cause';

function areRelated(earlier: GroupableFinding, later: GroupableFinding): boolean {
  return (
    later.evidence?.some(({ atNs }) => atNs <= earlier.atNs) === true ||
    later.events.some((id) => earlier.events.includes(id)) ||
    (later.rule === earlier.rule && later.atNs - earlier.atNs <= REPEAT_GAP_NS)
  );
}
