/** Describes the acknowledged writes that were lost when an operator forced a new cluster. */
import { pluralizePlain } from '../../../text/words.ts';
import { formatValue } from '../../../trace/wording/format-write.ts';
import type { Finding, ForcedLoss } from '../finding.ts';
import type { DiscardedWrite, ForcedCluster } from '../forced-clusters.ts';
import { quoteValue } from '../replayed-values.ts';

/** The number of lost writes that a finding names. */
export const LISTED_LOSSES_MAX = 20;
const VALUE_LENGTH_MAX = 40;

/** Returns the text of the finding, without a final full stop. `lost` is in log order. */
export function describeForcedLosses(
  { at, keptIndex, committedIndex }: ForcedCluster,
  lost: readonly DiscardedWrite[],
  loss: ForcedLoss,
): string {
  const listed = lost.slice(0, LISTED_LOSSES_MAX).map(describeWrite).join(', ');
  const more = lost.length > LISTED_LOSSES_MAX ? ` and ${lost.length - LISTED_LOSSES_MAX} more` : '';
  return (
    `The operator forced ${at.source} to form a new cluster, and that choice lost ${formatLostWrites(loss)}: ${listed}${more}. ` +
    `The old cluster had committed up to entry ${committedIndex}, but the commit index of ${at.source} was ${keptIndex}. ` +
    'This is not a bug in Raft, whose guarantee does not cover a forced change'
  );
}

/** Returns a headline for a finding about a forced new cluster, and undefined for any other finding. */
export function summarizeForcedLosses({ forcedLoss: loss }: Pick<Finding, 'forcedLoss'>): string | undefined {
  return loss && `Forcing ${loss.node} to form a new cluster lost ${formatLostWrites(loss)}`;
}

function formatLostWrites({ writes, isLowerBound }: ForcedLoss): string {
  return `${isLowerBound ? 'at least ' : ''}${pluralizePlain(writes, 'acknowledged write')}`;
}

/** Restores `forcedLoss` for a finding in a trace, whose table has only the text. The pattern describes stored files. */
export function parseStoredForcedLoss(text: string): Pick<Finding, 'forcedLoss'> {
  const [, node, bound, count] =
    /^The operator forced (\S+) to form a new cluster, and that choice lost (at least )?(\d+) /.exec(text) ??
    [];
  return node ? { forcedLoss: { node, writes: Number(count), isLowerBound: bound !== undefined } } : {};
}

function describeWrite({ index, command }: DiscardedWrite): string {
  const key = formatValue(command.key);
  if (command.op !== 'put' && command.op !== 'cas') return `the deletion of ${key} (entry ${index})`;
  const quoted = quoteValue(command.value);
  const value = quoted.length > VALUE_LENGTH_MAX ? `${quoted.slice(0, VALUE_LENGTH_MAX)}…"` : quoted;
  return `${key} = ${value} (entry ${index})`;
}
