/** Pairs each invocation in a history with its completion. A process runs one operation at a time. */
import type { HistoryOp } from './history-line.ts';
import { refused } from './json-line.ts';
import type { ExchangeRefused } from './output-file.ts';

export interface Begun<Note> {
  readonly op: HistoryOp;
  readonly line: number;
  readonly note: Note;
}

/** True for a client operation. Clients have numbers, whereas the nemesis has a name. */
export function isClient({ process }: HistoryOp): boolean {
  return /^-?\d{1,15}$/.test(process);
}

export class ProcessOrder<Note> {
  readonly #file: string;
  readonly #open = new Map<string, Begun<Note>>();
  /** The line on which each process's last call completed. */
  readonly #ended = new Map<string, number>();
  /** The last timestamp of each process. */
  readonly #times = new Map<string, { readonly timeNs: number; readonly line: number }>();

  constructor(file: string) {
    this.#file = file;
  }

  /** The calls that have not completed. */
  get open(): Iterable<Begun<Note>> {
    return this.#open.values();
  }

  /**
   * Records an invocation.
   *
   * @throws ExchangeRefused if the process already has a call in flight.
   */
  begin(op: HistoryOp, line: number, note: Note): void {
    this.#demandTime(op, line);
    const { process } = op;
    const begun = this.#open.get(process);
    if (begun !== undefined)
      throw this.#wrong(line, `process ${process} calls while its call of line ${begun.line} is under way`);
    this.#open.set(process, { op, line, note });
  }

  /**
   * Records a completion and returns the matching invocation. Returns undefined for an `info` without one,
   * because a process may report an unknown outcome twice.
   *
   * @throws ExchangeRefused if any other completion has no matching invocation.
   */
  end(op: HistoryOp, line: number): Begun<Note> | undefined {
    this.#demandTime(op, line);
    const { process, f, type } = op;
    const begun = this.#open.get(process);
    if (begun === undefined) {
      if (type === 'info') return undefined;
      const ended = this.#ended.get(process);
      throw this.#wrong(
        line,
        ended === undefined
          ? `process ${process} ends a call that it has not begun`
          : `process ${process} ends a call again that ended on line ${ended}`,
      );
    }
    if (begun.op.f !== f) throw this.#wrong(line, `ends a ${f}, where ${begun.op.f} is under way`);
    this.#open.delete(process);
    this.#ended.set(process, line);
    return begun;
  }

  /** Requires time to be monotonic within each process. Different processes may use different clocks. */
  #demandTime({ process, timeNs }: HistoryOp, line: number): void {
    if (timeNs === undefined) return;
    const before = this.#times.get(process);
    if (before !== undefined && timeNs < before.timeNs)
      throw this.#wrong(
        line,
        `process ${process} is at ${timeNs} ns, and was at ${before.timeNs} ns on line ${before.line}`,
      );
    this.#times.set(process, { timeNs, line });
  }

  #wrong(line: number, what: string): ExchangeRefused {
    return refused(
      this.#file,
      line,
      what,
      'A process does one thing after the other; write the history again.',
    );
  }
}
