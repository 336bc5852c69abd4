/** The measures for which 0 means that something did not happen. Their results are also counted in trials. */

export interface TrialEvent {
  /** A clause for a value above 0. */
  readonly happened: string;
  /** Completes "Trials with …". */
  readonly noun: string;
  /** Set if it matters more whether the event happened than how much. */
  readonly isAlwaysCounted?: true;
}

export const TRIAL_EVENTS: ReadonlyMap<string, TrialEvent> = new Map([
  ['leaderChanges', { happened: 'the leader changed', noun: 'a leader change' }],
  ['lostWrites', { happened: 'acknowledged writes were lost', noun: 'lost writes', isAlwaysCounted: true }],
  ['unavailable', { happened: 'the cluster had an outage', noun: 'an outage' }],
  ['affectedRanges', { happened: 'a range had an outage', noun: 'an outage' }],
  ['staleness', { happened: 'a read was stale', noun: 'a stale read' }],
  ['splitVotes', { happened: 'the vote was split', noun: 'a split vote' }],
]);
