/**
 * Tests that the coverage of an imported trace (which aspects of the run it records) is preserved by exports
 * and imports, and respected by checks.
 */
import { copyFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { inferCoverageFromRunHeader } from '../../../src-main/trace/migrate/infer-coverage.ts';
import { getSchemaForVersion } from '../../../src-main/trace/migrate/migrate.ts';
import { FULL_COVERAGE, type Coverage } from '../../../src-main/trace/model/coverage/coverage.ts';
import { getImportFormatCoverage } from '../../../src-main/trace/model/coverage/format-coverage.ts';
import { listTableNames } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder, withTrace } from './exchange-helpers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';
import { downgradeTables } from '../../support/downgrade-tables.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const LOGS = getImportFormatCoverage('server-logs', true);
/** Before version 6, an import of server logs recorded no faults. */
const OLDER_LOGS = { ...LOGS, faults: 'none' };
const coverageIn = (file: string): Coverage => withTrace(file, (trace) => trace.query('info', {}).coverage);

let logs = '';
beforeAll(async () => {
  logs = (await folder.imported(folder.write('log', etcdLog({ name: 'bob' })))).out;
});

/**
 * Exports the trace of the server logs and imports it again, with the given `coverage` value in the header.
 * Pass undefined to imitate an export from before version 6 of the format.
 */
async function reimported(coverage: object | undefined, redact = false): Promise<string> {
  const [first = '', ...rest] = folder.exported(logs, 'ndjson', { redact }).split('\n');
  const header = JSON.parse(first) as { run: object };
  const changed = JSON.stringify({ ...header, run: { ...header.run, coverage } });
  return (await folder.imported(folder.write('ndjson', [changed, ...rest].join('\n')))).out;
}

describe('coverage', () => {
  it.each([false, true])('survives export and import (redacted: %s)', async (redact) => {
    const { out } = await folder.imported(folder.exportedFile(logs, 'ndjson', { redact }));
    expect(coverageIn(out)).toEqual(LOGS);
  });

  it.each([false, true])('is derived for an export that lacks it (redacted: %s)', async (redact) => {
    expect(coverageIn(await reimported(undefined, redact))).toEqual(OLDER_LOGS);
  });

  it('is stored as its producer set it, and an invalid entry counts as not observed', async () => {
    const out = await reimported({ ...LOGS, commits: 'full', roles: 'plenty' });
    expect(coverageIn(out)).toEqual({ ...LOGS, commits: 'full', roles: 'none' });
  });

  it('is derived when a trace of version 5 is opened', () => {
    const file = folder.file('qlab');
    copyFileSync(logs, file);
    const database = openDatabase(file);
    downgradeTables(database);
    for (const table of listTableNames())
      if (!getSchemaForVersion(5)?.has(table)) database.exec(`DROP TABLE IF EXISTS ${table}`);
    database.exec('DROP TABLE fault; PRAGMA user_version = 5');
    database.exec(getSchemaForVersion(5)?.get('fault') ?? '');
    database.close();
    expect(coverageIn(file)).toEqual(OLDER_LOGS);
  });

  it('is derived from the header of an older trace', () => {
    const imported = (times: string) => ({
      options: { imported: { format: 'jepsen', times } },
      versions: {},
    });
    expect(inferCoverageFromRunHeader({ options: { preVote: true }, versions: {} })).toEqual(FULL_COVERAGE);
    expect(inferCoverageFromRunHeader(imported('as the lines say'))).toMatchObject({
      clients: 'full',
      roles: 'none',
      times: 'exact',
    });
    expect(
      inferCoverageFromRunHeader(imported('none: the lines carry none, and stand 1 ms apart')).times,
    ).toBe('none');
  });
});

describe('a trace of server logs', () => {
  const rowsOf = (table: string): Record<string, string | undefined>[] => {
    const [names = [], ...rows] = folder
      .exported(logs, 'csv', { table })
      .trimEnd()
      .split(/\r?\n/)
      .map((line) => line.replaceAll(/"(?:[^"]|"")*"/g, 'text').split(','));
    return rows.map((cells) => Object.fromEntries(names.map((name, at) => [name, cells[at]])));
  };

  it('has empty CSV cells for unknown values, and names its lower bounds', () => {
    expect(new Set(rowsOf('message').map(({ bytes }) => bytes))).toEqual(new Set(['']));
    const detections = rowsOf('election').map((row) => [row['detection_ms'], row['lower_bounds']]);
    expect(detections).toContainEqual(['', '']);
    expect(detections.map(([ms]) => ms)).not.toContain('0');
    expect(new Set(rowsOf('leaderless').map((row) => row['lower_bounds']))).toEqual(
      new Set(['to_ns-from_ns']),
    );
  });

  it('says in a Perfetto export that leaderless times are not exact', () => {
    const { otherData, traceEvents } = JSON.parse(folder.exported(logs, 'perfetto')) as {
      otherData: { coverage: Coverage };
      traceEvents: { cat?: string; ph: string; args?: { leaderless?: string } }[];
    };
    expect(otherData.coverage).toEqual(LOGS);
    const times = traceEvents
      .filter(({ cat, ph }) => cat === 'election' && ph === 'b')
      .map(({ args }) => args?.leaderless);
    expect(times.length).toBeGreaterThan(0);
    for (const time of times) expect(time).toMatch(/^(at least .* ms|unknown)$/);
  });

  it('has no costs', () => {
    expect(new Set(Object.values(withTrace(logs, (trace) => trace.query('costs', {}))))).toEqual(
      new Set([null]),
    );
  });
});

it('a client history leaves every rule about servers unknown', async () => {
  const history =
    '{:process 0, :type :invoke, :f :write, :value 7}\n{:process 0, :type :ok, :f :write, :value 7}';
  const { rules, linearizability } = await checkTrace(
    (await folder.imported(folder.write('edn', history))).out,
  );
  expect(new Set(rules.map(({ verdict }) => verdict))).toEqual(new Set(['unknown']));
  expect(linearizability.verdict).toBe('linearizable');
});
