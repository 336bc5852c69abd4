/** Places the flags of notes above the Timeline. */
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';

export interface PlacedFlag<Note> {
  /** The notes that are too close to draw apart, in time order. */
  readonly notes: readonly [Note, ...Note[]];
  readonly x: number;
  /** The width that the flag and its text may take. */
  readonly roomPx: number;
  /** True if the text lies before the flag, because there is no room after it. */
  readonly isLeftward: boolean;
}

const FLAG_PX = 40;
const GAP_PX = 4;
const TEXT_PX = 560;

/** @param notes In time order. */
export function placeFlags<Note extends { readonly atNs: number }>(
  notes: readonly Note[],
  { fromNs, toNs }: Viewport,
  widthPx: number,
): PlacedFlag<Note>[] {
  const groups: { notes: [Note, ...Note[]]; x: number }[] = [];
  for (const note of notes.filter(({ atNs }) => fromNs <= atNs && atNs <= toNs)) {
    const x = ((note.atNs - fromNs) / Math.max(toNs - fromNs, 1)) * widthPx;
    const last = groups.at(-1);
    if (last && x - last.x < FLAG_PX) last.notes.push(note);
    else groups.push({ notes: [note], x });
  }
  // Near the right edge, the last text lies before its flag, and shares that room with the previous text.
  const [lastX, previousX] = [groups.at(-1)?.x ?? 0, groups.at(-2)?.x];
  const beforePx = previousX === undefined ? lastX : (lastX - previousX) / 2;
  const isLastLeftward = widthPx - lastX < Math.min(beforePx, TEXT_PX);
  return groups.map((group, at) => {
    const isLeftward = isLastLeftward && at === groups.length - 1;
    const isShared = isLastLeftward && at >= groups.length - 2;
    const roomPx = isShared ? beforePx : (groups[at + 1]?.x ?? widthPx) - group.x;
    return { ...group, isLeftward, roomPx: Math.min(roomPx - GAP_PX, TEXT_PX) };
  });
}
