/** Tests the answers to whole texts, with their remarks and partial states. ` / ` stands for a new line. */
import { expect, it } from 'vitest';
import { ask } from './ask.ts';

const askLines = (tab: 'raft' | 'paxos', text: string) => ask(tab, text.replaceAll(' / ', '\n'));
const LOGS = 'S1: 1 2 / S2: 1 / S3: 1';
const STATES = 'A1: (3, cat) / A2: (5, dog) / A3: none';

// For each node, Y says that it can win, n that it cannot, and ? that this is unknown.
it.each([
  ['Server\tLast index\tLast term / A\t6\t2 / B\t4\t3 / C\t4\t3', 'B and C can win, and A cannot', 'nYY'],
  ['A B C / last index 6 4 4 / last term 2 3 3', 'B and C can win, and A cannot', 'nYY'],
  [
    "A's last entry has index 6 and term 2. B: 4 entries, last term 3 / C: 1 1 3 3",
    'B and C can win, and A cannot',
    'nYY',
  ],
  ['A: 1 1 2; B: 1 1; C: 1 1 2. Who can win?', 'These logs are possible', 'YnY'],
  [
    'Three servers have the logs A = [1, 2], B = [1] and C = [1, 2], who can win?',
    'These logs are possible',
    'YnY',
  ],
  ['P: 1 2 / Q: 1 / R: 1 2', 'These logs are possible', 'YnY'],
  ['A (leader, term 2): 1 2 / B: 1 2 2 / C: 1', 'This state is impossible', ''],
  ['A (leader, term 3): 1 2 / B: 1 2 2 / C: 1', 'These logs are possible', 'YYn'],
  ['Leader: 1 / B: 1 2 / C: 1 2', 'Leader cannot be the current leader', ''],
  ['A: 1 1 / B: 3 3 / C: 1 / The leader of term 4 is B.', 'This state is impossible', ''],
  ['A: 1 2, term 1 / B: 1 / C: 1', 'This state is impossible', ''],
  ['A: 1 2 (commitIndex 2) / B: 1 / C: 1', 'This state is impossible', ''],
  ['A: 1 2 (commitIndex 2) / B: 1 2 / C: 1', 'These logs are possible', 'YYn'],
  ['Leader: 1 2 / B: 1 2 / C: 1 / The leader crashes.', 'These logs are possible', 'nYn'],
  [`${LOGS} / Who can win if S2 is down?`, 'These logs are possible', 'Ynn'],
  ['A: 1 2 / B: 1 2 / C: 1 / C is down, and the commit index is 2.', 'These logs are possible', 'YYn'],
  [`${LOGS} / The cluster has five servers.`, 'S1 can win', 'Y????'],
])('answers the Raft question %j', (text, title, winners) => {
  const answer = askLines('raft', text);
  expect(answer).toMatchObject({ title });
  expect(answer.canWin?.map((canWin) => (canWin === undefined ? '?' : 'nY'[Number(canWin)])).join('')).toBe(
    winners,
  );
});

const PLUM = 'With these replies, the proposer must send plum, which may already be chosen';

it.each([
  ['There are five acceptors, and three reply. / A1: (7, plum) / A2: (3, fig) / A3: none', PLUM],
  ['A1: (7, plum) / A2: (3, fig) / A3: none / A4: ? / A5: unknown', PLUM],
  ['A1: (7, plum) / A2: none / A3 does not reply.', PLUM],
  [
    'A1: none / A2: none / A3: (crashed)',
    'With these replies, the proposer may send any value, and nothing is chosen yet',
  ],
  ['A1: (7, plum) / A2: ? / A3: ?', 'Any value may already be chosen'],
  ['A1: (7, plum) / A2: (7, plum) / A3: ?', 'The known states are possible, and plum is chosen'],
  ['A1: (7, plum) / A2: (7, fig) / A3: ?', 'This state is impossible'],
  ['Q: (2, fig) / R: (2, fig) / S: none', 'This state is possible, and fig is chosen'],
  ['A1: ((1,1), x) / A2: ((1,2), y) / A3: none', 'This state is possible, and nothing is chosen yet'],
  ['A1: ((1,2), x) / A2: ((1,2), x) / A3: ((2,1), y)', 'This state is impossible'],
  ['A1: (1, x=5) / A2: (2, x=7) / A3: none', 'This state is possible, and nothing is chosen yet'],
  ['A1: (1, b = 5) / A2: (1, b=5) / A3: none', 'This state is possible, and b=5 is chosen'],
  ['A1: (1.n1, red) / A2: (1.n1, red) / A3: none', 'This state is possible, and red is chosen'],
  [
    'Each pair is (value, ballot). / A: (7, 1) / B: (7, 2) / C: -',
    'This state is possible, and 7 may already be chosen',
  ],
  [
    'A1: promise(1) accept(1, x) / A2: promise(1) accept(1, x) / A3: promise(1)',
    'Every step is legal, and x is chosen',
  ],
  ['A1: promise(1) accept(1, x) / A2: promise(2) / A3: promise(2)', 'Accept (1, x) on A1 is illegal'],
  ['S1: p1 a1vine p2 a2fig / S2: p1 p2 a2fig / S3: p2', 'Every step is legal, and fig is chosen'],
  ['S1: p1 a1vine / S2: p1 a1vine / S3: p1 p2 a2fig (rejected)', 'Every step is legal, and vine is chosen'],
])('answers the Paxos question %j', (text, title) => {
  expect(askLines('paxos', text)).toMatchObject({ title });
});

it.each([
  ...[
    'S1 is not the leader.',
    'Either S1 or S2 is down.',
    'S1 crashed and restarted.',
    'S1 is unreachable from S2.',
    'The leader has crashed.',
    'Two of the servers are down.',
    'The figure shows some of the servers.',
    'Each column is a server.',
    'The cluster also has three servers.',
    'The quorum is 3.',
    'Who can win the election that needs 3 votes?',
    'Who wins, S2 has voted for S3?',
    'Can the leader S2 win?',
    'a) S1 is the leader',
    'The crashed node is S1, S2 has term 3.',
    'votedFor: S2',
    'S1 ist abgestürzt.',
  ].map((part) => ['raft', `${LOGS} / ${part}`, part] as const),
  ...[
    'dog is chosen.',
    'Quorums are any 3 acceptors.',
    'Ballots are (proposer, round).',
    'Each state is shown as ((server, round), value).',
    'Each state is shown as ((proposer, round), value).',
    'Ballots are written as server.number.',
    'Each row is a message.',
    'A proposer starts ballot 4.',
    'The proposer gets these replies:',
    'What is chosen, A3 accepts dog?',
  ].map((part) => ['paxos', `${STATES} / ${part}`, part] as const),
  ['raft', `${LOGS} / Who wins if S1 is down? Who wins if S2 is down?`, 'Who wins if S2 is down?'],
  ['raft', 'Raft / A: (6, 2) / B: (4, 3) / C: (4, 3)', '(6, 2)'],
  ['paxos', 'A1: (2, 7), 3 / A2: promised 3', '3'],
  ['raft', 'S1 (learner): 1 2 / S2: 1 / S3: 1', '(learner)'],
  ['raft', 'S1 term=2 log=[1 2] votedFor=3 / S2 term=2 log=[1]', 'term=2 votedFor=3'],
  ['raft', 'Alice: 1 2 / Bob: 1 / Votes: 2 1', 'Votes'],
  ['paxos', 'S1: p1 a1vine / S2: p1 a1vine / S3: p1', 'a1vine'],
] as const)('gives no verdict on the %s question %j', (tab, text, part) => {
  expect(askLines(tab, text)).toEqual({ names: [], problem: expect.stringContaining(`“${part}”`) });
});
