/** Collects the text around the logs: what a name says besides naming, what follows the entries, and the other lines. */
import type { Remark } from './remarks.ts';
import type { Row } from './rows.ts';
import type { Selection } from './select-logs.ts';
import { DOWN, INDEX_TITLE, LOG_TITLE, ROLE_NAME, SHORT_NAME, VARIABLE } from './words.ts';

const INNER_NAME = new RegExp(String.raw`(?<![\p{L}\d])${SHORT_NAME}`, 'u');
/** One word, which may have a number or a letter after it. */
const PLAIN_NAME = /^(?:\(?[\p{L}\d_.-]+\)?|\p{L}+ #?(?:\d+|\p{L}\d*))$/u;
const STATUS_NAME = new RegExp(`^(?:${DOWN})\\b`, 'i');

/** Splits `S1 (leader)` and `Leader S1` into the name `S1` and a remark. A role alone is both. */
export function splitLabel(label: string): { name: string; remark: string } {
  const [, outer = label, inner = ''] = /^(.+?) ?(\(.*\))$/.exec(label) ?? [];
  const join = (...parts: string[]): string => parts.join(' ').trim();
  const isRole = ROLE_NAME.test(outer) && !/^top$/i.test(outer);
  if (!isRole && PLAIN_NAME.test(outer) && !STATUS_NAME.test(outer)) return { name: outer, remark: inner };
  const [short] = INNER_NAME.exec(outer) ?? [];
  if (short !== undefined && (!isRole || /\p{L}\d/u.test(short)))
    return { name: short, remark: join(outer.replace(short, ''), inner) };
  return {
    name: outer,
    remark: join(isRole ? outer.replace(/(?<!term) \p{L}?\d*$|(?<=\p{L})\d+$/u, '') : outer, inner),
  };
}

/** @param logs The logs of the selection, in the order of their nodes. */
export function listRemarks(logs: readonly Row[], selection: Selection): Remark[] {
  const own = logs.flatMap(({ number, name, remark }, owner) =>
    [splitLabel(name).remark, remark].map((text) => ({ number, text, owner })),
  );
  const titles = selection.indexes
    .filter(({ remark }) => !INDEX_TITLE.test(remark.replaceAll(/^\W+|\W+$/g, '')))
    .map(({ number, remark }) => ({ number, text: remark }));
  const others = selection.skipped.map((row): Remark => {
    const owner = findOwner(row, selection);
    return {
      number: row.number,
      text: row.text,
      isItem: selection.choices.includes(row),
      ...(owner && { owner: logs.indexOf(owner) }),
    };
  });
  return [...own, ...titles, ...others]
    .filter(({ text }) => text.trim() !== '')
    .sort((a, b) => a.number - b.number);
}

/** A variable on its own line belongs to the log above it, unless it is given once for the whole cluster. */
function findOwner(row: Row, { logs, skipped }: Selection): Row | undefined {
  const alike = skipped.filter(({ name }) => name === row.name);
  const findAbove = ({ number }: Row): Row | undefined => logs.findLast((log) => log.number < number);
  if (![VARIABLE, LOG_TITLE].some((one) => one.test(row.name)) || !alike.every(findAbove)) return undefined;
  const isBetween = logs.some(({ number }) => number > row.number);
  return isBetween || alike.length > 1 || /^\s/.test(row.text) ? findAbove(row) : undefined;
}
