/**
 * Starts a cluster from disks restored from another run. It re-establishes roles as far as possible, and
 * verifies the committed entries.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { withDefaultReplicationOptions } from '../consensus/log-options.ts';
import type { ProtocolOptions } from '../consensus/protocols.ts';
import type { NodeId } from '../consensus/replica.ts';
import type { RestoredNode } from '../node/restore/restore-messages.ts';
import type { RecordedCommand } from '../trace/model/commands/commands.ts';
import type { EventId, EventPayload } from '../trace/model/events.ts';
import type { Fault } from '../trace/model/faults/fault.ts';
import { isLeaderlessProtocol } from '../trace/model/protocols/protocols.ts';
import type { ClusterConfig } from './cluster-config.ts';
import { getOutOfProcessFaultHandler } from './fault-effects.ts';
import { adminOf, type ClusterMember } from '../systems/member.ts';
import type { ForkedRunInitialState } from './restore-disks.ts';

export interface ForkedCluster {
  node(id: NodeId): ClusterMember;
  /** Starts faults before their nodes are up. */
  injectAll(faults: readonly Fault[], cause: EventId): Promise<unknown>;
  pause(id: NodeId, cause: EventId): Promise<void>;
  /** Records that a node is down although the supervisor did not stop it. */
  wentDown(id: NodeId, parameters: object): void;
  recordOperator(command: RecordedCommand, origin: string): EventId;
  record(payload: EventPayload, cause: EventId): void;
}

const ORIGIN = 'fork';
const DELAYED_ELECTION_MS = 120_000;
/**
 * How long to wait for the nodes to connect to each other. A failed connection is retried within 80 ms, or
 * later on a busy machine.
 */
const LINKS_MS = 250;
const HEAD_START_MS = { min: 600, max: 2_000 };

/**
 * Returns options with a very long election timeout, so that no election starts until all nodes are up.
 * Otherwise, the first node to start would begin an election alone.
 */
export function withElectionsDelayed(protocol: string, options: ProtocolOptions): ProtocolOptions {
  if (!canWait(protocol, options)) return options;
  // A restored node looks restarted, so it would skip that timeout. Later restarts get the run's own options.
  const advance = 'advanceOnRestart' in options && { advanceOnRestart: false };
  return {
    ...options,
    ...advance,
    electionTimeoutMs: { min: DELAYED_ELECTION_MS, max: DELAYED_ELECTION_MS },
  };
}

/**
 * True if elections can be postponed by temporarily raising the election timeout. The protocol must have
 * elections, and lease reads must be off, because with leases the timeout cannot change at runtime.
 */
function canWait(protocol: string, options: ProtocolOptions): boolean {
  return !isLeaderlessProtocol(protocol) && withDefaultReplicationOptions(options).reads !== 'lease';
}

/**
 * Records the first events of a forked run's trace: which run it came from, what could not be restored, and
 * the log entries that it inherited.
 */
export function recordForkOrigin(
  cluster: ForkedCluster,
  { from, restoration, inherited }: ForkedRunInitialState,
): EventId {
  const { nodes, leader, committed, notRestored } = restoration;
  const cause = cluster.recordOperator({ kind: 'fork', from, leader, committed, notRestored, nodes }, ORIGIN);
  for (const payload of inherited) cluster.record(payload, cause);
  return cause;
}

/**
 * Starts the nodes that were up at the fork point, with its faults. Nodes that were paused start first, and are paused again
 * before the others contact them. The former leader is then asked to start an election.
 */
export async function startForkedNodes(
  cluster: ForkedCluster,
  { restoration, faults }: ForkedRunInitialState,
  { header: { protocol }, options }: Pick<ClusterConfig, 'header' | 'options'>,
  cause: EventId,
  startOthers: () => Promise<void>,
): Promise<void> {
  const { nodes, leader } = restoration;
  const of = (status: RestoredNode['status']): NodeId[] =>
    nodes.filter((node) => node.status === status).map(({ id }) => id);
  await cluster.injectAll(faults, cause);
  for (const fault of faults)
    if (fault.type === 'wiped-disk')
      await getOutOfProcessFaultHandler(fault)?.(cluster.node(fault.node), cause);
  for (const id of of('down')) {
    cluster.record(
      { kind: 'process-exited', node: id, of: 0, reason: 'killed', code: null, signal: null },
      cause,
    );
    cluster.wentDown(id, { origin: 'down at the fork point' });
  }
  await Promise.all(of('paused').map((id) => cluster.node(id).start(cause)));
  for (const id of of('paused')) await cluster.pause(id, cause);
  await Promise.all([...of('running').map((id) => cluster.node(id).start(cause)), startOthers()]);
  if (!isLeaderlessProtocol(protocol))
    await elect(cluster, nodes, leader, options, canWait(protocol, options));
}

/**
 * Gives the former leader a head start of about one election timeout, and then restores the normal timers on
 * all nodes.
 */
async function elect(
  cluster: ForkedCluster,
  nodes: readonly RestoredNode[],
  leader: NodeId | null,
  options: ProtocolOptions,
  waited: boolean,
): Promise<void> {
  await delay(LINKS_MS);
  if (leader !== null) {
    const cause = cluster.recordOperator({ kind: 'campaign', node: leader }, ORIGIN);
    adminOf(cluster.node(leader)).operate({ kind: 'campaign' }, cause);
    const { min, max } = HEAD_START_MS;
    await delay(Math.min(Math.max(options.electionTimeoutMs.max, min), max));
  }
  if (!waited) return;
  const { electionTimeoutMs } = options;
  const cause = cluster.recordOperator({ kind: 'set-options', options: { electionTimeoutMs } }, ORIGIN);
  for (const { id, status } of nodes)
    if (status !== 'down') adminOf(cluster.node(id)).setOptions(options, { electionTimeoutMs }, cause);
}

/**
 * Verifies that each started node has the entries that the original run committed, by comparing the log hash
 * at the last committed entry.
 *
 * @returns The nodes whose logs contain all committed entries.
 * @throws Error if a node has different entries.
 */
export function verifyCommittedEntries(
  cluster: ForkedCluster,
  { restoration }: ForkedRunInitialState,
): NodeId[] {
  const { committed, nodes } = restoration;
  if (committed === null) return [];
  const same: NodeId[] = [];
  for (const { id, commit } of nodes) {
    const { disk, ready } = cluster.node(id);
    const hash = disk?.hash;
    if (!ready || hash === undefined) continue;
    if (hash === committed.hash) same.push(id);
    else if (commit >= committed.index)
      throw new Error(
        `${id} started with a log that differs from the entries committed in the original run, at or before entry ${committed.index}.`,
      );
  }
  cluster.recordOperator({ kind: 'fork-checked', ...committed, same }, ORIGIN);
  return same;
}
