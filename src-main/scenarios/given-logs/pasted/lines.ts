/** Splits pasted text into lines, without the markup of Markdown, LaTeX and drawn tables. */
import { formatList, pluralize, shortenMiddle } from '../../../text/words.ts';

export interface Line {
  /** The position in the pasted text, starting at 1. */
  readonly number: number;
  readonly text: string;
}

/** A reason to refuse the text. The message is whole sentences, and names the line. */
export class PasteError extends Error {
  constructor(line: number, problem: string) {
    super(`Line ${line}: ${problem}`);
  }
}

/** Quotes the parts of the text that could change the verdict, but that no reader knows. */
export class NotUnderstoodError extends PasteError {
  /** @param examples Remarks that are understood, in quotation marks. */
  constructor(parts: readonly Line[], examples: string) {
    const quotes = [...new Set(parts.map(({ text }) => quoteWhole(text)))];
    const [verb, it] = quotes.length === 1 ? ['was', 'it'] : ['were', 'them'];
    super(
      parts[0]?.number ?? 1,
      `${listQuotes(quotes)} ${verb} not understood, and could change the answer. Delete ${it}, or use words such as ${examples}.`,
    );
  }
}

const PASTED_CHARS_MAX = 10_000;
const LINE_CHARS_MAX = 2_000;
const LINES_MAX = 200;
const QUOTE_CHARS_MAX = 40;
const WHOLE_QUOTE_CHARS_MAX = 160;
const QUOTES_MAX = 4;

const LINE_BREAK = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/;
/** Blank lines, code fences, the frame of a LaTeX table, and the brackets around all logs. */
const DECORATION =
  /^\s*(?:(?:```|~~~)\w*|(?:\\(?:begin|end|centering|label)(?:\{[^{}]*\}|\[\w*!?\])*)+)\s*$|^[\s,;|{}\]]*$|^\s*\[\s*$/;
/** A named list that ends with a comma continues on the next line. */
const WRAPPED = /[:=].*\d,\s*$/;
const RULE = /^[\s|:+=~\u2500-\u257f-]*$/;

/**
 * Returns what `read` makes of the lines of the text, or the message of its `PasteError`.
 *
 * @param limits A sentence that says how much the text can have.
 */
export function readPasted<Result>(
  text: string,
  limits: string,
  read: (lines: readonly Line[]) => Result,
): Result | { readonly problem: string } {
  if (text.length > PASTED_CHARS_MAX) return { problem: `The text is too long. ${limits}` };
  try {
    return read(checkSize(splitLines(text), limits));
  } catch (error) {
    if (error instanceof PasteError) return { problem: error.message };
    throw error;
  }
}

/** The work grows with the square of both sizes, and the text is read after every key. */
export function checkSize<Lines extends readonly Line[]>(lines: Lines, limits: string): Lines {
  const excess = lines[LINES_MAX] ?? lines.find(({ text }) => text.length > LINE_CHARS_MAX);
  if (excess) throw new PasteError(excess.number, `the text is too long. ${limits}`);
  return lines;
}

/** Returns a sentence that quotes the first few texts, or nothing if all are blank. */
export function describeSkipped(skipped: readonly string[]): string {
  const texts = [...new Set(skipped.map((text) => text.replaceAll(/^[\s#|]+|[\s|]+$/g, '')))].filter(Boolean);
  if (texts.length === 0) return '';
  return `${listQuotes(texts.map(quote))} ${texts.length === 1 ? 'was' : 'were'} skipped.`;
}

function listQuotes(quotes: readonly string[]): string {
  const more = quotes.length > QUOTES_MAX ? [pluralize(quotes.length - QUOTES_MAX, 'more line')] : [];
  return formatList([...quotes.slice(0, QUOTES_MAX), ...more]);
}

/** Quotes a sentence that the user must find and change. */
export function quoteWhole(text: string): string {
  return `“${shortenMiddle(
    text
      .replaceAll(/\s+/g, ' ')
      .replace(/^[ #,]+/, '')
      .trim(),
    WHOLE_QUOTE_CHARS_MAX,
  )}”`;
}

export function quote(text: string): string {
  return `“${shortenMiddle(text.replaceAll(/\s+/g, ' '), QUOTE_CHARS_MAX)}”`;
}

/** Leaves out the lines that only decorate the others. */
function splitLines(pasted: string): Line[] {
  const texts = pasted
    // Normalization would join a raised or lowered digit to the number before it.
    .replaceAll(/(?<=\d)(?=[²³¹⁰⁴-⁹₀-₉])/g, '^')
    .normalize('NFKC')
    .replaceAll(/\p{Cf}/gu, '')
    .split(LINE_BREAK)
    .map(removeMarkup);
  const lines: Line[] = [];
  for (const [at, text] of texts.entries()) {
    if (DECORATION.test(text) || isRule(texts, at)) continue;
    const last = lines.at(-1);
    if (last && WRAPPED.test(last.text) && /^[\d\s,]+[\].]?\s*$/.test(text))
      lines.splice(-1, 1, { ...last, text: `${last.text} ${text}` });
    else lines.push({ number: at + 1, text });
  }
  return lines;
}

function removeMarkup(text: string): string {
  return text
    .replace(/^(?:\s*>)+ ?/, '')
    .replaceAll(/\\\\|&(?==)|\\(?:hline|\w+rule|item)\b|\\(?:cline|cellcolor)\{[^}]*\}|\$/g, '')
    .replaceAll(/\\langle|⟨/g, '<')
    .replaceAll(/\\rangle|⟩/g, '>')
    .replaceAll(/\\(?:text|math)\w*\{([^{}]*)\}/g, '$1')
    .replaceAll(/(?<=\p{L})_\{(\d)\}/gu, '$1')
    .replaceAll(/(\*\*|`)(?=[^\s`])(.*?)\1/g, '$2')
    .replaceAll(/[│┃║¦]|&(?= *(?:\d|&|$))/g, '|');
}

/** A single dash is an empty log or an empty cell, except in the second line of a Markdown table. */
function isRule(texts: readonly string[], at: number): boolean {
  const [text = '', above = '', before = ''] = [texts[at], texts[at - 1], texts[at - 2]];
  const isSecond = text.includes('|') && above.includes('|') && !before.includes('|');
  return RULE.test(text) && (isSecond || /[-=~\u2500-\u257f]{3}|:-/.test(text));
}
