/**
 * Checks the history of a key-value store for linearizability (Herlihy and Wing 1990) while the clients are
 * running. Keys are checked independently (locality, §3.3).
 *
 * Each key's history is checked in segments, so memory use does not grow with the length of the run. A
 * segment ends with an operation that overlapped no other on that key: all earlier operations have returned,
 * and all later ones see its result. A key that is not linearizable is reported once.
 */
import type { OperationId } from '../../../consensus/replica.ts';
import { CAS_MISMATCH_ERROR, type EventOf } from '../../../trace/model/events.ts';
import type { EventRef } from '../finding.ts';
import { UNKNOWN_ROLLBACK, type ForcedCluster } from '../forced-clusters.ts';
import {
  getValueAfterOperation,
  createPendingCall,
  createCompletedCall,
  getWrittenValue,
  type ClientCall,
} from './call.ts';
import type { Operation } from './operation.ts';
import { copyDiscardedWrite, createRollbackOperations } from './rollback.ts';
import type { SearchBudget } from './search.ts';
import {
  describeSegmentViolation,
  findObservedOpenWrites,
  listSegmentCalls,
  searchHistorySegment,
  startAtCertainWrite,
  toPlainWrite,
  verifyAppliedOrder,
  type HistoryFinding,
  type HistorySegment,
} from './history-segment.ts';

interface InFlightCall {
  readonly event: EventOf<'invoke'>;
  readonly key: KeyState;
  alone: boolean;
}

interface KeyState {
  readonly name: string;
  before: ClientCall | undefined;
  /** The latest writes of earlier segments. */
  former: readonly ClientCall[];
  calls: ClientCall[];
  /** Writes with an unknown outcome, which may still take effect. */
  open: ClientCall[];
  /**
   * The earlier segments that are linearizable only with some of the open writes. They are searched again
   * with each further such segment, because a write can take effect only once.
   */
  dependent: readonly ClientCall[];
  /** The latest time at which a call of an earlier segment returned. */
  earlierUntil: number;
  readonly inFlight: Set<InFlightCall>;
  /**
   * The number of calls at which the key's current history segment is ended early. The order in which the
   * calls were applied then decides where to split it.
   */
  cutAt: number;
  /**
   * True if the segment's initial value was taken from the order in which the calls were applied. Another
   * valid order might give a different value.
   */
  isAssumed: boolean;
  /**
   * True if writes with an unknown outcome were dropped because of `openMax`. A dropped write may still take
   * effect.
   */
  hasForgotten: boolean;
  /**
   * True if the key's current value is unknown. Checking resumes after the next operation that is not
   * concurrent with any other on this key.
   */
  isLost: boolean;
  isViolated: boolean;
}

interface HistoryCheckLimits {
  /**
   * After this many consecutive overlapping operations on a key, its current history segment is ended early.
   * The order in which the operations were applied then decides where to split it.
   */
  readonly callsAtOnce: number;
  /** The maximum number of calls to keep per key. */
  readonly callsMax: number;
  /** The maximum number of writes with an unknown outcome to keep per key. */
  readonly openMax: number;
  /** Creates the search budget for one segment of the history. */
  readonly budget: () => SearchBudget;
}

/**
 * The number of earlier writes to keep per key, for explaining violations. A stale read is usually only a few
 * writes behind.
 */
const FORMER_MAX = 4;
const UNEXPLAINED = 'the applied order does not explain the results, but another order might';

export class IncrementalHistoryChecker {
  /** The number of operations checked. */
  checked = 0;
  /** The number of keys found to be non-linearizable. */
  violations = 0;
  /** The reason why some operations could not be checked. Only the first reason is kept. */
  doubt: string | undefined;
  readonly #limits: HistoryCheckLimits;
  readonly #found: (finding: HistoryFinding) => void;
  readonly #hasEnded: (key: string) => boolean;
  readonly #keys = new Map<string, KeyState>();
  readonly #inFlight = new Map<OperationId, InFlightCall>();
  #incarnation = 0;
  #isBlind = false;

  /** @param hasEnded True once a key's history has ended. Results that arrive later count as unknown. */
  constructor(
    limits: HistoryCheckLimits,
    found: (finding: HistoryFinding) => void,
    hasEnded: (key: string) => boolean = () => false,
  ) {
    this.#hasEnded = hasEnded;
    this.#limits = limits;
    this.#found = found;
  }

  get keys(): number {
    return this.#keys.size;
  }

  /**
   * Sets the initial state, including writes that may still take effect.
   *
   * @param at The event that findings cite for these operations.
   */
  begin(operations: readonly Operation[], at: EventRef): void {
    for (const operation of operations) {
      const key = this.#key(operation.key ?? '');
      const call: ClientCall = { operation, called: at, returned: at, at: -1 };
      if (operation.completed === null) key.open.push({ ...call, returned: undefined, at: undefined });
      else key.before = call;
    }
  }

  /** Records an invocation. Stale reads are ignored, because they do not promise linearizability. */
  invoke(event: EventOf<'invoke'>): void {
    if (event.stale === true || this.#isBlind || this.#hasEnded(event.key)) return;
    if (event.incarnation !== this.#incarnation) this.#abandon(event.incarnation);
    const key = this.#key(event.key);
    for (const other of key.inFlight) other.alone = false;
    const inFlight = { event, key, alone: key.inFlight.size === 0 };
    key.inFlight.add(inFlight);
    this.#inFlight.set(event.operation, inFlight);
  }

  complete(event: EventOf<'complete'>): void {
    const inFlight = this.#inFlight.get(event.operation);
    if (inFlight === undefined) return;
    this.#inFlight.delete(event.operation);
    const { key, alone } = inFlight;
    key.inFlight.delete(inFlight);
    if (event.outcome === 'unknown' || this.#hasEnded(key.name)) {
      this.#leaveOpen(inFlight);
      return;
    }
    // Ignore failed operations, which had no effect. The exception is a compare-and-set that was applied and
    // found a mismatch, which reveals something about the value.
    const wasApplied = event.index !== undefined || event.error === CAS_MISMATCH_ERROR;
    if (event.outcome === 'fail' && !(wasApplied && inFlight.event.call === 'cas')) return;
    const call = createCompletedCall(inFlight.event, event);
    if (key.isViolated) {
      this.checked++;
      return;
    }
    key.calls.push(call);
    if (alone && getValueAfterOperation(call.operation) !== undefined) this.#close(key, call);
    else if (key.calls.length >= key.cutAt) this.#cut(key);
  }

  /** Records that an operator forced a new cluster, which returned some keys to earlier values. */
  rollBack(forced: ForcedCluster): void {
    if (!forced.isFullyKnown) this.miss(UNKNOWN_ROLLBACK);
    if (this.#isBlind) return;
    for (const { event, key } of this.#inFlight.values()) {
      if (!forced.writes.has(event.operation)) continue;
      const call = createPendingCall(event);
      key.open.push({ ...call, operation: copyDiscardedWrite(call.operation) });
    }
    for (const operation of createRollbackOperations(forced)) {
      const key = this.#key(operation.key ?? '');
      if (key.isViolated) continue;
      const call = { operation, called: forced.at, returned: forced.at, at: forced.keptIndex + 0.75 };
      key.calls.push(call);
      for (const other of key.inFlight) other.alone = false;
      if (key.inFlight.size === 0) this.#close(key, call);
    }
  }

  /** Stops checking because client events are missing, so later calls and values cannot be known. */
  miss(reason: string): void {
    this.doubt ??= reason;
    this.#isBlind = true;
    this.#inFlight.clear();
    this.#keys.clear();
  }

  /** Checks the remaining segments after the last call. */
  finish(): void {
    this.#abandon(this.#incarnation);
    for (const key of this.#keys.values()) this.#checkSegment(key);
  }

  /** Treats all in-flight operations as having an unknown outcome, because the client process has ended. */
  #abandon(incarnation: number): void {
    this.#incarnation = incarnation;
    for (const inFlight of this.#inFlight.values()) {
      inFlight.key.inFlight.delete(inFlight);
      this.#leaveOpen(inFlight);
    }
    this.#inFlight.clear();
  }

  #leaveOpen({ event, key }: InFlightCall): void {
    if (event.call === 'get' || key.isViolated) return;
    key.open.push(createPendingCall(event));
    if (key.open.length <= this.#limits.openMax) return;
    key.open.shift();
    key.hasForgotten = true;
    this.#lose(key, `more than ${this.#limits.openMax} writes have an unknown outcome`);
  }

  /**
   * Ends the current segment of the key's history with `last`, an operation that was not concurrent with any
   * other on this key.
   */
  #close(key: KeyState, last: ClientCall): void {
    this.#checkSegment(key);
    this.#discard(key, key.calls, [], FORMER_MAX);
    key.before = toPlainWrite(last);
    key.isLost = false;
    key.isAssumed = key.hasForgotten;
  }

  /**
   * Ends a segment of the key's history early, because its operations keep overlapping. Only the calls that
   * were applied before all in-flight and future operations are checked now.
   */
  #cut(key: KeyState): void {
    const end = firstFreePlace(key);
    const calls = key.calls.filter(({ at = Infinity }) => at <= end);
    const later = key.calls.filter(({ at = Infinity }) => at > end);
    const isOverfull = later.length > this.#limits.callsMax;
    if (calls.length > 0) {
      this.#checkAppliedOrder(key, calls);
      key.before = lastWriterOf(calls, key.before);
      key.isAssumed = true;
    }
    this.#discard(key, calls, key.isViolated ? [] : later, this.#limits.callsAtOnce);
    if (!isOverfull) return;
    this.#searchAll(key);
    this.#discard(key, later, [], FORMER_MAX);
    this.#lose(key, 'too many operations overlap with one that is still in flight');
  }

  /** Suspends checking of the key until one of its operations is not concurrent with any other. */
  #lose(key: KeyState, reason: string): void {
    this.doubt ??= `key ${key.name} could not be fully checked: ${reason}`;
    key.isLost = true;
  }

  /** Starts the key's next segment with the `remaining` calls. */
  #discard(key: KeyState, calls: readonly ClientCall[], remaining: ClientCall[], formerMax: number): void {
    const writes = calls.filter(({ operation }) => getWrittenValue(operation) !== undefined);
    key.former = [...key.former, ...writes].slice(-formerMax);
    for (const { operation } of calls)
      key.earlierUntil = Math.max(key.earlierUntil, operation.completed ?? 0);
    key.calls = remaining;
    key.cutAt = remaining.length + this.#limits.callsAtOnce;
  }

  /** Checks the key's current segment while no call is in flight. */
  #checkSegment(key: KeyState): void {
    const { before, calls, dependent } = key;
    if (calls.length === 0) return;
    if (key.isAssumed || key.isLost) {
      this.#checkAppliedOrder(key, calls);
      return;
    }
    this.checked += calls.length;
    const seen = findSeenWrites(key, calls);
    const segment = { before, calls: [...seen, ...calls] };
    const isSelfContained =
      verifyAppliedOrder(segment) ||
      searchHistorySegment(segment, this.#limits.budget()).verdict === 'linearizable';
    if (!isSelfContained || (seen.length > 0 && dependent.length > 0)) this.#searchAll(key);
    settleWrites(key, seen);
    if (isSelfContained || key.isViolated || key.isLost) return;
    key.dependent = listSegmentCalls({ before, calls: [...dependent, ...segment.calls] });
    if (key.dependent.length <= this.#limits.callsMax) return;
    key.dependent = [];
    this.#lose(key, 'too many operations depend on writes with an unknown outcome');
  }

  /** Checks calls that only the applied order can prove to be linearizable. A search can still refute them. */
  #checkAppliedOrder(key: KeyState, calls: readonly ClientCall[]): void {
    if (!key.isLost) {
      this.checked += calls.length;
      const seen = findSeenWrites(key, calls);
      if (verifyAppliedOrder({ before: key.before, calls: [...seen, ...calls] })) {
        settleWrites(key, seen);
        return;
      }
    }
    this.#searchAll(key);
    if (!key.isViolated) this.#lose(key, UNEXPLAINED);
  }

  /** Searches all that is known of the key's history, and reports the key if no order explains it. */
  #searchAll(key: KeyState): void {
    if (key.hasForgotten || key.isViolated) return;
    const calls = [...key.open, ...listInFlightWrites(key), ...key.calls];
    const segment: HistorySegment | undefined =
      key.isAssumed || key.isLost
        ? startAtCertainWrite(calls, key.earlierUntil)
        : { before: key.before, calls: [...key.dependent, ...calls] };
    if (segment === undefined) return;
    const result = searchHistorySegment(segment, this.#limits.budget());
    if (result.verdict === 'unknown')
      this.#lose(key, `the search for an order of ${key.calls.length} operations exceeded its limits`);
    if (result.verdict !== 'not-linearizable') return;
    key.isViolated = true;
    this.violations++;
    this.#found(describeSegmentViolation(key.name, segment, result, key.former, this.#limits.budget()));
  }

  #key(name: string): KeyState {
    let key = this.#keys.get(name);
    if (key === undefined) {
      key = {
        name,
        before: undefined,
        former: [],
        calls: [],
        open: [],
        dependent: [],
        earlierUntil: -Infinity,
        inFlight: new Set(),
        cutAt: this.#limits.callsAtOnce,
        isAssumed: false,
        hasForgotten: false,
        isLost: false,
        isViolated: false,
      };
      this.#keys.set(name, key);
    }
    return key;
  }
}

/**
 * Returns the position up to which the applied order is final. An in-flight operation must come after every
 * operation that returned before it was invoked.
 */
function firstFreePlace({ calls, inFlight }: KeyState): number {
  let end = Infinity;
  for (const { event } of inFlight) {
    let before = -1;
    for (const { operation, at = Infinity } of calls)
      if ((operation.completed ?? Infinity) < event.atNs && at > before) before = at;
    end = Math.min(end, before);
  }
  return end;
}

/** Returns the open writes that the calls prove to have taken effect. */
function findSeenWrites(key: KeyState, calls: readonly ClientCall[]): readonly ClientCall[] {
  if (key.open.length === 0) return [];
  const others = [...(key.isAssumed ? key.former : []), ...key.calls, ...listInFlightWrites(key)];
  return findObservedOpenWrites({ before: key.before, calls }, key.open, others);
}

/** Moves open writes that have taken effect to the key's earlier writes. */
function settleWrites(key: KeyState, seen: readonly ClientCall[]): void {
  if (seen.length === 0) return;
  const ids = new Set(seen.map(({ operation }) => operation.id));
  key.open = key.open.filter(({ operation }) => !ids.has(operation.id));
  key.former = [...key.former, ...seen];
}

function listInFlightWrites({ inFlight }: KeyState): ClientCall[] {
  return [...inFlight].flatMap(({ event }) => (event.call === 'get' ? [] : [createPendingCall(event)]));
}

/**
 * Returns the write that was applied last. Its time is set to the latest invocation among the calls, so that
 * no later operation can be ordered before it.
 */
function lastWriterOf(calls: readonly ClientCall[], before: ClientCall | undefined): ClientCall | undefined {
  const order = calls.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  const last = order.findLast(({ operation }) => getWrittenValue(operation) !== undefined) ?? before;
  if (last === undefined) return undefined;
  const invoked = Math.max(...calls.map(({ operation }) => operation.invoked));
  const write = toPlainWrite(last);
  return { ...write, operation: { ...write.operation, invoked, completed: invoked } };
}
