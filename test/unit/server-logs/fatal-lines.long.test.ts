import { afterAll, describe, expect, it } from 'vitest';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { etcd, importLogs, stamp, start, type Line } from './short-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const LEADS: Line[] = [
  [0, 'a1 became leader at term 2'],
  [20.5, 'the last line'],
];
const RESTARTS: Line[] = [
  [25, 'starting an etcd server'],
  [26, start('a1', 2, 9)],
];
const KEEPS_RUNNING: Line[] = [[25, 'a1 became follower at term 3']];

async function listWarnings(logs: Record<string, string>): Promise<string[]> {
  return (await importLogs(folder, logs)).describe('complaint');
}

describe('a fatal line', () => {
  const panic = (second: number): string =>
    `${JSON.stringify({ level: 'panic', ts: stamp(second), msg: 'lost a peer' })}\npanic: lost a peer\n`;

  it('counts once if the runtime repeats it, and again for each crash', async () => {
    expect(await listWarnings({ ada: etcd(...LEADS) + panic(21) + panic(31) })).toEqual([
      'a1 reports a fatal error (lost a peer)',
      'a1 reports a fatal error (lost a peer)',
    ]);
  });

  it('belongs to the server whose lines precede it, if it has no time', async () => {
    const prefix = (name: string, text: string): string => text.replace(/^(?=.)/gm, `${name}  | `);
    const all =
      prefix('ada', etcd(...LEADS)) +
      prefix('bob', etcd([21, 'b2 became candidate at term 3'])) +
      prefix('ada', 'panic: oops\n');
    expect(await listWarnings({ all })).toEqual(['ada reports a fatal error (panic: oops)']);
  });
});

describe('a kill that a host logged', () => {
  /** The journal shows local time, two hours ahead of the server's own timestamps. */
  const journal = (second: number, origin: string, message: string): string =>
    `May 01 12:00:${String(Math.floor(second)).padStart(2, '0')} ${origin}: ${message}\n`;
  const server = (pid: number, lines: Line[]): string =>
    lines.map((line) => journal(line[0], `ada etcd[${pid}]`, etcd(line).trim())).join('');
  const killed = (process: string): string => `Out of memory: Killed process ${process} total-vm:9kB`;
  const OOM = ['ada reports a lack of memory (Out of memory: Killed process 7 (etcd))'];

  it('is the cause of the crash, once, if its process is the server', async () => {
    const reports =
      journal(20, 'ada kernel', killed('7 (etcd)')) +
      journal(20, 'ada systemd[1]', 'etcd.service: Main process exited, code=killed, status=9/KILL') +
      journal(20, 'ada systemd[1]', "etcd.service: Failed with result 'oom-kill'.");
    const run = await importLogs(folder, { journal: server(7, LEADS) + reports + server(8, RESTARTS) });
    expect(run.describe('complaint')).toEqual(OOM);
    expect(run.describe('process-exited')).toEqual([expect.stringMatching(/^ada crashed.*Out of memory/)]);
  });

  it.each([
    ['ada systemd[1]', "etcd.service: Failed with result 'oom-kill'.", 'a lack of memory'],
    ['ada kubelet[3]', 'Container "etcd" was terminated: OOMKilled', 'a lack of memory'],
    ['ada systemd[1]', 'etcd.service: Main process exited, code=killed, status=9/KILL', 'a fatal error'],
  ])('may come from %s: %s', async (origin, message, warning) => {
    const text = server(7, LEADS) + journal(22, origin, message) + server(8, RESTARTS);
    expect(await listWarnings({ text })).toEqual([expect.stringContaining(`ada reports ${warning}`)]);
  });

  it.each([
    ['another program', 'ada kernel', killed('7 (java)')],
    ['another process of the same program', 'ada kernel', killed('99 (etcd)')],
    ['another host', 'bob kernel', killed('7 (etcd)')],
    ['the process that asked for memory', 'ada kernel', 'etcd invoked oom-killer: order=0'],
  ])('is ignored if it is about %s', async (_what, origin, message) => {
    const text = server(7, LEADS) + journal(22, origin, message) + server(8, RESTARTS);
    expect(await listWarnings({ text })).toEqual([]);
  });

  it.each([
    ['restarts', 22, RESTARTS, OOM],
    ['keeps running', 22, KEEPS_RUNNING, []],
    ['last logged hours earlier', 7_222, [], []],
  ])(
    'is matched across files by host, name and time, if the server %s',
    async (_what, second, after, expected) => {
      const logs = {
        ada: etcd(...LEADS, ...after),
        bob: etcd([1, 'raft.node: b2 elected leader a1 at term 2']),
        kern: `${stamp(second)} ada kernel: [91.5] ${killed('7 (etcd)')}\n`,
      };
      expect(await listWarnings(logs)).toEqual(expected);
    },
  );
});
