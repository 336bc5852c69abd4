/** A part of etcd's `/metrics`, with 4,321 fsyncs. */
export const SCRAPE = `# HELP etcd_server_has_leader Whether a leader exists.
# TYPE etcd_server_has_leader gauge
etcd_server_has_leader 1
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} 4000
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004"} 4321
etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 4321
`;
