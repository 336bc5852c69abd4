import { afterAll, describe, expect, it } from 'vitest';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import type { IncidentSummary } from '../../../src-main/formats/model/incidents.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { candidate, follower, leader } from './short-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

async function diagnose(lines: readonly string[]): Promise<IncidentSummary> {
  const { out } = await folder.imported(folder.write('log', lines.join('\n')));
  return loadSummary(
    (name, params) => Promise.resolve(withTrace(out, (trace) => trace.query(name, params))),
    null,
  );
}

describe('a log without timestamps', () => {
  const lost = 'failed to contact quorum of nodes, stepping down';
  const alone = 'initial configuration: index=1 servers="[{Suffrage:Voter ID:ada Address:10.0.0.1:8201}]"';
  const setup = [2, 3].flatMap((term) => [alone, follower(1), candidate(1, term), leader(1)]);
  const joined = alone
    .replace('initial', 'updating')
    .replace('}]', '} {Suffrage:Voter ID:bob Address:10.0.0.2:8201}]');

  it.each([
    [[], ['[ERROR] storage.raft: something new']],
    [[], [...setup, joined].map((text) => `[INFO]  storage.raft: ${text}`)],
    [
      ['leader-lost'],
      [leader(1), lost, follower(1), candidate(1, 8), leader(1)].map(
        (text) => `[INFO]  storage.raft: ${text}`,
      ),
    ],
    [
      ['space-alarm'],
      ['alarm raised', 'alarm disarmed'].map((msg) =>
        JSON.stringify({ level: 'warn', msg, alarm: 'NOSPACE' }),
      ),
    ],
  ])('gives the incidents %j, and no time or duration', async (kinds, lines) => {
    const summary = await diagnose(lines);
    expect(summary.incidents.map(({ kind }) => kind)).toEqual(kinds);
    expect(JSON.stringify(summary).match(/.{0,60}(?:\d\s(?:ns|µs|ms|s)\b|UTC|\d\d:\d\d:)/g)).toBeNull();
  });

  it('does not excuse later errors as part of the start', async () => {
    const refused =
      'failed to heartbeat to: peer=10.0.0.2:8201 error="dial tcp: connect: connection refused"';
    const start = [...setup, joined].map((text) => `[INFO]  storage.raft: ${text}`);
    const { lineCounts } = await diagnose([
      ...start,
      `[ERROR] storage.raft: ${refused}`,
      '[INFO]  core: idle',
    ]);
    expect(lineCounts).toMatchObject({ harmless: 0 });
  });
});

describe('a log of an unknown system', () => {
  it.each(['05-02', '09-01'])(
    'has its errors listed, and no claim about health, if it ends on %s',
    async (day) => {
      const summary = await diagnose([
        '2026-05-01 10:00:00,100 ERROR cart: no stock',
        `2026-${day} 10:00:00,100 FATAL till: out of memory`,
      ]);
      expect(summary).toMatchObject({
        incidents: [],
        otherWarnings: [{ level: 'fatal' }, { level: 'error' }],
      });
      expect(summary.headline).toContain('unknown system');
      expect(`${summary.headline} ${summary.outcome} ${summary.summary.join(' ')}`).not.toMatch(
        /no incident|ruled out|cluster/,
      );
    },
  );
});
