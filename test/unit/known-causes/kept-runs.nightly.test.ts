/** Diagnoses the logs of real clusters whose faults are known. `npm run campaign -- causes` records such runs. */
import { describe, expect, it } from 'vitest';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { judgeRun, listFalseClaims, listRates } from '../../servers/causes/score.ts';
import { KEPT_RUNS, readRuns } from '../../servers/causes/stored-runs.ts';
import { sized } from '../../support/full-size.ts';
import { etcd } from '../server-logs/short-logs.ts';

const SEED = 1;

describe('the diagnosis of real logs', () => {
  it.each(readRuns(KEPT_RUNS).map((run, at) => [run.name, run, at] as const))(
    'claims nothing false about %s, and finds its cause in the whole logs',
    async (_, run, turn) => {
      // The first view is the whole. The runs take turns with the others, except the cut logs.
      const judged = await judgeRun(
        run,
        SEED,
        ({ cutMs }, at) => at === 0 || cutMs !== undefined || (at + turn) % sized(6, 1) === 0,
      );
      expect(listFalseClaims(judged)).toEqual([]);
      expect(
        listRates(judged.filter(({ causes }, index) => index === 0 || causes)).flatMap(
          ({ misses }) => misses,
        ),
      ).toEqual([]);
    },
  );
});

it('finds no incident in an excerpt in which a member loses the first election of its cluster', async () => {
  const beta = etcd(
    [0, 'b2 became follower at term 1'],
    [1, 'b2 became candidate at term 2'],
    [1.1, 'b2 became follower at term 2'],
    [1.1, 'raft.node: b2 elected leader a1 at term 2'],
  );
  expect((await diagnose({ beta }))?.summary.incidents).toEqual([]);
});
