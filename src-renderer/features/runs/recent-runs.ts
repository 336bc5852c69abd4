/** Orders and describes the runs that Home lists. */
import { formatTimeAgo } from '@vueuse/core';
import type { RunSummary } from '../../../src-main/api/index.ts';

const RECENT_RUNS_MAX = 3;

/** Returns when a run was last opened, or else when it started, as an ISO 8601 string. */
function getLastUse({ openedAt, startedAt }: RunSummary): string {
  return openedAt ?? startedAt;
}

/** Returns the live run, if any, and then the others, starting with the one that was opened last. */
export function sortByLastUse(runs: readonly RunSummary[]): RunSummary[] {
  const isLive = ({ status }: RunSummary): number => Number(status === 'live');
  return runs.toSorted((a, b) => isLive(b) - isLive(a) || getLastUse(b).localeCompare(getLastUse(a)));
}

export function selectRecentRuns(runs: readonly RunSummary[]): RunSummary[] {
  return sortByLastUse(runs.filter(({ status }) => status !== 'refused')).slice(0, RECENT_RUNS_MAX);
}

/** Returns a run's result in one line, or an empty string if it is unknown. */
export function describeResult({
  status,
  headline,
  findings,
  groups,
  verification,
  stopReason,
  isSolved,
}: RunSummary): string {
  if (status === 'live') return 'Running now';
  if (verification?.state === 'damaged') return 'The trace is damaged';
  if (isSolved) return 'Solved';
  const isViolated = Boolean(findings || groups?.violated);
  // The remedy that follows the reason is too long for one line.
  if (stopReason !== undefined && !isViolated) return `Stopped: ${stopReason.replace(/[:;] .*/s, '')}`;
  return headline ?? (isViolated ? 'A rule was violated' : '');
}

/** Returns how long ago a saved run was last used, such as `10 minutes ago`. */
export function formatLastUse(run: RunSummary, now: Date): string {
  const time = new Date(getLastUse(run));
  return run.status === 'live' || Number.isNaN(time.getTime()) ? '' : formatTimeAgo(time, {}, now);
}
