/** Finds the rows in which the ends of two runs of the same steps differ. */
import type { EndCall, EndState } from '../../api/end-state.ts';

/** Returns whether each node differs. A node that the other run lacks does. Without another run, none does. */
export function findNodeDifferences(own: EndState, other: EndState = own): boolean[] {
  const length = Math.max(own.positions.length, other.positions.length);
  const describe = ({ nodes }: EndState, id: string): string => {
    const node = nodes.find((one) => one.id === id);
    return JSON.stringify([node?.state, Array.from({ length }, (_, at) => node?.cells[at] ?? null)]);
  };
  return own.nodes.map(({ id }) => describe(own, id) !== describe(other, id));
}

/** One call of the steps, and how it ended in each run. */
export interface CallRow {
  readonly call: string;
  /** Undefined for a run that did not make the call. */
  readonly results: readonly (EndCall | undefined)[];
  readonly differs: boolean;
}

export function listCallRows(ends: readonly EndState[]): CallRow[] {
  const [longest] = ends.toSorted((a, b) => b.calls.length - a.calls.length);
  return (longest?.calls ?? []).map(({ call }, at) => {
    const results = ends.map(({ calls }) => calls[at]);
    // "Committed" in Raft and "chosen" in Paxos are the same fate.
    const kinds = results.map((one) => one && `${one.reply} ${one.tone === 'ok' ? one.tone : one.fate}`);
    return { call, results, differs: new Set(kinds).size > 1 };
  });
}
