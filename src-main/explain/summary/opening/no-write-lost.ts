/** Decides when a result may say that no acknowledged write was lost. */
import { NO_LOST_WRITES } from '../../../checks/model/count-lost-writes.ts';
import type { RuleVerdict } from '../../../checks/model/verdict.ts';

export const NO_WRITE_LOST = 'No acknowledged write was lost.';

/** True if writes were acknowledged, all of them were committed, and no rule was violated. */
export function haveChecksFoundAllWrites(
  rules: readonly Pick<RuleVerdict, 'id' | 'verdict' | 'checked'>[],
): boolean {
  return (
    rules.every(({ verdict }) => verdict !== 'violated') &&
    rules.some(({ id, verdict, checked }) => id === NO_LOST_WRITES && verdict === 'holds' && checked > 0)
  );
}
