/** The names of the colour tokens that are defined in `src-renderer/styles/tokens.css`. */

const COLOURS = [
  's0',
  's1',
  's2',
  's3',
  'line',
  't1',
  't2',
  't3',
  'accent',
  'focus',
  'leader',
  'candidate',
  'follower',
  'learner',
  'down',
  'fault',
  'violation',
  'ok',
  'on-term',
] as const;
export type ColourName = (typeof COLOURS)[number];

export const TERM_COLOUR_COUNT = 8;

/** The resolved design tokens, for canvases and charts. */
export interface DesignTokens {
  colour: Record<ColourName, string>;
  /** Returns the colour that identifies a Raft term. The colours repeat every eight terms. */
  term(term: number): string;
  /**
   * Returns the colour of a chart series, numbered from 1. Series reuse the colours of Raft terms, because
   * the other colours are reserved for node roles and faults.
   */
  curve(number: number): string;
  /** Pixels per rem: normally 16, or 24 when the UI is enlarged for a projector. */
  rem: number;
}

/** @param read Returns the value of a CSS variable, given its name without the leading hyphens. */
export function createDesignTokens(read: (name: string) => string, rem: number): DesignTokens {
  const colour = Object.fromEntries(COLOURS.map((name) => [name, read(name)])) as Record<ColourName, string>;
  const terms = Array.from({ length: TERM_COLOUR_COUNT }, (_, hue) => read(`term-${hue + 1}`));
  const term = (number: number): string =>
    number < 1 ? colour.t3 : (terms[(number - 1) % TERM_COLOUR_COUNT] ?? colour.t3);
  return { colour, term, curve: term, rem };
}
