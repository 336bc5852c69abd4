/** The lines of a Prometheus scrape that a plan reads. */

export const FSYNC_METRIC = 'etcd_disk_wal_fsync_duration_seconds';
/** The current name and the old one. */
export const FSYNC_METRICS = [FSYNC_METRIC, 'etcd_wal_fsync_durations_seconds'];
export const ROUND_TRIP_METRIC = 'etcd_network_peer_round_trip_time_seconds';
/** Matches a metric of a system that exports no histogram of its fsyncs. */
export const HASHICORP_METRIC = /^(consul|nomad|vault)_/m;

/**
 * Shrinks a scrape to the lines that affect a plan or its error message. The other lines become empty, so that
 * errors name the same line numbers.
 */
export function keepPlanScrapeLines(text: string): string {
  const names = [...FSYNC_METRICS, ROUND_TRIP_METRIC];
  const lines = text.split(/\r\n?|\n/);
  const otherSystemAt = lines.findIndex((line) => HASHICORP_METRIC.test(line));
  return lines
    .map((line, at) => (at === otherSystemAt || names.some((name) => line.includes(name)) ? line : ''))
    .join('\n')
    .trimEnd();
}
