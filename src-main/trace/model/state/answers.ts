/** Defines an answer to a client. */
import { CAS_MISMATCH_ERROR, type EventOf } from '../events.ts';

/** True if the cluster performed the operation. A compare-and-set that found another value has failed, but is an answer. */
export function isAnswer({
  outcome,
  index,
  error,
}: Pick<EventOf<'complete'>, 'outcome' | 'index' | 'error'>): boolean {
  return outcome === 'ok' || (outcome === 'fail' && (index !== undefined || error === CAS_MISMATCH_ERROR));
}

/** `isAnswer` as a condition on a row of the table `operation`. */
export const IS_ANSWERED = `(outcome = 'ok' OR (outcome = 'fail' AND (log_index IS NOT NULL OR error IS '${CAS_MISMATCH_ERROR}')))`;
