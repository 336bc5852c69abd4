import { afterAll, describe, expect, it } from 'vitest';
import { TimeSteps } from '../../../../src-main/server-logs/reading/line-order.ts';
import { splitByServer } from '../../../../src-main/server-logs/reading/split-servers.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { HOSTS, STORIES } from '../story-logs.ts';
import { readLogTexts } from './read-text.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

describe('the order of lines', () => {
  it.each([
    ['oldest first', [1, 2, 2, 90, 3, 4], 0],
    ['newest first', [90, 4, 4, 3, 1], 1],
    ['newest first', [5, 5, 5], -1],
    ['unordered', [10, 1, 30, 3, 50, 5, 70, 7, 90, 9, 110, 11, 130], 0],
  ])('is %s for the seconds %j', (order, seconds, otherTrend) => {
    expect(new TimeSteps(seconds.map((second) => second * 1e6)).detectOrder(otherTrend)).toBe(order);
  });
});

describe('splitting by server', () => {
  /** Each line is `<second><writer>`, with `!` if a process starts. */
  const split = (lines: string) =>
    splitByServer(
      lines.split(' ').map((line) => ({
        atUs: parseInt(line) * 1e6,
        writer: /[a-z]/.exec(line)?.[0] ?? null,
        isStart: line.endsWith('!'),
      })),
    );

  it.each([
    ['one server after another', '1a 50a 90 2b 60b', [3, 2]],
    ['a second server that begins later', '1a 50a 60b 70b', [2, 2]],
    ['two servers that never name themselves', '1 50 90 2 60', [3, 2]],
    ['a rotated log after the current one', '100a 150a 1a 50a', [2, 2]],
    ['a server whose clock was set back', '1a 500a 300a 600a', [4]],
    ['a server that restarts with a new id', '1a 50a 60! 61b', [4]],
  ])('handles %s', (_what, lines, counts) => {
    expect(split(lines)).toMatchObject({ kind: 'consecutive', ranges: counts.map((count) => ({ count })) });
  });

  it('recognises servers that take turns', () => {
    expect(split('1a 2b 3a 3 4c 5b')).toEqual({
      kind: 'interleaved',
      writers: ['a', 'b', 'c'],
      unattributed: 1,
    });
  });

  it('refuses merged lines that cannot be attributed', () => {
    const lines = HOSTS.flatMap((host) => STORIES[1]?.lines(host, 0) ?? []).sort((a, b) => a.atMs - b.atMs);
    expect(() => readLogTexts(folder, [lines.map(({ text }) => text).join('\n')])).toThrow(
      '1.log mixes the lines of several nodes',
    );
  });

  it('separates the programs of one host, and ignores unrelated ones', () => {
    const lines = [
      'consul[1]: agent.server.raft: election won: term=7 tally=2',
      'kernel: eth0: link up',
      'nomad[2]: nomad.raft: election won: term=41 tally=2',
    ].map((text) => `May  1 10:00:00 ada ${text}`);
    expect(readLogTexts(folder, [lines.join('\n')])).toMatchObject([
      { host: 'ada', product: 'Consul', lines: [{ source: { line: 1 } }] },
      { host: 'ada', product: 'Nomad', lines: [{ source: { line: 3 } }] },
    ]);
  });
});
