/**
 * Describes events about configurations, leases, reads, leadership transfers and snapshots. This module does
 * no I/O.
 */
import { isJointConfiguration } from '../../consensus/members.ts';
import type { TraceEvent, EventOf } from '../model/events.ts';
import { describeMembers } from '../model/state/members.ts';
import type { ProtocolVocabulary } from '../model/protocols/protocol-vocabulary.ts';

/**
 * Describes a configuration, lease, read, transfer or snapshot event. Returns undefined for any other event.
 */
export function describeMembershipEvent(event: TraceEvent, words: ProtocolVocabulary): string | undefined {
  switch (event.kind) {
    case 'configuration':
      return describeConfiguration(event, words);
    case 'lease':
      return event.held
        ? `${event.source} acquires a renewable lease for ${Math.round(event.forMs)} ms: ${event.reason}`
        : `${event.source} loses its lease: ${event.reason}`;
    case 'reads':
      return describeReads(event, words);
    case 'transfer':
      return describeTransfer(event);
    case 'snapshot':
      return describeSnapshot(event, words);
    case 'compact':
      return `${event.source} compacts its log: a snapshot replaces ${event.to === 1 ? `${words.entry} 1` : `the ${words.entries} up to ${event.to}`}`;
    default:
      return undefined;
  }
}

function describeConfiguration(
  { source, stage, index, configuration, via, forced }: EventOf<'configuration'>,
  { entry }: ProtocolVocabulary,
): string {
  const members = describeMembers(configuration);
  const kind = isJointConfiguration(configuration) ? 'joint configuration' : 'configuration';
  // Events imported from server logs do not say which log entry holds a configuration, so no index is shown
  // for them.
  const numbered = index === 0 ? `the initial ${kind}` : `the ${kind} in ${entry} ${index}`;
  const which = via === undefined ? numbered : `a ${kind}`;
  switch (stage) {
    case 'adopted':
      if (forced === true)
        return `${source} forms a new cluster and keeps its log up to ${entry} ${index - 1}`;
      return `${source} adopts ${which}: ${members}`;
    case 'committed':
      return `${source} commits ${which}: ${members}`;
    case 'rolled-back':
      return `${source} reverts to ${which}, because the ${entry} with the newer one was removed: ${members}`;
    case 'restored':
      return `${source} restores its configuration from a snapshot: ${members}`;
  }
}

function describeReads(
  { source, stage, mode, ids, atIndex, round }: EventOf<'reads'>,
  { entry, commitIndex }: ProtocolVocabulary,
): string {
  const one = ids.length === 1;
  const count = ids.length === 0 ? 'reads from another node' : `${ids.length} ${one ? 'read' : 'reads'}`;
  const how = mode === 'lease' ? 'its lease' : 'ReadIndex';
  if (stage === 'asked') {
    const waits = round === 0 ? '' : `, and waits for heartbeat round ${round} to confirm the leader`;
    return `${source} starts ${count} using ${how} at ${commitIndex} ${atIndex}${waits}`;
  }
  const may = ids.length === 1 ? 'it can' : 'they can';
  return `${source} confirms ${count} using ${how}: ${may} be served once ${entry} ${atIndex} is applied`;
}

function describeTransfer({ source, stage, to, reason }: EventOf<'transfer'>): string {
  switch (stage) {
    case 'started':
      return `${source} starts transferring leadership to ${to}: ${reason}`;
    case 'timeout-now':
      return `${source} tells ${to} to start an election now: ${reason}`;
    case 'ended':
      return `${source} ends the leadership transfer to ${to}: ${reason}`;
  }
}

function describeSnapshot(event: EventOf<'snapshot'>, { entry, entries }: ProtocolVocabulary): string {
  const { source, stage, index, peer, bytes, total, reason } = event;
  const size = bytes === undefined ? '' : `, ${addThousandsSeparators(bytes)} bytes`;
  switch (stage) {
    case 'saved':
      return `${source} saves a snapshot up to ${entry} ${index}${size}`;
    case 'sending':
      return `${source} starts sending ${peer ?? 'a follower'} its snapshot at ${entry} ${index}, because the missing ${entries} have been compacted`;
    case 'sent':
      return `${source} has sent ${peer ?? 'a follower'} its snapshot at ${entry} ${index}`;
    case 'receiving':
      return `${source} has received ${addThousandsSeparators(bytes ?? 0)} of ${addThousandsSeparators(total ?? 0)} bytes of the snapshot at ${entry} ${index} from ${peer ?? 'the leader'}`;
    case 'installed':
      return `${source} installs the snapshot at ${entry} ${index} from ${peer ?? 'the leader'}${size}: its log now starts after that ${entry}`;
    case 'abandoned':
      return `${source} abandons the snapshot at ${entry} ${index}${peer === undefined ? '' : ` for ${peer}`}: ${reason ?? 'no reason recorded'}`;
  }
}

/** Adds thousands separators to an integer: `300,000`. */
export function addThousandsSeparators(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}
