/** Tests acceptors as people type and paste them. */
import { expect, it } from 'vitest';
import { detectProtocol } from '../../../src-main/explain/exam-questions/pasted/detect-protocol.ts';
import { parsePastedAcceptors } from '../../../src-main/explain/exam-questions/pasted/parse-pasted-acceptors.ts';

const PROPOSALS = [{ accepted: { ballot: 1, value: 'x' } }, { accepted: { ballot: 2, value: 'y' } }, {}];

const WITHOUT_PROMISES = [
  'A1: (1, x)\nA2: (2, y)\nA3: none',
  '\uFEFFA1:\t(1,x)\r\n\r\nA2: (2,y)\r\nA3: -\r\n',
  '(1, x)\n(2, y)\n⊥',
  '[(1, x), (2, y), none]',
  '1. (1, x)\n2. (2, y)\n3. none',
  'A: (1, x)\nB: (2, y)\nC: -\nA new proposer starts ballot 5.',
  'A: <1, "x">\nB: ⟨2, “y”⟩\nC: <0, null>',
  'A1 (x, 1)\nA2 (y, 2)\nA3 (-, -)',
  'A1: x@1, A2: y@2, A3: nil',
  'S1 = (1, x); S2 = (2, y); S3 = (-1, nil)',
  'Acceptor 1 has accepted x in ballot 1.\nAcceptor 2 has accepted proposal 2 with value y.\nAcceptor 3 has not accepted anything.',
  '- **A1:** accepted (1, x)\n- **A2:** accepted (2, y) (crashed)\n- **A3:** no accepted value',
  'Question 4 (10 points)\nA Paxos cluster has three acceptors.\nA1: (1, x)\nA2: (2, y)\nA3:\nWhat can be chosen?\na) x\nb) (2, y)\nD. None',
  'Proposer P1: prepare(3)\nA1: n=1, v=x\nA2: n=2, v=y\nA3: n=0, v=null',
  '$A_1$: $n_{a}=1, v_{a}=x$\n$A_2$: $n_a=2, v_a=y$\n$A_3$: $n_a=\\bot, v_a=\\bot$',
];

it.each(WITHOUT_PROMISES)('reads the proposals in %j', (text) => {
  expect(parsePastedAcceptors(text)).toEqual(expect.objectContaining({ form: 'states', states: PROPOSALS }));
});

const WITH_PROMISES = [
  'A1: promised 3, accepted (1, x)\nA2: accepted (2, y), promised 2\nA3: promised 3',
  'A1: n_p=3 n_a=1 v_a=x\nA2: np: 2, na: 2, va: y\nA3: n_p=3 n_a=nil v_a=nil',
  'S1: minProposal 3, acceptedProposal 1, acceptedValue x\nS2: acceptedValue=y acceptedProposal=2 minProposal=2\nS3: minProposal 3',
  'A1:\n  promised: 3\n  accepted: (1, x)\nA2:\n  promised: 2\n  accepted: (2, y)\nA3:\n  promised: 3',
  'A1: (3, 1, x)\nA2: (2, 2, y)\nA3: (3, -, -)',
  'A1: (n_a, v_a, n_p) = (1, x, 3)\nA2: (n_a, v_a, n_p) = (2, y, 2)\nA3: (3, none)',
  '| Acceptor | Promised | Accepted |\n|---|---|---|\n| A1 | 3 | (1, x) |\n| A2 | 2 | (2, y) |\n| A3 | 3 | |',
  'Server\tAccepted value\tAccepted ballot\tHighest promise\n1\tx\t1\t3\n2\ty\t2\t2\n3\t-\t-\t3',
  'acceptor,accepted,promised\nA1,"(1, x)",3\nA2,"(2, y)",2\nA3,none,3',
  'A1 promised ballot 3 and accepted value x in round 1\nA2 promised 2, accepted 2 y\nA3 promised 3, nothing accepted',
];

it.each(WITH_PROMISES)('reads the promises in %j', (text) => {
  const states = PROPOSALS.map((state, at) => ({ ...state, promised: [3, 2, 3][at] }));
  expect(parsePastedAcceptors(text)).toEqual(expect.objectContaining({ form: 'states', states }));
});

const MESSAGES = [
  'S1: p1 a1vA p2\nS2: p2 a2v7\nS3:',
  'p1 a1A p2\np2 a2=7\n-',
  'A1 P1 A1:A P2\nA2 P2 A2:7\nA3 none',
  'S1: P 1, A 1 A, P 2\nS2: P 2, A 2 7\nS3: -',
  'S1: prepare(1) -> accept(1, A) -> prepare(2)\nS2: Prepare 2, Accept 2 7\nS3: none',
  'S1: p1 a1vA reboot p2\nS2: p2 a1vA (rejected) a2v7\nS3: (crashed)',
];

it.each(MESSAGES)('reads the steps in %j', (text) => {
  const rows = [
    [{ ballot: 1 }, { ballot: 1, value: 'A' }, { ballot: 2 }],
    [{ ballot: 2 }, { ballot: 2, value: '7' }],
    [],
  ];
  expect(parsePastedAcceptors(text)).toEqual(expect.objectContaining({ form: 'messages', rows }));
});

it.each([
  ['A1, A2: (1, x)\nA3 and A4: none', ['A1', 'A2', 'A3', 'A4'], 'Read the states of four acceptors.'],
  [
    'Question 2\n(2, 7)\n-',
    ['A1', 'A2'],
    'Read the states of two acceptors, with numbers as values. “Question 2” was skipped.',
  ],
  [
    'S1: p2 p1 (rejected)\nS2: p2',
    ['S1', 'S2'],
    'Read two steps of two acceptors. “p1 (rejected)” was skipped.',
  ],
  ['Consider this state:', [], 'No acceptor was found. “Consider this state:” was skipped.'],
  [' \n', [], ''],
])('says how it has read %j', (text, names, account) => {
  expect(parsePastedAcceptors(text)).toMatchObject({ names, account });
});

it.each([
  ['A1: (1, x)\nA2: apple', 'Line 2: “apple” was not understood.'],
  ['A1: (1, x)\nA2: 3', 'Line 2: “3” needs both the ballot and the value'],
  ['A1: (1, x)\nA2: (2, ?)', 'Line 2: “?” was not understood.'],
  ['A1: (1, x)\nA2: promised 3, rejected 2', 'Line 2: “rejected” was not understood.'],
  ['A1: (1, x)\nA2: saw ballot 2', 'Line 2: “saw” was not understood.'],
  ['A1: (1.n1, x)\nA2: (2, x)', 'Line 2: the ballots “2” and “1.n1” cannot be compared.'],
  ['A1: promise(3) accept(2, x)\nA2: none', 'may be a state or two steps.'],
  ['A1: (1, green apple)\nA2: -', 'Line 1: '],
  ['A1: (1, x)\nA1: (2, x)', 'Line 2: “A1” appears a second time.'],
  ['A1: (1, x)\nA2: -\nBob: (2, y)', 'Line 3: it is not clear whether “Bob: (2, y)” is an acceptor.'],
  ['A1: (1, x)\nA2: -\n(2, y)', 'Line 3: it is not clear whether'],
  ['There are five acceptors.\nA1: p1\nA2: -', 'mentions five acceptors, but lists the steps of two.'],
  ['(1, x)\napple in 2\nnone', 'Line 2: “apple in 2” was not understood'],
  ['A1: (1, x)\nA2: -\nAcceptor C has accepted y in ballot 2', 'Line 3: it is not clear whether'],
  ['    A1  A2  A3\npromised 2 2 2', 'Line 1: “A1 A2 A3” gives each acceptor a column.'],
  ['S1: p1 aX\nS2: aX', 'Line 2: “aX” has no ballot.'],
  ['S1: p1 a1 p2\nS2: p1', 'Line 1: “a1 p2” was not understood.'],
  ['S1: p1 a1vA\nS2: n_p=2', 'Line 2: “n_p=2” was not understood.'],
  ['(1, x)\n'.repeat(8), 'Line 8: there are 8 acceptors, but the limit is 7.'],
  [`S1: ${'p1 '.repeat(51)}`, 'this row has 51 steps, but the limit is 50.'],
  ['('.repeat(1_000_000), 'The text is too long.'],
])('names the problem of text %#', (text, problem) => {
  expect(parsePastedAcceptors(text)).toEqual({ problem: expect.stringContaining(problem) });
});

it.each([
  ...WITHOUT_PROMISES,
  ...WITH_PROMISES,
  ...MESSAGES,
  'A1: (2, 7)\nA2: (2, 9)\nA3: -',
  'Acceptor 1: 2 7\nAcceptor 2: 2 9',
])('recognizes Paxos in %j', (text) => {
  expect(detectProtocol(text)).toBe('paxos');
});

it.each([
  ['S1: 1 1 2\nS2: 1 1 2\nS3: 1 1 2', 'raft'],
  ['5 6 7\n5 8\n5 8', 'raft'],
  ['The logs are:\nS1: (1, 2)\nS2: (1, 1)', 'raft'],
  ['S1: (1, 2)\nS2: (1, 1, 3)\nS3: (1)', 'raft'],
  ['S1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)', undefined],
  ['S1: 1 2\nS2: 1 1\nS3: -', undefined],
  ['Whose request is accepted?\nS1: 1 1 2 2\nS2: 1', 'raft'],
  ['Log entry 5:\nA1: (1, x)\nA2: (2, y)', 'paxos'],
  ['1 x', undefined],
  ['S1: -\nS2: -', undefined],
  ['', undefined],
])('recognizes %j as %s', (text, protocol) => {
  expect(detectProtocol(text)).toBe(protocol);
});
