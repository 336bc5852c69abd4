import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { readDisplayNames, type TraceQueryFunction } from '../../../src-main/api/index.ts';
import { createAppBackend, type AppBackend } from '../../../src-main/lab/lab.ts';
import { leader, vault } from '../../unit/server-logs/short-logs.ts';
import { etcdLog, IDS } from '../../unit/server-logs/written-logs.ts';

const folder = mkdtempSync(path.join(os.tmpdir(), 'add-logs-'));
const startLab = (): AppBackend => createAppBackend({ kind: 'browser', log: () => undefined });
let lab: AppBackend;
beforeAll(() => {
  vi.stubEnv('QUORUM_LAB_HOME', path.join(folder, 'home'));
  lab = startLab();
});
afterAll(async () => {
  await lab.close();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function write(name: string, text: string): string {
  const file = path.join(folder, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}
const queryRun =
  (runId: string): TraceQueryFunction =>
  (query, params) =>
    lab.call('query', { runId, query, params }) as never;

it('keeps a bookmark at its time and event when an earlier log is added after a restart', async () => {
  const late = etcdLog({ name: 'bob' }).replaceAll(/^.*T10:00:.*\n/gm, '');
  const runId = await lab.openFile(write('etcd.log', late));
  const won = (await queryRun(runId)('elections', {})).elections.find(({ term }) => term === 3);
  const words = { title: 'Paged', note: 'Ask the storage team' };
  await lab.call('addBookmark', {
    runId,
    bookmark: { ...words, atNs: 1e9, fromNs: 0, toNs: 2e9, event: won?.event },
  });
  await lab.close();
  lab = startLab();

  // The second log overwrites the file of the first.
  const ask = queryRun(await lab.openLogs({ paths: [write('etcd.log', etcdLog({ name: 'eve' }))] }, runId));
  expect((await ask('info', {})).options).toHaveProperty('imported.files', ['etcd.log', 'etcd (2).log']);
  const { bookmarks } = await ask('bookmarks', {});
  const event = (await ask('elections', {})).elections.find(({ term }) => term === 3)?.event;
  expect(event).not.toBe(won?.event);
  expect(bookmarks.filter(({ note }) => note === words.note)).toMatchObject([
    { ...words, atNs: 62e9, fromNs: 61e9, toNs: 63e9, event },
  ]);
  expect(bookmarks.filter(({ title }) => title.startsWith('No log'))).toHaveLength(1);
});

it('says why logs cannot be added, and leaves the runs as they are', async () => {
  const bundle = path.dirname(write('bundle/ada.log', etcdLog({ name: 'ada' })));
  const runId = await lab.openFile(bundle);
  const runs = readdirSync(lab.dataRoot.runs);
  const add = (text: string, to = runId): Promise<string> =>
    lab.openLogs({ paths: [write('more.log', text)] }, to);
  await expect(add('A shopping list\n')).rejects.toThrow(/^No logs were added\. .*more\.log/);
  await expect(add(vault([0, leader(1)]))).rejects.toThrow(/cluster|system/);
  await expect(add('', 'not a run')).rejects.toThrow('must be a UUID');
  rmSync(bundle, { recursive: true });
  await expect(add(etcdLog({ name: 'bob' }))).rejects.toThrow('bundle was moved, deleted');
  rmSync(path.join(lab.dataRoot.runs, runId, 'logs'), { recursive: true });
  await expect(add(etcdLog({ name: 'bob' }))).rejects.toThrow('only the trace of this run');
  expect(readdirSync(lab.dataRoot.runs)).toEqual(runs);
});

it('names the members of an excerpt, and keeps the names when a log is added', async () => {
  const excerpt = await lab.openFile(
    write('etcd.log', etcdLog({ name: 'bob' }).replaceAll(/^.*T10:00:.*\n/gm, '')),
  );
  const list = async (runId: string) => (await lab.call('listMemberNames', { runId })).members;
  const name = async (runId: string, names: Record<string, string>): Promise<string> => {
    const all = (await list(runId)).map(({ node, originalName }) => ({ node, name: names[originalName] }));
    return (await lab.call('nameMembers', { runId, names: all.filter((one) => one.name) })).runId;
  };
  const readShown = async (runId: string) => readDisplayNames((await queryRun(runId)('info', {})).options);
  await expect(name(excerpt, { [IDS.bob]: 'x', [IDS.eve]: 'x' })).rejects.toThrow('another node');
  await expect(name(excerpt, { [IDS.bob]: IDS.eve })).rejects.toThrow('another node');
  await expect(name(excerpt, { [IDS.bob]: 'lab' })).rejects.toThrow('reserved');
  await expect(name(excerpt, { [IDS.bob]: 'a>b' })).rejects.toThrow('cannot contain');

  const named = await name(excerpt, { [IDS.bob]: '東京', [IDS.eve]: 'rack 2' });
  expect(await list(named)).toContainEqual(expect.objectContaining({ originalName: IDS.bob, name: '東京' }));
  const { bookmarks } = await queryRun(named)('bookmarks', {});
  expect(bookmarks.map(({ title }) => title).toSorted()).toEqual([
    `No log was provided for ${IDS.ada}.`,
    'No log was provided for rack 2.',
  ]);

  // The whole log changes the member's node id.
  const added = await lab.openLogs({ paths: [write('etcd.log', etcdLog({ name: 'eve' }))] }, named);
  expect((await readShown(added)).get('eve')).toBe('rack 2');
  expect([...(await readShown(added)).values()]).toContain('東京');
  expect((await readShown(await name(added, {}))).has('eve')).toBe(false);
});
