/** Combines the checks of many Raft groups. Every run loads this module, so it must not load the simulation. */
import { combineRuleVerdicts, type RunVerdict } from '../checks/model/run-verdict.ts';
import type { FindingWithEvidence, RuleVerdict } from '../checks/model/verdict.ts';
import { FULL_COVERAGE } from '../trace/model/coverage/coverage.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { WriteLosses } from './check-finished-run.ts';

export interface GroupCheck {
  readonly verdict: RunVerdict;
  readonly losses: WriteLosses;
}

export type GroupFinding = FindingWithEvidence & { readonly group?: number };

export const WHOLE_RUN = { coverage: FULL_COVERAGE, gaps: 0 };

/** Combines the checks of all groups, given in the order of their numbers, into those of the cluster. */
export function combineGroupChecks(checks: readonly GroupCheck[]): {
  verdict: Omit<RunVerdict, 'findings'> & { readonly findings: readonly GroupFinding[] };
  losses: WriteLosses;
} {
  const rules = new Map<string, RuleVerdict>();
  for (const [group, { verdict }] of checks.entries())
    for (const rule of verdict.rules) rules.set(rule.id, addRule(rules.get(rule.id), rule, group));
  const findings = checks
    .flatMap(({ verdict }, group) => {
      // A cause can be listed before an earlier symptom, and must stay there.
      let orderNs: Nanoseconds = 0;
      return verdict.findings.map((finding) => {
        orderNs = Math.max(orderNs, finding.atNs);
        return { orderNs, finding: { ...finding, group } };
      });
    })
    .sort((one, other) => one.orderNs - other.orderNs)
    .map(({ finding }) => finding);
  const sum = (name: keyof WriteLosses): number | null =>
    checks.reduce<number | null>((total, { losses: { [name]: count } }) => {
      return total === null || count === null ? null : total + count;
    }, 0);
  return {
    verdict: { ...combineRuleVerdicts([...rules.values()], WHOLE_RUN), findings },
    losses: { lost: sum('lost'), underReplicated: sum('underReplicated') },
  };
}

const SEVERITY = { holds: 0, unknown: 1, violated: 2 } as const;

function addRule(sum: RuleVerdict | undefined, rule: RuleVerdict, group: number): RuleVerdict {
  const reason = rule.reason === null ? null : `range ${group}: ${rule.reason}`;
  const worst = sum && SEVERITY[sum.verdict] >= SEVERITY[rule.verdict] ? sum : { ...rule, reason };
  return {
    id: rule.id,
    verdict: worst.verdict,
    reason: worst.reason,
    findings: [],
    checked: (sum?.checked ?? 0) + rule.checked,
    violations: (sum?.violations ?? 0) + rule.violations,
  };
}
