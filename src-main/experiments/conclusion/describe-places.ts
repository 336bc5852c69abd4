import { formatList } from '../../text/words.ts';
import { describeGridPoint } from '../model/grid-point-names.ts';
import type { Row } from './rows.ts';

/** Names up to three rows. More are counted, and named by the values that they share. */
export function describePlaces(rows: readonly Row[]): string {
  if (rows.length <= 3)
    return formatList(
      rows
        .map(describeGridPoint)
        .map((name) => (rows.length > 1 && name.includes(', ') ? `(${name})` : name)),
    );
  const shared = Object.entries(rows[0]?.labels ?? {}).filter(([name, value]) =>
    rows.every(({ labels }) => labels[name] === value),
  );
  return [`${rows.length} configurations`, describeGridPoint({ labels: Object.fromEntries(shared) })]
    .filter(Boolean)
    .join(' of ');
}
