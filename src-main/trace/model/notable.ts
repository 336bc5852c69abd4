/**
 * Selects the events that are worth showing in a summary, leaving out routine messages and counters. This
 * module does no I/O.
 */
import type { OperatorInput } from '../../consensus/replica.ts';
import type { EventKind, TraceEvent } from './events.ts';

export const NOTABLE_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'role',
  'ballot',
  'truncate',
  'configuration',
  'transfer',
  'snapshot',
  'lease',
  'refuse',
  'node-started',
  'node-stopped',
  'process-spawned',
  'process-exited',
  'process-paused',
  'process-resumed',
  'operator',
  'fault-started',
  'fault-ended',
  'link',
  'complaint',
  'mistake',
  'notice',
  'outside-request',
  'run-started',
  'run-stopped',
  'machine-slept',
  'gap',
  'verdict',
]);

/** The notable stages of a snapshot. Chunk transfers are too frequent to include. */
export const NOTABLE_SNAPSHOT_STAGES: readonly string[] = ['saved', 'installed', 'abandoned'];

/**
 * The requests that an operator can send to a node. A node's rejection of one of these is notable, whereas
 * its rejection of a peer's message is routine.
 */
export const OPERATOR_REQUEST_KINDS: readonly string[] = [
  'campaign',
  'transfer-leadership',
  'change-membership',
  'leave-joint',
  'snapshot',
  'forget-leader',
  'append-no-ops',
  'force-new-cluster',
] satisfies OperatorInput['kind'][];

/** True if the event is worth showing in a summary. For frequent kinds, only some events qualify. */
export function isNotable(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'role':
      return event.to !== 'follower' || event.from !== 'follower';
    case 'ballot':
      return event.stage === 'outbid';
    case 'snapshot':
      return NOTABLE_SNAPSHOT_STAGES.includes(event.stage);
    case 'lease':
      return !event.held;
    case 'refuse':
      return OPERATOR_REQUEST_KINDS.includes(event.what);
    default:
      return NOTABLE_EVENT_KINDS.has(event.kind);
  }
}
