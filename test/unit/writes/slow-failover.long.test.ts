/** Tests what the window says about a run with a delay of 600 ms on all links, during which the leader is killed. */
import { expect, it } from 'vitest';
import { RAFT_VOCABULARY } from '../../../src-main/api/index.ts';
import { describeSlowestPart } from '../../../src-main/explain/elections/slowest-part.ts';
import { describeOngoingSlowdown } from '../../../src-main/explain/slowdowns/describe-slowdowns.ts';
import { findSlowdownAt } from '../../../src-main/explain/slowdowns/find-slowdown-at.ts';
import { loadIncidents } from '../../../src-main/explain/summary/load-incidents.ts';
import { layOutWaterfall } from '../../../src-main/explain/writes/waterfall.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';

const SLOW_FAILOVER = {
  cluster: { nodes: 5, profile: 'workshop' },
  workload: { clients: 2, perSecond: 10 },
  steps: [
    { after: '2s', kill: 'leader' },
    { wait: 'leader elected' },
    { after: '1s', heal: 'all' },
    { after: '3s', delay: { on: 'all', by: '600ms' } },
    { after: '3s', kill: 'leader' },
    { wait: 'leader elected' },
    { after: '3s', heal: 'all' },
    { after: '3s', end: 'run' },
  ],
};

it('calls a node down although it replies after its restart', async () => {
  const rows = await queryScenario(SLOW_FAILOVER, 2, async (ask) => {
    const { operation } = await ask('operationAtQuantile', { fromNs: 17.5e9, toNs: 18.5e9, quantile: 0 });
    return layOutWaterfall(await ask('operationStory', { id: operation.id }))?.rows ?? [];
  });
  expect(rows.filter(({ isOnPath }) => !isOnPath)).toMatchObject([
    { label: expect.stringMatching(/^Also in the quorum: n\d/), isNeeded: true },
    { label: expect.stringMatching(/^Also in the quorum: n\d/), isNeeded: true },
    { text: expect.stringMatching(/ms, not needed$/), isNeeded: false },
    { label: 'Meanwhile: n3', text: 'down', isNeeded: false },
  ]);
});

it('names the delay in the heading of the failover, and in the events of the fault', async () => {
  await queryScenario(SLOW_FAILOVER, 2, async (ask) => {
    const { coverage } = await ask('info', {});
    const rounds = await ask('electionRounds', { election: 3 });
    expect(describeSlowestPart(rounds, { words: RAFT_VOCABULARY, coverage })).toBe(
      'With a delay of 600 ms on all links, the votes and the first commit took 2.40 s',
    );
    const { events } = await ask('events', { fromNs: 18.7e9, toNs: 18.8e9, limit: 500 });
    expect(events.map(({ text }) => text)).toContain('Fault f2 ends: delay of 600 ms on 10 links');
  });
});

it('says that writes are slow only while they are', async () => {
  const { slowdowns, run } = await queryScenario(SLOW_FAILOVER, 2, (ask) => loadIncidents(ask));
  const describeAt = (atNs: number, recentNs?: number, measured = slowdowns): string | undefined => {
    const faults = run.faults.filter(({ fromNs, toNs }) => fromNs <= atNs && atNs < (toNs ?? Infinity));
    const slowdown = findSlowdownAt(measured, run.periods, { atNs, faults }, recentNs);
    return slowdown && describeOngoingSlowdown(slowdown, faults);
  };
  const slow = 'Messages on all links were delayed by 600 ms. Writes are 1,100 times slower.';
  expect([8e9, 11e9, 20e9].map((atNs) => describeAt(atNs))).toEqual([undefined, slow, undefined]);
  // The slowdown continues after the failover, which is an outage.
  expect([14e9, 18e9].map((atNs) => describeAt(atNs))).toEqual([undefined, slow]);
  // In a live run, the last measurement is a little behind the cursor.
  const soFar = slowdowns.map((one) => ({ ...one, toNs: 11e9 }));
  expect([10e9, 11.5e9].map((recentNs) => describeAt(12e9, recentNs, soFar))).toEqual([slow, undefined]);
});
