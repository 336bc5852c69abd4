import { describe, expect, it } from 'vitest';
import type { PlanRange, PlanRow } from '../../../src-main/api/index.ts';
import { layOutPlanChart } from '../../../src-renderer/features/experiments/plan/plan-chart.ts';
import {
  addZone,
  buildPlanRequest,
  createPlanDraft,
  removeZone,
  type PlanDraft,
} from '../../../src-renderer/features/experiments/plan/plan-draft.ts';

describe('the form of a plan', () => {
  const build = (fields: Partial<PlanDraft>) => buildPlanRequest({ ...createPlanDraft(), ...fields });

  it('sends a round-trip time of 0, and nothing that is empty or hidden', () => {
    const hidden = { heartbeatMs: 100, pastedScrape: 'text', fsyncsPerSecond: 5 };
    const roundTripMs = { '0-1': 0, '0-2': '', '0-0': 3 } as const;
    expect(
      build({ ...hidden, system: 'vault', multiplier: 2, fsyncMs: 4, clientsIn: 0, roundTripMs }),
    ).toEqual({
      request: {
        system: 'vault',
        zones: ['a', 'b', 'c'].map((name) => ({ name, members: 1 })),
        roundTrips: [{ between: ['a', 'b'], ms: 0 }],
        clientsIn: 'a',
        fsync: { ms: 4 },
        timers: [{ multiplier: 2 }],
      },
    });
  });

  it('does not give a new zone the times or the clients of a removed one', () => {
    const draft = { ...createPlanDraft(), clientsIn: 2, roundTripMs: { '0-1': 2, '0-2': 40 } };
    removeZone(draft, 2);
    addZone(draft);
    expect(draft).toMatchObject({ clientsIn: null });
    expect(buildPlanRequest(draft)).toMatchObject({ request: { roundTrips: [{ ms: 2 }] } });
  });

  it.each<[Partial<PlanDraft>, string, string]>([
    [{ zones: [{ key: 0, name: 'a', members: '' }] }, 'zones', 'The number of nodes'],
    [{ roundTripMs: { '0-1': -1 } }, 'roundTrips', 'A round-trip time'],
    [{ electionMs: 5000 }, 'timers', 'Enter both'],
    [{ disk: 'scrape' }, 'fsync', 'Paste a scrape'],
    [
      { disk: 'scrape', pastedScrape: 'etcd_disk_wal_fsync_duration_seconds_count 1\n'.repeat(10_000) },
      'fsync',
      'too many scrapes',
    ],
  ])('names the field that has a problem (%#)', (fields, field, text) => {
    expect(build(fields)).toEqual({ problem: { field, text: expect.stringContaining(text) } });
  });
});

describe('the chart of a plan', () => {
  const row = (needlessElectionsPerMonth: PlanRange | null, more: Partial<PlanRow> = {}): PlanRow =>
    ({
      members: 3,
      timers: { heartbeatMs: 100, electionMs: 1000 },
      zones: [{ name: 'a', members: 3 }],
      problems: [],
      failoverMs: { p50: 1300, p99: 1900 },
      needlessElectionsPerMonth,
      writeStallSecondsPerMonth: null,
      ...more,
    }) as PlanRow;

  it('has a tick of its own for zero, and ends an open range above the last tick', () => {
    const rows = [row({ min: 0, max: 0 }), row({ min: 0, max: 0.1 }), row({ min: 10, max: null })];
    const { ticks, marks } = layOutPlanChart({ system: 'etcd', rows });
    expect(ticks).toEqual(['0', '0.1', '1', '10']);
    expect(marks).toMatchObject([
      { from: 0, to: 0, isOpenEnded: false },
      { from: 0, to: 1, isOpenEnded: false },
      { from: 3, to: 3.4, isOpenEnded: true },
    ]);
  });

  it('leaves out the rows that are unknown or unusable', () => {
    const range = { min: 1, max: 2 };
    const omitted = [
      row(null),
      row({ min: 0, max: null }),
      row(range, { failoverMs: { p50: null, p99: null } }),
      row(range, { problems: ['Too short.'] }),
    ];
    expect(layOutPlanChart({ system: 'etcd', rows: [row(range), ...omitted] }).omitted).toEqual(omitted);
  });

  it('shows only the failover times if no cost is known', () => {
    expect(layOutPlanChart({ system: 'etcd', rows: [row(null)] })).toMatchObject({
      showsCost: false,
      ticks: ['100/1000 ms (a=3)'],
    });
  });

  it('shows the stalled writes of hashicorp/raft', () => {
    const rows = [row(null, { writeStallSecondsPerMonth: { min: 10, max: 100 } })];
    expect(layOutPlanChart({ system: 'consul', rows })).toMatchObject({
      ticks: ['0', '10', '100'],
      marks: [{ from: 1, to: 2 }],
    });
  });
});
