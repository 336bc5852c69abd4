import type { Milliseconds } from '../../consensus/replica.ts';
import type { ClockWithFaults } from '../../node/faults/faulty-time.ts';
import type { Clock } from '../../node/host/ports.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { RandomStream } from './streams.ts';
import type { VirtualTimeline } from './timeline.ts';

/**
 * The clock of one simulated machine. It starts with its own offset, may run fast or slow, and keeps running
 * while the node is down.
 */
export class MachineClock {
  readonly #timeline: VirtualTimeline;
  #rate = 1;
  /** The clock's reading at `#sinceNs`. */
  #shown: Milliseconds;
  #sinceNs: Nanoseconds = 0;

  constructor(timeline: VirtualTimeline, startsAt: Milliseconds) {
    this.#timeline = timeline;
    this.#shown = startsAt;
  }

  /** Creates a clock with a random offset, whose rate differs from 1 by at most `drift`. */
  static draw(timeline: VirtualTimeline, random: RandomStream, drift: number): MachineClock {
    const clock = new MachineClock(timeline, random() * 10_000);
    clock.drift(1 + (2 * random() - 1) * drift);
    return clock;
  }

  now(): Milliseconds {
    return this.#shown + ((this.#timeline.nowNs - this.#sinceNs) / 1e6) * this.#rate;
  }

  /** Makes the clock run at `rate` times real time from now on. */
  drift(rate: number): void {
    this.#shown = this.now();
    this.#sinceNs = this.#timeline.nowNs;
    this.#rate = rate;
  }

  /**
   * Returns the earliest time, not before now, at which the clock will read at least `at` at its current
   * rate.
   */
  whenShows(at: Milliseconds): Nanoseconds {
    const { nowNs } = this.#timeline;
    const ahead = at - this.now();
    if (ahead <= 0) return nowNs;
    // A frozen clock never reaches the target time. The alarm is set again when the clock resumes.
    return this.#rate === 0 ? Infinity : nowNs + Math.max(1, Math.ceil((ahead / this.#rate) * 1e6));
  }
}

/** The clock that a simulated process reads, including the effect of any clock faults. */
export interface SimulatedProcessClock {
  now(): Milliseconds;
  /**
   * Returns the earliest simulation time, now or later, at which the clock reads at least `at`. If the clock
   * will jump before then, the result may be an earlier time, and the caller should call this method again at
   * that time. Returns Infinity while the clock is frozen.
   */
  whenShows(at: Milliseconds): Nanoseconds;
}

/** @param time The machine's clock with faults applied. */
export function toProcessClock(machine: MachineClock, time: ClockWithFaults): SimulatedProcessClock {
  return { now: () => time.now(), whenShows: (at) => machine.whenShows(time.realAt(at)) };
}

/**
 * The clock of one simulated node process. It schedules the iterations of the node's main loop in virtual
 * time.
 */
export class VirtualClock implements Clock {
  readonly #timeline: VirtualTimeline;
  readonly #machine: SimulatedProcessClock;
  readonly #turn: () => void;
  readonly #turnNs: Nanoseconds;
  #deadline: Milliseconds | undefined;
  /** When the earliest pending alarm fires. */
  #alarmNs = Infinity;
  /** The deadline for which the earliest pending alarm was set, as a reading of the node's clock. */
  #alarmFor: Milliseconds = Infinity;
  #turnAsked = false;
  /**
   * The virtual time at which the clock was last read. The reading is cached, because the main loop reads the
   * clock many times while virtual time does not advance.
   */
  #readNs: Nanoseconds = -1;
  #shown: Milliseconds = 0;

  /**
   * @param turn Runs one iteration of the node's main loop, if the node is still alive.
   * @param turnNs The delay between the arrival of an input and the iteration that processes it.
   */
  constructor(
    timeline: VirtualTimeline,
    machine: SimulatedProcessClock,
    turnNs: Nanoseconds,
    turn: () => void,
  ) {
    this.#timeline = timeline;
    this.#machine = machine;
    this.#turnNs = turnNs;
    this.#turn = turn;
  }

  now(): Milliseconds {
    const { nowNs } = this.#timeline;
    if (nowNs !== this.#readNs) {
      this.#readNs = nowNs;
      this.#shown = this.#machine.now();
    }
    return this.#shown;
  }

  /**
   * Sets the time at which the main loop must next run. If this deadline moves later, as it does on every
   * heartbeat, the existing alarm is kept and is re-armed when it fires.
   */
  alarm(at: Milliseconds | undefined): void {
    this.#deadline = at;
    if (at !== undefined && at < this.#alarmFor) this.#set(at, this.#machine.whenShows(at));
  }

  #set(at: Milliseconds, atNs: Nanoseconds): void {
    if (atNs >= this.#alarmNs) return;
    this.#alarmFor = at;
    this.#alarmNs = atNs;
    this.#timeline.at(atNs, () => this.#goOff(atNs));
  }

  soon(): void {
    if (this.#turnAsked) return;
    this.#turnAsked = true;
    this.#timeline.after(this.#turnNs, this.#turnNow);
  }

  /** Recomputes the alarm after the machine's clock has changed. */
  reset(): void {
    this.#readNs = -1;
    this.#alarmNs = Infinity;
    this.#alarmFor = Infinity;
    this.alarm(this.#deadline);
  }

  readonly #turnNow = (): void => {
    this.#turnAsked = false;
    this.#turn();
  };

  #goOff(atNs: Nanoseconds): void {
    if (atNs !== this.#alarmNs) return;
    this.#alarmNs = Infinity;
    this.#alarmFor = Infinity;
    if (this.#deadline === undefined) return;
    // Rounding can make the alarm fire slightly early. Re-arm it at least 1 ns later, or with a drifting
    // clock it would keep firing at the same virtual time forever.
    if (this.now() < this.#deadline)
      this.#set(this.#deadline, Math.max(this.#timeline.nowNs + 1, this.#machine.whenShows(this.#deadline)));
    else this.#turn();
  }
}
