/** The verdict, findings and counts that `run`, `check`, the reports and the window give for one run. */
import { toRunVerdict } from '../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import { formatCheck } from '../../src-main/cli/traces/format-check.ts';
import { formatScenarioResult } from '../../src-main/cli/run/format-scenario-result.ts';
import { buildRuleStatusRows, listFindings } from '../../src-main/explain/findings/check-rows.ts';
import { report } from '../unit/report/report-helpers.ts';
import type { Twin } from './twin.ts';

/** Reads the number of violations that a text states. */
function readCount(text: string): number {
  return Number(/(?:ound |violated \()([\d,]+) violation/.exec(text)?.[1]?.replaceAll(',', '') ?? 0);
}

type Counts = { id: string; verdict: string; violations: number };
const toCounts = (rules: readonly Counts[]) =>
  Object.fromEntries(rules.map(({ id, verdict, violations }) => [id, [verdict, violations]]));

export const verdicts: Twin = {
  name: 'verdicts',
  async compare({ traceFile, trace, result, plan, files }, comparisons) {
    const check = await checkTrace(traceFile);
    const verdict = toRunVerdict(check);
    const violations = check.rules.reduce(
      (sum, rule) => sum + rule.violations,
      check.linearizability.violations,
    );
    for (const { id, checked, violations } of [...verdict.rules, ...(result?.rules ?? [])])
      comparisons.assert(`${id}: violated more often than checked`, violations <= checked, {
        violations,
        checked,
      });
    const recorded = trace.query('findings', {}).findings;
    const markdown = await report(files, traceFile, { format: 'markdown' });
    comparisons.equal('violations: rules, check', violations, readCount(formatCheck(check, verdict)));
    comparisons.equal('violations: rules, report', violations, readCount(markdown.summary.join(' ')));
    comparisons.equal('verdict: check, report', { ok: verdict.ok, violations }, markdown.checks);
    comparisons.equal(
      'rules: check, window',
      toCounts(verdict.rules),
      toCounts(buildRuleStatusRows(check, null)),
    );
    comparisons.equal('findings: check, window', verdict.findings, listFindings(verdict, recorded));
    if (result === undefined || plan === undefined) return;
    comparisons.equal(
      'violations: rules, run',
      violations,
      readCount(formatScenarioResult(plan.scenario, result, { details: true })),
    );
    comparisons.equal('rules: check, run', toCounts(verdict.rules), toCounts(result.rules));
    comparisons.equal(
      'findings: check, run',
      verdict.findings.map(({ rule, text, atNs, origin }) => [rule, text, atNs / 1e6, origin]),
      result.findings.map(({ rule, text, atMs, origin }) => [rule, text, atMs, origin]),
    );
    comparisons.equal(
      'findings: check, the table',
      verdict.findings.map(({ rule }) => rule).sort(),
      recorded.map(({ rule }) => rule).sort(),
    );
    const lostWrites = verdict.rules.find(({ id }) => id === 'acknowledged-never-lost')?.lostWrites ?? 0;
    if (result.operations.lost !== null && verdict.findings.every(({ origin }) => origin === 'trace'))
      comparisons.equal('lost writes: check, run', lostWrites, result.operations.lost);
  },
};
