import type { Milliseconds } from '../../consensus/replica.ts';
import type { InjectedFault, ClockFault, FaultOf } from '../../trace/model/faults/fault.ts';

interface Strobe {
  readonly id: string;
  readonly byMs: Milliseconds;
  readonly everyMs: Milliseconds;
  /** The real time at which the `clock-strobe` fault, which makes the clock jump back and forth, started. */
  readonly sinceMs: Milliseconds;
}

/**
 * A node's clock reading under the faults `clock-step`, `clock-drift`, `clock-strobe` and `clock-freeze`.
 * When a fault ends, the clock continues at the normal rate from its current reading.
 */
export class ClockWithFaults {
  readonly #read: () => Milliseconds;
  #rate = 1;
  /** The clock's offset from real time, used while the rate is 1. */
  #aheadMs: Milliseconds = 0;
  /**
   * The node's clock reading at real time `#sinceMs`. It is used while the clock runs at a rate other than 1,
   * and excludes the jumps caused by a `clock-strobe` fault.
   */
  #shownMs: Milliseconds = 0;
  #sinceMs: Milliseconds = 0;
  #strobe: Strobe | undefined;
  /** The ids of the active clock faults. */
  #ids = '';
  #steps = new Set<string>();

  /** @param read Returns the real time. */
  constructor(read: () => Milliseconds) {
    this.#read = read;
  }

  now(): Milliseconds {
    const realMs = this.#read();
    return this.#steadyMs(realMs) + this.#strobeMs(realMs);
  }

  /**
   * Returns the real time at which the clock will read `at`. If the clock will jump before then, it may
   * return an earlier time, at which the caller should ask again. Returns Infinity while the clock is frozen.
   */
  realAt(at: Milliseconds): Milliseconds {
    const realMs = this.#read();
    const strobeMs = this.#strobeMs(realMs);
    const steadyAt = at - strobeMs;
    if (this.#rate === 0) return steadyAt <= this.#shownMs ? realMs : Infinity;
    const due =
      this.#rate === 1 ? steadyAt - this.#aheadMs : this.#sinceMs + (steadyAt - this.#shownMs) / this.#rate;
    if (this.#strobe === undefined) return due;
    const { everyMs, sinceMs } = this.#strobe;
    return Math.min(due, realMs + everyMs - ((realMs - sinceMs) % everyMs));
  }

  /** Replaces the active clock faults and ignores other kinds. Returns true if anything changed. */
  set(faults: readonly InjectedFault[]): boolean {
    const acting = faults.filter(isClockFault);
    const ids = acting.map(({ id }) => id).join(' ');
    if (ids === this.#ids) return false;
    this.#ids = ids;
    const realMs = this.#read();
    const strobe = faultOf(acting, 'clock-strobe');
    const continues = strobe !== undefined && strobe.id === this.#strobe?.id;
    const shownMs = this.#steadyMs(realMs) + (continues ? 0 : this.#strobeMs(realMs));
    if (!continues) {
      this.#strobe =
        strobe === undefined
          ? undefined
          : { id: strobe.id, byMs: strobe.fault.byMs, everyMs: strobe.fault.everyMs, sinceMs: realMs };
    }
    const frozen = faultOf(acting, 'clock-freeze') !== undefined;
    this.#rate = frozen ? 0 : (faultOf(acting, 'clock-drift')?.fault.rate ?? 1);
    this.#sinceMs = realMs;
    this.#shownMs = shownMs + this.#steppedMs(acting);
    this.#aheadMs = this.#shownMs - realMs;
    return true;
  }

  /** Returns the total amount by which newly started `clock-step` faults move the clock. */
  #steppedMs(acting: readonly ActingClockFault[]): Milliseconds {
    let steppedMs = 0;
    const steps = new Set<string>();
    for (const { id, fault } of acting) {
      if (fault.type !== 'clock-step') continue;
      steps.add(id);
      if (!this.#steps.has(id)) steppedMs += fault.byMs;
    }
    this.#steps = steps;
    return steppedMs;
  }

  #steadyMs(realMs: Milliseconds): Milliseconds {
    return this.#rate === 1 ? realMs + this.#aheadMs : this.#shownMs + (realMs - this.#sinceMs) * this.#rate;
  }

  /**
   * Returns the current offset caused by a `clock-strobe` fault. It alternates between 0 and `byMs`,
   * switching every `everyMs`.
   */
  #strobeMs(realMs: Milliseconds): Milliseconds {
    if (this.#strobe === undefined) return 0;
    const { byMs, everyMs, sinceMs } = this.#strobe;
    return Math.floor((realMs - sinceMs) / everyMs) % 2 === 1 ? byMs : 0;
  }
}

interface ActingClockFault {
  readonly id: string;
  readonly fault: ClockFault;
}

function isClockFault(acting: InjectedFault): acting is ActingClockFault {
  return acting.fault.type.startsWith('clock-');
}

function faultOf<T extends ClockFault['type']>(
  acting: readonly ActingClockFault[],
  type: T,
): { readonly id: string; readonly fault: FaultOf<T> } | undefined {
  return acting.find(
    (one): one is { readonly id: string; readonly fault: FaultOf<T> } => one.fault.type === type,
  );
}
