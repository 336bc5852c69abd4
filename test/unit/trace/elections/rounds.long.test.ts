/** Plants a reason for a slow election, and checks that the rounds name it and nothing else. */
import { expect, it } from 'vitest';
import { getVocabulary } from '../../../../src-main/api/index.ts';
import { layOutRounds } from '../../../../src-main/explain/elections/rounds-table.ts';
import { compareRounds } from '../../../elections/compare-rounds.ts';
import { generateElections } from '../../../elections/generate-elections.ts';
import { N2_WINS, PLANTED_ROUNDS, plantElection } from '../../../elections/planted-elections.ts';
import { diagnoseScenario, queryScenario } from '../../../outages/simulate-scenario.ts';
import { Comparisons } from '../../../twins/twin.ts';

/** Returns the last election of a run, after checking all of them against the tallies. */
function explain(fields, seed = 1) {
  return queryScenario(fields, seed, async (ask) => {
    const comparisons = new Comparisons();
    const last = (await compareRounds(ask, comparisons)).at(-1);
    expect(comparisons.differences).toEqual([]);
    const { protocol, coverage } = await ask('info', {});
    const table = layOutRounds(last, { words: getVocabulary(protocol), coverage });
    return {
      ...last,
      ...table,
      outcomes: last.rounds.map(({ outcome, pre }) => (pre ? `pre ${outcome}` : outcome)),
      cells: table.rows[1]?.candidates?.map(({ cells }) => cells.map(({ text }) => text).join(', ')),
    };
  });
}

const withFault = (fault) => [{ kill: 'n1' }, { ...fault, for: '900ms' }, { campaign: 'n2' }, ...N2_WINS];
const lose = (on) => ({ loss: { on, share: '99.99%' } });

it.each([
  [
    'split',
    PLANTED_ROUNDS.split,
    ['down, ✓ itself, ✗ voted n3', 'down, ✗ voted n2, ✓ itself'],
    'n2 and n3 split the vote',
  ],
  ['log-behind', PLANTED_ROUNDS['log-behind'], ['down, ✗ newer log, ✓ itself'], "n3's log was behind"],
  ['no-quorum', PLANTED_ROUNDS['no-quorum'], ['down, ✓ itself, down'], '(n1 and n3 were down)'],
  [
    'no-quorum',
    withFault({ partition: { isolate: 'n3' } }),
    ['down, ✓ itself, cut off'],
    '(links were cut; n1 was down)',
  ],
  ['messages-lost', withFault(lose('to n3')), ['down, ✓ itself, request lost'], 'were lost'],
  ['messages-lost', withFault(lose('to n2')), ['down, ✓ itself, reply lost'], 'were lost'],
  [
    'timed-out',
    withFault({ delay: { on: 'all', by: '600ms' } }),
    ['down, ✓ itself, too late'],
    'before the votes arrived',
  ],
])('explains a planted round: %s (%#)', async (outcome, steps, cells, reason) => {
  expect(await explain(plantElection(steps))).toMatchObject({
    outcomes: [outcome, 'won'],
    cells,
    sentence: expect.stringContaining(reason),
  });
});

it('reports no split vote if a quorum voted for one rival, whose replies were lost', async () => {
  const steps = [
    { kill: 'n1' },
    { ...lose(['n4>n2', 'n5>n2']), for: '900ms' },
    { delay: { on: ['n2>n3'], by: '100ms' }, for: '900ms' },
    { campaign: 'n2' },
    { after: '20ms', campaign: 'n3' },
    ...N2_WINS,
  ];
  const { rounds } = await explain(plantElection(steps, { nodes: 5 }));
  expect(rounds[0]).toMatchObject({ candidates: ['n2', 'n3'], outcome: 'messages-lost' });
});

const TWO_ISOLATIONS = {
  cluster: { nodes: 5, profile: 'workshop' },
  workload: { clients: 1, perSecond: 5 },
  steps: [
    { after: '1s', partition: { isolate: 'n1' } },
    { after: '3s', heal: 'all' },
    { partition: { isolate: 'n2' } },
    { after: '6s', end: 'run' },
  ],
};

it('reports no split vote for isolated candidates of one term, and gives them no time', async () => {
  const { election, rounds } = await explain(TWO_ISOLATIONS);
  expect(election.splitVotes).toBe(1);
  expect(rounds).toMatchObject([
    { term: 3, candidates: ['n1'], outcome: 'log-behind' },
    { term: 2, candidates: ['n2'], outcome: 'no-quorum', ms: 0 },
    { term: 4, candidates: ['n4'], outcome: 'won' },
  ]);
});

it('names the failed rounds in the row of the incident', async () => {
  const { summary } = await diagnoseScenario(TWO_ISOLATIONS, 1);
  expect(summary.incidents.at(-1).row.what).toMatch(
    /took over\. One failed round added 1\.25 s: n1's log was behind\.$/,
  );
});

it('does not blame an isolated candidate for the wait of the majority', async () => {
  const steps = [{ partition: { isolate: 'n5' } }, { kill: 'n1' }, { campaign: 'n5' }, ...N2_WINS];
  const { sentence } = await explain(plantElection(steps, { nodes: 5 }));
  expect(sentence).toMatch(/^No node that could win started an election for 1\.0\d s$/);
});

it('does not blame a timer or a split vote for the time in which all nodes were down', async () => {
  const outage = [
    { after: '50ms', kill: 'n2' },
    { kill: 'n3' },
    { after: '20s', restart: 'all' },
    ...N2_WINS,
  ];
  for (const start of [[{ kill: 'n1' }], PLANTED_ROUNDS.split.slice(0, 5)])
    expect((await explain(plantElection([...start, ...outage]))).sentence).toMatch(
      /^There was no quorum for 20\.\d s \(down or paused: n1, n2 and n3\)$/,
    );
});

it.each([
  [{ delay: { on: 'all', by: '300ms', messages: 'RequestVote' } }, 'mostly while messages were in transit'],
  [{ slowDisk: { node: 'all', write: '300ms' } }, 'With slow disks on n1, n2 and n3, the votes'],
])('says where the time of a slow winning round went (%#)', async (fault, reason) => {
  const { sentence } = await explain(
    plantElection([fault, { kill: 'n1' }, { campaign: 'n2' }, ...N2_WINS.slice(1)]),
  );
  expect(sentence).toContain(reason);
});

it('folds the repeated PreVotes of an election that no node has won', async () => {
  const { election, rows, rounds, sentence } = await explain({
    cluster: { nodes: 3, profile: 'etcd' },
    steps: [{ after: '1s', pause: 'follower' }, { kill: 'leader' }, { after: '20s', end: 'run' }],
  });
  expect(election).toBeNull();
  expect(rows).toMatchObject([
    { kind: 'phase' },
    { isPreVote: true, outcome: 'no-quorum', folded: { length: rounds.length - 1 } },
    { isPreVote: true, outcome: 'pending' },
  ]);
  expect(sentence).toMatch(/^No node has won; \d+ failed rounds added .* \(n\d was down; n\d was paused\)$/);
});

it('shows a transfer, and both quorums of a joint configuration', async () => {
  const joint = { add: { node: 'n4', as: 'voter' }, transition: 'joint-explicit' };
  const { rows, resultHeading } = await explain(
    plantElection([joint, { transfer: 'n2' }, ...N2_WINS.slice(1)]),
  );
  expect(rows[0].text).toBe('The leader asked n2 to take over.');
  expect(resultHeading).toBe('Result (3 new and 2 old voters needed)');
});

it('shows that a higher ballot preempted a lower one', async () => {
  const steps = [...PLANTED_ROUNDS.split.slice(0, 5), { wait: 'n3 is leader' }];
  const { outcomes, cells } = await explain(plantElection(steps, { protocol: 'paxos' }));
  expect(outcomes).toEqual(['preempted', 'won']);
  expect(cells).toHaveLength(1);
});

it.each([5, 12])('agrees with the tallies under random faults, seed %i', async (seed) => {
  expect((await explain(generateElections(seed), seed)).rounds.length).toBeGreaterThan(1);
});

it('fits a long election with alternating outcomes into a few rows', async () => {
  const { rows, rounds, sentence } = await explain(
    {
      cluster: { nodes: 7, profile: 'etcd' },
      workload: { clients: 1, perSecond: 20 },
      steps: [
        { loss: { on: 'all', share: '40%' } },
        { after: '1s to 2s', kill: 'leader' },
        { after: '15s', end: 'run' },
      ],
    },
    15,
  );
  expect(rounds.length).toBeGreaterThan(50);
  expect(rows.length).toBeLessThan(12);
  expect(sentence).toContain('because vote requests or replies were lost');
});

it('reports no split vote if a one-way cut would have blocked the vote', async () => {
  const steps = [
    { kill: 'n1' },
    { partition: { links: ['n3>n2'] }, for: '900ms' },
    { campaign: 'n3' },
    { campaign: 'n2' },
    ...N2_WINS,
  ];
  expect((await explain(plantElection(steps))).outcomes).toEqual(['no-quorum', 'won']);
});

it('does not blame the pause of a voter while another was slower', async () => {
  const steps = [
    { kill: 'n5' },
    { slowDisk: { node: 'n4', write: '1s' } },
    { kill: 'n1' },
    { pause: 'n3', for: '700ms' },
    { campaign: 'n2' },
    ...N2_WINS.slice(1),
  ];
  expect((await explain(plantElection(steps, { nodes: 5 }))).sentence).not.toContain('paused');
});

it('names the killed leader, although its successors were lost before they committed', async () => {
  const { summary } = await diagnoseScenario(
    {
      cluster: { nodes: 3, profile: 'raft-paper' },
      steps: [
        { transfer: 'n1' },
        { after: '1s', kill: 'n1' },
        { loss: { on: 'all', share: '100%', messages: 'AppendEntries' }, for: '1s' },
        { after: '3s', end: 'run' },
      ],
    },
    1,
  );
  expect(summary.incidents.at(-1)).toMatchObject({
    lostLeader: 'n1',
    row: { what: expect.stringMatching(/^n1 was killed/) },
  });
});
