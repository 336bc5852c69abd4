/** Short scenarios in which a late or duplicated message must do no harm. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { simulateScenario } from '../../../cluster/harness/incident-runs.ts';
import { temporaryFolders } from '../../node/disk-folder.ts';

const folderOf = temporaryFolders();

async function simulate(name: string, cluster: object = {}) {
  const text = readFileSync(path.join(import.meta.dirname, `${name}.yaml`), 'utf8');
  const read = parseScenario(name, text);
  const folder = folderOf();
  const scenario = { ...read, cluster: { ...read.cluster, ...cluster } };
  const result = await simulateScenario({ scenario, text }, 1, folder);
  expect(result).toMatchObject({ ok: true, failure: null, findings: [] });
  expect(result.downUnasked).toBeUndefined();
  return { ...result, traceFile: path.join(folder, 'run.qlab') };
}

it.each([
  'late-accept',
  'late-prepare',
  'old-round',
  'old-rejection',
  'late-vote-request',
  'late-vote-after-pre-vote',
  'two-snapshot-senders',
  'older-snapshot',
])('passes %s', async (name) => {
  await simulate(name);
});

it.each([
  ['duplicated-catch-up', 'paxos'],
  ['duplicated-snapshot', 'paxos'],
  ['duplicated-snapshot', 'raft'],
])('does not multiply the messages of %s in %s', async (name, protocol) => {
  const { messages } = await simulate(name, { protocol });
  expect(messages.sent).toBeLessThan(100);
});

it('keeps a voter a voter when a new node is asked for an early snapshot', async () => {
  const trace = openDatabase((await simulate('early-snapshot')).traceFile);
  const roles = trace.prepare(`SELECT body ->> '$.to' FROM event WHERE kind = 'role' AND source = 'n3'`);
  expect(roles.pluck().all()).not.toContain('learner');
  trace.close();
});
