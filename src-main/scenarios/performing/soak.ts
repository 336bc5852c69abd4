/**
 * Plans the iterations (rounds) of a soak test. The fault injection period of the last round is adjusted so
 * that the test ends on time.
 */
import type { ScenarioStep } from '../language/step.ts';

/**
 * The minimum duration of the fault injection period in one round of a soak test. Shorter periods are not
 * useful.
 */
const FAULTS_MS_MIN = 5_000;

export class SoakTestPlanner {
  readonly #steps: readonly ScenarioStep[];
  readonly #endsMs: number;
  /** The time that the previous round spent outside its fault injection period. */
  #restMs = 0;
  #begun: { readonly atMs: number; readonly faultsMs: number } | undefined;

  /** @param endsMs The time at which the soak should end, or undefined to run one round. */
  constructor(steps: readonly ScenarioStep[], endsMs: number | undefined) {
    this.#steps = steps;
    this.#endsMs = endsMs ?? -Infinity;
  }

  /**
   * Returns the steps of the next round, or undefined when the time is up. There is always at least one
   * round.
   */
  next(nowMs: number): readonly ScenarioStep[] | undefined {
    if (this.#begun !== undefined) {
      if (nowMs >= this.#endsMs) return undefined;
      this.#restMs = nowMs - this.#begun.atMs - this.#begun.faultsMs;
    }
    const isTimed = this.#endsMs !== -Infinity;
    const steps = isTimed ? this.#steps.map((step) => this.#within(step, this.#endsMs - nowMs)) : this.#steps;
    this.#begun = { atMs: nowMs, faultsMs: sum(steps.map(({ nemesis }) => nemesis?.for ?? 0)) };
    return steps;
  }

  /**
   * Returns the step to run in this round. If there is no time for another round, a `nemesis` (random fault
   * injection) step is adjusted to use all the remaining time. Otherwise the step is returned unchanged.
   */
  #within(step: ScenarioStep, leftMs: number): ScenarioStep {
    const { nemesis } = step;
    if (nemesis === undefined) return step;
    const freeMs = leftMs - this.#restMs;
    if (freeMs >= nemesis.for + FAULTS_MS_MIN + this.#restMs) return step;
    return { ...step, nemesis: { ...nemesis, for: Math.max(FAULTS_MS_MIN, freeMs) } };
  }
}

/** True if the steps contain a soak block, which repeats until the run's duration has elapsed. */
export function isSoakTest(steps: readonly ScenarioStep[]): boolean {
  return steps.some(({ repeat }) => repeat?.soak === true);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, one) => all + one, 0);
}
