/** A few seeds of `npm run campaign -- outages`. */
import { expect, it } from 'vitest';
import { FAULT_SCHEMAS } from '../../../src-main/scenarios/language/faults.ts';
import {
  EPISODE_KINDS,
  generateEpisode,
  listDecoys,
  listSevereFaults,
  toScenario,
} from '../../outages/generate-episode.ts';
import { findFalseOutage } from '../../outages/healthy-runs.ts';
import { judgeEpisode } from '../../outages/judge-episode.ts';
import { judgeScriptedWrites } from '../../outages/scripted-writes.ts';
import { diagnoseScenario } from '../../outages/simulate-scenario.ts';
import { Random } from '../../twins/random.ts';

it.each(EPISODE_KINDS)(
  'the diagnosis of an episode of the kind %s agrees with the experiment',
  async (kind) => {
    // A new type of fault changes what each seed draws, so judge episodes until one has an outage.
    for (let seed = 1; seed <= 10; seed++) {
      const { hasOutage, ...mistakes } = await judgeEpisode(await generateEpisode(seed, kind));
      expect(mistakes, `seed ${seed}`).toEqual({});
      if (hasOutage) return;
    }
    expect.unreachable('no episode had an outage');
  },
);

it.each([2, 4, 8])('healthy run %i has no outage', async (seed) => {
  expect(await findFalseOutage(seed)).toBeUndefined();
});

it.each([1, 2, 4, 5, 931_174, 931_215, 931_599])(
  'the outages of run %i with writes by hand are right, and have causes',
  async (seed) => {
    const { unknownCause, falseOutage, missedOutage } = await judgeScriptedWrites(seed);
    expect([unknownCause, falseOutage, missedOutage].filter(Boolean)).toEqual([]);
  },
);

it('the judge rejects a wrong cause, a missing outage and a false recovery', async () => {
  const faults = [
    { atMs: 3_000, step: { delay: { on: 'all', by: '1ms' } }, isDecoy: true },
    { atMs: 3_010, step: { partition: { links: 'all' } }, isDecoy: false },
  ];
  const episode = { ...(await generateEpisode(7)), faults };
  const right = await diagnoseScenario(toScenario(episode, faults), episode.seed);
  const causes = [{ certainty: 'logged', injected: [right.faults[0]!.id] }];
  const incidents = right.summary.incidents.map((incident) => ({ ...incident, causes }));
  const wrong = { ...right, outages: [], summary: { ...right.summary, incidents, recovered: 'yes' } };
  const mistake = expect.any(String);
  expect(await judgeEpisode(episode, wrong)).toMatchObject({
    causes: mistake,
    certainty: mistake,
    recovery: mistake,
    length: mistake,
  });
});

it('generate-episode.ts draws from every fault of the simulation', () => {
  const drawn = [listSevereFaults, listDecoys]
    .flatMap((list) => list('n1', new Random(1)))
    .flatMap(Object.keys);
  const others = Object.keys(FAULT_SCHEMAS).filter((name) => !drawn.includes(name));
  // `isolate` is a short form of `partition`.
  expect(others.sort()).toEqual(['bitRot', 'failingSync', 'fault', 'fullDisk', 'isolate', 'staleDisk']);
});
