/** How often a recorder looks at the spools. Every look ends in a commit, and commits are what recording a little costs. */

export interface Pace {
  /** The rest while something happens. */
  readonly busyMs: number;
  /** The rest doubles up to this while nothing does. */
  readonly idleMsMax: number;
  /** More events in one round mean that the recorder lags: the next round follows at once. */
  readonly backlogEvents: number;
}

export const WATCHED: Pace = { busyMs: 40, idleMsMax: 160, backlogEvents: 5_000 };
export const UNWATCHED: Pace = { busyMs: 250, idleMsMax: 500, backlogEvents: 25_000 };

/** A round reads a megabyte of each spool at most, so the number of its events alone does not tell that more are waiting. */
const BACKLOG_BYTES_MAX = 2 * 1024 * 1024;

export interface RecordedRound {
  readonly recorded: number;
  readonly caughtUp: boolean;
  /** Unread bytes of the spools that are not to wait. */
  readonly backlogBytes: number;
}

/** How long the recorder rests after a round. @param restedMs the rest before it */
export function restMs(
  { busyMs, idleMsMax, backlogEvents }: Pace,
  { recorded, caughtUp, backlogBytes }: RecordedRound,
  restedMs: number,
): number {
  if (recorded > backlogEvents || (recorded > 0 && backlogBytes > BACKLOG_BYTES_MAX)) return 0;
  if (recorded > 0 || !caughtUp) return busyMs;
  return Math.min(idleMsMax, Math.max(busyMs, restedMs * 2));
}
