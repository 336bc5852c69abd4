/** The one verdict on a run. The commands, the reports and the window print it and decide nothing themselves. */
import { hasImportedHistory, isProtocolTrace } from '../../trace/model/coverage/coverage.ts';
import type { EventOf } from '../../trace/model/events.ts';
import { listOtherGroups } from '../../trace/model/groups.ts';
import { orderFindings } from './finding-order.ts';
import { LINEARIZABILITY_CHECK_ID } from './rule-book.ts';
import type {
  FindingWithEvidence,
  LinearizabilityVerdict,
  RuleVerdict,
  TraceCheckResult,
} from './verdict.ts';

export interface RunVerdict {
  /** True if there are no violations and no doubts, in the trace or in any other Raft group of its run. */
  readonly ok: boolean;
  /** Every rule that applies to the run, including `linearizability`. */
  readonly rules: readonly RuleVerdict[];
  /** The findings that were kept, in time order, but with each cause before its symptoms. */
  readonly findings: readonly FindingWithEvidence[];
  /** The number of violations, including those that were not kept as findings. */
  readonly violations: number;
  /** The unknown rules that keep the run from passing. */
  readonly doubts: readonly RuleVerdict[];
}

/** What decides whether an unknown rule keeps a run from passing. */
type VerdictContext = Pick<TraceCheckResult, 'coverage' | 'system' | 'gaps' | 'groups'>;

export const SEARCH_VERDICTS = {
  holds: 'linearizable',
  violated: 'not-linearizable',
  unknown: 'unknown',
} as const satisfies Record<RuleVerdict['verdict'], LinearizabilityVerdict['verdict']>;

export function toRunVerdict(check: TraceCheckResult): RunVerdict {
  return combineRuleVerdicts([...check.rules, toLinearizabilityRule(check.linearizability)], check);
}

export function combineRuleVerdicts(rules: readonly RuleVerdict[], context: VerdictContext): RunVerdict {
  const violations = rules.reduce((sum, rule) => sum + rule.violations, 0);
  const doubts = rules.filter((rule) => rule.verdict === 'unknown' && !isExcused(rule, context));
  const { violated, unchecked } = listOtherGroups(context.groups);
  return {
    ok: violations + doubts.length + violated.length + unchecked.length === 0,
    rules,
    findings: orderFindings(rules.flatMap(({ findings }) => findings)),
    violations,
    doubts,
  };
}

/**
 * True if this kind of trace is not expected to decide the rule. Another system may never show some rules, a
 * client history says nothing about servers, and a Raft library's trace says nothing about clients.
 */
function isExcused(
  { id, isBeyondCoverage }: RuleVerdict,
  { coverage, system, gaps }: VerdictContext,
): boolean {
  if (system !== undefined) return isBeyondCoverage === true && gaps === 0;
  if (hasImportedHistory(coverage)) return id !== LINEARIZABILITY_CHECK_ID;
  return isBeyondCoverage === true && isProtocolTrace(coverage);
}

/** Says why a run that passes has client operations that were not checked, as after an outside write. */
export function describeUncheckedOperations({ rules }: RunVerdict): string | undefined {
  return rules.find(({ reasonCode }) => reasonCode === 'outside-change')?.reason ?? undefined;
}

/** A rule's status as a checker reports it and as a `verdict` event stores it. */
type ReportedStatus = EventOf<'verdict'>['rules'][number] & Pick<RuleVerdict, 'reasonCode'>;

export function toRuleVerdict(
  status: ReportedStatus,
  findings: readonly FindingWithEvidence[] = [],
): RuleVerdict {
  const { rule: id, verdict, checked, violations, lostWrites, reason, reasonCode, isBeyondCoverage } = status;
  return {
    id,
    verdict,
    checked,
    violations,
    ...(lostWrites !== undefined && { lostWrites }),
    findings,
    reason: reason ?? null,
    ...(reasonCode && { reasonCode }),
    ...(isBeyondCoverage === true && { isBeyondCoverage }),
  };
}

export function toLinearizabilityRule(linearizability: LinearizabilityVerdict): RuleVerdict {
  const { verdict, operations, violations, findings, reason, reasonCode, isBeyondCoverage, unconfirmed } =
    linearizability;
  return {
    id: LINEARIZABILITY_CHECK_ID,
    verdict: verdict === 'unknown' ? verdict : verdict === 'linearizable' ? 'holds' : 'violated',
    checked: operations,
    violations,
    findings,
    reason,
    ...(reasonCode && { reasonCode }),
    ...(isBeyondCoverage && { isBeyondCoverage }),
    ...(unconfirmed !== undefined && { unconfirmed }),
  };
}
