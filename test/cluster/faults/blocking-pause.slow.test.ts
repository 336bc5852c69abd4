/** Tests the pause without SIGSTOP, which Windows uses. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { findLeader } from '../../../src-main/control/live-state.ts';
import { childEntryPath } from '../../../src-main/processes/child-entries.ts';
import { startCluster } from '../harness/test-cluster.ts';

beforeEach(() => void vi.stubEnv('QUORUM_LAB_NO_SIGSTOP', '1'));
afterEach(() => void vi.unstubAllEnvs());

async function start() {
  const test = await startCluster(3);
  onTestFinished(async () => {
    await test.stop();
    test.remove();
  });
  await test.write('a', '1');
  return test;
}

/** Returns the lab's events about the process of a node, with `runs` wherever the node itself recorded events. */
function readHistory(traceFile: string, node: string): string {
  const database = new Database(traceFile, { readonly: true });
  const kinds = database
    .prepare(
      `SELECT iif(source = :node, 'runs', coalesce(body ->> 'reason', substr(kind, 9))) FROM event
       WHERE source = :node OR (kind IN ('process-paused', 'process-resumed', 'process-exited') AND body ->> 'node' = :node)
       ORDER BY at_ns`,
    )
    .pluck()
    .all({ node });
  database.close();
  return kinds.filter((kind, at) => kind !== 'runs' || kinds[at - 1] !== 'runs').join(' ');
}

it('freezes a leader without a signal, until it is resumed', async () => {
  const test = await start();
  const { cluster } = test;
  const old = await test.leader();
  await cluster.pause(old);
  await expect.poll(() => findLeader(test.live.latest) ?? old, { timeout: 30_000 }).not.toBe(old);
  expect(readFileSync(`/proc/${cluster.node(old).pid}/stat`, 'utf8')).toMatch(/\) S /);
  const index = await test.write('a', '2');
  await cluster.resume(old);
  await test.node(old, ({ commit }) => commit >= index);
  await test.stop();
  expect(readHistory(test.traceFile, old)).toBe('runs paused resumed runs stopped');
  const { rules } = await checkTrace(test.traceFile);
  expect(rules.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});

it('copies, kills and stops a paused node, and omits a pause that ended before it began', async () => {
  const test = await start();
  const { cluster } = test;
  await cluster.copyDisk('n1');
  expect(readdirSync(cluster.node('n1').disk.copyFolder)).toContain('log.db');
  await cluster.pause('n2');
  await cluster.inject({ type: 'kill', node: 'n2' });
  await cluster.restart('n2');
  const n3 = cluster.node('n3');
  await Promise.all([n3.pause(), n3.resume(), n3.pause(), n3.pause()]);
  await test.write('a', '2');
  await test.stop();
  expect(['n1', 'n2', 'n3'].map((node) => readHistory(test.traceFile, node))).toEqual([
    'runs paused resumed runs stopped',
    'runs paused killed runs stopped',
    'runs paused resumed runs stopped',
  ]);
});

it('ends a paused node when its input closes, as it does when the lab is killed', async () => {
  const child = fork(childEntryPath('node'), { serialization: 'advanced', stdio: 'pipe', execArgv: [] });
  onTestFinished(() => void child.kill('SIGKILL'));
  child.send({ kind: 'pause', request: 1 });
  await once(child, 'message');
  child.stdin.end();
  expect(await once(child, 'exit')).toEqual([0, null]);
});
