import type { EventKind } from '../../trace/model/events.ts';

/** The kinds of events among which a student looks for the faulty one, once a clue has named its node. */
export const NODE_DECISION_KINDS: readonly EventKind[] = [
  'role',
  'vote',
  'refuse',
  'append',
  'truncate',
  'commit',
  'snapshot',
];
