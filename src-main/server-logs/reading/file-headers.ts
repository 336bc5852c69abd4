/** Dates the start of a CockroachDB process at the header of its log file, which comes well before its start message. */
import type { LogFact } from '../facts/facts.ts';
import type { FactLine } from './server-log.ts';

/** A header that no start follows within these limits belongs to a rotated file. */
const STARTS_WITHIN_US = 30_000_000;
const HELD_LINES_MAX = 500;

/** Without this, the lines in between would count as the last of the previous process. */
export function* moveStartsToHeaders(lines: Iterable<FactLine>): Generator<FactLine> {
  const isBegin = ({ kind }: LogFact): boolean => kind === 'begin';
  const held: FactLine[] = [];
  for (const line of lines) {
    const { atUs, facts } = line;
    const isHeader = facts.some(({ kind }) => kind === 'version');
    const isTooLate = held.length >= HELD_LINES_MAX || atUs - (held[0]?.atUs ?? atUs) > STARTS_WITHIN_US;
    if (isHeader || isTooLate || facts.some(({ kind }) => kind === 'stop')) yield* held.splice(0);
    const [header] = held;
    if (header !== undefined && facts.some(isBegin)) {
      held[0] = { ...header, facts: [{ kind: 'begin' }, ...header.facts] };
      yield* held.splice(0);
      yield { ...line, facts: facts.filter((fact) => !isBegin(fact)) };
    } else if (isHeader || header !== undefined) held.push(line);
    else yield line;
  }
  yield* held;
}
