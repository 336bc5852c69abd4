/** Tracks the help used in an attempt: hints, and time spent waiting for a teacher. */
import type { Nanoseconds } from '../trace/model/events.ts';
import type { HelpUsage } from './model/graded.ts';

export class HelpUsageTracker {
  /** The number of hints read, by objective. The key for the hints of the whole exercise is null. */
  readonly #hints = new Map<string | null, number>();
  #stuckNs = 0;
  #stuckSinceNs: Nanoseconds | undefined;
  #nowNs: Nanoseconds = 0;

  /**
   * Processes a recorded command: `hint` (the student opened a hint) or `stuck` (the student started or
   * stopped waiting for a teacher).
   */
  applyCommand(command: Readonly<Record<string, unknown>>, atNs: Nanoseconds): void {
    this.passTo(atNs);
    const { kind, hint, objective, on } = command;
    const key = typeof objective === 'string' ? objective : null;
    if (kind === 'hint' && typeof hint === 'number')
      this.#hints.set(key, Math.max(this.#hints.get(key) ?? 0, hint));
    if (kind !== 'stuck') return;
    this.#stuckNs += this.#waitedNs;
    this.#stuckSinceNs = on === true ? atNs : undefined;
  }

  passTo(atNs: Nanoseconds): void {
    this.#nowNs = Math.max(this.#nowNs, atNs);
  }

  get taken(): HelpUsage {
    const stepHints = [...this.#hints].flatMap(([objective, hints]) =>
      objective === null ? [] : { objective, hints },
    );
    return {
      hints: [...this.#hints.values()].reduce((sum, hints) => sum + hints, 0),
      ...(stepHints.length > 0 && { stepHints }),
      stuckMs: Math.round((this.#stuckNs + this.#waitedNs) / 1e6),
      isStuck: this.#stuckSinceNs !== undefined,
    };
  }

  get #waitedNs(): number {
    return this.#stuckSinceNs === undefined ? 0 : this.#nowNs - this.#stuckSinceNs;
  }
}
