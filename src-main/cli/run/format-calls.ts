/** Says how the `put`, `get`, `cas` and `delete` steps of a scenario ended, and what became of their writes. */
import { nameFate } from '../../explain/fates/describe-fate.ts';
import type { StepCalls } from '../../explain/summary/opening/load-run-account.ts';
import { formatDuration } from '../../text/time-format.ts';
import { pluralize, shortenMiddle } from '../../text/words.ts';
import type { WriteFate } from '../../trace/model/fates/write-fate.ts';
import type { OperationRow } from '../../trace/model/queries/rows.ts';
import { isAnswer } from '../../trace/model/state/answers.ts';

const LAST_CALLS_MAX = 4;
const NOTABLE_CALLS_MAX = 6;
const TEXT_LENGTH_MAX = 24;

/**
 * Returns a label and a text for each call. Without `details`, it lists only the calls that went wrong and the last
 * ones, which usually have the point.
 *
 * @param notices The run's notices. An error that one of them quotes is not repeated.
 */
export function listCallRows(
  calls: StepCalls,
  notices: readonly string[],
  details: boolean,
): [string, string][] {
  const { operations, total } = calls;
  const shown = details ? operations : selectCalls(calls);
  const rows = shown.map((operation): [string, string] => [
    operation.call,
    [describeCall(operation, notices), describeResult(operation, calls)].filter(Boolean).join('; '),
  ]);
  if (shown.length === total) return rows;
  const note = `${pluralize(total - shown.length, 'other call is', 'other calls are')} ${details ? 'only in the trace' : 'listed by --details'}.`;
  return [['calls', note], ...rows];
}

function selectCalls(calls: StepCalls): readonly OperationRow[] {
  const { operations } = calls;
  const notable = operations
    .map((operation) => ({ operation, gravity: getGravity(operation, calls) }))
    .filter(({ gravity }) => gravity > 0)
    .sort((a, b) => b.gravity - a.gravity)
    .slice(0, NOTABLE_CALLS_MAX);
  const shown = new Set([...notable.map(({ operation }) => operation), ...operations.slice(-LAST_CALLS_MAX)]);
  // The note about one hidden call would be as long as its row.
  return operations.length - shown.size === 1 ? operations : operations.filter((one) => shown.has(one));
}

/** Ranks a call in the order of the opening lines. Returns 0 for a call that went as planned. */
function getGravity(operation: OperationRow, calls: StepCalls): number {
  const fate = findWrite(operation, calls)?.fate;
  if (fate === 'lost') return 5;
  if (isStale(operation, calls)) return 4;
  if (fate === 'removed') return 3;
  if (isAnswered(operation)) return 0;
  return fate === 'committed' ? 2 : 1;
}

function findWrite({ id }: OperationRow, { fates }: StepCalls): WriteFate | undefined {
  return fates.writes.find(({ operation }) => operation === id);
}

function isStale({ id }: OperationRow, { fates }: StepCalls): boolean {
  return fates.staleReads.some(({ operation }) => operation === id);
}

function isAnswered({ outcome, index, error }: OperationRow): boolean {
  return (
    outcome !== 'open' &&
    isAnswer({ outcome, ...(index !== null && { index }), ...(error !== null && { error }) })
  );
}

/** Says what the client was told. */
function describeCall(operation: OperationRow, notices: readonly string[]): string {
  const { call, key, value, result, outcome, error, node, invokedNs, completedNs } = operation;
  const quote = (text: string): string => `"${shortenMiddle(text, TEXT_LENGTH_MAX)}"`;
  const subject = `${shortenMiddle(key, TEXT_LENGTH_MAX)}${value === null ? '' : ` = ${quote(value)}`}`;
  if (completedNs === null) return `${subject}: outcome unknown (still waiting at the end of the run)`;
  const took = formatDuration(completedNs - invokedNs);
  const reason = error === null || notices.some((text) => text.includes(error)) ? '' : ` (${error})`;
  if (outcome !== 'ok' && outcome !== 'fail') return `${subject}: outcome unknown after ${took}${reason}`;
  const by = node === null ? '' : ` on ${node}`;
  if (outcome === 'fail')
    return call === 'cas' && isAnswered(operation)
      ? `${subject}: found another value in ${took}${by}`
      : `${subject}: failed after ${took}${by}${reason}`;
  const answer = call === 'get' ? `returned ${result === null ? 'nothing' : quote(result)}` : 'succeeded';
  return `${subject}: ${answer} in ${took}${by}`;
}

/** Says what became of a write, or that a read was stale. Returns an empty string for any other read. */
function describeResult(operation: OperationRow, calls: StepCalls): string {
  const write = findWrite(operation, calls);
  if (write === undefined) return isStale(operation, calls) ? 'the read was stale' : '';
  const { fate, tookEffect } = write;
  if (fate === 'unknown') return 'the fate of the write is unknown';
  const name = nameFate(fate, calls.words);
  if (fate === 'committed' && tookEffect === false) return `it was ${name}, but changed nothing`;
  return `the write ${fate === 'pending' ? 'is' : 'was'} ${name}`;
}
