/**
 * Checks the history of a key-value store for linearizability (Herlihy and Wing 1990) while the clients are
 * running. It works in windows, so memory use does not grow with the length of the run. Keys are checked
 * independently (locality, §3.3). A key's window ends with an operation that overlapped no other on that key:
 * all earlier operations have returned, and all later ones see its result.
 */
import type { OperationId } from '../../../consensus/replica.ts';
import type { EventRef } from '../finding.ts';
import type { EventOf } from '../rule.ts';
import { leaves, openCall, returnedCall, writtenBy, type Call } from './call.ts';
import type { Operation, Value } from './operation.ts';
import type { SearchBudget } from './search.ts';
import { inAppliedOrder, searchWindow, type Window } from './window.ts';

export interface HistoryFinding {
  readonly text: string;
  readonly calls: readonly Call[];
}

interface UnderWay {
  readonly event: EventOf<'invoke'>;
  readonly key: Key;
  alone: boolean;
}

interface Key {
  readonly name: string;
  before: Call | undefined;
  former: readonly Call[];
  calls: Call[];
  open: Call[];
  readonly underWay: Set<UnderWay>;
  /** The number of calls at which the window is cut using the applied order. */
  cutAt: number;
  /**
   * True if the window's initial value was taken from the applied order. Another valid order might give a
   * different value.
   */
  isAssumed: boolean;
  /** True if open writes were dropped because of `openMax`. A dropped write may still take effect. */
  hasForgotten: boolean;
  /** True if the current value is unknown. Checking resumes after an operation that overlaps no other. */
  isLost: boolean;
}

export interface HistoryLimits {
  /**
   * After this many consecutive overlapping operations on a key, the window is cut using the applied order.
   */
  readonly callsAtOnce: number;
  /** The maximum number of calls to keep per key. */
  readonly callsMax: number;
  /** The maximum number of writes with an unknown outcome to keep per key. */
  readonly openMax: number;
  /** Creates the budget for the search in one window. */
  readonly budget: () => SearchBudget;
}

/** The number of earlier writes to keep. A stale read is usually only a few writes behind. */
const FORMER_MAX = 4;
const UNEXPLAINED = 'the applied order does not explain the results, but another order might';

export class WindowedHistory {
  /** The number of operations checked. */
  checked = 0;
  violations = 0;
  /** Why some operations could not be checked. Only the first reason is kept. */
  doubt: string | undefined;
  readonly #limits: HistoryLimits;
  readonly #found: (finding: HistoryFinding) => void;
  readonly #keys = new Map<string, Key>();
  readonly #underWay = new Map<OperationId, UnderWay>();
  #incarnation = 0;
  #isBlind = false;

  constructor(limits: HistoryLimits, found: (finding: HistoryFinding) => void) {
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
      const call: Call = { operation, called: at, returned: at, at: -1 };
      if (operation.completed === null) key.open.push({ ...call, returned: undefined, at: undefined });
      else key.before = call;
    }
  }

  /** Records an invocation. Stale reads are ignored, because they do not promise linearizability. */
  invoke(event: EventOf<'invoke'>): void {
    if (event.stale === true || this.#isBlind) return;
    if (event.incarnation !== this.#incarnation) this.#abandon(event.incarnation);
    const key = this.#key(event.key);
    for (const other of key.underWay) other.alone = false;
    const underWay = { event, key, alone: key.underWay.size === 0 };
    key.underWay.add(underWay);
    this.#underWay.set(event.operation, underWay);
  }

  complete(event: EventOf<'complete'>): void {
    const underWay = this.#underWay.get(event.operation);
    if (underWay === undefined) return;
    this.#underWay.delete(event.operation);
    const { key, alone } = underWay;
    key.underWay.delete(underWay);
    if (event.outcome === 'unknown') {
      this.#leaveOpen(underWay);
      return;
    }
    // A failed operation without a log index never reached the state machine. A compare-and-set that has one
    // failed its comparison.
    if (event.outcome === 'fail' && (event.index === undefined || underWay.event.call !== 'cas')) return;
    const call = returnedCall(underWay.event, event);
    key.calls.push(call);
    if (alone && leaves(call.operation) !== undefined) this.#close(key, call);
    else if (key.calls.length >= key.cutAt) this.#cut(key);
  }

  /** Stops checking because client events are missing, so later calls and values cannot be known. */
  miss(reason: string): void {
    this.doubt ??= reason;
    this.#isBlind = true;
    this.#underWay.clear();
    this.#keys.clear();
  }

  /** Checks the remaining windows after the last call. */
  finish(): void {
    this.#abandon(this.#incarnation);
    for (const key of this.#keys.values()) this.#judge(key, key.calls);
  }

  /** Treats all in-flight operations as having an unknown outcome, because the client process has ended. */
  #abandon(incarnation: number): void {
    this.#incarnation = incarnation;
    for (const underWay of this.#underWay.values()) {
      underWay.key.underWay.delete(underWay);
      this.#leaveOpen(underWay);
    }
    this.#underWay.clear();
  }

  #leaveOpen({ event, key }: UnderWay): void {
    if (event.call === 'get') return;
    key.open.push(openCall(event));
    if (key.open.length <= this.#limits.openMax) return;
    key.open.shift();
    key.hasForgotten = true;
    this.#lose(key, `more than ${this.#limits.openMax} writes have an unknown outcome`);
  }

  /** Ends the window with `last`, an operation that overlapped no other. */
  #close(key: Key, last: Call): void {
    const { before } = key;
    const left = writerOf(last, key);
    const standing = this.#judge(key, key.calls);
    if (before !== undefined && before.operation.id !== left?.operation.id)
      key.former = [...key.former.slice(1 - FORMER_MAX), before];
    key.before = left;
    this.#restart(key, []);
    // After a violation, the result of a read does not reveal the current value.
    key.isLost = standing === 'flawed' && last.operation.call === 'read';
    key.isAssumed = key.hasForgotten;
  }

  /**
   * Cuts a window in which operations kept overlapping. Checks the calls that precede all in-flight and
   * future operations in the applied order.
   */
  #cut(key: Key): void {
    const end = firstFreePlace(key);
    const calls = key.calls.filter(({ at = Infinity }) => at <= end);
    const later = key.calls.filter(({ at = Infinity }) => at > end);
    if (calls.length > 0) {
      if (this.#judge(key, calls) !== 'in order') this.#lose(key, UNEXPLAINED);
      key.before = lastWriterOf(calls, key.before);
      key.isAssumed = true;
    }
    this.#restart(key, later);
    if (later.length <= this.#limits.callsMax) return;
    this.#restart(key, []);
    this.#lose(key, 'too many operations overlap with one that is still in flight');
  }

  /** Suspends checking of the key until an operation overlaps no other. */
  #lose(key: Key, reason: string): void {
    this.doubt ??= `key ${key.name} could not be fully checked: ${reason}`;
    key.isLost = true;
  }

  #restart(key: Key, calls: Call[]): void {
    key.calls = calls;
    key.cutAt = calls.length + this.#limits.callsAtOnce;
  }

  /**
   * Checks a window. Returns `in order` if the applied order explains the results, and `flawed` if no order
   * does.
   */
  #judge(key: Key, calls: readonly Call[]): 'in order' | 'flawed' | 'unclear' {
    const { name, before, former, open } = key;
    if (key.isLost || calls.length === 0) return 'unclear';
    this.checked += calls.length;
    const window: Window = { key: name, before, former, calls, open };
    const seen = inAppliedOrder(window);
    if (seen !== undefined) {
      if (seen.length > 0) key.open = open.filter((call) => !seen.includes(call));
      return 'in order';
    }
    if (key.isAssumed) {
      this.#lose(key, UNEXPLAINED);
      return 'unclear';
    }
    const { verdict, flaw } = searchWindow(window, this.#limits.budget());
    if (verdict === 'unknown')
      this.#lose(key, `the search for an order of ${calls.length} operations exceeded its limits`);
    if (flaw === undefined) return 'unclear';
    this.violations++;
    this.#found(flaw);
    return 'flawed';
  }

  #key(name: string): Key {
    let key = this.#keys.get(name);
    if (key === undefined) {
      key = {
        name,
        before: undefined,
        former: [],
        calls: [],
        open: [],
        underWay: new Set(),
        cutAt: this.#limits.callsAtOnce,
        isAssumed: false,
        hasForgotten: false,
        isLost: false,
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
function firstFreePlace({ calls, underWay }: Key): number {
  let end = Infinity;
  for (const { event } of underWay) {
    let before = -1;
    for (const { operation, at = Infinity } of calls)
      if ((operation.completed ?? Infinity) < event.atNs && at > before) before = at;
    end = Math.min(end, before);
  }
  return end;
}

/** Returns the write that produced the value that the window's last operation read or wrote. */
function writerOf(last: Call, { before, calls, open }: Key): Call | undefined {
  const left = leaves(last.operation);
  const wrote = [last, ...calls, ...open, ...(before === undefined ? [] : [before])].find(
    ({ operation }) => writtenBy(operation) === left,
  );
  if (wrote === undefined) return undefined;
  // The write had taken effect by the time the last operation returned.
  const { completed } = last.operation;
  return { ...wrote, at: -1, operation: { ...asWrite(wrote.operation, left ?? null), completed } };
}

/**
 * Returns the last write in the applied order. It is timed at the latest invocation among the calls, so that
 * no later operation can be ordered before it.
 */
function lastWriterOf(calls: readonly Call[], before: Call | undefined): Call | undefined {
  const order = calls.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  const last = order.findLast(({ operation }) => writtenBy(operation) !== undefined) ?? before;
  if (last === undefined) return undefined;
  const invoked = Math.max(...calls.map(({ operation }) => operation.invoked));
  const operation = asWrite(last.operation, writtenBy(last.operation) ?? null);
  return { ...last, at: -1, operation: { ...operation, invoked, completed: invoked } };
}

/**
 * Converts an operation to a plain write. A successful compare-and-set no longer needs its expected value.
 */
function asWrite({ expected: _compared, ...operation }: Operation, value: Value): Operation {
  return { ...operation, call: value === null ? 'delete' : 'write', value, result: null };
}
