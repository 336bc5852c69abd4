import { afterAll, describe, expect, it } from 'vitest';
import { recognizeLine } from '../../../../src-main/server-logs/facts/log-system.ts';
import { unwrapLine } from '../../../../src-main/server-logs/reading/unwrap.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { STORIES } from '../story-logs.ts';
import { WRAPPERS } from '../wrappers.ts';
import { readLogTexts } from './read-text.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const LEADS = '{"level":"info","ts":"2026-05-01T10:00:03.250Z","msg":"c4 became leader at term 7"}';

describe.each(STORIES)('the lines of $name', (story) => {
  const lines = story.lines('bob', 330);
  const wrappers = WRAPPERS.filter(({ isZoned }) => story.isZoned || isZoned);

  it.each(wrappers)('keep their times and facts inside $name', (wrapper) => {
    const [bare] = readLogTexts(folder, [lines.map(({ text }) => text).join('\n')]);
    const logs = readLogTexts(folder, [wrapper.wrap(lines, -420)]);
    expect(logs.map(({ host }) => host)).toEqual([wrapper.hasHost ? 'bob' : undefined]);
    expect(logs[0]?.lines.map(({ atUs }) => atUs / 1_000)).toEqual(lines.map(({ atMs }) => atMs));
    expect(logs[0]?.lines.map(({ facts }) => facts)).toEqual(bare?.lines.map(({ facts }) => facts));
  });
});

describe('unwrapping', () => {
  it.each([
    'ran a command with the argument 2026-05-01 10:00:03 I | raft: c4 became leader at term 7',
    `range request for key ${LEADS}`,
  ])('does not take a line that a message quotes for the node’s own: %s', (msg) => {
    const found = unwrapLine(JSON.stringify({ level: 'warn', ts: '2026-05-01T10:00:00Z', msg }));
    expect(found?.line.message).toBe(msg);
    expect(found && recognizeLine(found.line)).toBeUndefined();
  });

  it('numbers a CSV row by its first line, after a row that spans several', () => {
    const quoted = `"${LEADS.replaceAll('"', '""')}"`;
    const [log] = readLogTexts(folder, [
      `time,message\n1777629600000,"panic:\n\n  at main"\n1777629603250,${quoted}\n`,
    ]);
    expect(log?.lines.at(-1)?.source).toMatchObject({ file: '1.log', line: 5 });
  });

  it('reads past null bytes, a torn line and invalid characters', () => {
    const damaged = [
      Buffer.alloc(3 * 2 ** 20),
      `${LEADS.slice(0, 40)}\0\0\0${LEADS}\ncaf`,
      Buffer.from([0xe9]),
      `\n${LEADS}\n`,
    ];
    const [log] = readLogTexts(folder, [Buffer.concat(damaged.map((part) => Buffer.from(part)))]);
    expect(log?.lines.filter(({ facts }) => facts.length > 0).map(({ source }) => source.line)).toEqual([
      1, 3,
    ]);
  });

  it('does not take a binary file for a damaged log, even if it contains log lines', () => {
    const program = `\u007fELF${'\u0002\0\u0001a'.repeat(500)}\n${LEADS}\n`;
    expect(() => readLogTexts(folder, [program])).toThrow(/\.log is not a text file/);
  });

  it.each([
    ['a field', (value) => `2026-05-01T10:00:00.000Z [INFO]  agent: request failed: error="${value}"`],
    [
      'brackets',
      (value) => `[2026/05/01 10:00:00.000 +00:00] [INFO] [peer.rs:1] ["failed"] [err="${value}"]`,
    ],
    ['a wrapper', (value) => `log="2026-05-01T10:00:00.000Z [INFO]  agent: ${value}"`],
  ])('reads past a quoted value of 9 MB in %s', (_where, write) => {
    expect(unwrapLine(write('y'.repeat(9e6)))?.stamp).toBeDefined();
  });

  it.each([
    (line) => `2026-05-01T10:00:03.000000+00:00 store1 tikv-server[9]:  ${line}`,
    (line) => `2026-05-01T10:00:03.000000000Z ${line}`,
    (line) => JSON.stringify({ log: `${line}\n`, time: '2026-05-01T10:00:03Z' }),
  ])('dates a line of TiKV that has no timestamp by its wrapper (%#)', (wrap) => {
    const line = '[INFO] [raft.rs:1] ["became leader at term 6"] [term=6] [raft_id=1] [region_id=40]';
    expect(readLogTexts(folder, [wrap(line)])).toMatchObject([
      { system: 'TiKV', lines: [{ atUs: Date.UTC(2026, 4, 1, 10, 0, 3) * 1_000 }] },
    ]);
  });

  it('finds the first Raft line after a long quiet beginning', async () => {
    const quiet = '{"level":"info","ts":"2026-05-01T09:00:00Z","msg":"compacted"}\n'.repeat(6_000);
    expect(await folder.imported(folder.write('log', quiet + LEADS))).toMatchObject({
      format: 'server-logs',
    });
  });

  it.each([
    [
      'Kafka',
      '[2026-05-01 10:00:03,250] INFO Completed transition to Leader (org.apache.kafka.raft.QuorumState)',
    ],
    ['NATS', '[1] 2026/05/01 10:00:03.250000 [INF] JetStream cluster new metadata leader: n2'],
  ])('refuses a log of %s by name', async (name, text) => {
    await expect(folder.imported(folder.write('log', text))).rejects.toThrow(
      `is a log of ${name}, which cannot`,
    );
  });
});
