import type { RetentionPolicy } from '../trace/trace-messages.ts';

/**
 * The retention settings for `--keep windows`, which keeps only the events around each rule violation. They
 * set how much time is kept before and after a violation, and how long recent events are kept in case a
 * violation is reported late. For a busy cluster, this amounts to a few hundred megabytes.
 */
export const DEFAULT_TRACE_RETENTION_POLICY: RetentionPolicy = {
  beforeMs: 10_000,
  afterMs: 5_000,
  newestMs: 30_000,
  windowsMsMax: 120_000,
  spoolPartBytes: 16 * 1024 * 1024,
};
