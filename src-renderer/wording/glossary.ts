/** Finds the glossary's consensus terms in plain text. */

interface GlossaryEntry {
  readonly term: string;
  readonly definition: string;
  /** The spellings that refer to this entry, in lowercase: the term, its other forms and their plurals. */
  readonly spellings: readonly string[];
}

/** A piece of text. `entry` is set if the piece is the first use of a term. */
interface GlossaryTextPart {
  readonly text: string;
  readonly entry?: GlossaryEntry;
}

/** A table row such as `| **committed**, commit | An entry is… |`. Captures the term, its forms and its definition. */
export const GLOSSARY_ROW = /^\| \*\*(.+?)\*\*(.*?)\|(.+)\|$/;

/**
 * Reads the first table of the glossary page. The lab's own terms are left out, because most of them, such as
 * "run" and "rule", are also everyday words.
 */
export function parseGlossary(markdown: string): GlossaryEntry[] {
  const [, consensusTerms = ''] = markdown.split(/^## /m);
  return [...consensusTerms.matchAll(new RegExp(GLOSSARY_ROW, 'gm'))].map(
    ([, term = '', forms = '', definition = '']) => ({
      term,
      definition: definition
        .replace(/\[(.+?)\]\(.+?\)/g, '$1')
        .replace(/[`_]/g, '')
        .trim(),
      spellings: `${term}${forms}`
        .toLowerCase()
        .split(',')
        .map((form) => form.trim())
        .flatMap((form) => [form, `${form.replace(/y$/, 'ie')}s`]),
    }),
  );
}

/** Splits text at the first use of each term. The longest term wins: "election timeout" before "election". */
export function splitAtGlossaryTerms(text: string, glossary: readonly GlossaryEntry[]): GlossaryTextPart[] {
  const entries = new Map(glossary.flatMap((entry) => entry.spellings.map((one) => [one, entry] as const)));
  const spellings = [...entries.keys()].sort((a, b) => b.length - a.length);
  const used = new Set<GlossaryEntry>();
  const parts: GlossaryTextPart[] = [];
  let from = 0;
  for (const { 0: word, index } of text.matchAll(new RegExp(`\\b(?:${spellings.join('|')})\\b`, 'gi'))) {
    const entry = entries.get(word.toLowerCase());
    if (entry === undefined || used.has(entry)) continue;
    used.add(entry);
    parts.push({ text: text.slice(from, index) }, { text: word, entry });
    from = index + word.length;
  }
  return [...parts, { text: text.slice(from) }].filter((part) => part.text !== '');
}
