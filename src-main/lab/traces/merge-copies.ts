/** Compares a trace that the user opens with the copy of the same run that the lab already has. */
import { z } from 'zod';
import type { NoteMerge } from '../../api/contract.ts';
import { NOTE_LENGTH_MAX } from '../../trace/model/note-text.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { BookmarkChange, NoteHistory, NoteVersion } from '../../trace/model/queries/rows.ts';
import { findUncoveredIntervals } from '../../trace/model/time-intervals.ts';
import { planNoteMerge } from '../../trace/note-merge.ts';

const short = z.string().max(200);
const text = z.string().max(4 * NOTE_LENGTH_MAX);
const ns = z.number().nonnegative();
const HISTORY: z.ZodType<NoteHistory> = z.object({
  notes: z.array(
    z.object({
      id: short,
      atNs: ns,
      event: short.nullable(),
      title: text,
      note: text,
      fromNs: ns.nullable(),
      toNs: ns.nullable(),
      createdAt: short,
      editedAt: short.nullable(),
    }),
  ),
  replaced: z.array(short),
});

/** @throws If the notes of an external trace are not fit to be written to the user's own. */
export function checkNotes(history: NoteHistory, name: string): NoteHistory {
  if (HISTORY.safeParse(history).success) return history;
  throw new Error(
    `The notes in ${name} are damaged, so your copy of this run was not changed. Export the run again.`,
  );
}

/** True if `incoming` has events that `stored` lacks. No export adds to a whole trace. */
export function addsEvents(incoming: TraceInfo, stored: TraceInfo): boolean {
  if (isWhole(stored)) return false;
  const listDetailed = ({ forgotten, durationNs }: TraceInfo): TraceInfo['forgotten'] =>
    findUncoveredIntervals(forgotten, { fromNs: 0, toNs: durationNs });
  const known = listDetailed(stored);
  return (
    isWhole(incoming) ||
    listDetailed(incoming).some((range) => findUncoveredIntervals(known, range).length > 0)
  );
}

function isWhole({ status, forgotten, isMissingEvents }: TraceInfo): boolean {
  return status === 'complete' && forgotten.length === 0 && !isMissingEvents;
}

/** Returns undefined if the merge would change nothing, so that a large trace need not be copied or written. */
export function createMergeChange(own: NoteHistory, other: NoteHistory): BookmarkChange | undefined {
  const { added, removed, replaced } = planNoteMerge(own, other);
  return added.length + removed.length + replaced.length > 0 ? { kind: 'merge', other } : undefined;
}

export function countMergedNotes(own: NoteHistory, other: NoteHistory): Omit<NoteMerge, 'id'> {
  const { added, removed } = planNoteMerge(own, other);
  const isSameNote = (a: NoteVersion, b: NoteVersion): boolean =>
    a.createdAt === b.createdAt && a.atNs === b.atNs;
  const changed = added.filter((note) => removed.some((old) => isSameNote(note, old)));
  return {
    added: added.length - changed.length,
    changed: changed.length,
    removed: removed.filter((old) => !changed.some((note) => isSameNote(note, old))).length,
  };
}
