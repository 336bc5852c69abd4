/** Pairs each invocation in a history with its completion. A process runs one operation at a time. */
import type { HistoryOp } from './history-line.ts';
import { createLineError } from '../files/json-line.ts';
import type { ExchangeError } from '../files/exchange-error.ts';

export interface PendingInvocation<Note> {
  readonly op: HistoryOp;
  readonly line: number;
  readonly note: Note;
}

/**
 * True if a client performed the operation. Client processes are numbered, whereas the nemesis (Jepsen's
 * fault injector) has a name.
 */
export function isClientOp({ process }: HistoryOp): boolean {
  return /^-?\d+$/.test(process);
}

export class InvocationMatcher<Note> {
  readonly #file: string;
  readonly #open = new Map<string, PendingInvocation<Note>>();
  /** The line on which each process's last call completed. */
  readonly #ended = new Map<string, number>();
  /** The last timestamp of each process. */
  readonly #times = new Map<string, { readonly timeNs: number; readonly line: number }>();

  constructor(file: string) {
    this.#file = file;
  }

  /** The calls that have not completed. */
  get open(): Iterable<PendingInvocation<Note>> {
    return this.#open.values();
  }

  /**
   * Records an invocation.
   *
   * @throws ExchangeError if the process already has a call in flight.
   */
  begin(op: HistoryOp, line: number, note: Note): void {
    this.#requireMonotonicTime(op, line);
    const { process } = op;
    const begun = this.#open.get(process);
    if (begun !== undefined)
      throw this.#wrong(
        line,
        `process ${process} starts a call while its call from line ${begun.line} is still in flight`,
      );
    this.#open.set(process, { op, line, note });
  }

  /**
   * Records a completion and returns the matching invocation. Returns undefined for an unmatched `info`
   * completion, because a process may report an unknown outcome twice.
   *
   * @throws ExchangeError if an `ok` or `fail` completion has no matching invocation.
   */
  end(op: HistoryOp, line: number): PendingInvocation<Note> | undefined {
    this.#requireMonotonicTime(op, line);
    const { process, f, type } = op;
    const begun = this.#open.get(process);
    if (begun === undefined) {
      if (type === 'info') return undefined;
      const ended = this.#ended.get(process);
      throw this.#wrong(
        line,
        ended === undefined
          ? `process ${process} completes a call that it never started`
          : `process ${process} completes a call that already completed on line ${ended}`,
      );
    }
    if (begun.op.f !== f)
      throw this.#wrong(
        line,
        `process ${process} completes a ${f}, but its call in flight is a ${begun.op.f}`,
      );
    this.#open.delete(process);
    this.#ended.set(process, line);
    return begun;
  }

  /** Requires time to be monotonic within each process. Different processes may use different clocks. */
  #requireMonotonicTime({ process, timeNs }: HistoryOp, line: number): void {
    if (timeNs === undefined) return;
    const before = this.#times.get(process);
    if (before !== undefined && timeNs < before.timeNs)
      throw this.#wrong(
        line,
        `the time of process ${process} goes backwards, from ${before.timeNs} ns on line ${before.line} to ${timeNs} ns`,
      );
    this.#times.set(process, { timeNs, line });
  }

  #wrong(line: number, what: string): ExchangeError {
    return createLineError(
      this.#file,
      line,
      what,
      'Each process must run one operation at a time. Fix the history or record it again.',
    );
  }
}
