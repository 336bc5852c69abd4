/**
 * Determines how often a recorder polls the spools (per-process event files). Each poll commits an SQLite
 * transaction, which is the main cost when there are few events.
 */

interface PollingPolicy {
  /** The delay between polls while events are arriving. */
  readonly busyMs: number;
  /** While no events arrive, the delay doubles up to this limit. */
  readonly idleMsMax: number;
  /**
   * A poll that returns more events than this means that the recorder is lagging, so the next poll starts
   * immediately.
   */
  readonly backlogEvents: number;
}

export const LIVE_VIEW_POLLING_POLICY: PollingPolicy = { busyMs: 40, idleMsMax: 160, backlogEvents: 5_000 };
export const BACKGROUND_POLLING_POLICY: PollingPolicy = {
  busyMs: 250,
  idleMsMax: 500,
  backlogEvents: 25_000,
};

/**
 * The recorder counts as lagging if more than this many bytes are unread. The number of events per poll is
 * not enough to detect lag, because a poll reads at most 1 MB per file.
 */
const BACKLOG_BYTES_MAX = 2 * 1024 * 1024;

interface SpoolPollResult {
  readonly recorded: number;
  readonly caughtUp: boolean;
  /**
   * The number of unread bytes in the spools (per-process event files) that the recorder should catch up on
   * promptly.
   */
  readonly backlogBytes: number;
}

/**
 * Returns the delay before the next poll. While no events arrive, each delay is twice `previousDelayMs`, up
 * to the policy's limit.
 */
export function getNextPollDelayMs(
  { busyMs, idleMsMax, backlogEvents }: PollingPolicy,
  { recorded, caughtUp, backlogBytes }: SpoolPollResult,
  previousDelayMs: number,
): number {
  if (recorded > backlogEvents || (recorded > 0 && backlogBytes > BACKLOG_BYTES_MAX)) return 0;
  if (recorded > 0 || !caughtUp) return busyMs;
  return Math.min(idleMsMax, Math.max(busyMs, previousDelayMs * 2));
}
