/**
 * Tests the overview of a run with many Raft groups. The stored trace holds range 2 of six, which is clean and
 * asleep. Range 0 lost its leader n5 and then served a stale read.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { toRunVerdict } from '../../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { formatCheck } from '../../../src-main/cli/traces/format-check.ts';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import type { IncidentSummary } from '../../../src-main/formats/model/incidents.ts';
import type { GroupOverview } from '../../../src-main/trace/model/groups.ts';
import { verifyTrace } from '../../../src-main/trace/reader/verify.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';

const GOLDEN = resolve(import.meta.dirname, '../../golden/traces');
const folder = new ExchangeFolder();
let file: string;
beforeAll(async () => {
  file = await folder.unpacked(`${GOLDEN}/v8.qlab.gz`);
});
afterAll(() => folder.remove());

const readOverview = (trace: string): GroupOverview | null =>
  withTrace(trace, (one) => one.query('groups', {}));

async function edit(sql: string): Promise<string> {
  const copy = await folder.copied(file);
  const database = openDatabase(copy);
  database.exec(sql);
  database.close();
  return copy;
}

async function summarize(trace: string): Promise<IncidentSummary> {
  return loadSummary(
    (query, params) => Promise.resolve(withTrace(trace, (one) => one.query(query, params))),
    await checkTrace(trace),
  );
}

describe('the stored overview', () => {
  it('is read from a trace of version 8, together with the sleep events', () => {
    const overview = readOverview(file)!;
    expect(overview).toMatchObject({
      selected: 2,
      nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
      endNs: 14_917_086_075,
    });
    expect(overview.groups[1]).toEqual({
      id: 1,
      startKey: 'k001',
      members: ['n1', 'n3', 'n4'],
      violations: 0,
    });
    expect(overview.changes.slice(-3, -1)).toEqual([
      { group: 0, atNs: 6_625_933_240, leader: 'n5', isAsleep: true },
      { group: 0, atNs: 9_128_610_041, leader: null, isAsleep: false },
    ]);
    expect(overview.nodeChanges).toContainEqual({ node: 'n5', atNs: 9_128_610_041, status: 'paused' });
    const sleeps = { fromNs: 0, toNs: 1e12, limit: 1, filter: { kinds: ['sleep' as const] } };
    expect(withTrace(file, (trace) => trace.query('events', sleeps).total)).toBe(3);
  });

  it('is absent from a migrated trace of version 7', async () => {
    const older = await folder.unpacked(`${GOLDEN}/v7.qlab.gz`);
    expect(readOverview(older)).toBeNull();
    expect(withTrace(older, (trace) => trace.query('info', {}))).not.toHaveProperty('groups');
    expect(verifyTrace(older, 'rows', () => undefined)).toEqual([]);
  });

  it('survives compression, a shorter time range, and NDJSON', async () => {
    const copies = [
      await folder.unpacked(
        await folder.copied(file, { compressed: true, range: { fromNs: 1e9, toNs: 2e9 } }),
      ),
      (await folder.imported(folder.exportedFile(file, 'ndjson'))).out,
      (await folder.imported(`${GOLDEN}/export-v3.ndjson`)).out,
    ];
    for (const copy of copies) expect(readOverview(copy)).toEqual(readOverview(file));
  });

  it('survives redaction, without its keys and host names', async () => {
    const secret = await edit(`UPDATE raft_group SET start_key = 'zqkey' || id WHERE id > 0;
      UPDATE raft_group SET members = replace(members, 'n3', 'zqhost');
      UPDATE group_run SET nodes = replace(nodes, 'n3', 'zqhost');
      UPDATE group_change SET leader = 'zqhost' WHERE leader = 'n3';
      UPDATE group_node_change SET node = 'zqhost' WHERE node = 'n3'`);
    const redacted = await folder.copied(secret, { redact: true });
    expect(readFileSync(redacted, 'latin1')).not.toMatch(/zqkey|zqhost/);
    const withoutKeys = (trace: string): string =>
      JSON.stringify(readOverview(trace), (name, value: unknown) =>
        name === 'startKey' ? undefined : value,
      );
    expect(withoutKeys(redacted).replaceAll('server-1', 'n3')).toBe(withoutKeys(file));
  });

  it.each([
    ['UPDATE group_run SET selected = 6', 'the selected group 6 does not exist'],
    ["UPDATE group_run SET nodes = '{'", 'nodes'],
    ['DELETE FROM raft_group WHERE id = 3', 'not numbered from 0'],
    ["UPDATE raft_group SET violations = 'none'", 'groups.0.violations'],
    [`UPDATE raft_group SET members = '["n9"]'`, 'unknown or repeated member'],
    ['UPDATE group_change SET group_id = 1e6', 'unknown group'],
    ["UPDATE group_change SET leader = 'n1'", 'not a member'],
    ['UPDATE group_change SET at_ns = 0 WHERE key = 5', 'not in time order'],
    ["UPDATE group_node_change SET status = 'gone'", 'nodeChanges.0.status'],
  ])('is rejected after %s', async (sql, flaw) => {
    const damaged = await edit(sql);
    expect(() => readOverview(damaged)).toThrow(flaw);
    expect(verifyTrace(damaged, 'rows', () => undefined)).toEqual([expect.stringContaining(flaw)]);
  });

  it('is rejected in an import, with its line', async () => {
    const text = folder.exported(file, 'ndjson').replace('"selected":2', '"selected":-1');
    await expect(folder.imported(folder.write('ndjson', text))).rejects.toThrow(
      new RegExp(`${text.split('\n').length - 2}.*the overview of the ranges is invalid \\(selected`),
    );
  });
});

describe('a clean range', () => {
  it('does not pass if another range has a violation', async () => {
    const check = await checkTrace(file);
    const verdict = toRunVerdict(check);
    expect(verdict).toMatchObject({ ok: false, violations: 0, doubts: [] });
    expect(formatCheck(check, verdict)).toMatch(/violations in range 0\.\n[^]*--group\s0/);
    const summary = await summarize(file);
    expect(summary).toMatchObject({
      headline: '1 of 6 ranges violated a rule',
      alerts: ['The run found violations in range 0.'],
      checks: { ok: false },
    });
    expect([summary.outcome, ...summary.summary].join(' ')).not.toMatch(/no violation(?! in range 2)/);
  });

  it('does not pass if another range was not checked', async () => {
    const summary = await summarize(await edit('UPDATE raft_group SET violations = NULL WHERE id = 0'));
    expect(summary.checks?.ok).toBe(false);
    expect(summary.alerts).toEqual([expect.stringContaining('could not check range 0')]);
    expect(summary.outcome).not.toContain('no violation');
  });

  it('passes if all ranges are clean, and its summary has the outage of another range', async () => {
    const summary = await summarize(await edit('UPDATE raft_group SET violations = 0'));
    expect(summary).toMatchObject({ alerts: [], checks: { ok: true }, recovered: 'unknown' });
    // The stored trace is of version 8, which did not record the stalls of the other ranges.
    expect(summary.outcome).toContain('Run its scenario again');
    expect(summary.headline).toMatch(/^At least 1 of 6 ranges had an outage.* 5\.78 s/);
    expect(summary.caveats.join(' ')).toContain(
      'no violation in any range. The details below are about range 2',
    );
  });
});

describe('a stored run in which the disk of a leader hangs', () => {
  it.each([
    ['v9.qlab.gz', /^2 of 2 ranges had an outage and did not recover$/],
    ['v8-hung-disk.qlab.gz', /^At least 1 of 2 ranges had an outage and did not recover$/],
  ])('has its stall in %s', async (name, headline) => {
    const stored = await folder.unpacked(`${GOLDEN}/${name}`);
    expect(withTrace(stored, (trace) => trace.query('outages', {}).outages)).toMatchObject([
      { kind: 'stall', toNs: null },
    ]);
    expect(await summarize(stored)).toMatchObject({
      headline: expect.stringMatching(headline),
      recovered: 'no',
    });
  });
});

it.each(['v9-hidden-stall.qlab.gz', 'v10.qlab.gz'])(
  '%s has its stall despite a delay of unsent messages',
  async (name) => {
    const stored = await folder.unpacked(`${GOLDEN}/${name}`);
    expect(withTrace(stored, (trace) => trace.query('outages', {}).outages)).toMatchObject([
      { kind: 'stall' },
    ]);
  },
);

it('a range loses the stall that version 9 invented for evenly slow disks', async () => {
  const stored = await folder.unpacked(`${GOLDEN}/v9-false-stall.qlab.gz`);
  const [{ outages }, overview] = withTrace(stored, (trace) => [
    trace.query('outages', {}),
    trace.query('groups', {}),
  ]);
  expect(outages).toEqual([]);
  expect(
    overview.changes.filter(({ group }) => group === overview.selected).map(({ leader }) => leader),
  ).toEqual([expect.any(String)]);
});
