import { onScopeDispose, ref, shallowRef, type Ref, type ShallowRef } from 'vue';
import { compareRowPositions, getPositionAfter, type RowPosition } from '../../../../src-main/api/index.ts';
import { formatError } from '../../../../src-main/explain/wording/format.ts';
import type { TableRow } from './table-rows.ts';

export const PAGE_ROWS = 150;
const ROWS_MAX = 4 * PAGE_ROWS;

interface RowPage {
  readonly rows: readonly TableRow[];
  readonly next: RowPosition | null;
}
type PageReader = (start: RowPosition, isBackward: boolean) => Promise<RowPage>;

/** Consecutive rows, and where the rows before and after them begin. Null means that there are no more. */
interface LoadedRows {
  readonly rows: readonly TableRow[];
  readonly earlier: RowPosition | null;
  readonly later: RowPosition | null;
}

interface RowWindow {
  /** Null until the first rows have been read, and after an error. */
  readonly loaded: ShallowRef<LoadedRows | null>;
  readonly isLoading: Ref<boolean>;
  readonly error: Ref<string | null>;
  /** Replaces the rows with those around a position. A read that is in flight is discarded. */
  readonly open: (position: RowPosition) => Promise<void>;
  /** Adds a page at one end, and drops rows at the other end if there are too many. */
  readonly extend: (end: 'earlier' | 'later') => Promise<void>;
  /** True if the rows on both sides of a position are loaded. */
  readonly covers: (position: RowPosition) => boolean;
}

/** Holds a sliding window over the rows of a run, so that a table of any length has few elements. */
export function useRowWindow(read: PageReader): RowWindow {
  const loaded = shallowRef<LoadedRows | null>(null);
  const isLoading = ref(false);
  const error = ref<string | null>(null);
  let turns = 0;
  onScopeDispose(() => turns++);

  async function readPage(start: RowPosition, isBackward: boolean): Promise<RowPage> {
    const { rows, next } = await read(start, isBackward);
    const kept = rows.slice(0, PAGE_ROWS);
    const cut = rows[PAGE_ROWS]?.position;
    return isBackward
      ? { rows: kept.reverse(), next: cut ? getPositionAfter(cut) : next }
      : { rows: kept, next: cut ?? next };
  }

  async function update(load: () => Promise<LoadedRows>): Promise<void> {
    const turn = ++turns;
    isLoading.value = true;
    const result = await load().catch(formatError);
    if (turn !== turns) return;
    [loaded.value, error.value] = typeof result === 'string' ? [null, result] : [result, null];
    isLoading.value = false;
  }

  function open(position: RowPosition): Promise<void> {
    return update(async () => {
      const [before, after] = await Promise.all([readPage(position, true), readPage(position, false)]);
      return { rows: [...before.rows, ...after.rows], earlier: before.next, later: after.next };
    });
  }

  async function extend(end: 'earlier' | 'later'): Promise<void> {
    const old = loaded.value;
    const start = old?.[end];
    if (!start || isLoading.value) return;
    await update(async () => {
      const { rows, next } = await readPage(start, end === 'earlier');
      if (end === 'earlier') {
        const all = [...rows, ...old.rows];
        return { rows: all.slice(0, ROWS_MAX), earlier: next, later: all[ROWS_MAX]?.position ?? old.later };
      }
      const all = [...old.rows, ...rows];
      const dropped = all.at(-ROWS_MAX - 1)?.position;
      return {
        rows: all.slice(-ROWS_MAX),
        earlier: dropped ? getPositionAfter(dropped) : old.earlier,
        later: next,
      };
    });
  }

  function covers(position: RowPosition): boolean {
    if (loaded.value === null) return false;
    const { earlier, later } = loaded.value;
    return (
      (!earlier || compareRowPositions(earlier, position) <= 0) &&
      (!later || compareRowPositions(position, later) < 0)
    );
  }

  return { loaded, isLoading, error, open, extend, covers };
}
