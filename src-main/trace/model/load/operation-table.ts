/** Stores the times of client operations in columns, because a trace can have millions of them. */
import { countLeading } from '../../../runtime/quantile.ts';
import type { Nanoseconds } from '../events.ts';

export interface TimedOperation {
  readonly isRead: boolean;
  /** False for the operations of steps and of the console. */
  readonly isOfWorkload: boolean;
  /** Earlier than `invokedNs` if the operation waited for a free client. */
  readonly dueNs: Nanoseconds;
  readonly invokedNs: Nanoseconds;
  /** When its client got a reply or gave up. Infinity until then. */
  readonly endedNs: Nanoseconds;
  /** A compare-and-set that did not match is answered, but not acknowledged. */
  readonly isAnswered: boolean;
  readonly isAcknowledged: boolean;
}

const [READ, OF_WORKLOAD, ANSWERED, ACKNOWLEDGED] = [1, 2, 4, 8];
const [DUE, INVOKED, ENDED, FLAGS, COLUMNS] = [0, 1, 2, 3, 4];

/** The rows are in the order in which the operations were invoked. */
export class OperationTable {
  length = 0;
  #cells = new Float64Array(256 * COLUMNS);
  /** The longest time from `dueNs` until an operation was invoked or ended. */
  #longestNs: Nanoseconds = 0;
  /** No earlier row is in flight. */
  #settled = 0;

  /** Adds an operation that is in flight, and returns its row. */
  add(dueNs: Nanoseconds, invokedNs: Nanoseconds, isRead: boolean, isOfWorkload: boolean): number {
    const at = this.length * COLUMNS;
    if (at === this.#cells.length) {
      const cells = new Float64Array(2 * at);
      cells.set(this.#cells);
      this.#cells = cells;
    }
    this.#cells[at + DUE] = dueNs;
    this.#cells[at + INVOKED] = invokedNs;
    this.#cells[at + ENDED] = Infinity;
    this.#cells[at + FLAGS] = (isRead ? READ : 0) | (isOfWorkload ? OF_WORKLOAD : 0);
    this.#longestNs = Math.max(this.#longestNs, invokedNs - dueNs);
    return this.length++;
  }

  end(row: number, endedNs: Nanoseconds, isAnswered: boolean, isAcknowledged: boolean): void {
    const flags = this.#read(row, FLAGS) | (isAnswered ? ANSWERED : 0) | (isAcknowledged ? ACKNOWLEDGED : 0);
    this.#cells[row * COLUMNS + ENDED] = endedNs;
    this.#cells[row * COLUMNS + FLAGS] = flags;
    this.#longestNs = Math.max(this.#longestNs, endedNs - this.getDueNs(row));
  }

  /** Removes the operations that were invoked at or after a time. */
  removeFrom(atNs: Nanoseconds): void {
    this.length = this.countInvokedBefore(atNs);
    this.#settled = Math.min(this.#settled, this.length);
  }

  /** The first row that is in flight, or `length` if there is none. */
  get firstInFlight(): number {
    while (this.#settled < this.length && this.getEndedNs(this.#settled) !== Infinity) this.#settled++;
    return this.#settled;
  }

  countInvokedBefore(atNs: Nanoseconds): number {
    return countLeading(this.length, (row) => this.getInvokedNs(row) < atNs);
  }

  /** Returns a range of rows outside which no operation was due by `toNs` and had not ended before `fromNs`. */
  findRows(fromNs: Nanoseconds, toNs: Nanoseconds): [first: number, end: number] {
    return [
      Math.min(this.firstInFlight, this.countInvokedBefore(fromNs - this.#longestNs)),
      this.countInvokedBefore(toNs + this.#longestNs + 1),
    ];
  }

  get(row: number): TimedOperation {
    return {
      isRead: this.isRead(row),
      isOfWorkload: this.isOfWorkload(row),
      dueNs: this.getDueNs(row),
      invokedNs: this.getInvokedNs(row),
      endedNs: this.getEndedNs(row),
      isAnswered: this.isAnswered(row),
      isAcknowledged: this.isAcknowledged(row),
    };
  }

  getDueNs(row: number): Nanoseconds {
    return this.#read(row, DUE);
  }

  getInvokedNs(row: number): Nanoseconds {
    return this.#read(row, INVOKED);
  }

  getEndedNs(row: number): Nanoseconds {
    return this.#read(row, ENDED);
  }

  isRead(row: number): boolean {
    return (this.#read(row, FLAGS) & READ) !== 0;
  }

  isOfWorkload(row: number): boolean {
    return (this.#read(row, FLAGS) & OF_WORKLOAD) !== 0;
  }

  isAnswered(row: number): boolean {
    return (this.#read(row, FLAGS) & ANSWERED) !== 0;
  }

  isAcknowledged(row: number): boolean {
    return (this.#read(row, FLAGS) & ACKNOWLEDGED) !== 0;
  }

  #read(row: number, column: number): number {
    return this.#cells[row * COLUMNS + column] ?? 0;
  }
}
