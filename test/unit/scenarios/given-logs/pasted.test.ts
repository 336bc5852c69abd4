/** Tests logs as people type and paste them. */
import { describe, expect, it } from 'vitest';
import { detectProtocol } from '../../../../src-main/explain/exam-questions/pasted/detect-protocol.ts';
import {
  appendEmptyLogs,
  parsePastedLogs,
  type PastedLogs,
} from '../../../../src-main/scenarios/given-logs/pasted/parse-pasted-logs.ts';
import { describeRenaming } from '../../../../src-main/scenarios/given-logs/given-logs.ts';
import { generatePossibleLogs } from './raft-model.ts';

type Logs = readonly (readonly number[])[];

function read(text: string): PastedLogs & { logs: (readonly number[] | undefined)[] } {
  const pasted = parsePastedLogs(text);
  if ('problem' in pasted) throw new Error(`${JSON.stringify(text)}: ${pasted.problem}`);
  return { ...pasted, logs: pasted.nodes.map(({ log }) => log) };
}

/** Asserts the reading, and that empty logs can be added to the text. */
function expectLogs(text: string, logs: Logs) {
  expect(read(text).logs, text).toEqual(logs);
  expect(detectProtocol(text), text).not.toBe('paxos');
  const longer = appendEmptyLogs(text, read(text), logs.length + 2);
  expect(read(longer).logs, longer).toEqual([...logs, [], []]);
}

it.each([
  '3\n3 3 4\n3 3 15',
  '\uFEFF3\r\n\r\n3,3,4\r\n3, 3, 15,\r\n',
  '3\v3 3 4\u20283 3 15',
  '[3]\n[3, 3, 4]\n[3][3][15]',
  'S1:\t3\t\t\nS2:\t3\t3\t4\nS3:\t3\t3\t15',
  'index\t1\t2\t3\nS1\t3\nS2\t3\t3\t4\nS3\t3\t3\t15',
  '\t1\t2\t3\nS1\t3\nS2\t3\t3\t4\nS3\t3\t3\t15',
  '| Server | 1 | 2 | 3 |\n| A | 3 | | |\n| B | 3 | 3 | 4 |\n| C | 3 | 3 | 15 |',
  '(a) 3\n(b) 3 3 4\nc) 3 3 15',
  'Server 1 3\nServer 2: 3 3 4\nnode 3 = (3; 3; 15)',
  '1: 3\n2. 3 3 4\n3) 3 3 15',
  'leader for this term 3\nS2 (follower): 3 3 4\n- S3 3\u00a03\u00a0１５ # a follower',
  '| Log index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 3 | - | - |\n| S2 | 3 | 3 | 4 |\n| S3 | 3 | 3 | 15 |',
  'logs: { n1: [3], n2: [3, 3, 4], n3: [3, 3, 15] }',
  'logs:\n  n3: [3, 3, 15]\n  n1: [3]\n  n2: [3, 3, 4]',
  '[[3],[3,3,4],[3,3,15]]',
  '[\n  [3],\n  [3, 3, 4],\n  [3, 3, 15]\n]',
  '{\n  "S1": [3],\n  "S2": [3, 3, 4],\n  "S3": [3, 3, 15]\n}',
  '```text\n3\n3 3 4\n3 3 15\n```',
  'Question 4\n3\n3 3 4\n3 3 15',
  'Aufgabe 4\nS1: 3\nS2: 3 3 4\nS3: 3 3 15',
  'Problem 2 (10 points)\nS3 has crashed.\nS1: 3\nS2: 3 3 4\nS3: 3 3 15\na) Are entries 1, 2 safe?\n7 of 12',
  'The servers have these logs:\nA: 3\nB: 3 3 4\nC: 3 3 15\nC is the leader.',
  'S1 (term 3): 3\nS2 (term 4): 3 3 4  <- down\nS3 3 3 15 (leader)\ncommitIndex: 2',
  'leader for term 16  3\n(a) 3 3 4\n(b) 3 3 15',
  'Leader 3\nFollower 1 3 3 4\nFollower 2 3 3 15',
  'Follower 3\nFollower 3 3 4\nLeader 3 3 15',
  'Server 1 has 3.\nServer 2 has the log 3, 3 and 4.\nServer 3 has T3 -> T3 -> T15',
  'S1 -> 3\nS2 3 -> 3 -> 4\nS3 → 3 → 3 → 15',
  'S1: 3, S2: 3 3 4, S3: 3 3 15',
  'R1: 3\nR2: 3, 3,\n4\nR3: 3, 3, 15',
  'Server 1 2 3\nS1 3\nS2 3 3 4\nS3 3 3 15',
  'log index 1 2 3\nS1 3\nS2 3 3 4\nS3 3 3 15',
  '| i | 1 | 2 | 3 |\n|--|--|--|--|\n| A | 3 | | |\n| B | 3 | 3 | 4 |\n| C | 3 | 3 | 15 |',
  'Leader\t3\nS2\t\t3\t3\t4\nS3\t\t3\t3\t15',
  '1 2 3 log index\nS1 3\nS2 3 3 4\nS3 3 3 15',
  'S1 3\nS2 3 3 4\nS3 3 3 15\n   1 2 3',
  'Server  Term  Log\nS1      3     3\nS2      4     3 3 4\nS3      15    3 3 15',
  '|    | Term | | |\n|--- |--- |--- |--- |\n| S1 | 3 | | |\n| S2 | 3 | 3 | 4 |\n| S3 | 3 | 3 | 15 |',
  '│ S1 │ 3 │\n+--+--+----+\n│ S2 │ 3 │ 3 │ 4 │\n├────┼───┤\n│ S3 │ 3 │ 3 │ 15 │',
  '\\begin{tabular}{l|ccc}\n$S_1$ & 3 & & \\\\ \\hline\n$S_2$ & 3 & 3 & 4 \\\\\n$S_3$ & 3 & 3 & \\textbf{15} \\\\\n\\end{tabular}',
  'S1 term=3 log=[3] commit=1\nS2: term=4 log=[3 3 4]\nS3 term=15 log=[3 3 15]',
  'S1\nindex: 1\nterm: 3\nS2\nindex: 1 2 3\nterm: 3 3 4\nS3\nindex: 1 2 3\nterm: 3 3 15',
])('reads %j', (text) => {
  expectLogs(text, [[3], [3, 3, 4], [3, 3, 15]]);
});

describe('generated logs', () => {
  const lines = (logs: Logs, format: (log: readonly number[], name: number) => string) =>
    logs.map((log, at) => format(log, at + 1)).join('\n');
  const indexes = (logs: Logs) =>
    Array.from({ length: Math.max(2, ...logs.map(({ length }) => length)) }, (_, at) => at + 1);
  const cells = (logs: Logs, log: readonly number[]) => indexes(logs).map((index) => log[index - 1] ?? '');
  const pairs = (log: readonly number[], format: (term: number, index: number) => string) =>
    log.map((term, at) => format(term, at + 1)).join(' ');

  it.each<[string, (logs: Logs) => string]>([
    [
      'between sentences',
      (logs) => `Look at these logs:\n${lines(logs, (log, n) => `S${n}: ${log.join(' ')}`)}\nWho can win`,
    ],
    ['with bold names', (logs) => lines(logs, (log, n) => `**S${n}:** ${log.join(', ')}`)],
    ['with a dash after each name', (logs) => lines(logs, (log, n) => `S${n} - ${log.join(' ')}`)],
    ['with each name on its own line', (logs) => lines(logs, (log, n) => `Server ${n}\n${log.join(' ')}`)],
    [
      'with each cell on its own line',
      (logs) => `${indexes(logs).join('\n')}\n${lines(logs, (log, n) => [`S${n}`, ...log].join('\n'))}`,
    ],
    [
      'as blocks of variables',
      (logs) => lines(logs, (log, n) => `Node ${n}:\n  term: 20\n  log: [${log.join()}]`),
    ],
    [
      'with numbers in the names of cells',
      (logs) => lines(logs, (log, n) => [`Follower ${n}`, ...cells(logs, log)].join('\t')),
    ],
    [
      'with numbered servers',
      (logs) =>
        `Server\t${indexes(logs).join('\t')}\n${lines(logs, (log, n) => [n, ...cells(logs, log)].join('\t'))}`,
    ],
    [
      'as a Markdown table with a short rule',
      (logs) =>
        `| | ${indexes(logs).join(' | ')} |\n| - | - |\n${lines(logs, (log, n) => `| S${n} | ${cells(logs, log).join(' | ')} |`)}`,
    ],
    [
      'as a Markdown table with other columns',
      (logs) =>
        `| Server | currentTerm | Log | Commit |\n|:-:|:-:|:-:|:-:|\n${lines(logs, (log, n) => `| S${n} | 20 | ${log.join(' ')} | 1 |`)}`,
    ],
    [
      'as a German spreadsheet with another column',
      (logs) =>
        `sep=;\nKnoten;Term;${indexes(logs)
          .map((index) => `Eintrag ${index}`)
          .join(';')}\n${lines(logs, (log, n) => [`K${n}`, 20, ...cells(logs, log)].join(';'))}`,
    ],
    [
      'with one column for each server',
      (logs) =>
        [
          ['Index', ...logs.map((_, at) => `S${at + 1}`)],
          ...indexes(logs).map((index) => [index, ...logs.map((log) => log[index - 1] ?? '')]),
        ]
          .map((row) => row.join('\t'))
          .join('\n'),
    ],
    [
      'as pairs of index and term',
      (logs) => lines(logs, (log, n) => `S${n}: ${pairs(log, (term, index) => `(${index},${term})`)}`),
    ],
    [
      'as pairs of term and index',
      (logs) => lines(logs, (log, n) => `S${n}: ${pairs(log, (term, index) => `<${term}, ${index}>`)}`),
    ],
  ])('are read %s', (_, write) => {
    const cases = Array.from({ length: 40 }, (_, seed) => generatePossibleLogs(seed + 1, 3 + (seed % 5), 6));
    // A pair can only be told from two terms if some log has several entries.
    const usual = cases.filter((logs) => logs.filter(({ length }) => length > 2).length > 1);
    expect(usual.length).toBeGreaterThan(20);
    for (const logs of usual) expectLogs(write(logs), logs);
  });
});

it('keeps names, and reads empty logs', () => {
  expect(read('S1:\n(b) []\n-\nempty\nS5 is empty\n[]\nServer 7: 1')).toMatchObject({
    logs: [[], [], [], [], [], [], [1]],
    names: ['S1', '(b)', '', '', 'S5', '', 'Server 7'],
  });
  expectLogs('Example:\nAlice: 1 2\nBob:\nCarol: 1', [[1, 2], [], [1]]);
  expect(read('Follower: 1\nFollower: 1\n3) 1').names).toEqual(['', '', 'Node 3']);
  expect(read(' \n')).toEqual({ logs: [], nodes: [], names: [], firstIndex: 1, account: '' });
});

it('reads the names in sentences and in debug output', () => {
  expect(
    read("S1's log contains entries with terms 1, 1, and 2.\nS2's log is 1 3.\nS3's log is empty."),
  ).toMatchObject({
    logs: [[1, 1, 2], [1, 3], []],
    names: ['S1', 'S2', 'S3'],
  });
  expect(read('node=1 currentTerm=3 log=[1 3]\nnode=2 currentTerm=3 log=[1]')).toMatchObject({
    logs: [[1, 3], [1]],
    names: ['node 1', 'node 2'],
  });
});

it.each([
  'How many of these servers can be elected?\n@\na) 1\nb) 2\nc) 3',
  '@\nWho can win?\nA. S1\nB. S2\nC. S1 and S3\nD. None',
  '@\nWho can win?\nD. None',
  '@\nWho can win?\na) 1  b) 2  c) 3',
  '@\nWho can win?\nA: 1\nB: 2\nC: None',
  '@\nWho can win?\n1) 1\n2) 2\n3) none',
  '@\nWho can win?\ni) 1\nii) 2\niii) 3',
  'How many?\n(a) 1\n(b) 2\n@',
  '(a) 1 1 2\n(b) 1 1\n(c) 1 1 2\nHow many?\nA. 1\nB. 2',
  '1 1 2\n1 1\n1 1 2\nHow many can win?\na. 1\nb. 2',
  'L: 1 1 2\nF1: 1 1\nF2: 1 1 2',
  'Leader: 1 1 2\nCandidate: 1 1\n(a) 1 1 2',
  '[1] [1] [2]\n[1] [1]\n(1) (1) (2)',
])('distinguishes answer choices from logs in %j', (text) => {
  expect(read(text.replace('@', 'S1: 1 1 2\nS2: 1 1\nS3: 1 1 2')).logs).toEqual([
    [1, 1, 2],
    [1, 1],
    [1, 1, 2],
  ]);
});

it('says what the cluster calls nodes that are named from n0', () => {
  expect(describeRenaming(read('n0: 1\nn1: 1\nn2: 1 2'))).toBe(
    'In the cluster, n0, n1 and n2 become n1, n2 and n3.',
  );
  expect(describeRenaming(read('n2: 1\nn1: 1\nn3: 1 2'))).toBe('');
  expect(describeRenaming(read('S1: 1\nS2: 1'))).toBe('');
});

it('gives each name of a shared line its own log', () => {
  expect(read('S1 and S2: 1 2\nS3-S5: 1')).toMatchObject({
    logs: [[1, 2], [1, 2], [1], [1], [1]],
    names: ['S1', 'S2', 'S3', 'S4', 'S5'],
  });
});

it.each([
  ['  10 11 12\nS1: 3\nS2: 3 3 4', 10, 'Read as two logs, with the indexes from line 1.'],
  ['index: 0 1\n1 1\n-', 0, 'Read as two logs, one of them empty, with the indexes from line 1.'],
  ['S1: 7.3\nS2: 7.3 8.3', 7, 'Read as two logs, with the term as the second number of each pair.'],
  ['Question 2\nS1: 1 2 (leader)\nS2: 1', 1, 'Read as two logs. “Question 2” was skipped.'],
  [
    'S1: 1 1\nS2: (crashed)\nS3: last index 4, last term 1',
    1,
    'Read as three logs, one of them given by the last entry, one of them unknown.',
  ],
  ['1 2 3\n1 2\n1', 1, 'Read as three logs. Line 1 counts as a log, not as indexes.'],
  ['Server 1 2 3 4\nServer 2 2 3', 1, 'Read as two logs.'],
  ['\t5\t6\t7\n\t5\t8', 1, 'Read as two logs.'],
  ['5 6 7\n5 8\n5 8', 1, 'Read as three logs.'],
  ['leader: 1 2\nS2: 1', 1, 'Read as two logs.'],
  ['Consider these logs:', 1, 'No log was found. “Consider these logs:” was skipped.'],
])('says how it has read %j', (text, firstIndex, account) => {
  expect(read(text)).toMatchObject({ firstIndex, account });
});

it.each([
  ['S1: 1\nS3: 1 2', 'S1: 1\nS3: 1 2\nS2: []'],
  ['leader 1\nfollower 1 2\n', 'leader 1\nfollower 1 2\nn3: []'],
  ['1\n1 2', '1\n1 2\n[]'],
  ['leader: 1 1\n1 1', 'leader: 1 1\n1 1\n[]'],
])('adds an empty log to %j', (text, longer) => {
  expect(appendEmptyLogs(text, read(text), 3)).toBe(longer);
});

it.each([
  ['1\n1 x=3 2', 'Line 2: '],
  ['1\n\n1 2 x', 'Line 3: “x” is not a term.'],
  ['1 1.5', '“1.5” is not a term.'],
  ['1 -2', '“-2” is not a term.'],
  ['S1: 1¹ 1²', '“1^1” is not a term.'],
  ['S1: 1 1 ...\nS2: 1', '“...” is not a term.'],
  ['S1: 1 1 (x3)\nS2: 1', '“x3” is not a term.'],
  ['Server,n/a,2,3\nS1,1,1,2\nS2,1,1,', 'Line 2: “n/a 1” was not understood'],
  ['0 1', 'no entry has term 0'],
  ['1 - 2', 'a Raft log has no gaps'],
  ['S1\t1\t\t2\nS2\t1', 'a Raft log has no gaps'],
  ['S1\t1\t1\t2\nS2\t\t\t2', 'Line 2: an entry is missing'],
  ['| Leader | 1 | 2 |\n| S2 | | 2 |', 'Line 2: an entry is missing'],
  ['    1 2 3\nS1: 1 1 2\nS2:   1 2', 'Line 3: an entry is missing'],
  ['index 1 2\nS1 - 4\nS2 - 4', 'Line 2: an entry is missing'],
  ['1112', 'If these are several terms, put spaces between them.'],
  ['1 1 2; 1 1; 1', 'Put each log on its own line.'],
  ['S1: (1,7) (1,3)\nS2: (1,7)', 'which number of each pair is the term'],
  ['S1: 1 1 2\n3 3\nS2: 1', 'Line 2: this line has no name'],
  ['S1: 1 1\nS2: 1\nS1: 1 1 2\nS2: 1 1', 'Line 3: “S1” appears a second time.'],
  ['S1: 1 1\nS2: 1\nCan S3 win?', 'Line 3: “Can S3 win?” mentions S3, which has no line.'],
  ['S1: 1 1\nS2: 1\nThe leader has crashed.', 'does not say which node is the leader.'],
  ['S1: 1 1\nS2: 1\nS3: 1\na) 1\nb) 2', 'Line 4: “a) 1” and “b) 2” were not understood'],
  [
    'S1 now stores 1 1\nS2 now stores 1 2\nS3 stores nothing',
    'Line 3: “S3 stores nothing” was not understood',
  ],
  ['1 1 2, B: 1 3', 'Line 1: “B:” seems to start another log.'],
  ['Marks out of 1,50\nS1: 1 1\nS2: 1', 'Line 1: it is not clear whether “Marks out of” is a node.'],
  ['S1: 1 4\nS2: 1\nWho can win?\nBob: 1, 1', 'Line 4: it is not clear whether “Bob” is a node.'],
  ['Leader: 2\nS1: 1 5\nS2: 1 5 8', 'Line 1: it is not clear whether “Leader” is a node.'],
  ['Leader: 1 2\nOther servers: 1', 'Line 2: “Other servers” is not one node.'],
  ['Server,1,2\nS1,1,1\nS2,1,1\nTotal,2,2', 'Line 4: it is not clear whether “Total” is a node.'],
  ['Index 1: 1 1 1\nIndex 2: 1 1 2', 'Line 1: “Index 1” is not one node.'],
  ['index 1 2 4\nS1 1 1 1', 'Line 1: the indexes must count up by one'],
  ['1\t1\t1\t2\n2\t1\t1\n3\t1\t1\t2', 'a term or the number of a node'],
  ['1 2 3\n1 1 2\n1 1', 'Line 1: these numbers may be terms or indexes.'],
  ['Server | nextIndex | matchIndex\nS1 | 2 | 3', 'Line 1: it is not clear which columns hold the logs.'],
  ['Server,1,Term,2\nS1,1,4,1\nS2,1,4,2', 'Line 1: it is not clear which columns hold the logs.'],
  ['S1 S2 S3\n1 1 1\n2   2', 'Line 3: it is not clear which column each term belongs to.'],
  ['one line of text\nand another', 'Line 1: no log was found'],
  ['1 '.repeat(51), 'this log has 51 entries, but the limit is 50.'],
  ['1\n'.repeat(10), 'Line 10: there are 10 logs, but a cluster has at most 9 nodes.'],
  ['text\n'.repeat(300), 'Line 201: the text is too long.'],
  [`S1${' '.repeat(3_000)}1`, 'Line 1: the text is too long.'],
  ['['.repeat(1_000_000), 'The text is too long.'],
])('names the problem of text %#', (text, problem) => {
  expect(parsePastedLogs(text)).toEqual({ problem: expect.stringContaining(problem) });
});
