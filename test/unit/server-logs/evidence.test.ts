/** Which conclusions the checks may draw from server logs: a logged fact is evidence, and a guess is not. */
import { afterAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { importTrace } from '../../../src-main/exchange/import.ts';
import { markAssumedTerms } from '../../../src-main/trace/migrate/assumed-terms.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from '../exchange/exchange-helpers.ts';
import { candidate, etcd, follower, leader, preVoteWon, start, vault, type Line } from './short-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

async function imported(...logs: string[]): Promise<string> {
  const [file = '', ...more] = logs.map((text) => folder.write('log', text));
  const out = folder.file('qlab');
  await importTrace(
    {
      file,
      more: more.map((other) => ({ file: other })),
      format: 'auto',
      out,
      part: `${out}.part`,
      force: false,
      freshId: FRESH_ID,
      labVersion: '0.0.0',
      now: '2026-05-02T00:00:00.000Z',
    },
    () => undefined,
  );
  return out;
}

async function checked(...logs: string[]): Promise<{ terms: number[]; verdicts: Record<string, string> }> {
  const out = await imported(...logs);
  const { rules } = await checkTrace(out);
  return {
    terms: withTrace(out, (trace) => trace.query('elections', {}).elections.map(({ term }) => term)),
    verdicts: Object.fromEntries(rules.map(({ id, verdict }) => [id, verdict])),
  };
}

describe('election safety', () => {
  it('is unknown if no line gives the terms of two leaders', async () => {
    const { verdicts } = await checked(
      vault([0, candidate(1)], [1, leader(1)], [20, follower(1)]),
      vault([22, candidate(2)], [23, leader(2)]),
    );
    expect(verdicts['election-safety']).toBe('unknown');
  });

  // The second server only asked for pre-votes for term 8, which its log does not show.
  const assuming = [
    vault([0, candidate(1, 7)], [1, leader(1)], [30, follower(1)]),
    vault([10, candidate(2, 8)], [10.5, follower(2, 1)]),
    vault([31, candidate(3, 8)], [32, leader(3)]),
  ];

  it('is not violated by the assumed term of a follower', async () => {
    expect((await checked(...assuming)).verdicts['election-safety']).toBe('unknown');
  });

  it('is not violated either in a trace that was imported before such terms were marked', async () => {
    const file = await imported(...assuming);
    const verdict = async (): Promise<string | undefined> =>
      (await checkTrace(file)).rules.find(({ id }) => id === 'election-safety')?.verdict;
    const database = openDatabase(file);
    database.exec("UPDATE event SET body = json_remove(body, '$.termAssumed')");
    const before = await verdict();
    markAssumedTerms(database);
    database.close();
    expect([before, await verdict()]).toEqual(['violated', 'unknown']);
  });

  it('is not violated either in an export of such a trace', async () => {
    const older = folder
      .exported(await imported(...assuming), 'ndjson')
      .replace('"version":2', '"version":1')
      .replace(/,"coverage":\{[^}]*\}/, '')
      .replaceAll(',"termAssumed":true', '');
    expect(older).not.toMatch(/termAssumed|"coverage"/);
    const { rules } = await checkTrace((await folder.imported(folder.write('ndjson', older))).out);
    expect(rules.find(({ id }) => id === 'election-safety')?.verdict).toBe('unknown');
  });

  it('holds if a pre-vote got no answer', async () => {
    const { terms, verdicts } = await checked(
      vault([0, candidate(1, 7)], [0.5, preVoteWon(7)], [1, leader(1)], [30, follower(1)]),
      vault([10, candidate(2, 8)], [10.5, follower(2, 1)]),
      vault([31, candidate(3, 8)], [31.5, preVoteWon(8)], [32, leader(3)]),
    );
    expect([terms, verdicts['election-safety']]).toEqual([[7, 8], 'holds']);
  });

  it('holds if a leadership transfer skips the pre-vote', async () => {
    const { terms, verdicts } = await checked(
      vault(
        [0, candidate(1, 7)],
        [0.5, preVoteWon(7)],
        [1, leader(1)],
        [10, follower(1)],
        [20, candidate(1, 9)],
        [20.5, leader(1)],
      ),
      vault([10, candidate(2, 8)], [10.5, leader(2)], [20, follower(2)]),
    );
    expect([terms, verdicts['election-safety']]).toEqual([[7, 8, 9], 'holds']);
  });

  it('is violated if two servers log that they won one term', async () => {
    const { verdicts } = await checked(
      vault([0, candidate(1, 7)], [1, leader(1)]),
      vault([2, candidate(2, 7)], [3, leader(2)]),
    );
    expect(verdicts['election-safety']).toBe('violated');
  });
});

describe('a server that restarts in a lower term than it voted in', () => {
  const voter = etcd(
    [0, start('a1', 5, 9)],
    [2.1, 'a1 became follower at term 6'],
    [2.1, 'a1 [logterm: 5, index: 9, vote: 0] cast MsgVote for b2 [logterm: 5, index: 9] at term 6'],
    [60, start('a1', 5, 9)],
  );
  const asks: Line[] = [
    [2, 'b2 became candidate at term 6'],
    [2, 'b2 [logterm: 5, index: 9] sent MsgVote request to a1 at term 6'],
  ];

  it('violates monotonic if its vote was counted', async () => {
    const { verdicts } = await checked(
      voter,
      etcd(...asks, [2.2, 'b2 received MsgVoteResp from a1 at term 6']),
    );
    expect(verdicts['monotonic']).toBe('violated');
  });

  it('does not if it may have crashed before it persisted and sent the vote', async () => {
    expect((await checked(voter, etcd(...asks))).verdicts['monotonic']).toBe('holds');
  });
});

describe('the import refuses', () => {
  it('the logs of a cluster that was created again under the same ids', async () => {
    const log = (id: string): string =>
      etcd(
        [0, start(id, 0, 0)],
        [1, `raft.node: ${id} elected leader a1 at term 2`],
        [60, start(id, 0, 0)],
        [61, `raft.node: ${id} elected leader b2 at term 2`],
      );
    await expect(checked(log('a1'), log('b2'))).rejects.toThrow('The logs cover two clusters');
  });
});
