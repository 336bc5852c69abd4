/**
 * Checks whether a history is linearizable (Herlihy and Wing 1990). Objects are checked separately in worker
 * threads, within time and memory limits.
 */
import { availableParallelism } from 'node:os';
import { runWorkerPool } from '../../runtime/worker-pool.ts';
import type { ConsistencyModel } from '../model/linearizability/model.ts';
import type { Operation } from '../model/linearizability/operation.ts';
import type { SearchVerdict } from '../model/linearizability/search.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';
import { searchKey, type KeySearchLimits, type KeySearchResult } from './search-key.ts';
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
 * How long to search on the calling thread first. Most histories take less time to check than the workers
 * take to start and to compile the search again.
 */
const INLINE_SEARCH_MS = 300;

/**
 * The effort (see {@link KeySearchResult}) that the keys share once one of them is found to be
 * non-linearizable, and the minimum share of a key. The total is a few seconds of work.
 */
const EFFORT_AFTER_VIOLATION = 2_000;
const EFFORT_PER_KEY_MIN = 20;
const UNLIMITED_EFFORT = 2 ** 31 - 1;

interface KeyHistory {
  /** Undefined if the history has only one object. */
  readonly key: string | undefined;
  readonly operations: readonly Operation[];
}

type CheckedObject = KeyHistory & KeySearchResult;

export interface LinearizabilityResult {
  readonly verdict: SearchVerdict;
  readonly keys: number;
  readonly operations: number;
  readonly ms: number;
  /** The objects that were found to be non-linearizable within the limits, earliest failure first. */
  readonly violated: readonly CheckedObject[];
  /** The number of objects that the search did not decide within the limits. */
  readonly undecidedKeys: number;
  /** The reason why the verdict is unknown. */
  readonly reason: string | undefined;
}

/**
 * Checks the operations for linearizability. Once one object is found to be non-linearizable, the verdict is
 * certain, so the others get only a limited number of search steps.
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
  const objects = groupByKey(operations).sort((a, b) => a.operations.length - b.operations.length);
  const effortMax = new Int32Array(new SharedArrayBuffer(4)).fill(UNLIMITED_EFFORT);
  const share = Math.max(EFFORT_PER_KEY_MIN, Math.ceil(EFFORT_AFTER_VIOLATION / objects.length));
  const byKey = new Map<string | undefined, CheckedObject>();
  const record = (object: CheckedObject): void => {
    byKey.set(object.key, object);
    if (object.result.verdict === 'not-linearizable')
      Atomics.store(effortMax, 0, Math.min(Atomics.load(effortMax, 0), Math.max(share, 2 * object.effort)));
  };
  const expired = new Int32Array(new SharedArrayBuffer(4));
  const shared = { expired, cacheBytesMax: limits.cacheBytesMax, effortMax };
  const inlineMs = Math.min(limits.msMax, INLINE_SEARCH_MS);
  searchInline(model, objects, shared, () => Date.now() > startedMs + inlineMs, record);
  const deadline = new AwakeTimer(() => Atomics.store(expired, 0, 1), limits.msMax - inlineMs);
  await searchInWorkers(model, objects.slice(byKey.size), shared, limits.threads, (object) => {
    record(object);
    onProgress(byKey.size, objects.length);
  }).finally(() => deadline.cancel());
  const judged = objects.flatMap(({ key }) => byKey.get(key) ?? []);
  // Whether a search can exceed the final limit depends on when it ran. Ignoring such a result makes the
  // list the same for any speed and any number of threads.
  const decided = judged.filter(
    ({ result, effort }) => result.verdict !== 'unknown' && effort <= Atomics.load(effortMax, 0),
  );
  const violated = decided
    .filter(({ result }) => result.verdict === 'not-linearizable')
    .sort((a, b) => getFailureTime(a) - getFailureTime(b));
  const unknown = violated.length > 0 ? undefined : judged.find(({ result }) => result.verdict === 'unknown');
  return {
    verdict: (violated[0] ?? unknown)?.result.verdict ?? 'linearizable',
    keys: objects.length,
    operations: operations.length,
    ms: Date.now() - startedMs,
    violated,
    undecidedKeys: objects.length - decided.length,
    reason: unknown && reasonOf(unknown, limits),
  };
}

/** Returns the time of the response that ruled out every order. Sorts last if the search did not name one. */
function getFailureTime({ operations, result: { stuckAt } }: CheckedObject): number {
  return (stuckAt === undefined ? undefined : operations[stuckAt]?.completed) ?? Number.MAX_VALUE;
}

/** Checks objects on the calling thread, smallest first, until the deadline or until one is undecided. */
function searchInline(
  model: ConsistencyModel,
  objects: readonly KeyHistory[],
  limits: KeySearchLimits,
  isLate: () => boolean,
  onResult: (object: CheckedObject) => void,
): void {
  for (const object of objects) {
    if (isLate()) return;
    const found = searchKey(model, object.operations, limits, isLate);
    if (found.result.verdict === 'unknown') return;
    onResult({ ...object, ...found });
  }
}

/**
 * Groups operations by key. Linearizability is a local property, so each key can be checked independently
 * (Herlihy and Wing §3.3).
 */
function groupByKey(operations: readonly Operation[]): KeyHistory[] {
  const objects = new Map<string | undefined, Operation[]>();
  for (const operation of operations) {
    const of = objects.get(operation.key);
    if (of === undefined) objects.set(operation.key, [operation]);
    else of.push(operation);
  }
  return [...objects].map(([key, of]) => ({ key, operations: of }));
}

/** Checks objects on worker threads, largest first. */
function searchInWorkers(
  model: ConsistencyModel,
  objects: readonly KeyHistory[],
  limits: KeySearchLimits,
  threads: number,
  onResult: (object: CheckedObject) => void,
): Promise<void> {
  const initial = model.initialValue === undefined ? {} : { initial: model.initialValue };
  return runWorkerPool<SearchTask, KeySearchResult>({
    name: 'search',
    entry: { folder: import.meta.dirname, bundled: 'judge-worker' },
    threads,
    tasks: objects.map((object) => ({ ...object, model: model.name, ...initial, limits })).reverse(),
    onResult: (found, { key, operations }) => onResult({ key, operations, ...found }),
  });
}

function reasonOf({ key, result }: CheckedObject, { msMax, cacheBytesMax }: SearchLimits): string {
  const of = key === undefined ? 'the history' : `key ${key}`;
  return result.reason === 'memory'
    ? `checking ${of} needs more than the memory limit of ${Math.round(cacheBytesMax / 2 ** 20)} MiB`
    : `checking ${of} did not finish within ${msMax / 1000} s`;
}
