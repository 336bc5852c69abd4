/**
 * Checks whether a history is linearizable (Herlihy and Wing 1990). Objects are checked separately in worker
 * threads, within time and memory limits.
 */
import { availableParallelism } from 'node:os';
import { runWorkerPool } from '../../runtime/worker-pool.ts';
import type { ConsistencyModel } from '../model/linearizability/model.ts';
import type { Operation } from '../model/linearizability/operation.ts';
import { findLinearization, type SearchResult, type SearchVerdict } from '../model/linearizability/search.ts';
import type { SearchTask } from './search-messages.ts';

export interface SearchLimits {
  /** The total time limit. Objects that are still undecided when it expires are reported as unknown. */
  readonly msMax: number;
  /** The memory limit for each thread's cache of visited search states. */
  readonly cacheBytesMax: number;
  readonly threads: number;
}

/** The limits of a check that runs beside other work, in the window or for a report. */
export const BOUNDED_SEARCH_LIMITS: SearchLimits = {
  msMax: 60_000,
  cacheBytesMax: 256 * 1024 * 1024,
  threads: 2,
};

export const DEFAULT_SEARCH_LIMITS: SearchLimits = {
  msMax: 60_000,
  cacheBytesMax: 768 * 1024 * 1024,
  threads: Math.max(1, Math.min(8, availableParallelism())),
};

/**
 * How long to search on the calling thread first. Most histories take less time to check than a worker takes
 * to start.
 */
const INLINE_SEARCH_MS = 100;

export interface CheckedObject {
  /** Undefined if the history has only one object. */
  readonly key: string | undefined;
  readonly operations: readonly Operation[];
  readonly result: SearchResult;
}

export interface LinearizabilityResult {
  readonly verdict: SearchVerdict;
  readonly keys: number;
  readonly operations: number;
  readonly ms: number;
  /** The object that decides the verdict: the first non-linearizable one, or else the first unknown one. */
  readonly telling: CheckedObject | undefined;
  /** The reason why the verdict is unknown. */
  readonly reason: string | undefined;
}

/**
 * Checks the operations for linearizability. Returns as soon as one object is found to be non-linearizable.
 *
 * @param onProgress Receives the number of objects checked so far and the total.
 */
export async function checkLinearizability(
  model: ConsistencyModel,
  operations: readonly Operation[],
  limits: SearchLimits = DEFAULT_SEARCH_LIMITS,
  onProgress: (judged: number, of: number) => void = () => undefined,
): Promise<LinearizabilityResult> {
  const startedMs = Date.now();
  const objects = [...groupByKey(operations)].sort((a, b) => a.operations.length - b.operations.length);
  const untilMs = startedMs + limits.msMax;
  const atOnce = searchInline(model, objects, limits, Math.min(untilMs, startedMs + INLINE_SEARCH_MS));
  const isDecided = atOnce.some(({ result }) => result.verdict === 'not-linearizable');
  const left = isDecided ? [] : objects.slice(atOnce.length);
  const judged = [
    ...atOnce,
    ...(left.length === 0
      ? []
      : await searchInWorkers(model, left, limits, untilMs, (count) =>
          onProgress(atOnce.length + count, objects.length),
        )),
  ];
  const bad = judged.find(({ result }) => result.verdict === 'not-linearizable');
  const unknown = judged.find(({ result }) => result.verdict === 'unknown');
  const telling = bad ?? unknown;
  return {
    verdict: telling?.result.verdict ?? 'linearizable',
    keys: objects.length,
    operations: operations.length,
    ms: Date.now() - startedMs,
    telling,
    reason: bad === undefined && unknown !== undefined ? reasonOf(unknown, limits) : undefined,
  };
}

/** Checks objects on the calling thread, smallest first, until the deadline. */
function searchInline(
  model: ConsistencyModel,
  objects: readonly Omit<CheckedObject, 'result'>[],
  { cacheBytesMax }: SearchLimits,
  untilMs: number,
): CheckedObject[] {
  const judged: CheckedObject[] = [];
  const isOver = (): boolean => Date.now() > untilMs;
  for (const object of objects) {
    if (isOver()) break;
    const result = findLinearization(model, object.operations, { isOver, cacheBytesMax });
    if (result.verdict === 'unknown') break;
    judged.push({ ...object, result });
    if (result.verdict === 'not-linearizable') break;
  }
  return judged;
}

/**
 * Groups operations by key. Linearizability is a local property, so each key can be checked independently
 * (Herlihy and Wing §3.3).
 */
function groupByKey(operations: readonly Operation[]): Omit<CheckedObject, 'result'>[] {
  const objects = new Map<string | undefined, Operation[]>();
  for (const operation of operations) {
    const of = objects.get(operation.key);
    if (of === undefined) objects.set(operation.key, [operation]);
    else of.push(operation);
  }
  return [...objects].map(([key, of]) => ({ key, operations: of }));
}

/** Checks objects on worker threads, largest first, until one is found to be non-linearizable. */
async function searchInWorkers(
  model: ConsistencyModel,
  objects: readonly Omit<CheckedObject, 'result'>[],
  { cacheBytesMax, threads }: SearchLimits,
  untilMs: number,
  onProgress: (judged: number) => void,
): Promise<CheckedObject[]> {
  const judged: CheckedObject[] = [];
  const decided = new AbortController();
  const initial = model.initialValue === undefined ? {} : { initial: model.initialValue };
  await runWorkerPool<SearchTask, SearchResult>({
    name: 'search',
    entry: { folder: import.meta.dirname, bundled: 'judge-worker' },
    threads,
    tasks: objects
      .map((object) => ({ ...object, model: model.name, ...initial, untilMs, cacheBytesMax }))
      .reverse(),
    onResult: (result, { key, operations }) => {
      judged.push({ key, operations, result });
      onProgress(judged.length);
      if (result.verdict === 'not-linearizable') decided.abort();
    },
    signal: decided.signal,
  });
  return judged;
}

function reasonOf({ key, result }: CheckedObject, { msMax, cacheBytesMax }: SearchLimits): string {
  const of = key === undefined ? 'the history' : `key ${key}`;
  return result.reason === 'memory'
    ? `checking ${of} needs more than the memory limit of ${Math.round(cacheBytesMax / 2 ** 20)} MiB`
    : `checking ${of} did not finish within ${msMax / 1000} s`;
}
