/**
 * Builds the `inherited` events at the start of a forked run's trace. They list each log entry carried over
 * from the original run exactly once.
 */
import type { Entry } from '../../consensus/replica.ts';
import type { HashedEntry } from '../../trace/entry-tree.ts';
import type { ReconstructedNode } from './reconstructed-node.ts';
import type { InheritedEntriesEvent } from './restore-messages.ts';

/** The size limits of one event. */
const ENTRIES_MAX = 500;
const CHARACTERS_MAX = 262_144;

type Logs = readonly (readonly HashedEntry[])[];

/**
 * Returns the `inherited` events, which list the entries that a forked run takes over. They are in index
 * order, so that each entry follows its predecessors.
 *
 * @param committed The cluster's committed entries, which may extend beyond what any node knows to be
 *   committed.
 */
export function createInheritedEntryEvents(
  nodes: readonly ReconstructedNode[],
  committed: readonly HashedEntry[],
): InheritedEntriesEvent[] {
  const logs = [...nodes.map(({ log }) => log), committed];
  const runs = [...settledRuns(logs), ...openRuns(nodes, logs)];
  return runs.map(eventOf).sort((left, right) => left.first - right.first);
}

function settledRuns(logs: Logs): HashedEntry[][] {
  const known = new Set<number>();
  return logs.flatMap((log) =>
    // Deduplicate by the cumulative hash, which identifies an entry together with all earlier entries.
    runsOf(log, ({ hash }) => {
      if (known.has(hash)) return false;
      known.add(hash);
      return true;
    }),
  );
}

/**
 * Returns the accepted values that were not yet known to be chosen, grouped into ranges of consecutive slots.
 * Each value is identified by its slot and ballot.
 */
function openRuns(nodes: readonly ReconstructedNode[], logs: Logs): Entry[][] {
  const known = new Set<string>();
  return nodes.flatMap(({ open }) =>
    runsOf(open, ({ index, term }) => {
      const name = `${index}/${term}`;
      if (known.has(name) || logs.some((log) => log[index - 1]?.term === term)) return false;
      known.add(name);
      return true;
    }),
  );
}

/**
 * Groups the entries selected by `fresh` into ranges of consecutive entries with the same term. Each range is
 * small enough for one event.
 */
function runsOf<E extends Entry>(entries: readonly E[], fresh: (entry: E) => boolean): E[][] {
  const runs: E[][] = [];
  let run: E[] = [];
  let characters = 0;
  for (const entry of entries) {
    if (!fresh(entry)) continue;
    const last = run[run.length - 1];
    const continuesRun = last?.index === entry.index - 1 && last.term === entry.term;
    characters += entry.data.length;
    if (!continuesRun || run.length >= ENTRIES_MAX || characters > CHARACTERS_MAX) {
      run = [];
      runs.push(run);
      characters = entry.data.length;
    }
    run.push(entry);
  }
  return runs;
}

function eventOf(run: readonly (Entry & { readonly hash?: number })[]): InheritedEntriesEvent {
  const [first] = run;
  const last = run[run.length - 1];
  if (first === undefined || last === undefined) throw new Error('a run of entries must not be empty');
  return {
    kind: 'inherited',
    first: first.index,
    last: last.index,
    term: first.term,
    ...(last.hash === undefined ? {} : { hash: last.hash }),
    entries: run.map(({ id, data }) => (id === undefined ? { data } : { id, data })),
  };
}
