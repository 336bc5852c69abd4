/** Splits pasted text into lines, without the markup of Markdown, LaTeX and drawn tables. */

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

const LINE_BREAK = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/;
/** Blank lines, code fences, the frame of a LaTeX table, and the brackets around all logs. */
const DECORATION = /^\s*(?:```|~~~|\\(?:begin|end|centering|label)\b)[^`]*$|^[\s,;|{}\]]*$|^\s*\[\s*$/;
/** A named list that ends with a comma continues on the next line. */
const WRAPPED = /[:=].*\d,\s*$/;
const RULE = /^[\s|:+=~\u2500-\u257f-]*$/;

/** Leaves out the lines that only decorate the others. */
export function splitLines(pasted: string): Line[] {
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
