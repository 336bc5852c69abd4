/** Plans the rounds of a soak test, adjusting the last round's faults so that it ends on time. */
import type { ScenarioStep } from '../language/step.ts';

/** The minimum duration of a round's faults. Shorter rounds are not useful. */
const FAULTS_MS_MIN = 5_000;

export class SoakTestPlanner {
  readonly #steps: readonly ScenarioStep[];
  readonly #endsMs: number;
  /** The duration of the previous round, excluding its faults. */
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
   * Returns the step unchanged unless this is the last round that fits, in which case its random faults
   * (`nemesis`) last for all the remaining time.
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
