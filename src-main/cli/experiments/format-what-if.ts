/** Prints the answer of `what-if`: the headline, a table of the changes, and what the numbers rest on. */
import { NOT_RECOMMENDED, type WhatIfChange, type WhatIfResult } from '../../experiments/model/what-if.ts';
import { layoutWhatIf } from '../../explain/summary-layout/what-if-table.ts';
import { COLUMNS, formatAnswer, formatBullets } from '../format-answer.ts';
import type { Printout } from '../output.ts';
import { formatTextTable } from '../table.ts';
import { wrapWithPrefix } from '../wrap-lines.ts';

export function formatWhatIf(result: WhatIfResult, showsDetails: boolean): Printout {
  const changes = result.changes.map((one) => ({
    ...(showsDetails ? one : keepWarnings(one, result)),
    // The effects would make the table too wide, so they get a line below their row.
    effects: [],
  }));
  const { summary, headings, rows, remarks, method, assumptions } = layoutWhatIf(
    { ...result, changes },
    showsDetails,
  );
  const formatEffects = (effects: readonly string[] = []): string[] =>
    effects.length === 0 ? [] : [wrapWithPrefix(`${effects.join('. ')}.`, '  ', COLUMNS)];
  const text = formatAnswer({
    sentences: [`${result.headline}.`, summary.join(' ')],
    table: formatTextTable([headings, ...rows])
      .split('\n')
      .flatMap((line, at) => [line, ...formatEffects(result.changes[at - 2]?.effects)])
      .join('\n'),
    caveats: remarks.map(({ title, sentences }) => `${title}. ${sentences.join(' ')}`),
    details: showsDetails ? [formatBullets(`${method}:`, assumptions)] : [],
    next: [
      ...remarks.flatMap(({ title, flags }) =>
        flags === null
          ? []
          : [`To apply "${title}", set:`, ...flags.split('\n').map((line) => `    ${line}`)],
      ),
      ...(showsDetails ? [] : [`The rows have ${result.method}.`]),
    ],
  });
  return { text, hints: showsDetails ? [] : ['Add --details for the ranges, prices and assumptions.'] };
}

/** Leaves out the remarks on a change that the answer is not about, except those that warn against it. */
function keepWarnings(change: WhatIfChange, { recommended, changes }: WhatIfResult): WhatIfChange {
  if (change.name === recommended || changes.length === 1 || change.verdict === 'unsafe') return change;
  return {
    ...change,
    price: null,
    flags: null,
    notes: change.notes.filter((note) => note.startsWith(NOT_RECOMMENDED)),
  };
}
