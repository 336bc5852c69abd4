/** Plants credentials in server logs, and searches the traces that are made from them. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { migrateTraceFile } from '../../../src-main/trace/migrate/migrate-file.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { findMarkers } from '../exchange/redaction-markers.ts';
import { diagnose } from '../report/report-helpers.ts';
import { PLANTED_LOGS, PLANTED_VARIABLES } from './planted-credentials.ts';
import { WRAPPERS } from './wrappers.ts';

const GOLDEN = path.resolve(import.meta.dirname, '../../golden/traces');
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** The file must still quote the lines, or it would have no credentials for the wrong reason. */
function expectMasked(file: string): void {
  const bytes = readFileSync(file, 'latin1');
  expect(findMarkers(bytes)).toEqual([]);
  expect(bytes).toContain('***');
}

const importText = async (text: string) => (await folder.imported(folder.write('log', text))).out;

it.each(Object.entries(PLANTED_LOGS))('a trace has no credential from a log of %s', async (_, lines) => {
  expectMasked(await importText(`${lines.join('\n')}\n`));
});

it.each(WRAPPERS)('a trace has no credential from lines in $name', async ({ wrap }) => {
  for (const lines of [PLANTED_LOGS.etcd, PLANTED_LOGS.Consul, PLANTED_VARIABLES]) {
    const written = lines.map((text, at) => ({ text, host: 'ada', atMs: Date.UTC(2026, 4, 1, 10, 0, at) }));
    expectMasked(await importText(wrap(written, 0)));
  }
});

it('a trace has no credential from a column of its own', async () => {
  const rows = ['time,message,token', '2026-05-01T10:00:01Z,a1 became follower at term 2,zqxjcolumn'];
  expectMasked(await importText(`${rows.join('\n')}\n`));
});

it('reads the crash that follows a variable', async () => {
  const file = await importText(`${PLANTED_VARIABLES.slice(0, 6).join('\n')}\npanic: freepages: failed\n`);
  expectMasked(file);
  expect(readFileSync(file, 'latin1')).toContain('panic: freepages');
});

describe('what an earlier release imported', () => {
  const describeRun = async (file: string) => {
    const { headline, incidents, userNotes } = (await diagnose(folder, file)).summary;
    return { headline, rows: incidents.map(({ row }) => row), notes: userNotes.map(({ text }) => text) };
  };

  it('loses its credentials in the migration, and then equals a new import', async () => {
    const file = await folder.unpacked(`${GOLDEN}/v12-credentials.qlab.gz`);
    expect(findMarkers(readFileSync(file, 'latin1')).length).toBeGreaterThan(8);
    migrateTraceFile(file);
    expectMasked(file);
    const fresh = await describeRun(await importText(`${PLANTED_LOGS.etcd.join('\n')}\n`));
    // What a user wrote is not from the logs.
    expect(await describeRun(file)).toEqual({ ...fresh, notes: ['We changed it to password=mine'] });
  });

  it('loses the values of its variables, also in its export, and keeps its diagnosis', async () => {
    const file = await folder.unpacked(`${GOLDEN}/v13-variables.qlab.gz`);
    expect(findMarkers(readFileSync(file, 'latin1'))).toHaveLength(10);
    migrateTraceFile(file);
    const fresh = await describeRun(await importText(`${PLANTED_VARIABLES.join('\n')}\n`));
    expect(fresh.rows).toHaveLength(1);
    const exported = (await folder.imported(`${GOLDEN}/export-v4-variables.ndjson`)).out;
    for (const stored of [file, exported, await folder.unpacked(`${GOLDEN}/v14.qlab.gz`)]) {
      expectMasked(stored);
      expect(await describeRun(stored)).toEqual(fresh);
    }
  });

  it('is exported without them, although the external file keeps its version', async () => {
    const file = await folder.unpacked(`${GOLDEN}/v12-credentials.qlab.gz`);
    expectMasked(await folder.copied(file, { foreign: true }));
    expect(findMarkers(readFileSync(file, 'latin1'))).not.toEqual([]);
  });

  it('loses them when its export is imported', async () => {
    const { out } = await folder.imported(`${GOLDEN}/export-v2-credentials.ndjson`);
    expectMasked(out);
    expect(withTrace(out, (trace) => trace.query('info', {}).events)).toBeGreaterThan(3);
  });
});
