/** Recognizes the files that a command may replace without `--force`, so that it can be repeated. */
import { existsSync } from 'node:fs';
import { assertReplaceable, type EarlierOutput } from '../formats/files/assert-replaceable.ts';
import { readFileHead } from '../trace/reader/compressed-header.ts';

const OWN_PDF = /^%PDF-1\.\d\n.*\n\d+ 0 obj\n<<\n\/Type \/QuorumLabFigure\n/;
const OWN_SVG = /^<svg [^>]* font-family="Helvetica, Arial, sans-serif" stroke-linejoin="round">\n<title>/;
/** Only the lab's own figures count. Another PDF may be a whole paper. */
export const EARLIER_FIGURE = beginsWith(
  'a figure of the lab',
  new RegExp(`${OWN_PDF.source}|${OWN_SVG.source}`),
);

export const EARLIER_ANSWER = beginsWith(
  'an answer of what-if',
  /^\{\s*"format": "quorum-lab\/what-if-answer"/,
);
export const EARLIER_FIGURE_CHOICE = beginsWith(
  'the choice of a figure',
  /^\{\s*"format": "quorum-lab\/figure-choice"/,
);

/** Checks the flag `--trace`, if it was given. */
export async function assertTraceReplaceable(
  { trace, force }: { readonly trace?: string | undefined; readonly force?: boolean },
  inputs: readonly (string | undefined)[],
): Promise<void> {
  if (trace === undefined || !existsSync(trace)) return;
  // SQLite would delay the start of every run.
  const { EARLIER_TRACE } = await import('./earlier-trace.ts');
  assertReplaceable({ file: trace, inputs, force, earlier: EARLIER_TRACE });
}

/** Recognizes a file by its first kilobyte. */
export function beginsWith(kind: string, pattern: RegExp): EarlierOutput {
  return (file) =>
    pattern.test(new TextDecoder().decode(readFileHead(file))) ? undefined : `exists, and is not ${kind}`;
}
