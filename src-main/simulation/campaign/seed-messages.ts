import type { Nanoseconds } from '../../trace/model/events.ts';
import type { SimulationViolation } from '../engine/finding.ts';
import type { ScheduleRequest } from '../schedule/generate.ts';

/** The result of simulating the schedule generated from one seed. */
export interface SeedResult {
  readonly seed: number;
  readonly hash: string;
  readonly messages: number;
  readonly finding: SimulationViolation | undefined;
  readonly endedNs: Nanoseconds;
}

/** The startup data of a worker. */
export interface WorkerStartData {
  readonly request: ScheduleRequest;
}

/** Asks a worker to run the seeds `first` to `first + count - 1`. */
export interface SeedBatch {
  readonly first: number;
  readonly count: number;
}

/** A worker's results for one batch, in seed order. */
export interface SeedBatchResult {
  readonly results: readonly SeedResult[];
}
