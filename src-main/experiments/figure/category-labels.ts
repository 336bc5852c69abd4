/** Fits the names of categories below the x axis. */
import { LINE_HEIGHT, measureFigureText, wrapText, type TextMark } from './drawing.ts';

/** The length at which an upright name is wrapped. */
const UPRIGHT_LENGTH_MAX = 80;
const GAP = 3;

export interface CategoryLabels {
  /** The room that the names need below the axis. */
  readonly height: number;
  readonly texts: readonly TextMark[];
}

/**
 * Wraps each name to its share of the axis, or turns all names upright if a word is too long for that. The positions
 * are relative to the left end of the axis.
 */
export function labelCategories(names: readonly string[], width: number, size: number): CategoryLabels {
  const slot = width / Math.max(1, names.length);
  const words = names.flatMap((name) => name.split(' '));
  const isUpright = words.some((word) => measureFigureText(word, size) > slot - GAP);
  const wrapped = names.map((name) => wrapText(name, size, isUpright ? UPRIGHT_LENGTH_MAX : slot - GAP));
  const mostLines = Math.max(1, ...wrapped.map((lines) => lines.length));
  // With too many categories, only every n-th has a name.
  const every = isUpright ? Math.ceil((mostLines * LINE_HEIGHT) / slot) : 1;
  const texts = wrapped.flatMap((lines, at) =>
    (at % every === 0 ? lines : []).map((text, line): TextMark => {
      const x = (at + 0.5) * slot;
      if (!isUpright) return { text, size, anchor: 'middle', at: [x, 10 + line * LINE_HEIGHT] };
      const shift = (line - (lines.length - 1) / 2) * LINE_HEIGHT + size / 3;
      return { text, size, anchor: 'end', upright: true, at: [x + shift, 5] };
    }),
  );
  const longest = Math.max(0, ...texts.map(({ text }) => measureFigureText(text, size)));
  return { height: isUpright ? longest + 5 : mostLines * LINE_HEIGHT, texts };
}
