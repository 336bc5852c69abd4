/** Masks the parts of a message that differ between its lines, as far as their form shows that. */

const MASKS: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['time', /\b\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[\d.]*(?:Z| ?[+-]\d\d:?\d\d)?|\b\d\d:\d\d:\d\d[\d.]*/],
  ['address', /\b\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?\b|\[[\da-f]*:[\da-f]*:[\da-f:.]*\](?::\d+)?/],
  [
    'id',
    /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b0x[\da-f]+\b|\b(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{7,}\b/,
  ],
  ['duration', /\b(?:\d+(?:\.\d+)?(?:[nµum]?s|[mh]))+\b/],
  // Digits are part of these names, and an exit code says why a process ended.
  [
    'n',
    /(?<!\d|(?:exit(?:ed with)? (?:code|status):? |exitCode=|, status=)|\b(?:x|v(?=\d\b(?!\.))|ipv|tcp|udp|sha|utf-?|base|crc|http|rke|k(?=\ds\b)))\d+(?:\.\d+)*/,
  ],
];
const VARIABLE = new RegExp(MASKS.map(([, { source }]) => `(${source})`).join('|'), 'gi');

/** Returns a text such as `dial tcp ‹address›: i/o timeout after ‹duration›`. */
export function maskMessage(text: string): string {
  // A mask in the text itself must not become part of an expression.
  return text
    .replaceAll('‹', '<')
    .replaceAll('›', '>')
    .replace(VARIABLE, (_value, ...groups: unknown[]) => `‹${MASKS[groups.findIndex(Boolean)]?.[0]}›`)
    .replace(/‹n›(?:,? ‹n›){2,}/g, '‹n›');
}

/** Returns an expression for the messages that have this masked form. The mask `‹…›` stands for one word. */
export function compileMasked(masked: string): RegExp {
  const source = masked
    .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    .replace(/(?<!\S)‹…›(?!\S)/g, '\\S+')
    .replace(
      /‹(\w+)›/g,
      (mask, name) => `(?:${MASKS.find(([known]) => known === name)?.[1].source ?? mask})`,
    );
  return new RegExp(`^${source}$`);
}
