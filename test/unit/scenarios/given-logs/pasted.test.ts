/** Tests logs as people type and paste them. */
import { expect, it } from 'vitest';
import { parsePastedLogs } from '../../../../src-main/scenarios/given-logs/parse-pasted-logs.ts';

const LOGS = [[3], [3, 3, 4], [3, 3, 15]];

it.each([
  '3\n3 3 4\n3 3 15',
  '\uFEFF3\r\n\r\n3,3,4\r\n3, 3, 15,\r\n',
  '[3]\n[3, 3, 4]\n[3][3][15]',
  'S1:\t3\t\t\nS2:\t3\t3\t4\nS3:\t3\t3\t15',
  'index\t1\t2\t3\nS1\t3\nS2\t3\t3\t4\nS3\t3\t3\t15',
  '\t1\t2\t3\nS1\t3\nS2\t3\t3\t4\nS3\t3\t3\t15',
  '| Server | 1 | 2 | 3 |\n| A | 3 | | |\n| B | 3 | 3 | 4 |\n| C | 3 | 3 | 15 |',
  '(a) 3\n(b) 3 3 4\nc) 3 3 15',
  'Server 1 3\nServer 2: 3 3 4\nnode 3 = (3; 3; 15)',
  '1: 3\n2. 3 3 4\n3) 3 3 15',
  'leader for this term 3\nS2 (follower): 3 3 4\n- S3 3\u00a03\u00a0１５ # the longest',
  '| Log index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 3 | - | - |\n| S2 | 3 | 3 | 4 |\n| S3 | 3 | 3 | 15 |',
  'logs: { n1: [3], n2: [3, 3, 4], n3: [3, 3, 15] }',
  'logs:\n  n3: [3, 3, 15]\n  n1: [3]\n  n2: [3, 3, 4]',
  '[[3],[3,3,4],[3,3,15]]',
  '[\n  [3],\n  [3, 3, 4],\n  [3, 3, 15]\n]',
  '{\n  "S1": [3],\n  "S2": [3, 3, 4],\n  "S3": [3, 3, 15]\n}',
  '```\n3\n3 3 4\n3 3 15\n```',
])('reads %j', (text) => {
  expect(parsePastedLogs(text)).toMatchObject({ logs: LOGS });
});

it('says how it has read a first line that counts up', () => {
  expect(parsePastedLogs('  10 11 12\nS1: 3\nS2: 3 3 4')).toMatchObject({
    logs: [[3], [3, 3, 4]],
    note: 'Line 1 was read as the indexes of the entries. The entries before index 10 are left out, so that index is now 1.',
  });
  const logs = [[1, 2], [1]];
  expect(parsePastedLogs('1 2\n1')).toMatchObject({
    logs,
    doubt: expect.stringContaining('Line 1 was read as a log'),
  });
  expect(parsePastedLogs('leader: 1 2\nS2: 1')).toEqual({ logs, names: ['leader', 'S2'] });
});

it('keeps names, and reads empty logs', () => {
  expect(parsePastedLogs('S1:\n(b) []\n-\nempty\nS5: empty\n[]\nServer 7: 1')).toEqual({
    logs: [[], [], [], [], [], [], [1]],
    names: ['S1', 'b', '', '', 'S5', '', 'Server 7'],
  });
  expect(parsePastedLogs(' \n')).toEqual({ logs: [], names: [] });
});

it.each([
  ['1\n1 x=3 2', 'Line 2: '],
  ['1\n\n1 2 x', 'Line 3: “x” is not a term.'],
  ['1 1.5', '“1.5” is not a term.'],
  ['1 -2', '“-2” is not a term.'],
  ['0 1', 'no entry has term 0'],
  ['1 - 2', 'a Raft log has no gaps'],
  ['1112', 'If these are several terms, put spaces between them.'],
  ['1 '.repeat(51), 'this log has 51 entries, but the limit is 50.'],
  ['1\n'.repeat(10), 'There are 10 logs, but a cluster has at most 9 nodes.'],
  ['['.repeat(1_000_000), 'The text is too long.'],
])('names the problem of text %#', (text, problem) => {
  expect(parsePastedLogs(text)).toEqual({ problem: expect.stringContaining(problem) });
});
