/** Tests what a simulated fork repeats of its original, and what Compare says about the two. */
import { afterAll, describe, expect, it } from 'vitest';
import { buildMetricsTable } from '../../../src-main/explain/comparison/metrics-table.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import {
  forkSimulatedScenario,
  readReplaySource,
} from '../../../src-main/scenarios/forking/fork-by-replay.ts';
import type { ScenarioForkSettings } from '../../../src-main/scenarios/forking/fork-with-later-actions.ts';
import { readForkPoint } from '../../../src-main/scenarios/forking/read-fork-traces.ts';
import { getOptionsAt } from '../../../src-main/trace/model/actions/options-at.ts';
import { compareTraces } from '../../support/compare-traces.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';

const folder = new ExchangeFolder();
const reaper = new ChildProcessReaper();
afterAll(() => {
  reaper.close();
  folder.remove();
});

const RUN = { cluster: { nodes: 5, profile: 'raft-paper' }, workload: { clients: 2, perSecond: 20 } };
const LONGER = { options: { electionTimeoutMs: { min: 1_000, max: 2_000 } } };

async function fork(traceFile: string, atNs: number, settings: ScenarioForkSettings) {
  const point = await readForkPoint(traceFile, atNs, reaper);
  const replay = readReplaySource(point.info);
  if (replay?.kind !== 'scenario') throw new Error('The run is not a simulated scenario');
  return forkSimulatedScenario(point, replay, settings, () => folder.file('qlab'), reaper);
}

describe('a fork between two crashes of the leader', async () => {
  const original = await simulate(folder, {
    ...RUN,
    steps: [
      { at: '1s', kill: 'leader' },
      { at: '2s', restart: 'killed' },
      { at: '4s', kill: 'leader' },
      { at: '5s', put: { key: 'lamp', value: 'on', awaited: false } },
      { at: '9s', end: 'run' },
    ],
  });

  it('is compared from its fork point, and Compare names the timeouts', async () => {
    const { file, notRepeated, timedBecause } = await fork(original, 3.5e9, LONGER);
    expect([notRepeated, timedBecause]).toEqual([[], undefined]);
    const { a, b, sentence, differences } = await compareTraces(original, file);
    expect(sentence).toMatch(/^The outage lasted \d+ ms in A and [\d.]+ s in B/);
    expect(differences).toEqual(['B changes electionTimeoutMs from 150–300 to 1000–2000.']);
    const rows = buildMetricsTable({ ...a, costs: null }, { ...b, costs: null }).flatMap((one) => one.rows);
    for (const name of ['faults', 'new elections'])
      expect(rows.find((row) => row.name === name)).toMatchObject({ a: 1, b: 1 });
    // The clients send 20 operations per second in the 5.5 to 6 s that remain.
    expect(rows.find(({ name }) => name === 'acknowledged')?.a).toBeLessThan(125);
    expect((await compareTraces(file, original)).differences).toEqual([
      'A changes electionTimeoutMs from 150–300 to 1000–2000.',
    ]);
  });

  it('says first what it left out', async () => {
    const { file, notRepeated } = await fork(original, 3.5e9, { repeats: false });
    const compared = await compareTraces(file, original);
    expect(compared.notRepeated).toEqual([
      expect.stringMatching(
        /^The fork did not repeat kill n\d \(the leader\) at 4\.\d+ s and the command to send .*lamp.* at 5\.\d+ s\.$/,
      ),
    ]);
    expect(notRepeated.map((text) => text.replace(/\s/g, ' '))).toEqual(compared.notRepeated);
    expect(compared.sentence).toMatch(/^B had an outage of \d+ ms, and A had no outage/);
  });

  it('records its options, and can be forked again before and after it changed them', async () => {
    const { file } = await fork(original, 3.5e9, LONGER);
    const { info, actions } = await readForkPoint(file, 0, reaper);
    expect(info.options).toMatchObject(LONGER.options);
    const usual = { electionTimeoutMs: { min: 150, max: 300 } };
    expect(getOptionsAt(info, actions.commands, 3e9)).toMatchObject(usual);
    const [before, after] = [await fork(file, 3e9, {}), await fork(file, 3.8e9, {})];
    expect(before.header.options).toMatchObject(usual);
    expect(after.header.options).toMatchObject(LONGER.options);
    expect(await compareTraces(file, after.file)).toMatchObject({ notRepeated: [], differences: [] });
  });
});

describe.each(['raft', 'paxos'])(
  'a %s fork whose steps wait for an election that no longer happens',
  (protocol) => {
    it('repeats the recorded actions, each on the node that now has the role', async () => {
      const original = await simulate(folder, {
        ...RUN,
        cluster: { ...RUN.cluster, protocol },
        steps: [
          { at: '1s', pause: 'leader', for: '600ms' },
          { wait: 'leader elected', within: '5s' },
          { at: '3s', isolate: 'follower', for: '300ms' },
          { at: '4s', kill: 'leader' },
          { at: '7s', restart: 'killed' },
          { at: '8s', kill: 'n5' },
          { at: '9s', end: 'run' },
        ],
      });
      const { file, notRepeated, timedBecause } = await fork(original, 0.9e9, LONGER);
      expect(notRepeated).toEqual([]);
      expect(timedBecause).toMatch(/^Step 2 .* The fork therefore repeats the recorded actions/);
      const { a, b } = await compareTraces(original, file);
      const [paused, , killedInA] = a.faults.map(({ targets }) => targets);
      expect(killedInA).not.toEqual(paused);
      // The paused leader kept its role in the fork.
      expect(b.faults).toMatchObject([
        { type: 'pause', targets: paused },
        { type: 'partition' },
        { type: 'kill', targets: paused, fromNs: a.faults[2]?.fromNs + 1, toNs: expect.any(Number) },
        { type: 'kill', targets: ['n5'] },
      ]);
      expect(b.faults[1]?.targets.filter((link) => link.includes(paused[0]))).toHaveLength(2);
      expect((await fork(file, 5e9, {})).notRepeated).toEqual([]);
    });
  },
);

it('names the faults that only one of two unrelated runs had', async () => {
  const run = (steps: object[]) => simulate(folder, { ...RUN, steps: [...steps, { at: '2s', end: 'run' }] });
  const crash = await run([{ at: '1s', kill: 'leader' }]);
  const again = await run([{ at: '1500ms', kill: 'leader' }]);
  const other = await run([{ at: '1s', pause: 'follower' }]);
  expect((await compareTraces(crash, again)).differences).toEqual([]);
  expect((await compareTraces(crash, other)).differences).toEqual([
    expect.stringMatching(/^Only A had kill n\d \(the leader\) at 1\.\d+ s\.$/),
    expect.stringMatching(/^Only B had pause n\d at 1\.\d+ s\.$/),
  ]);
});
