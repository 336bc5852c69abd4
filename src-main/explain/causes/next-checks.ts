/** What to check next for each kind of cause, in the words of the system that ran. No check changes anything. */
import type { CauseKind } from '../../formats/model/diagnosis.ts';
import type { SystemFamily } from './system-family.ts';

type Checks = { readonly other: string } & Partial<Record<SystemFamily, string>>;

const CHECKS: Readonly<Record<CauseKind, Checks>> = {
  'slow-disk': {
    other: 'The sync latency of that disk, its IOPS limit, and what else writes to it, such as a backup.',
    etcd: 'The sync latency of that disk (the p99 of etcd_disk_wal_fsync_duration_seconds should be below 10 ms), its IOPS limit, and what else writes to it.',
  },
  overloaded: {
    other: 'CPU limits, swap and pauses of that machine, and expensive requests at that time.',
    etcd: 'CPU limits, swap and pauses of that machine, expensive requests, and whether a defragmentation was running.',
    hashicorp: 'CPU limits, swap and pauses of that machine. To choose timers, use quorum-lab plan.',
  },
  network: {
    other:
      'Firewalls, routes, DNS and MTU on the peer port, in both directions. To choose timers, use quorum-lab plan.',
  },
  restart: {
    other: 'Who stopped the node, and whether the other nodes were running and had caught up.',
  },
  'out-of-memory': {
    other: 'The memory limit, large requests, and whether a slow disk lets entries pile up.',
    etcd: 'The memory limit, large range requests, the number of watchers, and whether a slow disk lets entries pile up.',
  },
  'out-of-space': {
    other:
      'The free space of the data volume (df -h, df -i), and what fills it. Keep the files in the data folder.',
  },
  clock: { other: 'Whether all nodes synchronize their clocks with the same time source.' },
  transfer: { other: 'Nothing, if the transfer was planned. Otherwise, who requested it.' },
  misconfiguration: {
    other: 'Whether all nodes have the same list of peers, and valid certificates for the peer port.',
    etcd: 'Whether all nodes have the same --initial-cluster and token. Keep the data folder.',
    hashicorp:
      'Whether the list of Raft peers has dead servers, and the bootstrap and join settings of each server.',
    cockroachdb: 'The --join addresses of the node, and whether its store belongs to another cluster.',
  },
  'disruptive-member': {
    other: 'Whether PreVote is on. Then the link and the disk of that node.',
    etcd: 'Whether PreVote is on (--pre-vote, the default from etcd 3.5). Then the link and the disk of that node.',
    hashicorp: 'Whether the node has PreVote (hashicorp/raft 1.7.0 or later). Then the link of that node.',
  },
  'damaged-data': {
    other:
      'Whether the other nodes have a quorum, and the age of the last backup. Then the kernel log, for disk errors or a power loss. Keep the data folder.',
    etcd: 'etcdctl endpoint status --cluster, etcdctl alarm list, the last backup, and the kernel log for disk errors. Keep the data folder.',
  },
  'diverged-data': {
    other:
      'Compare the keys and revisions of all nodes (etcdctl endpoint status --cluster -w json). Where keys are missing, check --data-dir and whether its volume is mounted. Copy every data folder before you change anything, and do not replace a node that is ahead. See “Disaster recovery” in the etcd documentation.',
  },
  'address-changed': {
    other:
      'The addresses of that machine (ip address), compared with those in its configuration and in the list of Raft peers.',
    etcd: 'The addresses of that machine (ip address), compared with its peer and listen URLs (node-ip in k3s and RKE2) and with etcdctl member list.',
  },
  'removed-member': {
    other:
      'The member list on another server, and who removed this one. Keep its data folder until the others are known to have a quorum.',
    etcd: 'etcdctl member list on another member, and who removed this one. A restart does not help, because a removed id cannot rejoin.',
    hashicorp:
      'The output of operator raft list-peers on another node, and whether an operator, a leave or autopilot removed this one.',
  },
  'failed-start': {
    other:
      'The quoted error, and what has changed since the last successful start: the configuration, the version or file permissions.',
  },
  sealed: {
    other:
      'vault status on that node. Then the audit log and the host journal, for who sealed or stopped it. With auto-unseal, its access to the key service.',
  },
  'failed-restore': {
    other:
      'The quoted error. Then the version of that node, and the permissions and free space of its data folder.',
  },
  'failed-rounds': {
    other:
      'Whether the range of the election timeout is wide enough, and well above a round trip plus a sync.',
  },
  unknown: { other: 'The logs of the nodes and the journals of their hosts at that time.' },
};

export function getNextCheck(kind: CauseKind, family: SystemFamily): string {
  return CHECKS[kind][family] ?? CHECKS[kind].other;
}

/** Replaces the check of a disruptive member if the run shows whether PreVote is on. */
export function getDisruptionCheck({ isOn, reason }: { isOn: boolean; reason: string }): string {
  const effect = isOn ? '' : ' With PreVote, a node that cannot win an election does not raise its term.';
  return `The link and the disk of that node. PreVote is ${isOn ? 'on' : 'off'}, ${reason}.${effect}`;
}

/** The checks of causes that are more specific than their kind. */
export const SPECIFIC_CHECKS = {
  disruptiveProposer:
    'The link and the disk of that node. Its ballot rose while it could not hear the leader.',
  clusterStop: 'Nothing, if the stop was planned. Otherwise, what stopped several nodes at once.',
  onlyMember: 'Who stopped the node. A cluster of one node has an outage at every restart.',
  crash:
    'The journal of that host, for a kill by the kernel (out of memory), a liveness probe or an operator.',
  fatal: 'The fatal error. The node will fail again if its reason is still there.',
  diskError: 'The health of that disk, and the kernel log of its host.',
  route:
    'Whether that machine was up, and still had the same address. Then the routes and firewalls on the way.',
  quota: 'etcdctl alarm list, the database size of each node, and whether automatic compaction is on.',
  certificate: 'The validity and the names of the peer certificates, and the clocks of the nodes.',
  rejectedCertificate:
    'The validity, the names and the authority of the certificates at both ends, and their clocks. The addresses in the lines show whether clients or other nodes were affected.',
  gossipKey:
    'Whether all agents have the same encrypt setting. A keyring file in the data folder overrides it. If the address is not an agent, what else connects to the gossip port.',
  loopback:
    'The address that this node advertises to its peers, such as --initial-advertise-peer-urls, advertise or cluster_addr, and its entry in the list of peers. Another machine cannot be reached at a loopback address.',
  clockDifference:
    'Whether all nodes synchronize their clocks with the same time source. Raft itself does not need synchronized clocks.',
  delay: 'The sync latency, the CPU and the network of the nodes, and expensive requests at that time.',
  defragmentation: 'Nothing, if it was planned. Otherwise, what started it.',
  peerProcess: 'Whether the peer was running at that time, and its own log.',
  removal: 'Nothing, if the removal was planned. Otherwise, who requested it.',
  snapshotLoop: 'Also whether the leader compacts its log faster than that node installs a snapshot.',
  snapshotVersion:
    'The version and edition of that node. It does not know a type of record in the snapshot, so it probably runs an older version than the node that wrote the snapshot.',
  port: 'Which process listens on that port (ss -ltnp). It may be an earlier instance of this node.',
  files: 'The limit on open files of that process (/proc/PID/limits), and the number of client connections.',
  lowSpace:
    'The free space of the data volume on each node. Writes stop if a majority of the replicas is full.',
  version: 'The version of each node, and whether the last upgrade skipped a version or was a downgrade.',
  missingData:
    'Whether --data-dir is right and its volume is mounted. If the data is lost, the member must be removed and added again.',
  unlistedServer:
    'Whether the id or the address of that node has changed: compare them with its line “initial configuration”. It starts no election until it is listed as a voter. Keep the data folder.',
  ownCluster:
    'Whether that node lost its data folder, its --initial-cluster, and whether clients have written to it since. Keep the data folder.',
  changedCluster:
    'Whether that node lost its data folder, and its --initial-cluster-token. A node with the earlier cluster ID may hold the only copy of the data. Keep every data folder.',
  forcedCluster:
    'Whether that was intended, and whether the flag is still set. It removes all other members, which may hold newer writes. Keep every data folder.',
} as const;

export type SpecificCheck = keyof typeof SPECIFIC_CHECKS;
