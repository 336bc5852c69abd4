/** Follows writes with known ends, and checks what the Inspector and Latency say about them. */
import { rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { getVocabulary, type TraceQueryFunction } from '../../../src-main/api/index.ts';
import { describeFate } from '../../../src-main/explain/fates/describe-fate.ts';
import { summarizeOperationOutcome } from '../../../src-main/explain/following/entry-outcome.ts';
import { loadWritesAnswer } from '../../../src-main/explain/slowdowns/load-writes-answer.ts';
import { layOutWaterfall } from '../../../src-main/explain/writes/waterfall.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';
import { withTrace } from '../exchange/exchange-helpers.ts';
import { simulateBuiltInScenario } from '../trace/duel-trace.ts';
import { writeToOldLeader } from '../../fates/both-sides.ts';

const SECOND = 1e9;
const raft = getVocabulary('raft');

function writeOnBothSides(protocol: string, ...reads: object[]) {
  const green = { at: '21s', put: { key: 'lamp', value: 'green', node: 'n3' } };
  const ending = [
    { at: '25s', heal: 'all' },
    { at: '30s', end: 'run' },
  ];
  return writeToOldLeader(
    protocol,
    [green, ...reads, ...ending],
    [{ wait: 'n1 is leader' }, { put: { key: 'lamp', value: 'off' } }],
  );
}

const readStory = async (ask: TraceQueryFunction, id: string) => (await ask('operationStory', { id }))!;

describe('a write to the leader of a minority', () => {
  it.each(['raft', 'paxos'])('is pending until the heal, and then removed, in %s', (protocol) =>
    queryScenario(writeOnBothSides(protocol), 1, async (ask) => {
      const words = getVocabulary(protocol);
      const readRed = async (atNs?: number) => {
        const { writes, isFinal } = await ask('fates', { atNs, operations: ['console/2'] });
        return writes.map((write) => ({ ...write, text: describeFate(write, { words, isFinal }) }))[0];
      };
      expect(await readRed(8 * SECOND)).toBeUndefined();
      expect(await readRed(24 * SECOND)).toMatchObject({
        fate: 'pending',
        nodes: ['n1', 'n2'],
        tookEffect: false,
        replacedBy: { isCommitted: true },
        text: expect.stringContaining(`has been ${words.committed} in its place`),
      });
      expect((await readRed(29 * SECOND))?.text).toMatch(/^It was not /);
      expect(await readRed()).toMatchObject({
        fate: 'removed',
        outcome: 'unknown',
        nodes: [],
        mostNodes: 2,
        text: expect.stringMatching(/^It was never /),
      });
      expect(summarizeOperationOutcome(await readStory(ask, 'console/2'), words)).toMatch(/^Removed\. /);
    }),
  );

  it('is listed in Latency, and has no part in a typical latency', () =>
    queryScenario(writeOnBothSides('raft'), 1, async (ask) => {
      const { headline, sentence, fates } = await loadWritesAnswer(ask);
      expect(headline).toBe('Two of three writes are committed');
      expect(sentence).toMatch(/^One is removed\. The slowest acknowledged write took [\d.]+ ms\./);
      expect(fates?.writes.map(({ value, fate }) => `${value} ${fate}`)).toEqual([
        'off committed',
        'red removed',
        'green committed',
      ]);
    }));
});

it('does not call a redirect "no answer"', () =>
  queryScenario(
    {
      cluster: { nodes: 3, profile: 'workshop' },
      steps: [{ transfer: 'n1' }, { put: { key: 'a', value: '1', node: 'n2' } }],
    },
    1,
    async (ask) => {
      const labels = layOutWaterfall(await readStory(ask, 'console/1'))?.rows.map(({ label }) => label);
      expect(labels).toContain('Redirects and retries');
      expect(labels?.join()).not.toContain('No answer');
    },
  ));

it('names the write that a stale read missed, and accuses no other read', () => {
  const read = (node: string) => ({ after: '1500ms', get: { key: 'lamp', node, read: 'stale' } });
  return queryScenario(writeOnBothSides('raft', read('n2'), read('n4')), 1, async (ask) => {
    const { staleReads } = await ask('fates', {});
    expect(staleReads).toMatchObject([{ node: 'n2', result: 'off', missed: { value: 'green' } }]);
    expect(summarizeOperationOutcome(await readStory(ask, staleReads[0]!.operation), raft)).toMatch(
      /^It returned off, and missed lamp = green, which was committed 1\.5\d s earlier\.$/,
    );
  });
});

it.each([
  ['free', true],
  ['taken', false],
])('replays the key to find the effect of an unanswered compare-and-set from %s', (from, tookEffect) => {
  const steps = [
    { transfer: 'n1' },
    { put: { key: 'lock', value: 'free' } },
    { delay: { on: 'all', by: '50ms' } },
    { cas: { key: 'lock', from, to: 'mine', node: 'n1', only: true, awaited: false } },
    // The entry is on its way to the followers by now.
    { after: '10ms', kill: 'n1' },
    { after: '20s', end: 'run' },
  ];
  return queryScenario({ cluster: { nodes: 3, profile: 'workshop' }, steps }, 1, async (ask) => {
    const { writes } = await ask('fates', {});
    expect(writes[1]).toMatchObject({ fate: 'committed', outcome: 'unknown', tookEffect });
    expect(await ask('fateCounts', {})).toMatchObject({
      counts: { committed: 2 },
      unacknowledged: 1,
    });
  });
});

it('does not call a value chosen because a faulty node has learned it', async () => {
  const { folder, file } = await simulateBuiltInScenario('bugs/learns-by-index');
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  expect(withTrace(file, (trace) => trace.query('fates', {}).writes.slice(0, 2))).toMatchObject([
    { value: '1', fate: 'pending', nodes: ['n1'], replacedBy: { label: 'x=2', isCommitted: true } },
    { value: '2', fate: 'committed' },
  ]);
});

it('does not call a write lost because a follower skipped the consistency check', async () => {
  const { folder, file } = await simulateBuiltInScenario('bugs/no-log-check');
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  expect(withTrace(file, (trace) => trace.query('fates', {}).writes.slice(0, 2))).toMatchObject([
    { value: 'red', fate: 'pending', nodes: ['n1'], replacedBy: { label: 'x=blue', isCommitted: true } },
    { value: 'blue', fate: 'committed' },
  ]);
});
