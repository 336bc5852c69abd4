import type { RetentionPolicy } from '../trace/trace-messages.ts';

/**
 * The retention settings for `--keep windows`: how much is kept around a finding, and how late a finding may
 * be reported. For a busy cluster, this is a few hundred megabytes.
 */
export const DEFAULT_WINDOW_RETENTION: RetentionPolicy = {
  beforeMs: 10_000,
  afterMs: 5_000,
  newestMs: 30_000,
  windowsMsMax: 120_000,
  spoolPartBytes: 16 * 1024 * 1024,
};
