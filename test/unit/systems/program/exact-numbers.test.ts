import { expect, it } from 'vitest';
import { describeCommand } from '../../../../src-main/consensus/kv/command.ts';
import { formatProgramLine } from '../../../../src-main/explain/wording/program-text.ts';
import { parseLine } from '../../../../src-main/systems/program/protocol.ts';
import { EntryCatalog } from '../../../../src-main/systems/program/raft/entry-catalog.ts';
import { Conversation } from './conversation.ts';
import { PAPER } from './dialects.ts';

/** JavaScript reads both as 2^62. */
const [ONE, NEXT] = ['4611686018427387905', '4611686018427387906'];
const parseBody = (body: string) => parseLine(`{"src":"n0","dest":"n1","body":${body}}`).body;
const writeEntry = (value: string) => `{"term":1,"op":{"type":"write","key":0,"value":${value}}}`;
const append = (id: string, prev: number, entry: string) =>
  parseBody(`{"msg_id":${id},"term":1,"prev_log_index":${prev},"entries":[${entry}]}`);

it.each([
  [NEXT, 1],
  ['4.611686018427388e18', 1],
  ['4.611686018427387905e18', 0],
  [ONE, 0],
])(`finds that an entry with ${ONE} was changed to %s: %i`, (value, findings) => {
  const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
  run.send('n0', 'n1', append('1', 0, writeEntry(ONE)));
  run.send('n0', 'n2', append('2', 0, writeEntry(value)));
  expect(run.findings).toEqual(Array(findings).fill(expect.stringMatching(`^log-matching: .*${ONE}`)));
});

it('names an entry with its digits', () => {
  const { data } = new EntryCatalog().add(1, 1, parseBody(writeEntry(ONE)));
  expect(describeCommand(data)).toBe(`write 0 ${ONE}`);
});

it.each([
  [ONE, NEXT],
  [`"${ONE}"`, ONE],
])('pairs a reply with the right one of the requests %s and %s', (first, second) => {
  const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
  run.send('n0', 'n1', append(first, 0, writeEntry('1'))).deliver();
  const { id } = run.send('n0', 'n1', append(second, 1, writeEntry('2'))).deliver();
  const reply = run.reader.read(
    'n1',
    'n0',
    parseBody(`{"in_reply_to":${second},"term":1.0,"success":false}`),
  );
  expect(reply.cause).toBe(id);
  expect(reply.body).toEqual({ success: false, prevLogIndex: 1, matchIndex: 0 });
});

it('indents a line without changing its numbers', () => {
  expect(formatProgramLine(`[${ONE},1.50,1e999]`).indented).toBe(`[\n  ${ONE},\n  1.50,\n  1e999\n]`);
  expect(formatProgramLine(ONE).indented).toBeNull();
});

it('refuses a line that is nested too deeply to read its numbers', () => {
  expect(parseLine(`${'['.repeat(100_000)}${ONE}${']'.repeat(100_000)}`)).toBe('too-deep');
});
