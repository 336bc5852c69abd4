import { runSchedule } from '../run.ts';
import { generateSchedule, type ScheduleRequest } from '../schedule/generate.ts';
import type { SeedResult } from './seed-messages.ts';

export function runSimulationWithSeed(seed: number, request: ScheduleRequest): SeedResult {
  const { hash, messages, finding, endedNs } = runSchedule(generateSchedule(seed, request));
  return { seed, hash, messages, finding, endedNs };
}
