/**
 * Runs a campaign, which is a batch of randomized simulations, on worker threads. The result does not depend
 * on the number of workers.
 */
import { createHash } from 'node:crypto';
import { Worker } from 'node:worker_threads';
import type { ScheduleRequest } from '../schedule/generate.ts';
import { getWorkerEntryPath } from './thread-entries.ts';
import type { SeedBatchResult, SeedBatch, SeedResult, WorkerStartData } from './seed-messages.ts';

export interface CampaignPlan {
  readonly firstSeed: number;
  readonly schedules: number;
  readonly workers: number;
  readonly request: ScheduleRequest;
  /** The campaign stops once this many violations have been found. */
  readonly violationsMax: number;
}

export interface CampaignProgress {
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

/**
 * Runs a batch of randomized simulations.
 *
 * @param signal Stops the batch early. The result then covers only the seeds before the first unfinished one.
 */
export async function runCampaign(
  plan: CampaignPlan,
  listener: CampaignListener = {},
  signal?: AbortSignal,
): Promise<CampaignResult> {
  const startedMs = performance.now();
  const queue = new SeedQueue(plan);
  const tally = new Tally(plan, startedMs, listener);
  const ended = (): boolean => tally.isOver || signal?.aborted === true;
  const count = Math.max(1, Math.min(plan.workers, Math.ceil(plan.schedules / BATCH_SEEDS_MAX)));
  await Promise.all(
    Array.from({ length: count }, () =>
      runWorker(plan.request, () => (ended() ? undefined : queue.next()), tally),
    ),
  );
  return tally.result();
}

/**
 * Hands out seeds in order. Batches shrink towards the end, so that all workers finish at about the same
 * time.
 */
class SeedQueue {
  readonly #end: number;
  readonly #workers: number;
  #next: number;

  constructor({ firstSeed, schedules, workers }: CampaignPlan) {
    this.#next = firstSeed;
    this.#end = firstSeed + schedules;
    this.#workers = workers;
  }

  next(): SeedBatch | undefined {
    const left = this.#end - this.#next;
    if (left === 0) return undefined;
    const count = Math.max(1, Math.min(BATCH_SEEDS_MAX, Math.floor(left / (2 * this.#workers))));
    const order = { first: this.#next, count };
    this.#next += count;
    return order;
  }
}

function runWorker(request: ScheduleRequest, next: () => SeedBatch | undefined, tally: Tally): Promise<void> {
  const start: WorkerStartData = { request };
  const worker = new Worker(getWorkerEntryPath(), { workerData: start });
  return new Promise((resolve, reject) => {
    const proceed = (): void => {
      const order = next();
      if (order === undefined) worker.terminate().then(() => resolve(), reject);
      else worker.postMessage(order);
    };
    worker.on('error', reject);
    worker.on('message', ({ results }: SeedBatchResult) => {
      tally.add(results);
      proceed();
    });
    proceed();
  });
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
