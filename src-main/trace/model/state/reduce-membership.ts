/** Applies configuration, lease, transfer and snapshot events to a node's state. This module does no I/O. */
import { isMember } from '../../../consensus/members.ts';
import type { Configuration } from '../../../consensus/replica.ts';
import type { EventOf } from '../events.ts';
import { compactLogRanges } from './log-runs.ts';
import type { NodeState } from './state.ts';

export function applyConfigurationEvent(node: NodeState, event: EventOf<'configuration'>): void {
  const { stage, index, configuration } = event;
  if (stage === 'committed') {
    // An older configuration can be committed while a newer one is already active.
    const active = node.configuration;
    if ((active?.index ?? 0) > index) return;
    // After a restart, the node commits older configurations again, and the log index of its active
    // configuration is unknown. So compare the configurations by content instead of by index.
    if (active?.index === null && !isSame(active.configuration, configuration)) return;
    node.configuration = { configuration, index, committed: true };
    dropRemovedPeers(node, configuration);
    return;
  }
  const committed = stage === 'restored' || (stage === 'rolled-back' && index <= node.commit);
  node.configuration = { configuration, index, committed };
}

/**
 * Applies a forced new cluster to the nodes that it removed. Their configurations may have a higher index than the
 * survivor's, and would otherwise be taken for the cluster's.
 */
export function applyForcedClusterEvent(
  nodes: readonly NodeState[],
  { source, index, configuration }: EventOf<'configuration'>,
): void {
  for (const node of nodes)
    if (node.id !== source) node.configuration = { configuration, index, committed: false };
}

function isSame(one: Configuration, other: Configuration): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

/** Drops the leader's progress records for nodes that are no longer members. */
function dropRemovedPeers({ progress }: NodeState, configuration: Configuration): void {
  for (const peer of Object.keys(progress)) {
    if (!isMember(configuration, peer)) Reflect.deleteProperty(progress, peer);
  }
}

export function applyLeaseEvent(node: NodeState, { held, forMs, atNs }: EventOf<'lease'>): void {
  node.lease = held ? { sinceNs: atNs, forMs } : null;
}

export function applyLeadershipTransferEvent(
  node: NodeState,
  { stage, to, atNs }: EventOf<'transfer'>,
): void {
  if (stage === 'ended') node.transfer = null;
  else if (stage === 'started') node.transfer = { to, sinceNs: atNs, asked: false };
  else node.transfer = { to, sinceNs: node.transfer?.sinceNs ?? atNs, asked: true };
}

export function applySnapshotEvent(node: NodeState, event: EventOf<'snapshot'>): void {
  const { stage, index, term, peer, atNs } = event;
  const follower = peer === undefined ? undefined : node.progress[peer];
  switch (stage) {
    case 'saved':
      node.snapshot = { index, term };
      break;
    case 'sending':
      if (follower) follower.sending = { index, sinceNs: atNs };
      break;
    case 'sent':
      if (follower) follower.sending = null;
      break;
    case 'receiving':
      node.incoming = { from: peer ?? '', index, bytes: event.bytes ?? 0, total: event.total ?? 0 };
      break;
    case 'abandoned':
      // The snapshot transfer was abandoned. If `peer` is set, this node is the leader and will resend the
      // snapshot. Otherwise it is the follower, which discards the chunks that it received.
      if (peer === undefined) node.incoming = null;
      break;
    case 'installed':
      install(node, event);
      break;
  }
}

/**
 * Replaces the log (in Paxos, only the slots up to `index`) with a snapshot received from another node. The
 * state machine is updated later, by a `restore` event.
 */
function install(node: NodeState, { index, term, hash, keepsBehind }: EventOf<'snapshot'>): void {
  node.incoming = null;
  node.snapshot = { index, term };
  node.commit = index;
  if (keepsBehind === true) {
    compactLogRanges(node, index);
    node.lastIndex = Math.max(node.lastIndex, index);
    return;
  }
  node.log = [];
  node.compacted = index;
  node.lastIndex = index;
  node.lastHash = hash;
  node.durableIndex = Math.min(node.durableIndex, index);
}
