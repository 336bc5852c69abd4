export const BACKLOG_TRENDS = ['draining', 'saturated', 'blocked', 'rising'] as const;

/** The queue of operations that a workload had when it ended. */
export interface Backlog {
  /**
   * `draining`, or one of two overloads: `saturated` if all clients were busy, and `blocked` if they were waiting for
   * an outage to end. It is `rising` if the clients kept their rate, but the latency rose steadily until the end.
   */
  readonly trend: (typeof BACKLOG_TRENDS)[number];
  /** The workload's rate. `clients` is its number of clients. */
  readonly perSecond: number;
  readonly clients: number;
  /** The number of operations that were due since the workload began. `sent` counts those that were sent. */
  readonly due: number;
  readonly sent: number;
  /** The rate at which the clients sent operations while all of them were busy. For `rising`, the rate of the answers. */
  readonly reachedPerSecond: number;
  /** The fraction of the sent operations that were reads. */
  readonly readShare: number;
}

export function isOverload(backlog: Backlog | null | undefined): boolean {
  return backlog?.trend === 'saturated' || backlog?.trend === 'blocked';
}

/** Returns the backlog that matters most: an overload before a draining queue, and then the longest queue. */
export function selectWorstBacklog(backlogs: readonly (Backlog | undefined)[]): Backlog | undefined {
  return backlogs
    .filter((backlog) => backlog !== undefined)
    .sort((a, b) => Number(isOverload(b)) - Number(isOverload(a)) || b.due - b.sent - (a.due - a.sent))[0];
}
