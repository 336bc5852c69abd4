/** Places the marks above the band of the time bar. */
import type { Effect } from '../../../src-main/api/index.ts';

export interface TimeMark {
  /** An `effect` is a row of Summary, and `trouble` is such a row without known harm to clients. */
  readonly kind: 'violation' | 'effect' | 'trouble' | 'note';
  readonly atNs: number;
  /** The time as the Summary view writes it, which may be a bound. By default, `atNs` is formatted. */
  readonly time?: string | undefined;
  readonly text: string;
  /** Moves the cursor to the mark. */
  readonly go: () => void;
}

/** Marks that are too close to point at one by one. */
export interface MarkGroup {
  /** The position of the first mark, in logical pixels. */
  readonly x: number;
  /** In time order. */
  readonly marks: readonly TimeMark[];
}

export function getMarkKind({ kind }: Effect): 'effect' | 'trouble' {
  return kind === 'trouble' || kind === 'transfer' ? 'trouble' : 'effect';
}

/** The width within which a mark reacts to the pointer. */
export const MARK_PX = 16;

/** @param marks In time order. */
export function groupMarks(marks: readonly TimeMark[], pxPerNs: number): MarkGroup[] {
  const groups: { x: number; marks: TimeMark[] }[] = [];
  for (const mark of marks) {
    const [x, last] = [mark.atNs * pxPerNs, groups.at(-1)];
    if (last && x - last.x <= MARK_PX) last.marks.push(mark);
    else groups.push({ x, marks: [mark] });
  }
  return groups;
}

/** Returns the group that has the nearest mark, if that is within reach. */
export function findGroupAt(groups: readonly MarkGroup[], x: number, pxPerNs: number): MarkGroup | undefined {
  const measure = ({ marks }: MarkGroup): number =>
    Math.min(...marks.map(({ atNs }) => Math.abs(atNs * pxPerNs - x)));
  const [nearest] = groups.toSorted((a, b) => measure(a) - measure(b));
  return nearest && measure(nearest) <= MARK_PX * 0.75 ? nearest : undefined;
}

/** Returns the marks to draw: each effect, so that they can be counted, and one of each group of the other kinds. */
export function selectDrawnMarks(marks: readonly TimeMark[], pxPerNs: number): TimeMark[] {
  const ofKind = (kind: TimeMark['kind']): TimeMark[] => marks.filter((mark) => mark.kind === kind);
  const firstOfGroups = (kind: TimeMark['kind']): TimeMark[] =>
    groupMarks(ofKind(kind), pxPerNs).flatMap((group) => group.marks.slice(0, 1));
  return [...ofKind('trouble'), ...ofKind('effect'), ...firstOfGroups('violation'), ...firstOfGroups('note')];
}

/** Returns the mark that a click on a group goes to. Repeated clicks visit all its marks in turn. */
export function chooseMark({ marks }: MarkGroup, cursorNs: number): TimeMark | undefined {
  const at = marks.findLastIndex(({ atNs }) => Math.round(atNs) === cursorNs);
  return marks[(at + 1) % marks.length];
}
