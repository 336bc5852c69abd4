import { expect, it } from 'vitest';
import { VirtualTimeline } from '../../../src-main/simulation/engine/timeline.ts';
import { VirtualClock } from '../../../src-main/simulation/engine/virtual-clock.ts';
import { MS } from './plain-schedule.ts';

it('an alarm whose time was rounded slightly too early fires right afterwards', () => {
  const timeline = new VirtualTimeline();
  let turns = 0;
  const machine = { now: () => timeline.nowNs / MS - 1e-7, whenShows: (at: number) => at * MS };
  const clock = new VirtualClock(timeline, machine, 0, () => turns++);
  clock.alarm(5);
  for (let steps = 0; steps < 10; steps++) timeline.next(6 * MS);
  expect(turns).toBe(1);
});
