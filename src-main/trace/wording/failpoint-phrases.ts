/** Says when a node was killed at a failpoint, in words that follow `n1 was killed`. */
import type { FailpointName } from '../model/faults/failpoint-names.ts';

const PHRASES: Readonly<Record<FailpointName, string>> = {
  receive: 'as it received a message',
  'vote-before-write': 'before it saved its vote',
  'vote-in-write': 'while it saved its vote',
  'vote-after-write': 'after it saved its vote',
  'vote-before-reply': 'before its vote was sent',
  'vote-after-reply': 'after it sent its vote',
  'candidacy-before-write': 'before it saved its candidacy',
  'candidacy-after-write': 'after it saved its candidacy',
  'append-before-write': 'before it saved new entries',
  'append-in-write': 'while it saved new entries',
  'append-after-write': 'after it saved new entries',
  'append-before-reply': 'before it acknowledged new entries',
  'append-after-reply': 'after it acknowledged new entries',
  'truncate-before-write': 'before it removed conflicting entries',
  'truncate-after-write': 'after it removed conflicting entries',
  'replicate-before-send': 'before it sent entries to a follower',
  'replicate-after-send': 'after it sent entries to a follower',
  'commit-before-apply': 'before it applied committed entries',
  'apply-in-write': 'while it saved its state machine',
  'apply-after-write': 'after it saved its state machine',
  'answer-before-send': 'before it answered a client',
  'answer-after-send': 'after it answered a client',
  'snapshot-before-save': 'before it saved a snapshot',
  'snapshot-after-save': 'after it saved a snapshot',
  'compact-before-write': 'before it compacted its log',
  'compact-in-write': 'while it compacted its log',
  'compact-after-write': 'after it compacted its log',
  'install-before-keep': 'before it saved the leader’s snapshot',
  'install-after-keep': 'after it saved the leader’s snapshot',
  'install-after-write': 'after it replaced its log with the leader’s snapshot',
  'restore-before': 'before it restored the leader’s snapshot',
  'restore-after': 'after it restored the leader’s snapshot',
  'configuration-before-write': 'before it saved a new configuration',
  'configuration-after-write': 'after it saved a new configuration',
};

/** Returns a phrase with a leading space, or nothing if the fault's parameters name no known failpoint. */
export function formatFailpoint(parameters: object): string {
  const { point } = parameters as { point?: unknown };
  return typeof point === 'string' && Object.hasOwn(PHRASES, point)
    ? ` ${PHRASES[point as FailpointName].replace(/^(?=before|after)/, 'just ')}`
    : '';
}
