/**
 * Turns the design tokens into a palette for canvas drawing: plain colours, fonts, and fills with readable
 * text colours.
 */
import { FULL_COVERAGE, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { GREY, formatColour, ensureTextContrast, mixColours, parseColour } from './colour.ts';
import type { Rgb } from './colour.ts';
import type { ColourName, DesignTokens } from './tokens.ts';

/** The three variants of the colour that identifies a Raft term. */
interface TermColours {
  /** The plain colour, for lines and markers. */
  readonly hue: string;
  /** The background and text colours of a leader's bar or a committed log entry. */
  readonly solid: { readonly fill: string; readonly ink: string };
  /** The background and text colours of a follower's bar or an uncommitted log entry. */
  readonly tint: { readonly fill: string; readonly ink: string };
}

export interface Palette extends Record<Exclude<ColourName, 'on-term'>, string> {
  readonly onTerm: string;
  /**
   * The vocabulary of the run's protocol. It determines the names of node roles and how terms or ballots map
   * to colours.
   */
  readonly words: ProtocolVocabulary;
  /**
   * Which kinds of data the trace contains. Determines whether a label shows an exact value, a lower bound or
   * "unknown".
   */
  readonly coverage: Coverage;
  term(term: number): TermColours;
  /** CSS font shorthands for `context.font`. */
  sans(px: number, weight?: number): string;
  mono(px: number, weight?: number): string;
}

const TINT_SHARE = 0.44;

export function createPalette(
  tokens: DesignTokens,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
  coverage: Coverage = FULL_COVERAGE,
): Palette {
  const { 'on-term': onTerm, ...colours } = tokens.colour;
  const rgb = (text: string): Rgb => parseColour(text) ?? GREY;
  const inks = [rgb(onTerm), rgb(colours.t1)];
  const known = new Map<string, TermColours>();
  const fillsOf = (hue: string): TermColours => {
    const solid = ensureTextContrast(rgb(hue), inks);
    const tint = ensureTextContrast(mixColours(rgb(hue), rgb(colours.s0), TINT_SHARE), [rgb(colours.t1)]);
    return {
      hue,
      solid: { fill: formatColour(solid.fill), ink: formatColour(solid.ink) },
      tint: { fill: formatColour(tint.fill), ink: formatColour(tint.ink) },
    };
  };
  return {
    ...colours,
    onTerm,
    words,
    coverage,
    term: (term) => {
      const hue = tokens.term(words.hue(term));
      const fills = known.get(hue) ?? fillsOf(hue);
      known.set(hue, fills);
      return fills;
    },
    sans: (px, weight = 400) => `${weight} ${px}px 'Inter Variable', system-ui, sans-serif`,
    mono: (px, weight = 400) => `${weight} ${px}px 'JetBrains Mono Variable', ui-monospace, monospace`,
  };
}
