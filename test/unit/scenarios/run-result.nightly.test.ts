/** Tests what the result of a run says about its disks, its downtime and the reason for a failure. */
import { renameSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, expect, it } from 'vitest';
import { toRunVerdict } from '../../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { formatScenarioResult } from '../../../src-main/cli/run/format-scenario-result.ts';
import type { RunAudit } from '../../../src-main/scenarios/check-finished-run.ts';
import {
  evaluateScenario,
  type CheckedTraceListener,
} from '../../../src-main/scenarios/evaluate-scenario.ts';
import { readRunActivity } from '../../../src-main/scenarios/run-activity.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';

const STEPS = { failure: null, interrupted: false, met: [], named: {} };

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Simulates a leader that is paused for 1.5 s and not replaced, and evaluates the run with the given audit. */
async function evaluate(audit: Partial<RunAudit>, expectations: object[] = []) {
  const options = { electionTimeoutMs: { min: 60_000, max: 60_000 } };
  const traceFile = await simulate(folder, {
    cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false, options },
    steps: [
      { campaign: 'n1' },
      { wait: 'n1 is leader' },
      { workload: { clients: 1, perSecond: 100 } },
      { after: '100ms', pause: 'n1', for: '1500ms' },
      { after: '1700ms', end: 'run' },
    ],
    expect: expectations,
  });
  const scenario = parseScenario(
    'run.yaml',
    withTrace(traceFile, (trace) => trace.query('info', {}).scenario ?? ''),
  );
  let reported: { violations: number; recorded: number } | undefined;
  const onChecked: CheckedTraceListener = async (ask, { violations }) => {
    reported = { violations, recorded: (await ask('findings', {})).findings.length };
  };
  const result = await evaluateScenario(
    { ...STEPS, scenario, traceFile, engine: 'simulation', onChecked },
    () => ({ acknowledgedNs: [], contestedTerms: [], isWhole: true, lost: [], disks: [], ...audit }),
  );
  expect(reported).toEqual({ violations: result.violations, recorded: result.findings.length });
  return {
    result,
    text: formatScenarioResult(scenario, result, { details: true }),
    check: toRunVerdict(await checkTrace(traceFile)),
  };
}

it('gives the downtime without an election, and does not call a write on one disk lost', async () => {
  const lost = [{ operation: 'c1/1', index: 2, holders: 1 }];
  const { result, text, check } = await evaluate({ lost }, [{ acknowledgedWritesLost: 0 }]);
  expect(result.elections).toHaveLength(1);
  expect(result.longestDowntime?.ms).toBeGreaterThan(1_480);
  expect(result.longestDowntime?.ms).toBeLessThan(1_520);
  expect(text).toMatch(/^clients +waited at least 1\.\d\d s from/m);
  expect(result).toMatchObject({ ok: false, violations: 0, operations: { lost: 0, underReplicated: 1 } });
  expect(text).toMatch(/NOT MET.*0 lost, and 1 on fewer disks than a quorum/);
  expect(check.ok).toBe(true);
});

it('does not accuse a run of losing a write that a disk may hold in its snapshot', async () => {
  const { result } = await evaluate({
    lost: [{ operation: 'c1/1', index: 2, holders: 0, isUncertain: true }],
  });
  expect(result).toMatchObject({ violations: 0, operations: { lost: null, underReplicated: null } });
});

it('counts what the disks show as violations, as a later check does, and names the unexpected ones', async () => {
  const disk = { node: 'n2', snapshot: null, compacted: 0, last: 9, applied: 9, stateFlaw: 'n2 lacks x' };
  const audit = { disks: [disk], lost: [{ operation: 'c1/1', index: 2, holders: 0 }] };
  const { result, text, check } = await evaluate(audit, [{ finding: 'state-machine-safety' }]);
  expect(result).toMatchObject({ ok: false, violations: 2, operations: { lost: 1, underReplicated: 0 } });
  expect(text).toMatch(/NOT MET +no unexpected rule is violated: “No lost writes”$/m);
  expect(text).toMatch(/2 violated/);
  expect(check.findings.at(-1)).toMatchObject({ rule: 'acknowledged-never-lost', lostWrites: 1 });
  expect(check.findings.map(({ text: one, origin }) => [one, origin])).toEqual(
    result.findings.map(({ text: one }) => [one, 'disks']),
  );
});

it('reads a trace only once it is written, and ends its processes if it never is', async () => {
  const source = await simulate(folder, {
    cluster: { nodes: 3, profile: 'raft-paper' },
    steps: [{ after: '100ms', end: 'run' }],
  });
  const scenario = parseScenario(
    'run.yaml',
    withTrace(source, (trace) => trace.query('info', {}).scenario ?? ''),
  );
  const traceFile = `${source}.later`;
  let auditing: Promise<RunAudit> | undefined;
  const evaluateAfter = (written: Promise<unknown>) =>
    evaluateScenario(
      { ...STEPS, scenario, traceFile, engine: 'process', written },
      (reaper) => (auditing = readRunActivity(traceFile, reaper, { after: written })),
    );
  await expect(evaluateAfter(Promise.reject(new Error('disk full')))).rejects.toThrow('disk full');
  await expect(auditing).rejects.toThrow('without a result');
  // The delay gives both processes time to start, and to fail if they do not wait.
  const result = await evaluateAfter(wait(1_000).then(() => renameSync(source, traceFile)));
  expect(result).toMatchObject({ ok: true, trace: { complete: true } });
});
