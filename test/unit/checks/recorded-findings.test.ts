/** Tests which of the findings that a trace has stored count when the trace is checked again. */
import { copyFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createDiskFinding } from '../../../src-main/checks/model/recorded-findings.ts';
import { toRunVerdict } from '../../../src-main/checks/model/run-verdict.ts';
import { listCountNotes } from '../../../src-main/explain/findings/describe-findings.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { formatCheck } from '../../../src-main/cli/traces/format-check.ts';
import { writeFindings } from '../../../src-main/trace/findings.ts';
import type { FindingRow } from '../../../src-main/trace/model/queries/rows.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { report, simulate } from '../report/report-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const staleRead = (key: string) => ({ get: { key, read: 'read-index', node: 'n1' } });
const write = (value: string, node: string) =>
  ['fig', 'plum'].map((key) => ({ put: { key, value, node, outcome: 'ok' } }));
const cluster = {
  nodes: 3,
  profile: 'raft-paper',
  awaitLeader: false,
  options: { electionTimeoutMs: { min: 60_000, max: 60_000 } },
};
const steps = [
  { campaign: 'n1' },
  { wait: 'n1 is leader' },
  ...write('old', 'n1'),
  { partition: { isolate: 'n1' } },
  { campaign: 'n2' },
  { wait: 'n2 is leader' },
  ...write('new', 'n2'),
];
const traces = { sound: '', stale: '' };
beforeAll(async () => {
  traces.sound = await simulate(folder, { cluster, steps: [...steps, { end: 'run' }] });
  // The key that fails first has more operations, so a search for the smallest key would hide it.
  const reads = [{ repeat: { times: 20, steps: [staleRead('plum')] } }, staleRead('fig'), { end: 'run' }];
  traces.stale = await simulate(folder, { cluster, bug: 'stale-read', steps: [...steps, ...reads] });
});

function withFindings(trace: string, ...findings: FindingRow[]): string {
  const file = folder.file('qlab');
  copyFileSync(trace, file);
  const database = openDatabase(file);
  writeFindings(database, findings);
  database.close();
  return file;
}

const citing = (rule: string, event: string): FindingRow => ({
  rule,
  atNs: 5,
  event,
  text: 'Wrong.',
  events: [event],
});

it('counts a difference between the disks on every route, and says where it came from', async () => {
  const file = withFindings(traces.sound, createDiskFinding('state-machine-safety', 9, 'n2 lacks fig'));
  const check = await checkTrace(file);
  const verdict = toRunVerdict(check);
  expect(verdict).toMatchObject({
    ok: false,
    violations: 1,
    findings: [{ origin: 'disks', isRecorded: true }],
  });
  expect(check.rules.find(({ id }) => id === 'state-machine-safety')?.verdict).toBe('violated');
  const markdown = await report(folder, file, { format: 'markdown' });
  expect(markdown.checks).toEqual({ ok: false, violations: 1 });
  for (const text of [formatCheck(check, verdict), markdown.text, (await report(folder, file)).text])
    expect(text).toMatch(/n2 lacks fig[^]*disks/);
  expect(toRunVerdict(await checkTrace(await folder.copied(file, { redact: true }))).violations).toBe(1);
});

it.each([
  ['whose rule the check does not have', citing('replica-failed', 'n1/1/2')],
  ['whose evidence is not in the trace', citing('monotonic', 'n1/9/2')],
])('counts a finding %s', async (_, finding) => {
  expect(toRunVerdict(await checkTrace(withFindings(traces.sound, finding)))).toMatchObject({
    ok: false,
    violations: 1,
    findings: [{ rule: finding.rule, origin: 'run' }],
  });
});

it('does not count a finding that the same events do not confirm, and says so', async () => {
  const verdict = toRunVerdict(await checkTrace(withFindings(traces.sound, citing('monotonic', 'n1/1/2'))));
  expect(verdict).toMatchObject({ ok: true, violations: 0, findings: [] });
  expect(listCountNotes(verdict)).toEqual([expect.stringMatching(/1 violation of monotonic.*not confirm/)]);
});

it('does not count a finding of the disks among the first findings that are kept', async () => {
  const finding = createDiskFinding('state-machine-safety', 9, 'n2 lacks fig');
  const [ofDisks] = toRunVerdict(await checkTrace(withFindings(traces.sound, finding))).findings;
  const findings = [
    ...Array.from({ length: 16 }, () => ({ ...ofDisks!, origin: 'trace' as const })),
    ofDisks!,
  ];
  const rule = {
    id: finding.rule,
    verdict: 'violated',
    checked: 50,
    violations: 40,
    findings,
    reason: null,
  } as const;
  expect(listCountNotes({ rules: [rule] })).toEqual([
    expect.stringContaining('only the first 16 violations are kept, and 1 from comparing the disks.'),
  ]);
});

it('counts every violation once, whether or not the run recorded it in other words', async () => {
  const { findings, violations } = toRunVerdict(await checkTrace(traces.stale));
  expect([violations, findings.length, findings.some(({ isRecorded }) => isRecorded)]).toEqual([
    23,
    18,
    false,
  ]);
  const reworded = findings.map((one) => ({ ...one, text: `Earlier wording at ${one.atNs}.` }));
  const again = toRunVerdict(await checkTrace(withFindings(traces.stale, ...reworded)));
  expect(again.violations).toBe(23);
  expect(again.findings).toEqual(findings.map((one) => ({ ...one, isRecorded: true })));
});

it('names every key that is not linearizable, the earliest first, and the true count', async () => {
  const check = await checkTrace(traces.stale);
  const { text } = await report(folder, traces.stale, { format: 'markdown' });
  for (const printed of [formatCheck(check, toRunVerdict(check)), text]) {
    expect(printed).toMatch(/on key plum[^]*on key fig/);
    expect(printed).toMatch(/\b23 violations[^]*\b21\b[^.\n]*\b16\b/);
  }
});

it('prints the times of imported server logs in UTC', async () => {
  const check = await checkTrace(traces.stale);
  const imported = {
    ...check,
    startedAt: '2026-05-01T10:00:00Z',
    coverage: { ...check.coverage, times: 'approximate' },
  } as const;
  expect(formatCheck(imported, toRunVerdict(imported))).toMatch(
    /^10:00:00\.\d+ UTC {2}lease-and-read-index/m,
  );
});
