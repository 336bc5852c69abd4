/**
 * Defines the outline of a run, which is used to compare two runs. For each event source, such as a node, the
 * outline is the sequence of its significant events. It keeps what each node did, in which order and on which
 * log entries, and omits times, process ids, causes and reason texts. This module does no I/O.
 */
import { toCanonicalJson } from '../../../text/records.ts';
import type { EventId, EventKind, Nanoseconds, TraceEvent } from '../events.ts';

/**
 * Which events are compared between two runs. `elections` covers roles, terms, votes, membership and faults.
 * `everything` also covers changes to the log.
 */
export type RunComparisonScope = 'elections' | 'everything';

export interface ComparedEvent {
  id: EventId;
  atNs: Nanoseconds;
  /** The key by which events are compared between runs. Equivalent events have equal keys. */
  key: string;
  /** A one-sentence description of the event. */
  text: string;
}

const ELECTION_KINDS = [
  'role',
  'term',
  'vote',
  'configuration',
  'transfer',
  'node-started',
  'node-stopped',
  'process-exited',
  'process-paused',
  'process-resumed',
  'fault-started',
  'fault-ended',
] as const satisfies readonly EventKind[];
const LOG_KINDS = [
  'append',
  'accept',
  'choose',
  'truncate',
  'commit',
  'snapshot',
  'compact',
] as const satisfies readonly EventKind[];

/** Returns the kinds of events that are compared between two runs. */
export function listComparedEventKinds(scope: RunComparisonScope): readonly EventKind[] {
  return scope === 'elections' ? ELECTION_KINDS : [...ELECTION_KINDS, ...LOG_KINDS];
}

/** Returns the key by which an event is compared between two runs, or undefined if the event is ignored. */
export function getEventComparisonKey(event: TraceEvent, scope: RunComparisonScope): string | undefined {
  return electionKey(event) ?? (scope === 'everything' ? logKey(event) : undefined);
}

function electionKey(event: TraceEvent): string | undefined {
  switch (event.kind) {
    case 'role':
      return `role ${event.from} ${event.to} ${event.term}`;
    case 'term':
      return `term ${event.to}`;
    case 'vote':
      return `vote ${event.candidate} ${event.term}`;
    case 'configuration':
      return `configuration ${event.stage} ${event.index} ${toCanonicalJson(event.configuration)}`;
    case 'transfer':
      return `transfer ${event.stage} ${event.to}`;
    case 'node-started':
      return `started ${event.term} ${event.votedFor ?? '-'} ${event.lastIndex} ${event.applied}`;
    case 'node-stopped':
      return 'stopped';
    case 'process-exited':
      return `exited ${event.node} ${event.of} ${event.reason}`;
    case 'process-paused':
    case 'process-resumed':
      return `${event.kind} ${event.node}`;
    case 'fault-started':
      return `fault ${event.fault} ${event.type} ${event.targets.join()} ${toCanonicalJson(event.parameters)}`;
    case 'fault-ended':
      return `fault over ${event.fault}`;
    default:
      return undefined;
  }
}

function logKey(event: TraceEvent): string | undefined {
  switch (event.kind) {
    case 'append':
      return `append ${event.first}-${event.last} ${event.term} ${event.hash}`;
    case 'accept':
    case 'choose':
      return `${event.kind} ${event.first}-${event.last} ${event.term} ${event.ballot}`;
    case 'truncate':
      return `truncate ${event.first}-${event.last}`;
    case 'commit':
      return `commit ${event.from}-${event.to} ${event.hash}`;
    case 'snapshot':
      // Chunk transfer depends on network timing, so only saving and installing a snapshot are compared.
      return event.stage === 'saved' || event.stage === 'installed'
        ? `snapshot ${event.stage} ${event.index} ${event.term} ${event.hash}`
        : undefined;
    case 'compact':
      return `compact ${event.to} ${event.term}`;
    default:
      return undefined;
  }
}

/**
 * Hashes a sequence of keys into 16 hex digits. Different sequences collide with a probability of about 1 in
 * 2^64.
 */
export class EventSequenceDigest {
  #low = 0x811c9dc5;
  #high = 0x9e3779b9;

  add(key: string): void {
    let [low, high] = [this.#low, this.#high];
    for (let at = 0; at < key.length; at++) {
      const code = key.charCodeAt(at);
      // The low half is FNV-1a. The high half is a multiplicative hash with another odd constant, mixed with
      // the low half.
      low = Math.imul(low ^ code, 0x01000193);
      high = Math.imul((high ^ code) + (low >>> 15), 0x85ebca6b);
    }
    // Hash the key boundary too, so that `ab`, `c` differs from `a`, `bc`.
    this.#low = Math.imul(low ^ 0x1_0000, 0x01000193);
    this.#high = Math.imul(high ^ (high >>> 13) ^ 0x1_0000, 0xc2b2ae35);
  }

  get text(): string {
    const hex = (part: number): string => (part >>> 0).toString(16).padStart(8, '0');
    return hex(this.#high) + hex(this.#low);
  }
}
