/** Refuses a selection of rows that does not look like one log for each node of one cluster. */
import { PasteError } from './lines.ts';
import { RAFT_GRAMMAR } from './read-nodes.ts';
import { hasOnlyEntries, type Row } from './rows.ts';
import { splitLabel } from './row-remarks.ts';
import { describeUnclearName, type Selection } from './select-logs.ts';
import { getNamePattern, NOT_ONE_NODE, ROLE_NAME } from './words.ts';

const ONE_LINE_EACH = 'Write one line for each node, with its whole log.';
/** Several logs can have one of these names. */
const SHARED_NAME = /^(?:follower|candidate|log|terms?)$/i;

export function checkLogs(selection: Selection): void {
  for (const row of selection.logs) {
    const problem = findLogProblem(row, selection);
    if (problem !== undefined) throw new PasteError(row.number, problem);
  }
}

function findLogProblem(row: Row, selection: Selection): string | undefined {
  const { name } = row;
  const { logs } = selection;
  // Only the first log may be alone in having a name, as a leader above its followers is.
  if (name === '')
    return hasOnlyEntries(row) && logs.slice(1).some((other) => other.name !== '')
      ? 'this line has no name, unlike the other logs. Give it one, join it to its log, or delete it.'
      : undefined;
  if (
    !SHARED_NAME.test(splitLabel(name).name) &&
    logs.find((other) => splitLabel(other.name).name === splitLabel(name).name) !== row
  )
    return `“${name}” appears a second time. ${ONE_LINE_EACH}`;
  if (NOT_ONE_NODE.test(name.replace(/ \(.*/, ''))) return `“${name}” is not one node. ${ONE_LINE_EACH}`;
  return isKeyword(name) || mayBeAnswer(row, selection) || mayNameNode(row, logs)
    ? describeUnclearName(name)
    : undefined;
}

/** A row such as `Votes: 2 1` is not a node, even beside Alice and Bob. */
function isKeyword(name: string): boolean {
  return (
    RAFT_GRAMMAR.questionWords.has(name.toLowerCase()) && !SHARED_NAME.test(name) && !ROLE_NAME.test(name)
  );
}

/** The choices below a question look like logs, but are not named like the logs above it. */
function mayBeAnswer({ name, number }: Row, { logs, skipped }: Selection): boolean {
  const question = skipped.findLast((row) => row.number < number && row.text.includes('?'));
  const above = logs.filter((row) => row.number < (question?.number ?? 0));
  return above.length > 0 && !ROLE_NAME.test(name) && !above.some((row) => isSameSeries(row.name, name));
}

/** "Leader: 2" can mean that S2 is the leader. */
function mayNameNode({ name, words, text }: Row, logs: readonly Row[]): boolean {
  const [number, ...others] = words;
  const numbered = logs.filter((row) => !ROLE_NAME.test(row.name)).map((row) => /\d+/.exec(row.name)?.[0]);
  return (
    /[:=]/.test(text) &&
    ROLE_NAME.test(name) &&
    others.length === 0 &&
    number !== undefined &&
    numbered.includes(number)
  );
}

function isSameSeries(name: string, other: string): boolean {
  return getNamePattern(name) === getNamePattern(other);
}
