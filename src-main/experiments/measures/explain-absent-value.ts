/** Says why a trial whose steps all succeeded has no value for a measure. */
import type { MeasureId } from './definitions.ts';
import { getOperationKind } from './latency-measures.ts';
import type { MeasuredValue } from './measured-value.ts';

const REASONS: readonly (readonly [reason: string, ...measures: MeasureId[]])[] = [
  ['no leader was elected', 'leaderChanges', 'electionRoundTrips'],
  ['no leader was elected and no operation succeeded', 'unavailable'],
  ['no leader was lost', 'leaderless', 'outage'],
  [
    'no leader was replaced',
    'election',
    'detection',
    'splitVotes',
    'termsWithoutLeader',
    'electedBehind',
    'messagesPerElection',
    'bytesPerElection',
    'messagesPerLeaderChange',
    'bytesPerLeaderChange',
  ],
  ['no node became a candidate', 'campaign'],
  ['no new leader committed an entry', 'firstCommit', 'recoveryRoundTrips'],
  ['no operation was due in the measured time', 'downtime'],
  ['no write was acknowledged', 'commitRoundTrips', 'toleratedFailures'],
  ['no command was acknowledged', 'messagesPerCommand', 'bytesPerCommand', 'syncsPerCommand'],
  [
    'no entry was committed',
    'ballotsPerDecision',
    'messagesPerDecision',
    'bytesPerDecision',
    'syncsPerDecision',
    'logSyncsPerDecision',
  ],
  ['no heartbeat was sent', 'messagesPerHeartbeat', 'bytesPerHeartbeat'],
  ['no node recovered after an entry was committed', 'catchUp'],
  ['no read was answered', 'staleness'],
  ['no snapshot was saved', 'entriesPerSnapshot'],
  ['no range had an outage', 'medianRecovery', 'lastRecovery'],
];

/** Returns the name of the value that a trial stores if the measure does not fit its number of Raft groups. */
export function getUndefinedMarker(measure: string): string {
  return `${measure}Undefined`;
}

/** Returns the reason as a clause, or undefined if it is unknown. */
export function explainAbsentValue(
  measure: string,
  readings: Readonly<Record<string, MeasuredValue>>,
): string | undefined {
  if (readings[getUndefinedMarker(measure)])
    return 'the measure is not defined for this number of Raft groups';
  const kind = getOperationKind(measure);
  if (measure === 'election' && readings['leaderChanges'] === null) return 'no leader was elected';
  if (kind === undefined) return REASONS.find(([, ...ids]) => ids.some((id) => id === measure))?.[0];
  return `no ${kind} was due in the measured time`;
}
