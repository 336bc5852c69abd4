/**
 * Finds the codes for the reasons that were recorded as text only, before trace version 6. The patterns describe
 * stored files, so they must not change when the current texts are reworded.
 */
import type { MachineReadableReason } from '../../consensus/reasons.ts';

const ELECTION_TIMEOUT = /^election timeout \d+ ms$/;
const LOG_BEHIND = /^log (\d+)@(\d+) behind (\d+)@(\d+)$/;
const OTHER_LEADER = /^(n\d+) leads (?:term|ballot) \d+$/;
const OWN_VALUE = /^its own: nobody of [\w, ]+ has accepted any$/;

/** @param source The node that recorded the event. */
export function findReasonCode(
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
