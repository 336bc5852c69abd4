/**
 * Parses the human-readable reason texts in old traces (version 5 and earlier), which have no reason codes.
 * No other code reads these texts. The patterns describe stored files, so they must not change when the
 * current texts are reworded.
 */
import type { MachineReadableReason } from '../../consensus/reasons.ts';
import type { EventKind, EventPayload } from './events.ts';

const ELECTION_TIMEOUT = /^election timeout \d+ ms$/;
const LOG_BEHIND = /^log (\d+)@(\d+) behind (\d+)@(\d+)$/;
const OTHER_LEADER = /^(n\d+) leads (?:term|ballot) \d+$/;
const OWN_VALUE = /^its own: nobody of [\w, ]+ has accepted any$/;
const CAS_MISMATCH = /^(?=.* holds ).*(?:nothing|"), not (?:nothing|")/s;
const BALLOT_NUMBER = /\b(ballot|below|this is) (\d{3,})\b(?!\.n\d)/g;

/** The kinds of events for which {@link parseLegacyReason} can return a code. */
export const EVENT_KINDS_WITH_REASON_CODES: readonly EventKind[] = ['role', 'refuse', 'answer', 'ballot'];

/**
 * Returns the reason code for a reason text from an old trace, or undefined if the text matches none.
 *
 * @param source The node that recorded the event.
 */
export function parseLegacyReason(
  kind: string,
  source: string,
  reason: string,
): MachineReadableReason | undefined {
  switch (kind) {
    case 'role':
      return ELECTION_TIMEOUT.test(reason) ? { reasonCode: 'election-timeout' } : undefined;
    case 'refuse':
      return logBehind(reason);
    case 'answer': {
      const leader = OTHER_LEADER.exec(reason)?.[1];
      return leader === undefined || leader === source ? undefined : { reasonCode: 'other-leader' };
    }
    case 'ballot':
      return OWN_VALUE.test(reason) ? { reasonCode: 'own-value' } : undefined;
    default:
      return undefined;
  }
}

function logBehind(reason: string): MachineReadableReason | undefined {
  const found = LOG_BEHIND.exec(reason);
  if (found === null) return undefined;
  const [, index = 0, term = 0, ownIndex = 0, ownTerm = 0] = found.map(Number);
  const logs = { candidate: { index, term }, voter: { index: ownIndex, term: ownTerm } };
  return { reasonCode: 'log-behind', logs };
}

/** Adds the reason code to a stored event that has only the text. Returns the same object if there is nothing to add. */
export function withReasonCode(payload: EventPayload, source: string): EventPayload {
  if (!('reason' in payload) || typeof payload.reason !== 'string' || 'reasonCode' in payload) return payload;
  const facts = parseLegacyReason(payload.kind, source, payload.reason);
  return facts === undefined ? payload : ({ ...payload, ...facts } as EventPayload);
}

/**
 * True if the error has the form `k holds "1", not "2"`, which early history exports used for a failed
 * compare-and-set.
 */
export function isLegacyCasMismatch(error: string): boolean {
  return CAS_MISMATCH.test(error);
}

/** Converts a stored reason text to Paxos terms. Such texts contain encoded ballots (502 for `5.n2`). */
export function translateLegacyReasonToPaxos(reason: string, ballotText: (ballot: number) => string): string {
  return reason
    .replace(BALLOT_NUMBER, (_, before: string, ballot: string) => `${before} ${ballotText(Number(ballot))}`)
    .replace('applied index', 'applied prefix');
}
