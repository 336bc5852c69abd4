import { describe, expect, it } from 'vitest';
import { runCampaign } from '../../../src-main/simulation/campaign/campaign.ts';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { RandomStreams } from '../../../src-main/simulation/engine/streams.ts';
import { createFaultAction, MS, plainSchedule, runWithTrace } from './plain-schedule.ts';
import { listMixedSchedules, listStorms } from './sample-schedules.ts';

describe('a schedule', () => {
  it('produces the same trace every time, event by event', () => {
    for (const schedule of [...listMixedSchedules(3), ...listStorms(3)]) {
      const [first, second] = [runWithTrace(schedule), runWithTrace(schedule)];
      expect(second.trace).toEqual(first.trace);
      expect(second.hash).toBe(first.hash);
    }
  });

  it('produces a different hash if its environment or seed differs', () => {
    const schedule = generateMixedSchedule(7);
    const { hash } = runSchedule(schedule);
    const { environment } = schedule;
    const slower = { ...schedule, environment: { ...environment, turnNs: environment.turnNs + 1 } };
    expect(runSchedule(slower).hash).not.toBe(hash);
    expect(runSchedule({ ...schedule, seed: 8 }).hash).not.toBe(hash);
  });

  it('has the same hash whether or not its trace is kept', () => {
    for (const schedule of [generateMixedSchedule(11), ...listStorms(1)])
      expect(runWithTrace(schedule).hash).toBe(runSchedule(schedule).hash);
  });

  it('runs identically up to the time of a removed action', () => {
    const early = createFaultAction(700 * MS, { type: 'pause', node: 'n2' }, 100 * MS);
    const late = createFaultAction(1_200 * MS, { type: 'kill', node: 'n1' }, 100 * MS);
    const both = runWithTrace(plainSchedule({ actions: [early, late] }));
    const one = runWithTrace(plainSchedule({ actions: [early] }));
    const before = (trace: typeof both.trace) => trace.filter(({ atNs }) => atNs < late.atNs);
    expect(before(one.trace)).toEqual(before(both.trace));
    expect(one.hash).not.toBe(both.hash);
  });
});

describe('random streams', () => {
  it('depend only on the seed, the purpose and the number', () => {
    const first = (seed: number, purpose: string, number = 0): number =>
      new RandomStreams(seed).of(purpose, number)();
    expect(first(1, 'link n1 n2')).toBe(first(1, 'link n1 n2'));
    const others = [first(2, 'link n1 n2'), first(1, 'link n2 n1'), first(1, 'link n1 n2', 1)];
    expect(new Set([first(1, 'link n1 n2'), ...others]).size).toBe(4);
  });
});

describe('a campaign', () => {
  it('has the same result with one worker and with two', async () => {
    const plan = { firstSeed: 7, schedules: 50, request: {}, violationsMax: 10 };
    const [one, two] = [
      await runCampaign({ ...plan, workers: 1 }),
      await runCampaign({ ...plan, workers: 2 }),
    ];
    expect(two.traceHash).toBe(one.traceHash);
    expect(two.messages).toBe(one.messages);
    expect(one).toMatchObject({ schedules: 50, violations: [] });
  });

  it('stops at the same violation with one worker and with two, and counts no later schedules', async () => {
    const plan = {
      firstSeed: 1,
      schedules: 500,
      request: { bug: 'ack-before-durable' as const },
      violationsMax: 3,
    };
    const [one, two] = [
      await runCampaign({ ...plan, workers: 1 }),
      await runCampaign({ ...plan, workers: 2 }),
    ];
    expect(one.violations).toHaveLength(3);
    expect(two).toEqual({ ...one, wallSeconds: two.wallSeconds });
    expect(one.schedules).toBe((one.violations.at(-1)?.seed ?? 0) - plan.firstSeed + 1);
  });
});
