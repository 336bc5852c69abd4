/** Combines the findings that a trace has stored with the result of checking it again. */
import type { FindingRow } from '../../trace/model/queries/rows.ts';
import { parseStoredForcedLoss } from './replicated-log/forced-losses.ts';
import { LINEARIZABILITY_CHECK_ID, type RuleId } from './rule-book.ts';
import type { EvidenceEvent, FindingWithEvidence, RuleVerdict } from './verdict.ts';

/** The rules that a comparison of the nodes' disks can show to be violated. */
const RULES_OF_DISKS = ['state-machine-safety', 'acknowledged-never-lost'] as const satisfies RuleId[];

/** Creates a finding from comparing the disks. It cites no event, which is how it is recognised in a trace. */
export function createDiskFinding(
  rule: (typeof RULES_OF_DISKS)[number],
  atNs: number,
  text: string,
): FindingRow {
  return { rule, atNs, event: null, text, events: [] };
}

export function isDiskFinding({ rule, events }: FindingRow): boolean {
  return events.length === 0 && RULES_OF_DISKS.some((one) => one === rule);
}

export function toRecordedFinding(
  row: FindingRow,
  evidence: readonly EvidenceEvent[] = [],
): FindingWithEvidence {
  const origin = isDiskFinding(row) ? 'disks' : 'run';
  return { ...row, ...parseStoredForcedLoss(row.text), evidence, origin, isRecorded: true };
}

export interface RecheckScope {
  /** True if the check looked at everything that the rule covers, and reached a verdict on all of it. */
  isExhaustive(rule: RuleVerdict): boolean;
  /** True if two findings of one rule are the same violation. */
  isSame(one: FindingWithEvidence, other: FindingWithEvidence): boolean;
}

const NO_RECHECK: RecheckScope = { isExhaustive: () => false, isSame: () => false };

/**
 * Adds recorded findings to the verdicts of their rules. A recorded finding counts unless the check found it
 * too, or examined the same evidence and found nothing wrong. A rule that only the run knows is appended.
 */
export function addRecordedFindings(
  rules: readonly RuleVerdict[],
  recorded: readonly FindingWithEvidence[],
  scope = NO_RECHECK,
): RuleVerdict[] {
  const ofRule = (id: string): FindingWithEvidence[] => recorded.filter(({ rule }) => rule === id);
  const unchecked = [...new Set(recorded.map(({ rule }) => rule))]
    .filter((id) => !rules.some((rule) => rule.id === id))
    .map((id): RuleVerdict => {
      return {
        id,
        verdict: 'unknown',
        checked: 0,
        violations: 0,
        findings: [],
        reason: null,
      };
    });
  return [...rules, ...unchecked].map((rule) => addToRule(rule, ofRule(rule.id), scope));
}

function addToRule(
  rule: RuleVerdict,
  recorded: readonly FindingWithEvidence[],
  scope: RecheckScope,
): RuleVerdict {
  if (recorded.length === 0) return rule;
  const ofDisks = recorded.filter(({ origin }) => origin === 'disks');
  const ofRun = recorded.filter(({ origin }) => origin !== 'disks');
  const found = rule.findings.map((one) => ({
    ...one,
    isRecorded: one.isRecorded || ofRun.some((other) => scope.isSame(one, other)),
  }));
  const kept = ofRun.filter(
    (one) =>
      !found.some((other) => scope.isSame(one, other)) && !(scope.isExhaustive(rule) && hasEvidence(one)),
  );
  const ofEvents = Math.max(rule.violations, found.length + kept.length);
  const violations = ofEvents + ofDisks.length;
  if (violations === 0) return { ...rule, unconfirmed: ofRun.length };
  const { isBeyondCoverage: _isBeyondCoverage, reasonCode: _reasonCode, ...counts } = rule;
  const findings = [...found, ...kept, ...ofDisks].sort((a, b) => a.atNs - b.atNs);
  // Each recorded finding comes from a check that the run made.
  const checked = Math.max(rule.checked, ofEvents) + ofDisks.length;
  return { ...counts, verdict: 'violated', checked, violations, findings, reason: null };
}

/** The evidence of a linearizability finding is the client history, even if the finding cites no event. */
function hasEvidence({ rule, events, evidence }: FindingWithEvidence): boolean {
  return evidence.length === events.length && (events.length > 0 || rule === LINEARIZABILITY_CHECK_ID);
}
