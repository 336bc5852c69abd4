/** The paths and texts of a figure, and the measurement of text. Lengths are in points, from the top left. */

export type Position = readonly [x: number, y: number];

export const LINE_HEIGHT = 9.5;

export interface PathMark {
  readonly points: readonly Position[];
  /** A colour, written `#rrggbb` if the drawing is to become a PDF. */
  readonly stroke?: string;
  readonly fill?: string;
  readonly width?: number;
  readonly dashes?: readonly number[];
  readonly closed?: boolean;
}

export interface TextMark {
  readonly text: string;
  /** The anchor, on the baseline. */
  readonly at: Position;
  readonly size: number;
  readonly anchor: 'start' | 'middle' | 'end';
  /** True if the text runs from bottom to top. */
  readonly upright?: boolean;
}

/** The position of the marker that stands for a grid point. */
export interface PointTarget {
  readonly gridPoint: number;
  readonly at: Position;
}

export interface Drawing {
  /** Identifies the CSV file that is written beside the figure, in hexadecimal digits. */
  readonly dataChecksum?: string;
  readonly title: string;
  readonly width: number;
  readonly height: number;
  readonly paths: readonly PathMark[];
  readonly texts: readonly TextMark[];
  readonly targets?: readonly PointTarget[];
}

/** The ASCII characters and dashes of Helvetica, by their width in thousandths of the font size. */
const CHARACTERS_BY_WIDTH = Object.entries({
  191: "'",
  222: 'ijl',
  260: '|',
  278: ' !,./:;I[\\]ft·',
  333: '()-`r{}',
  355: '"',
  389: '*',
  500: 'Jcksvxyz^',
  556: '#$0123456789?L_abdeghnopqu–',
  584: '+<=>~',
  611: 'FTZ',
  667: '&ABEKPSVXY',
  722: 'CDHNRUw',
  778: 'GOQ',
  833: 'Mm',
  889: '%',
  944: 'W',
  1000: '@—…',
});

export function measureFigureText(text: string, size: number): number {
  let width = 0;
  for (const character of text) {
    const known = CHARACTERS_BY_WIDTH.find(([, characters]) => characters.includes(character));
    width += known ? Number(known[0]) : (character.codePointAt(0) ?? 0) >= 0x2e80 ? 1_000 : 580;
  }
  return (width * size) / 1_000;
}

/** Breaks text into lines of at most `width`, between words if possible, but not within `50 ms`. Empty text has no lines. */
export function wrapText(text: string, size: number, width: number): string[] {
  const lines: string[] = [];
  const fits = (line: string): boolean => measureFigureText(line, size) <= width;
  for (const word of text.match(/\d\S* ms(?!\S)|\S+/g) ?? []) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && fits(joined)) {
      lines[lines.length - 1] = joined;
      continue;
    }
    let line = '';
    for (const character of word) {
      if (line !== '' && !fits(line + character)) {
        lines.push(line);
        line = '';
      }
      line += character;
    }
    lines.push(line);
  }
  return lines;
}

export const roundLength = (length: number): number => Math.round(length * 100) / 100;
