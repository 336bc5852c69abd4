import { parseDocument } from 'yaml';

/**
 * Timers for test clusters. They are long enough that a short scheduling delay on a busy two-core machine
 * does not cause an election.
 */
export const RELAXED_TIMERS = { electionTimeoutMs: { min: 500, max: 1_000 }, heartbeatMs: 100 } as const;

/**
 * Replaces the 150 to 300 ms of the profile `raft-paper` with {@link RELAXED_TIMERS}, and allows time for several
 * elections. A scenario whose subject is its timing stays unchanged: it sets its own timers, or has competing
 * proposers.
 */
export function withRelaxedTimers(text: string): string {
  const scenario = parseDocument(text.replace(/\b(newLeaderWithin|leaderWithin): \ds/g, '$1: 20s'));
  const isAboutTiming = /electionTimeoutMs|heartbeatMs|ballotsOutbid/.test(text);
  if (isAboutTiming || scenario.getIn(['cluster', 'profile']) !== 'raft-paper') return text;
  for (const [name, value] of Object.entries(RELAXED_TIMERS))
    scenario.setIn(['cluster', 'options', name], value);
  return String(scenario);
}
