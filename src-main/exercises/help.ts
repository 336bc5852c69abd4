/** Tracks the help used in an attempt: hints, and time spent waiting for a teacher. */
import type { Nanoseconds } from '../trace/model/events.ts';
import type { HelpUsage } from './model/graded.ts';

export class HelpUsageTracker {
  #hints = 0;
  #stuckNs = 0;
  #stuckSinceNs: Nanoseconds | undefined;
  #nowNs: Nanoseconds = 0;

  /**
   * Processes a recorded command: `hint` (the student opened a hint) or `stuck` (the student started or
   * stopped waiting for a teacher).
   */
  applyCommand(command: Readonly<Record<string, unknown>>, atNs: Nanoseconds): void {
    this.passTo(atNs);
    const { kind, hint, on } = command;
    if (kind === 'hint' && typeof hint === 'number') this.#hints = Math.max(this.#hints, hint);
    if (kind !== 'stuck') return;
    this.#stuckNs += this.#waitedNs;
    this.#stuckSinceNs = on === true ? atNs : undefined;
  }

  passTo(atNs: Nanoseconds): void {
    this.#nowNs = Math.max(this.#nowNs, atNs);
  }

  get taken(): HelpUsage {
    return {
      hints: this.#hints,
      stuckMs: Math.round((this.#stuckNs + this.#waitedNs) / 1e6),
      isStuck: this.#stuckSinceNs !== undefined,
    };
  }

  get #waitedNs(): number {
    return this.#stuckSinceNs === undefined ? 0 : this.#nowNs - this.#stuckSinceNs;
  }
}
