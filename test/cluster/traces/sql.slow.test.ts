/** Runs SQL in real reader processes, from the command line and through the API. */
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createAppBackend, type AppBackend } from '../../../src-main/lab/lab.ts';
import { getErrorMessage } from '../../../src-main/runtime/error-message.ts';
import { root, runCli } from '../harness/run-cli.ts';

const STORED = path.join(root, 'test/golden/traces');
const NUMBERS = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)';
const ENDLESS = `${NUMBERS} SELECT count(*) FROM n`;
const CANCELLED = 'The query was cancelled.';

const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-sql-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function copyOf(name: string): string {
  const file = path.join(mkdtempSync(path.join(folder, 'trace-')), name);
  copyFileSync(path.join(STORED, name), file);
  return file;
}

/** Runs the command on a copy of a stored trace, and checks that the copy is unchanged. */
async function query(name: string, ...args: string[]) {
  const file = copyOf(name);
  const result = await runCli('trace', 'query', file, ...args);
  expect(readFileSync(file).equals(readFileSync(path.join(STORED, name)))).toBe(true);
  return result;
}

describe('trace query', () => {
  it.each([
    ['an endless recursion', [ENDLESS, '--timeout', '200ms'], 'took longer than 0.2 s and was stopped'],
    ['a string of 1 GB', ["SELECT printf('%.*c', 1000000000, 'x')"], 'is too large'],
    [
      'an endless sort',
      [`${NUMBERS} SELECT zeroblob(100000) FROM n ORDER BY -i`, '--timeout', '100s'],
      'used more than 512 MiB of memory',
    ],
    ['ATTACH', ["ATTACH ':memory:' AS other"], 'not ATTACH. Queries are read-only'],
    ['UPDATE', ["UPDATE run SET title = 'changed'"], 'not UPDATE. Queries are read-only'],
  ])('ends %s with a message', async (_, args, message) => {
    const { code, stdout, stderr } = await query('v6.qlab', ...args);
    expect(stderr).toContain(message);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  });

  it('prints a table of an old trace, and says when it is cut', async () => {
    const sql = `${NUMBERS} SELECT i, char(27, 10) AS text, NULL AS none FROM n WHERE EXISTS (SELECT 1 FROM lane)`;
    const { code, stdout, stderr } = await query('v1.qlab', sql, '--limit', '1');
    expect(stderr).toContain('cut after 1 row.');
    expect({ code, stdout }).toEqual({ code: 0, stdout: 'i  text      none\n1  \\u001b\\n  NULL\n' });
  });

  it('prints JSON of a compressed trace', async () => {
    const { stdout } = await query('v6.qlab.gz', 'SELECT id, 1 << 60 AS big FROM run', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ columns: ['id', 'big'], rows: [[1, '1152921504606846976']] });
  });

  it('prints CSV that is safe for a spreadsheet and a terminal', async () => {
    const sql = `SELECT '=1+1' AS "@a", -1 << 60 AS b, char(27, 10) AS c, NULL AS d`;
    const { stdout } = await query('v6.qlab', sql, '--format', 'csv');
    expect(stdout).toBe(`'@a,b,c,d\r\n'=1+1,-1152921504606846976,"\\u001b\n",\r\n`);
  });

  it('keeps negative numbers in CSV, and writes formulas as text', async () => {
    const sql = `SELECT -5 AS a, -1.5e-7 AS b, '-5' AS c, '-2+3' AS d, '+1' AS e, '-1e3' AS f`;
    const { stdout } = await query('v6.qlab', sql, '--format', 'csv');
    expect(stdout.split('\r\n')[1]).toBe(`-5,-1.5e-7,-5,'-2+3,'+1,-1e3`);
  });

  it('prints every row as CSV, or none', async () => {
    const all = await query('v6.qlab', `${NUMBERS} SELECT i FROM n LIMIT 25000`, '--format', 'csv');
    expect(all).toMatchObject({ code: 0, stderr: '' });
    expect(all.stdout.trimEnd().split('\r\n')).toHaveLength(25_001);
    const tooMany = await query(
      'v6.qlab',
      `${NUMBERS} SELECT printf('%.*c', 1000, 'x') FROM n`,
      '--format',
      'csv',
    );
    expect(tooMany).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining('64 MiB') });
  });
});

describe('runSql', () => {
  function openLab(): AppBackend {
    vi.stubEnv('QUORUM_LAB_HOME', mkdtempSync(path.join(folder, 'home-')));
    const lab = createAppBackend({ kind: 'browser', log: () => undefined });
    onTestFinished(async () => {
      await lab.close();
      vi.unstubAllEnvs();
    });
    return lab;
  }

  it('is cancelled by the next query and by cancelSql', async () => {
    const lab = openLab();
    const runId = await lab.openFile(copyOf('v6.qlab'));
    const run = (sql: string) => lab.call('runSql', { runId, sql }).catch(getErrorMessage);
    const replaced = run(ENDLESS);
    expect(await run('SELECT run_id FROM run')).toMatchObject({ rows: [[runId]], isTruncated: false });
    expect(await replaced).toBe(CANCELLED);
    const cancelled = run(ENDLESS);
    // Wait for another query, so that the endless one has a process by the time it is cancelled.
    await lab.call('query', { runId, query: 'info', params: {} });
    await lab.call('cancelSql', { runId });
    expect(await cancelled).toBe(CANCELLED);
  });

  it('is refused in an exercise until the student has found the planted bug', async () => {
    const lab = openLab();
    const { runId } = (await lab.call('startExercise', { name: 'planted-bug' })) as { runId: string };
    const run = () => lab.call('runSql', { runId, sql: 'SELECT * FROM run' }).catch(getErrorMessage);
    expect(await run()).toBe('This would reveal the bug. Find it first.');
    const readAttempt = async () => (await lab.call('exerciseAttempt', { runId })).attempt;
    await expect.poll(async () => (await readAttempt()).graded.beganNs, { timeout: 60_000 }).not.toBeNull();
    await lab.call('stopRun', { runId });
    expect(await run()).toBe('This would reveal the bug. Find it first.');
    // A rerun or a fork is no exercise, so it would show the bug. So would the reason why Paxos cannot have it.
    const reveals = 'This would reveal the bug';
    await expect(lab.call('planAgain', { runId, protocol: 'paxos' })).rejects.toThrow(reveals);
    await expect(lab.call('runAgain', { runId })).rejects.toThrow(reveals);
    await expect(lab.call('forkRun', { runId, atNs: 1e9 })).rejects.toThrow(reveals);
  });

  it('is refused for such an exercise that was stopped during its setup', async () => {
    const lab = openLab();
    const { runId } = (await lab.call('startExercise', { name: 'planted-bug' })) as { runId: string };
    await lab.call('stopRun', { runId });
    await lab.call('renameRun', { runId, title: 'Mine' });
    expect(await lab.call('exerciseAttempt', { runId })).toEqual({ attempt: null });
    await expect(lab.call('runSql', { runId, sql: 'SELECT * FROM run' })).rejects.toThrow('reveal the bug');
  });

  it('reads a live run, and does not keep it from stopping', async () => {
    const lab = openLab();
    const { runId } = (await lab.call('startRun', { nodes: 1, profile: 'raft-paper' })) as { runId: string };
    const run = (sql: string) => lab.call('runSql', { runId, sql }).catch(getErrorMessage);
    expect(await run('SELECT status FROM run')).toMatchObject({ rows: [['recording']] });
    const endless = run(ENDLESS);
    await lab.call('query', { runId, query: 'info', params: {} });
    expect(await lab.call('stopRun', { runId })).toMatchObject({ status: 'complete' });
    expect(await endless).toBe(CANCELLED);
  });
});
