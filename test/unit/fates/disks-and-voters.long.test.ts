/** A write is stored only on a disk, and only the disks of voters count towards a quorum. */
import { expect, it } from 'vitest';
import { getVocabulary, type TraceQueryFunction } from '../../../src-main/api/index.ts';
import { describeFate } from '../../../src-main/explain/fates/describe-fate.ts';
import { describeRunFates } from '../../../src-main/explain/fates/describe-notable-writes.ts';
import { loadRunFates } from '../../../src-main/explain/fates/load-run-fates.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';

const MS = 1e6;
const put = (node: string, value: string) => ({ key: 'door', value, node, only: true });

/** Returns a scenario in which n1 leads, and only the steps start an election. */
function withLeader(cluster: object, steps: object[], options: object = {}): object {
  const electionTimeoutMs = { min: 600_000, max: 600_000 };
  return {
    cluster: { ...cluster, awaitLeader: false, options: { electionTimeoutMs, ...options } },
    steps: [{ campaign: 'n1' }, { wait: 'n1 is leader' }, { wait: '200ms' }, ...steps],
  };
}

async function describeRun(ask: TraceQueryFunction) {
  const info = await ask('info', {});
  const fates = await loadRunFates(ask, info);
  return { ...fates, sentences: describeRunFates(fates, info) };
}

/** n1 sends a write to the other nodes of its side, and `leader` overwrites it from the other side. */
function overwrite(own: string[], others: string[], leader: string): object[] {
  return [
    { after: '200ms', partition: { groups: [own, others] } },
    { put: { ...put('n1', 'open'), awaited: false } },
    { after: '200ms', campaign: leader },
    { wait: `${leader} is leader` },
    { put: put(leader, 'shut') },
    { heal: 'all' },
    { after: '1s', end: 'run' },
  ];
}

it.each(['raft', 'paxos', 'basic-paxos'])('loses a write with the last wiped disk in %s', (protocol) => {
  const steps = [
    { put: { key: 'door', value: 'open' } },
    { at: '2s', wipedDisk: 'n1' },
    { wipedDisk: 'n2' },
    { at: '3s', wipedDisk: 'n3' },
    { at: '4s', end: 'run' },
  ];
  return queryScenario({ cluster: { nodes: 3, protocol }, steps }, 1, async (ask) => {
    const { faults } = await ask('faults', {});
    const lastNs = faults.at(-1)!.fromNs;
    const before = await ask('fates', { atNs: lastNs - MS });
    expect(before.writes).toMatchObject([{ fate: 'committed', nodes: ['n3'] }]);
    const { writes, totals, sentences } = await describeRun(ask);
    expect(writes).toMatchObject([{ fate: 'lost', nodes: [], removedFrom: ['n1', 'n2', 'n3'] }]);
    expect(writes[0]!.removedNs! - lastNs).toBeLessThan(MS);
    expect(totals?.counts).toMatchObject({ lost: 1, committed: 0 });
    expect(sentences).toEqual(['The write door = open was acknowledged and then lost']);
  });
});

it.each([
  ['raft', 'appended'],
  ['paxos', 'accepted'],
])('does not call a copy in memory stored in %s', (protocol, appended) => {
  const steps = [
    { isolate: 'n1' },
    { slowDisk: { node: 'n1', write: '5s' } },
    { put: { ...put('n1', 'open'), awaited: false } },
    { after: '500ms', kill: 'n1' },
    { after: '100ms', heal: 'all' },
    { after: '500ms', end: 'run' },
  ];
  return queryScenario(withLeader({ nodes: 3, protocol }, steps), 1, async (ask) => {
    const { writes, sentences } = await describeRun(ask);
    expect(writes).toMatchObject([{ fate: 'not-stored', storedOn: [], storedNs: null, mostNodes: 0 }]);
    expect(sentences).toEqual([
      `The write door = open was ${appended} in memory on n1 but was dropped before it reached a disk`,
    ]);
    const [early] = (await ask('fates', { atNs: writes[0]!.appendedNs! + 100 * MS })).writes;
    expect(describeFate(early!, { words: getVocabulary(protocol), isFinal: false })).toMatch(
      new RegExp(`^${appended} in memory on n1, but not \\w+ yet`, 'i'),
    );
  });
});

it('does not count learners towards a majority', () => {
  const steps = [{ demote: 'n2' }, { demote: 'n3' }, ...overwrite(['n1', 'n2', 'n3'], ['n4', 'n5'], 'n4')];
  return queryScenario(withLeader({ nodes: 5 }, steps), 1, async (ask) => {
    const { writes, sentences } = await describeRun(ask);
    expect(writes[0]).toMatchObject({
      fate: 'removed',
      mostNodes: 3,
      mostVoters: { isQuorum: false, sets: [{ voters: ['n1', 'n4', 'n5'], counted: ['n1'], needed: 2 }] },
    });
    expect(sentences[0]).toContain('was stored on n1, n2 and n3 (1 of 3 voters) but never committed');
  });
});

it('does not take a majority for the quorum of flexible Paxos', () => {
  const scenario = withLeader(
    { nodes: 5, protocol: 'paxos' },
    [
      {
        partition: {
          groups: [
            ['n1', 'n2', 'n3'],
            ['n4', 'n5'],
          ],
        },
      },
      { put: { ...put('n1', 'open'), awaited: false } },
      { after: '200ms', end: 'run' },
    ],
    { quorums: { prepare: 2, accept: 4 } },
  );
  return queryScenario(scenario, 1, async (ask) => {
    expect((await ask('fates', {})).writes).toMatchObject([
      {
        fate: 'pending',
        mostNodes: 3,
        mostVoters: { isQuorum: false, name: 'quorum', sets: [{ needed: 4 }] },
      },
    ]);
  });
});
