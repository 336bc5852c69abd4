import {
  generateMixedSchedule,
  generateSchedule,
  type ScheduleRequest,
} from '../../../src-main/simulation/schedule/generate.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';

/** Returns the mixed schedules of the seeds from 1 to `count`. */
export function listMixedSchedules(count: number, request: ScheduleRequest = {}): Schedule[] {
  return Array.from({ length: count }, (_, at) => generateMixedSchedule(at + 1, request));
}

/** Returns the first storms of the default search that have an action that waits for an event. */
export function listStorms(count: number, request: ScheduleRequest = {}): Schedule[] {
  const storms: Schedule[] = [];
  for (let seed = 1; storms.length < count; seed++) {
    if (seed > 100 * count) throw new Error('the default search has too few actions that wait for an event');
    const schedule = generateSchedule(seed, request);
    if (schedule.actions.some((action) => 'when' in action && action.when !== undefined))
      storms.push(schedule);
  }
  return storms;
}
