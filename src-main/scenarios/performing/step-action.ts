import type { ClusterObserver } from '../../control/live-state.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { captureWaitStartPosition, type WaitStartPosition } from './conditions.ts';

/**
 * Records when a step acts. A step may first wait for its target, and its command may then wait for a leader that
 * accepts it. Later conditions must not count the events of either wait.
 */
export class StepAction {
  readonly #live: ClusterObserver;
  readonly #cluster: { readonly nowNs: Nanoseconds };
  #begun: WaitStartPosition | undefined;
  #acceptedNs: Nanoseconds | undefined;

  constructor(live: ClusterObserver, cluster: { readonly nowNs: Nanoseconds }) {
    this.#live = live;
    this.#cluster = cluster;
  }

  /**
   * Call this before each command of the step; only the first counts. Returns the command's
   * `CommandContext.onAccepted`.
   */
  begin(): ((sentNs: Nanoseconds) => void) | undefined {
    if (this.#begun !== undefined) return undefined;
    this.#begun = this.#now;
    return (sentNs) => void (this.#acceptedNs ??= sentNs);
  }

  /** Where later conditions start to count. If the step has issued no command, that is the present. */
  get position(): WaitStartPosition {
    const begun = this.#begun ?? this.#now;
    return { ...begun, afterNs: this.#acceptedNs ?? begun.afterNs };
  }

  get #now(): WaitStartPosition {
    return { ...captureWaitStartPosition(this.#live), afterNs: this.#cluster.nowNs };
  }
}
