/** Checks that a line which grep removed from real logs proves nothing, and that the remaining lines still count. */
import path from 'node:path';
import { expect, it } from 'vitest';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { readHistory } from '../../servers/causes/history.ts';
import { judge } from '../../servers/causes/judge.ts';
import { toLogs } from '../../servers/causes/log-lines.ts';
import { KEPT_RUNS, readRuns } from '../../servers/causes/stored-runs.ts';
import { listTroubles } from '../../servers/causes/true-causes.ts';
import { etcd, type Line } from './short-logs.ts';

async function diagnoseMatches(name: string, pattern: RegExp, member?: string) {
  const history = readHistory(readRuns(path.join(KEPT_RUNS, name))[0]!);
  const lines = history.lines.filter(
    (line) => (member ?? line.member) === line.member && pattern.test(line.text),
  );
  const diagnosis = (await diagnose(toLogs(lines)))!;
  const { falseClaims } = judge({ history, troubles: listTroubles(history), diagnosis, lines });
  return { falseClaims, claims: diagnosis.summary.incidents.flatMap(({ claims }) => claims) };
}

it.each([
  ['etcd-3.4-text-kill-leader', /candidate/, undefined],
  ['etcd-3.4-json-slow-disk-leader', /candidate|follower/, undefined],
  ['etcd-3.4-text-rolling-restart', /peer/, undefined],
  ['consul-1.7-text-full-disk', /vote/i, undefined],
  ['consul-1.7-text-full-disk', /term/, 'alpha'],
  ['nomad-1.11-text-out-of-memory', /vote/, undefined],
  ['vault-2.0-text-transfer', /candidate/, undefined],
  ['vault-2.0-text-healthy', /vote/, 'alpha'],
])('claims nothing false about the lines of %s that match %s', async (name, pattern, member) => {
  expect((await diagnoseMatches(name, pattern, member)).falseClaims).toEqual([]);
});

it('counts the candidacies that were repeated after an election timeout', async () => {
  const { claims } = await diagnoseMatches('etcd-3.4-json-disruptive-member', /candidate/);
  expect(claims.filter(({ type }) => type === 'failed-elections')).toMatchObject([
    { node: 'alpha', times: 9 },
  ]);
});

it('counts each candidacy if the other lines show that a victory would be logged too', async () => {
  const lines = [5, 6, 7].flatMap((term): Line[] => [
    [term * 8, `b2 is starting a new election at term ${term - 1}`],
    [term * 8, `b2 became candidate at term ${term}`],
  ]);
  const { incidents } = (await diagnose({ beta: etcd(...lines) }))!.summary;
  expect(incidents[0]?.claims).toContainEqual(
    expect.objectContaining({ type: 'failed-elections', times: 3 }),
  );
});
