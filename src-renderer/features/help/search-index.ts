/** The full text of the manual, section by section, as the search in Help asks it. Pure. */
import MiniSearch from 'minisearch';
import type { HelpSection } from './sections.ts';

export type HelpIndex = MiniSearch<HelpSection>;

export interface HelpHit extends HelpSection {
  /** Its beginning, or the text around the first word that was found. */
  readonly around: string;
}

const AROUND_CHARS = 140;
/** Words of the manual, each with others that people look for. */
const ALSO: ReadonlyMap<string, readonly string[]> = new Map([
  ['undo', ['remove', 'cancel', 'revert', 'repair', 'fix', 'restore', 'heal']],
  ['heal', ['repair', 'fix', 'whole']],
  ['heals', ['repair', 'fix', 'whole']],
  ['direction', ['way', 'asymmetric', 'partition']],
  ['node', ['member', 'server', 'follower', 'endpoint']],
  ['folder', ['directory', 'dir']],
  ['send', ['share', 'give']],
  ['colleague', ['someone', 'somebody', 'else']],
  ['own', ['custom', 'other', 'change']],
  ['timeouts', ['timeout', 'times']],
  ['trials', ['run', 'repeat', 'repetitions', 'times']],
  ['mean', ['meaning']],
  ['import', ['load', 'open']],
  ['traces', ['recordings', 'recorded', 'files']],
  ['kept', ['stored', 'saved', 'location', 'path', 'data', 'directory']],
]);
/** They are for who builds the lab or tools for its traces, and speak of everything. */
const FOR_BUILDERS: ReadonlySet<string> = new Set(['architecture', 'extending', 'trace-format', 'papers']);
const BUILDERS_WEIGHT = 0.1;
/** Words that are in every section, and in questions as people ask them. */
const COMMON = new Set(
  'a an and are as at be by can do does for from how i in is it my of on or seconds so some that the there this to was what when where which who why with'.split(
    ' ',
  ),
);

function termOf(word: string): string | null {
  const said = word.toLowerCase();
  return COMMON.has(said) ? null : said;
}

export function indexSections(sections: readonly HelpSection[]): HelpIndex {
  const index = new MiniSearch<HelpSection>({
    fields: ['title', 'pageTitle', 'text'],
    storeFields: ['page', 'pageTitle', 'section', 'title', 'text'],
    processTerm: (word) => {
      const said = termOf(word);
      return said && [said, ...(ALSO.get(said) ?? [])];
    },
    searchOptions: {
      processTerm: termOf,
      boostDocument: (_id, _term, stored) =>
        FOR_BUILDERS.has(String(stored?.['page'])) ? BUILDERS_WEIGHT : 1,
      boost: { title: 5, pageTitle: 2 },
      prefix: true,
      fuzzy: (word) => (word.length > 4 ? 0.2 : false),
      combineWith: 'AND',
    },
  });
  // A page may have two headings of one name: the first is where links lead.
  index.addAll([...new Map(sections.toReversed().map((section) => [section.id, section])).values()]);
  return index;
}

/** Sections that have every word come first, then those that have some. */
export function findSections(index: HelpIndex, typed: string, max: number): HelpHit[] {
  if (typed.trim() === '') return [];
  const all = index.search(typed);
  const ids = new Set(all.map(({ id }) => id as string));
  const some = index.search(typed, { combineWith: 'OR' }).filter(({ id }) => !ids.has(id as string));
  return [...all, ...some].slice(0, max).map((hit) => {
    const section = hit as unknown as HelpSection;
    return { ...section, around: around(section.text, hit.terms) };
  });
}

/** A section begins with what it says; only where no word is found there the excerpt is from further down. */
function around(text: string, words: readonly string[]): string {
  const lower = text.toLowerCase();
  const places = words.map((word) => lower.indexOf(word)).filter((at) => at >= 0);
  const first = Math.min(...places);
  const isFurther = places.length > 0 && first > AROUND_CHARS;
  const from = isFurther ? text.indexOf(' ', first - AROUND_CHARS / 4) + 1 : 0;
  const part = text.slice(from, from + AROUND_CHARS);
  return `${from > 0 ? '… ' : ''}${part}${from + AROUND_CHARS < text.length ? ' …' : ''}`;
}
