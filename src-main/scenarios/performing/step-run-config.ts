/** The inputs that determine how a scenario's steps run. */
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import { createSeededRandom } from '../../node/random.ts';
import { deriveProcessSeed } from '../../node/stream-seed.ts';
import type { Scenario } from '../scenario.ts';
import type { ScenarioStep } from '../language/step.ts';

export interface StepRunConfig {
  readonly scenario: Scenario;
  /** The text of the file that the user ran, so that a message can name a line. */
  readonly source?: string | undefined;
  readonly options: ProtocolOptions;
  /** The seed for all random choices. */
  readonly seed: number;
  /**
   * Returns a random number generator for the given purpose. A forked run provides this function so that it
   * can switch to a new seed. By default, generators are derived from `seed`.
   */
  readonly stream?: (purpose: string, number: number) => () => number;
  /** Set if the cluster is already running, so the first step starts immediately. */
  readonly isAlreadyRunning?: true;
  /** The duration of a soak test, measured from the first step. If absent, the soak steps run once. */
  readonly forMs?: number;
  readonly signal?: AbortSignal;
  /**
   * Called when a step starts to wait for a condition, with a phrase such as "until a leader is elected". The
   * function that it returns is called when the wait ends.
   */
  readonly onWait?: ((awaited: string, msMax: number) => () => void) | undefined;
  /** Called when a step ends or fails, with the times at which its action began and ended. */
  readonly onStep?: ((step: ScenarioStep, fromMs: number, toMs: number) => void) | undefined;
  /** Called with the ids of the faults that a step has started. */
  readonly onFaults?: ((step: ScenarioStep, faults: readonly string[]) => void) | undefined;
}

/**
 * The abort reason used when a fork replaces the scenario. The cluster keeps running, so no `end` event is
 * recorded.
 */
export const ABORT_REASON_REPLACED_BY_FORK = 'taken over';

/** Returns the scenario's seeded random number generator for the given purpose. */
export function getScenarioRandomStream(
  { seed, stream }: StepRunConfig,
  purpose: string,
  number: number,
): () => number {
  return stream?.(purpose, number) ?? createSeededRandom(deriveProcessSeed(seed, purpose, number));
}
