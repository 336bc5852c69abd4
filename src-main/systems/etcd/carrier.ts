/** Starts the members of an etcd cluster, with the proxy and the observer between them. */
import { createHash } from 'node:crypto';
import { connect } from 'node:http2';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { parseEtcdFacts } from '../../server-logs/facts/etcd-facts.ts';
import { locateProgram } from '../installed-program.ts';
import { createInternalEntry } from '../observer/observed-message.ts';
import { RaftObserver } from '../observer/raft-observer.ts';
import type { CarriedCluster, Carrier, Place, Wire } from '../wire/external-system.ts';
import { LOOPBACK, waitUntilListening } from '../wire/listening.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';
import { SERVER_FILE_SUFFIXES } from '../../trace/run-files.ts';
import { callEtcd } from './grpc.ts';
import { PeerProxy, type EtcdPeer } from './peer-proxy.ts';
import { ETCD_PROGRAM } from './program.ts';
import { encodeProtobuf } from './protobuf.ts';

const CLUSTER_TOKEN = 'quorum-lab';
/** The field of `MoveLeaderRequest` that names the new leader. */
const TARGET_ID = 1;

const urlOf = (port: number): string => `http://${LOOPBACK}:${port}`;

export async function carryEtcd(
  wire: Wire,
  { members, options, isDirect }: CarriedCluster,
): Promise<Carrier> {
  const ports = await wire.reservePorts();
  const advertised = isDirect ? ports : await wire.reservePorts();
  const peerOf = (id: NodeId): EtcdPeer => {
    const advertisedPort = advertised.get(id) ?? 0;
    return { id, etcdId: computeMemberId(urlOf(advertisedPort)), port: ports.get(id) ?? 0, advertisedPort };
  };
  const peers = members.map(({ id }) => peerOf(id));
  const observer = new RaftObserver(wire, {
    members: members.map(({ id }) => id),
    readFacts: parseEtcdFacts,
    findMember: (reference) => peers.find(({ etcdId }) => etcdId === reference)?.id,
    foundingEntries: members.map((_member, at) => createInternalEntry(at + 1, 'founding member')),
    storesBeforeSending: false,
    keepsCommitted: true,
  });
  const proxy = new PeerProxy({ ...wire, pass: observer.pass.bind(observer) }, peers);
  return {
    launch(member) {
      const logFile = member.folder + SERVER_FILE_SUFFIXES.log;
      observer.prepare(member, logFile);
      return {
        program: locateProgram(ETCD_PROGRAM) ?? ETCD_PROGRAM.command,
        args: listFlags(member, peerOf(member.id), peers, options),
        env: ETCD_PROGRAM.env,
        logFile,
      };
    },
    initialState: (member) => observer.initialState(member),
    async started({ id, port }, _pipes, exited) {
      exited.addEventListener('abort', () => observer.finish(id));
      if (!isDirect) await proxy.serve(peerOf(id), exited);
      await waitUntilListening(port, exited);
    },
    transferLeadership(leader, to) {
      const port = members.find(({ id }) => id === leader)?.port ?? 0;
      return moveLeader(port, peerOf(to), options.electionTimeoutMs.max);
    },
  };
}

/** Asks the leader, whose clients connect to `port`, for a transfer. Resolves with the reason if it fails. */
function moveLeader(port: number, { etcdId }: EtcdPeer, timeoutMs: number): Promise<string | undefined> {
  const session = connect(urlOf(port));
  // A failed session closes its streams, which reports the failure.
  session.on('error', () => undefined);
  // etcd aborts a transfer after an election timeout, but never answers the call.
  const timer = new AwakeTimer(() => session.destroy(), timeoutMs);
  return new Promise((resolve) => {
    const request = encodeProtobuf([TARGET_ID, BigInt(`0x${etcdId}`)]);
    callEtcd(session, 'Maintenance/MoveLeader', request, ({ code, reason }) => {
      timer.cancel();
      session.destroy();
      resolve(code === '0' ? undefined : reason);
    });
  });
}

/** Returns the id that etcd gives to a founding member: the start of a hash of its URL and the cluster's token. */
function computeMemberId(advertisedUrl: string): string {
  return createHash('sha1')
    .update(advertisedUrl + CLUSTER_TOKEN)
    .digest()
    .readBigUInt64BE()
    .toString(16);
}

function listFlags(
  member: Place,
  self: EtcdPeer,
  peers: readonly EtcdPeer[],
  options: ProtocolOptions,
): string[] {
  const {
    preVote = false,
    advanceOnRestart = true,
    snapshotEveryEntries,
  } = options as {
    advanceOnRestart?: boolean;
    preVote?: boolean;
    snapshotEveryEntries?: number;
  };
  const flags = {
    name: member.id,
    'data-dir': member.folder,
    'listen-client-urls': urlOf(member.port),
    'advertise-client-urls': urlOf(member.port),
    'listen-peer-urls': urlOf(self.port),
    'initial-advertise-peer-urls': urlOf(self.advertisedPort),
    'initial-cluster': peers.map(({ id, advertisedPort }) => `${id}=${urlOf(advertisedPort)}`).join(','),
    'initial-cluster-token': CLUSTER_TOKEN,
    // With `new`, a wiped member would notice that it has already been a member, and exit.
    'initial-cluster-state': member.isWiped ? 'existing' : 'new',
    'heartbeat-interval': options.heartbeatMs,
    'election-timeout': options.electionTimeoutMs.min,
    'pre-vote': preVote,
    'initial-election-tick-advance': advanceOnRestart,
    ...(snapshotEveryEntries ? { 'snapshot-count': snapshotEveryEntries } : {}),
    logger: 'zap',
    'log-outputs': 'stderr',
  };
  return Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
}
