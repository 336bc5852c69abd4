/** Prints the answer of `what-if`: the headline, a table of the changes, and what the numbers rest on. */
import type { WhatIfResult } from '../../experiments/model/what-if.ts';
import { layoutWhatIf } from '../../explain/summary-layout/what-if-table.ts';
import { wrapWithPrefix } from '../wrap-lines.ts';
import { formatTextTable } from '../table.ts';

const WIDTH = 100;

export function formatWhatIf(result: WhatIfResult): string {
  const { headings, rows, remarks, method, assumptions } = layoutWhatIf(result);
  const wrap = (texts: readonly string[], prefix: string): string[] =>
    texts.map((text) => wrapWithPrefix(text, prefix, WIDTH));
  return [
    wrap([result.headline, ...result.summary], ''),
    [formatTextTable([headings, ...rows])],
    ...remarks.map(({ title, sentences, flags }) => [
      title,
      ...wrap(sentences, '  '),
      ...(flags === null ? [] : [`    ${flags}`]),
    ]),
    [`${method}:`, ...wrap(assumptions, '  - ')],
  ]
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}
