/** Says how the `put`, `get`, `cas` and `delete` steps of a scenario ended. */
import type { RunAccount } from '../../explain/summary/opening/load-run-account.ts';
import { formatDuration } from '../../text/time-format.ts';
import { pluralize, shortenMiddle } from '../../text/words.ts';
import type { OperationRow } from '../../trace/model/queries/rows.ts';

const CALLS_MAX = 4;
const TEXT_LENGTH_MAX = 24;

/**
 * Returns a label and a text for each call. Without `details`, it lists only the last ones, which usually have the point.
 *
 * @param notices The run's notices. An error that one of them quotes is not repeated.
 */
export function listCallRows(
  { operations, total }: RunAccount['calls'],
  notices: readonly string[],
  details: boolean,
): [string, string][] {
  const shown = details ? operations : operations.slice(-CALLS_MAX);
  const rows = shown.map((operation): [string, string] => [operation.call, describeCall(operation, notices)]);
  if (shown.length === total) return rows;
  const note = `${pluralize(total - shown.length, 'other call is', 'other calls are')} ${details ? 'only in the trace' : 'listed by --details'}.`;
  return [['calls', note], ...rows];
}

function describeCall(
  { call, key, value, result, outcome, error, node, invokedNs, completedNs }: OperationRow,
  notices: readonly string[],
): string {
  const quote = (text: string): string => `"${shortenMiddle(text, TEXT_LENGTH_MAX)}"`;
  const subject = `${shortenMiddle(key, TEXT_LENGTH_MAX)}${value === null ? '' : ` = ${quote(value)}`}`;
  if (completedNs === null) return `${subject}: no answer before the end of the run`;
  const took = formatDuration(completedNs - invokedNs);
  if (outcome !== 'ok' && outcome !== 'fail') return `${subject}: no answer after ${took}`;
  const by = node === null ? '' : ` on ${node}`;
  if (outcome === 'fail')
    return `${subject}: failed after ${took}${by}${error === null || notices.some((text) => text.includes(error)) ? '' : ` (${error})`}`;
  const answer = call === 'get' ? `returned ${result === null ? 'nothing' : quote(result)}` : 'succeeded';
  return `${subject}: ${answer} in ${took}${by}`;
}
