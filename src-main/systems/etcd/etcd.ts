import type { ProtocolOptions } from '../../consensus/protocols.ts';
import { createPartialCoverage } from '../../trace/model/coverage/coverage.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import { findProgram } from '../installed-program.ts';
import { RULES_BEYOND_THE_OBSERVER } from '../observer/excluded-rules.ts';
import { defineExternalSystem } from '../wire/external-system.ts';
import { EtcdConnection } from './etcd-connection.ts';
import { ETCD_PROGRAM } from './program.ts';

const HEARTBEATS_PER_TIMEOUT_MIN = 5;
const ELECTION_TIMEOUT_MS_MAX = 50_000;

/** A real etcd, from the program that is installed on this machine. */
export const etcd = defineExternalSystem({
  id: 'etcd',
  name: 'etcd',
  profile: 'etcd',
  countsTicks: true,
  transfersLeadership: true,
  syncsInOneProcess: true,
  coverage: createPartialCoverage({
    roles: 'full',
    terms: 'full',
    votes: 'full',
    messages: 'full',
    messageSizes: 'full',
    logs: 'partial',
    commits: 'partial',
    clients: 'full',
    faults: 'full',
    setup: 'full',
    times: 'exact',
    excludedRules: {
      ...RULES_BEYOND_THE_OBSERVER,
      'committed-is-durable': 'the lab cannot see when the leader syncs its log',
      configuration: 'the lab does not change the membership of etcd',
      'stale-reads': RULES_BEYOND_THE_OBSERVER['lease-and-read-index'],
    },
  }),
  async find() {
    const found = await findProgram(ETCD_PROGRAM);
    const isTooOld = 'version' in found && /^(?:[0-2]\.|3\.[0-3]\.)/.test(found.version);
    return isTooOld ? { missing: `${found.file} is etcd ${found.version}. ${ETCD_PROGRAM.install}` } : found;
  },
  settableOptions: [
    'electionTimeoutMs',
    'heartbeatMs',
    'preVote',
    'advanceOnRestart',
    'snapshotEveryEntries',
  ],
  adaptOptions,
  carry: async (wire, cluster) => (await import('./carrier.ts')).carryEtcd(wire, cluster),
  connect: () => (member, events) => new EtcdConnection(member, events),
});

function adaptOptions(options: ProtocolOptions, members: number): ProtocolOptions {
  const {
    heartbeatMs,
    electionTimeoutMs: { min },
  } = options;
  if (members < 2)
    throw new RequestRejectedError(
      'invalid-setup',
      'The lab observes etcd through its messages, so it needs at least 2 nodes.',
    );
  if (
    min < HEARTBEATS_PER_TIMEOUT_MIN * heartbeatMs ||
    min > ELECTION_TIMEOUT_MS_MAX ||
    !Number.isInteger(min) ||
    !Number.isInteger(heartbeatMs)
  )
    throw new RequestRejectedError(
      'invalid-setup',
      `etcd needs whole milliseconds, and an election timeout between ${HEARTBEATS_PER_TIMEOUT_MIN} heartbeats and ${ELECTION_TIMEOUT_MS_MAX / 1000} s. These options have a timeout of ${min} ms and a heartbeat every ${heartbeatMs} ms.`,
    );
  return {
    ...options,
    clientSessions: false,
    transferOnStop: true,
    electionTimeoutMs: { min, max: 2 * min },
  };
}
