/** Selects the value that a ballot may safely propose (Paxos Made Simple §2.2, phase 2a). */
import type { Entry } from '../replica.ts';
import type { AcceptedEntry } from './messages.ts';

/**
 * Returns the reported value with the highest ballot, or undefined if none was reported and any value is
 * safe.
 */
export function pickHighestBallotValue(reported: readonly AcceptedEntry[]): AcceptedEntry | undefined {
  let highest: AcceptedEntry | undefined;
  for (const entry of reported) if (highest === undefined || entry.ballot > highest.ballot) highest = entry;
  return highest;
}

export function withoutBallot({ ballot: _ballot, ...entry }: AcceptedEntry): Entry {
  return entry;
}
