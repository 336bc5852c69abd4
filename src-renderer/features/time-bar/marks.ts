/** Places the marks above the band of the time bar. */

/** In the order of importance. */
const KINDS = ['violation', 'incident', 'quiet-incident', 'bookmark'] as const;

export interface TimeMark {
  readonly kind: (typeof KINDS)[number];
  readonly atNs: number;
  /** The number of an incident. */
  readonly number?: number;
  /** The time as the Summary view writes it, which may be a bound. By default, `atNs` is formatted. */
  readonly time?: string;
  readonly text: string;
  /** Moves the cursor to the mark. */
  readonly go: () => void;
}

/** Marks that are too close to draw apart. The group looks like its most important mark. */
export interface MarkGroup {
  readonly kind: TimeMark['kind'];
  /** The numbers of its incidents, such as `3` or `3–7`, and `!` for a violation. */
  readonly label: string;
  /** The centre and width of the badge, in logical pixels. */
  readonly x: number;
  readonly widthPx: number;
  /** In time order. */
  readonly marks: readonly TimeMark[];
}

const BADGE_PX = 18;
const DIGIT_PX = 7.5;

/**
 * Groups marks so that no badges overlap. A group is centred on its first mark, where a click goes.
 *
 * @param marks In time order.
 */
export function groupMarks(marks: readonly TimeMark[], pxPerNs: number): MarkGroup[] {
  const groups: MarkGroup[] = [];
  for (const mark of marks) {
    let group = createGroup([mark], pxPerNs);
    for (let last = groups.at(-1); last && overlaps(last, group); last = groups.at(-1)) {
      group = createGroup([...last.marks, ...group.marks], pxPerNs);
      groups.pop();
    }
    groups.push(group);
  }
  return groups;
}

function overlaps(left: MarkGroup, right: MarkGroup): boolean {
  return right.x - left.x < (left.widthPx + right.widthPx) / 2 + 1;
}

function createGroup(marks: readonly TimeMark[], pxPerNs: number): MarkGroup {
  const first = marks.find(({ number }) => number !== undefined)?.number;
  const last = marks.findLast(({ number }) => number !== undefined)?.number;
  const kind = KINDS.find((one) => marks.some((mark) => mark.kind === one)) ?? 'bookmark';
  const numbers = first === last ? String(first ?? '') : `${first}–${last}`;
  const label = kind === 'violation' ? `${numbers} !`.trim() : numbers;
  const widthPx = Math.max(BADGE_PX, label.length * DIGIT_PX + 6);
  return { kind, label, x: (marks[0]?.atNs ?? 0) * pxPerNs, widthPx, marks };
}

/** Returns the mark that a click on a group goes to. Repeated clicks visit all its marks in turn. */
export function chooseMark({ marks }: MarkGroup, cursorNs: number): TimeMark | undefined {
  const at = marks.findLastIndex(({ atNs }) => Math.round(atNs) === cursorNs);
  return marks[(at + 1) % marks.length];
}
