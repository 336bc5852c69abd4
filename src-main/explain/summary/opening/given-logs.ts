/** The opening of Summary for a run that started from given logs. */
import { formatDuration } from '../../../text/time-format.ts';
import type { RunResult } from './run-result.ts';

/** Returns the headline of a run in which nothing else went wrong. */
export function formatGivenLogsResult({ info, elections: [election] }: RunResult): string {
  const isLive = info.status === 'recording';
  if (info.givenLogs?.builtNs === null)
    return isLive ? 'The given logs are being built' : 'The run ended before the given logs were built';
  if (election) return `From the given logs, ${election.leader} was elected in term ${election.term}`;
  return `The nodes have the given logs, and ${isLive ? 'no node has been elected yet' : 'no node was elected'}`;
}

/** Says which part of the run the results leave out. */
export function describeGivenLogs({ givenLogs }: RunResult['info']): string[] {
  const builtNs = givenLogs?.builtNs ?? null;
  if (builtNs === null) return [];
  return [
    `The lab took ${formatDuration(builtNs)} to build the given logs. Its faults and elections in that time are not counted, and the wait for the first leader after that is not an outage.`,
  ];
}
