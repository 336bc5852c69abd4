/** Describes Paxos slots as text: the chosen values, and what each node knows about them. */
import type {
  LogIndex,
  NodeLogsSlice,
  NodeId,
  ProtocolVocabulary,
  Term,
} from '../../../src-main/api/index.ts';
import { stripWorkloadValuePadding } from '../../../src-main/api/index.ts';
import type { LogMatrixCell, LogMatrixRow } from './matrix-rows.ts';

interface ChosenValue {
  /** A short form for a narrow column: the written value, or else the name of the operation. */
  readonly short: string;
  /** The full command, such as `put lamp on`. */
  readonly whole: string;
}

/**
 * Returns the value chosen in the Paxos slot at array position `at`, or undefined if none has been chosen or
 * the trace does not record it.
 */
export function getChosenValue({ chosen, commands }: NodeLogsSlice, at: number): ChosenValue | undefined {
  const command = commands[at];
  if (!chosen?.[at] || command === undefined || command === null) return undefined;
  const whole = stripWorkloadValuePadding(command);
  const [call = '', , ...rest] = whole.split(' ');
  const value = call === 'put' || call === 'cas' ? rest.at(-1) : undefined;
  return { short: value ?? call, whole };
}

interface SlotDescription {
  readonly index: LogIndex;
  /** The value chosen in this slot. */
  readonly value: string;
  /**
   * The ballot in which the slot's value was first proposed. It identifies the value when the user follows it
   * through the cluster. Null if no node holds a value.
   */
  readonly term: Term | null;
  readonly nodes: readonly { readonly node: NodeId; readonly text: string }[];
}

/** Returns a text version of the grid of Paxos log slots, with one row per slot, newest first. */
export function describeSlots(
  window: NodeLogsSlice,
  rows: readonly LogMatrixRow[],
  indexes: readonly LogIndex[],
  words: ProtocolVocabulary,
): SlotDescription[] {
  const cells = rows.map(({ cells: ofNode }) => new Map(ofNode.map((cell) => [cell.index, cell])));
  return indexes
    .flatMap((index, at): SlotDescription[] => {
      if (index > window.lastIndex) return [];
      const chosen = window.chosen?.[at] ?? null;
      const held = cells.flatMap((ofNode) => ofNode.get(index)?.term ?? []);
      return [
        {
          index,
          value: getChosenValue(window, at)?.whole ?? (chosen === null ? 'none yet' : 'unknown'),
          term: chosen !== null && chosen > 0 ? chosen : (held[0] ?? null),
          nodes: rows.map(({ node, promise }, of) => ({
            node,
            text: describeCell(cells[of]?.get(index), promise, words),
          })),
        },
      ];
    })
    .reverse();
}

function describeCell(
  cell: LogMatrixCell | undefined,
  promise: Term | undefined,
  words: ProtocolVocabulary,
): string {
  if (cell === undefined) return 'in a snapshot';
  const { ballot, value, committed, unknownHere, outbid } = cell;
  const parts = [
    ballot === null
      ? 'nothing'
      : `${value === null ? '' : `${value} `}${committed ? words.committed : words.appended} in ${words.number(ballot)}`,
    unknownHere ? `does not know that a value is ${words.committed}` : '',
    outbid && promise !== undefined ? `has since promised ${words.number(promise)}` : '',
  ];
  return parts.filter((part) => part !== '').join('; ');
}
