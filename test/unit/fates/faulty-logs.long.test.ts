/** Follows writes through the changes that planted bugs make to a log, in today's traces and in older ones. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { addUnrecordedChanges } from '../../../src-main/trace/migrate/unrecorded-changes.ts';
import type { EventKind, TraceEvent } from '../../../src-main/trace/model/events.ts';
import { readEventsOfKinds } from '../../../src-main/trace/reader/rows.ts';
import { openDatabase, type SqliteDatabase } from '../../../src-main/trace/sqlite.ts';
import { describeEvent } from '../../../src-main/trace/wording/describe.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { simulateBuiltInScenario } from '../trace/duel-trace.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

async function simulate(name: string): Promise<string> {
  const { folder, file } = await simulateBuiltInScenario(name);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return file;
}

function unpack(name: string): Promise<string> {
  return folder.unpacked(path.resolve(import.meta.dirname, `../../golden/traces/v12-${name}.qlab.gz`));
}

function withDatabase<T>(file: string, use: (database: SqliteDatabase) => T): T {
  const database = openDatabase(file);
  try {
    return use(database);
  } finally {
    database.close();
  }
}

function readEvents(file: string, kind: EventKind): TraceEvent[] {
  return withDatabase(file, (database) => [...readEventsOfKinds(database, new Set([kind]))]);
}

/** Returns the fate of the second write just after n2 has saved its snapshot. */
function readAfterSnapshot(file: string) {
  const atNs = readEvents(file, 'snapshot')[0]!.atNs + 100;
  return withTrace(file, (trace) => trace.query('fates', { atNs }).writes[1]);
}

describe('a node that drops its last entries when it saves a snapshot', () => {
  const DROPPED = { key: 'y', nodes: ['n1'], removedFrom: ['n2'] };

  it.each([
    ['bugs/snapshot-drops-log', 'raft', 'n2 removes entry 2 from its log: it saved a snapshot at entry 1'],
    [
      'bugs/basic-paxos-snapshot-drops-log',
      'basic-paxos',
      'n2 removes slot 2 from its log: it saved a snapshot at slot 1',
    ],
  ])('records that in %s', async (name, protocol, text) => {
    const file = await simulate(name);
    expect(describeEvent(readEvents(file, 'truncate')[0]!, protocol)).toBe(text);
    expect(readAfterSnapshot(file)).toMatchObject(DROPPED);
  });

  it.each(['dropped-tail', 'dropped-slots'])('has lost them in the stored trace %s', async (name) => {
    const file = await unpack(name);
    expect(readAfterSnapshot(file)).toMatchObject(DROPPED);
    expect(withTrace(file, (trace) => trace.query('fateCounts', {}).counts.lost)).toBe(1);
    const exported = await folder.imported(folder.write('ndjson', folder.exported(file, 'ndjson')));
    expect(readAfterSnapshot(exported.out)).toMatchObject(DROPPED);
  });
});

describe('a node that fills a gap with a no-op', () => {
  it('records that, and shows the no-op in its log', async () => {
    const file = await simulate('bugs/gap-applied-over');
    expect(describeEvent(readEvents(file, 'choose')[0]!, 'paxos')).toBe(
      'n3 writes a no-op into slot 1, for which it has no value, and marks it as chosen',
    );
    withTrace(file, (trace) => {
      const { nodes } = trace.query('logs', { atNs: trace.query('info', {}).durationNs, count: 2 });
      expect(nodes.map(({ labels }) => labels?.[0])).toEqual(['x=1', 'x=1', 'no-op']);
      expect(trace.query('fates', {}).writes[0]).toMatchObject({ fate: 'committed', nodes: ['n1', 'n2'] });
      expect(trace.query('entryStory', { index: 1 })).toMatchObject({ operation: 'console/1' });
    });
  });

  it('does not have the chosen value in its snapshot in a stored trace', async () => {
    const [first, second] = withTrace(await unpack('filled-gap'), (trace) => trace.query('fates', {}).writes);
    expect(first).toMatchObject({ fate: 'committed', nodes: ['n1', 'n2'] });
    expect(second?.nodes).toContain('n3');
  });
});

it.each(['snapshot-drops-log', 'basic-paxos-snapshot-drops-log', 'gap-applied-over'])(
  'infers no change that the nodes of bugs/%s have recorded',
  async (name) => {
    const file = await simulate(`bugs/${name}`);
    const before = readEvents(file, 'node-started');
    withDatabase(file, addUnrecordedChanges);
    expect(readEvents(file, 'node-started')).toEqual(before);
  },
);
