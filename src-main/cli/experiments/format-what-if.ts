/** Prints the answer of `what-if`: the headline, a table of the changes, and what the numbers rest on. */
import type { WhatIfResult } from '../../experiments/model/what-if.ts';
import { layoutWhatIf } from '../../explain/summary-layout/what-if-table.ts';
import { wrapWithPrefix } from '../wrap-lines.ts';
import { formatTextTable } from '../table.ts';

const WIDTH = 100;

export function formatWhatIf(result: WhatIfResult): string {
  // The effects would make the table too wide, so they get a line below their row.
  const changes = result.changes.map((one) => ({ ...one, effects: [] }));
  const { summary, headings, rows, remarks, method, assumptions } = layoutWhatIf({ ...result, changes });
  const wrap = (texts: readonly string[], prefix: string): string[] =>
    texts.map((text) => wrapWithPrefix(text, prefix, WIDTH));
  return [
    wrap([result.headline, ...summary], ''),
    formatTextTable([headings, ...rows])
      .split('\n')
      .flatMap((line, at) => [line, ...wrap(result.changes[at - 2]?.effects ?? [], '  ')]),
    ...remarks.map(({ title, sentences, flags }) => [
      title,
      ...wrap(sentences, '  '),
      ...(flags === null ? [] : flags.split('\n').map((line) => `    ${line}`)),
    ]),
    [`${method}:`, ...wrap(assumptions, '  - ')],
  ]
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}
