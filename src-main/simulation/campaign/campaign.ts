/**
 * Runs a campaign, which is a batch of randomized simulations, on worker threads. The result does not depend
 * on the number of workers.
 */
import { createHash } from 'node:crypto';
import { runWorkerPool } from '../../runtime/worker-pool.ts';
import type { ScheduleRequest } from '../schedule/generate.ts';
import type { SeedBatchResult, SeedBatch, SeedResult, WorkerStartData } from './seed-messages.ts';

interface CampaignPlan {
  readonly firstSeed: number;
  readonly schedules: number;
  readonly workers: number;
  readonly request: ScheduleRequest;
  /** The campaign stops once this many violations have been found. */
  readonly violationsMax: number;
}

interface CampaignProgress {
  readonly done: number;
  readonly violations: number;
  readonly schedulesPerSecond: number;
  readonly secondsLeft: number;
}

export interface CampaignListener {
  /** Called periodically and at the end. */
  progress?(at: CampaignProgress): void;
  /** Called for each violation, in seed order. */
  violation?(result: SeedResult): void;
}

export interface CampaignResult {
  /**
   * The number of schedules included in the result. It is lower than planned only if the campaign stopped
   * early.
   */
  readonly schedules: number;
  readonly messages: number;
  readonly violations: readonly SeedResult[];
  /** A combined hash of the event hashes of all simulated runs, in seed order. */
  readonly traceHash: string;
  readonly wallSeconds: number;
}

const BATCH_SEEDS_MAX = 20;

/** Runs a batch of randomized simulations. */
export async function runCampaign(
  plan: CampaignPlan,
  listener: CampaignListener = {},
): Promise<CampaignResult> {
  const tally = new Tally(plan, performance.now(), listener);
  await runWorkerPool<SeedBatch, SeedBatchResult>({
    name: 'simulation',
    entry: { folder: import.meta.dirname, bundled: 'simulation' },
    workerData: { request: plan.request } satisfies WorkerStartData,
    threads: Math.min(plan.workers, Math.ceil(plan.schedules / BATCH_SEEDS_MAX)),
    tasks: batchSeeds(plan, () => tally.isOver),
    onResult: ({ results }) => tally.add(results),
  });
  return tally.result();
}

/**
 * Hands out seeds in order. Batches shrink towards the end, so that all workers finish at about the same
 * time.
 */
function* batchSeeds(
  { firstSeed, schedules, workers }: CampaignPlan,
  isOver: () => boolean,
): Generator<SeedBatch> {
  for (let left = schedules; left > 0 && !isOver();) {
    const count = Math.max(1, Math.min(BATCH_SEEDS_MAX, Math.floor(left / (2 * workers))));
    yield { first: firstSeed + (schedules - left), count };
    left -= count;
  }
}

const PROGRESS_MS = 1_000;

/** Collects results that arrive in any order and reports them in seed order. */
class Tally {
  readonly #plan: CampaignPlan;
  readonly #startedMs: number;
  readonly #listener: CampaignListener;
  readonly #results: (SeedResult | undefined)[] = [];
  #done = 0;
  #reportedMs: number;
  /**
   * The number of consecutive seeds, starting from the first, whose results have arrived. `#violations` lists
   * the violations found with those seeds.
   */
  #contiguous = 0;
  readonly #violations: SeedResult[] = [];

  constructor(plan: CampaignPlan, startedMs: number, listener: CampaignListener) {
    this.#plan = plan;
    this.#startedMs = startedMs;
    this.#reportedMs = startedMs;
    this.#listener = listener;
  }

  get isOver(): boolean {
    return this.#violations.length >= this.#plan.violationsMax;
  }

  add(results: readonly SeedResult[]): void {
    for (const result of results) this.#results[result.seed - this.#plan.firstSeed] = result;
    this.#done += results.length;
    while (!this.isOver) {
      const result = this.#results[this.#contiguous];
      if (result === undefined) break;
      this.#contiguous++;
      if (result.finding === undefined) continue;
      this.#violations.push(result);
      this.#listener.violation?.(result);
    }
    this.#reportProgress();
  }

  result(): CampaignResult {
    const hash = createHash('sha256');
    let messages = 0;
    for (const result of this.#results.slice(0, this.#contiguous)) {
      if (result === undefined) continue;
      hash.update(result.hash);
      messages += result.messages;
    }
    return {
      schedules: this.#contiguous,
      messages,
      violations: this.#violations,
      traceHash: hash.digest('hex'),
      wallSeconds: (performance.now() - this.#startedMs) / 1_000,
    };
  }

  #reportProgress(): void {
    const nowMs = performance.now();
    const isLast = this.#done === this.#plan.schedules;
    if (nowMs - this.#reportedMs < PROGRESS_MS && !isLast) return;
    this.#reportedMs = nowMs;
    const schedulesPerSecond = this.#done / ((nowMs - this.#startedMs) / 1_000);
    this.#listener.progress?.({
      done: this.#done,
      violations: this.#violations.length,
      schedulesPerSecond,
      secondsLeft: (this.#plan.schedules - this.#done) / schedulesPerSecond,
    });
  }
}
