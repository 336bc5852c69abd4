/** The search of Help: a full-text index of the manual's sections, combined with the demonstrations. */
import MiniSearch, { type SearchResult } from 'minisearch';
import type { Demonstration, HelpPageSummary } from '../../../src-main/api/index.ts';
import { guessSubject } from './consensus-terms.ts';
import { DemonstrationIndex } from './demonstration-index.ts';
import { addGlossaryTerms, readGlossarySynonyms, type GlossarySynonym } from './glossary-synonyms.ts';
import { parseHelpLink } from './help-link.ts';
import { findUnknownSubject } from './missing-subject.ts';
import { listSynonyms, toSearchWords, toStem } from './search-terms.ts';
import type { HelpSection } from './sections.ts';

export interface HelpIndex {
  readonly sections: ReadonlyMap<string, HelpSection>;
  readonly terms: MiniSearch<HelpSection>;
  readonly demonstrations: DemonstrationIndex;
  readonly synonyms: readonly GlossarySynonym[];
}

interface SectionResult extends HelpSection {
  /** An excerpt: the start of the section, or the text around the first match. */
  readonly around: string;
  readonly demonstration?: undefined;
}

interface DemonstrationResult extends Pick<SectionResult, 'id' | 'title' | 'around'> {
  readonly demonstration: Demonstration;
  readonly page?: undefined;
}

export type HelpSearchResult = SectionResult | DemonstrationResult;

const AROUND_CHARS = 140;
const PAGE_WEIGHTS = { guide: 1.6, reference: 1, appendix: 1.6 };
/** The weight of a synonym, relative to the word that the user typed. */
const SYNONYM_WEIGHT = 0.5;
/**
 * What a demonstration needs to precede a section, for each subject of a query: a fit of `minFit`, and `lead` times
 * the fit of the section. The `yielding` pages only define or describe what it shows. Nearly every
 * section has some of the protocols' words, so a question about them needs a `lead` below 1. A demonstration competes with
 * the best `rivals` sections. They follow `leading` demonstrations at the latest, in case the guess is wrong.
 */
const PRECEDENCE = {
  protocols: {
    minFit: 0.45,
    lead: 0.7,
    leading: 3,
    rivals: 1,
    yielding: ['glossary', 'planted-bugs', 'primer'],
  },
  unclear: { minFit: 0.35, lead: 1, leading: 2, rivals: 1, yielding: ['glossary', 'planted-bugs', 'primer'] },
  task: { minFit: 0.6, lead: 1.5, leading: 1, rivals: 3, yielding: ['glossary', 'planted-bugs'] },
};
/** The other pages use the protocols' words too, but only this one explains them. */
const PRIMER = { page: 'primer', weight: 3 };
/** Each further section of one page counts this much less, so that the first results cover several pages. */
const SAME_PAGE_WEIGHT = 0.8;

/** False for the contents and the licences, which would match almost every query. */
export function isSearchable({ name }: HelpPageSummary): boolean {
  return name !== 'contents' && name !== 'licences';
}

export function indexHelp(
  sections: readonly HelpSection[],
  demonstrations: readonly Demonstration[],
): HelpIndex {
  // If a page has two headings with the same id, index the first one, because links lead there.
  const byId = new Map(sections.toReversed().map((section) => [section.id, section]));
  const terms = new MiniSearch<HelpSection>({
    fields: ['title', 'description', 'pageTitle', 'text'],
    tokenize: toSearchWords,
    // The stem lets "elected" match "election". The whole word is for incomplete and misspelled queries.
    processTerm: (word) => [...new Set([word, toStem(word)])],
    searchOptions: {
      tokenize: (term) => [term],
      processTerm: (term) => term,
      boost: { title: 2.2, description: 1, pageTitle: 0.4 },
      // Without a minimum score for each match, a long section does not win only because it has many words.
      bm25: { k: 1.2, b: 0.9, d: 0 },
    },
  });
  // An appendix mentions nearly every topic, so only its introduction is searched.
  terms.addAll([...byId.values()].filter(({ id, page, kind }) => kind !== 'appendix' || id === page));
  return {
    sections: byId,
    terms,
    synonyms: readGlossarySynonyms(sections),
    demonstrations: new DemonstrationIndex(
      demonstrations,
      sections.map(({ title }) => title),
    ),
  };
}

/**
 * Returns the best match in each section for a word or one of its synonyms. A word that the manual does not contain
 * is treated as incomplete or misspelled.
 */
function findMatches({ terms }: HelpIndex, word: string): SearchResult[] {
  const stem = toStem(word);
  const exact = [
    ...terms.search(stem),
    ...listSynonyms(stem).flatMap((synonym) => terms.search(synonym, { boostTerm: () => SYNONYM_WEIGHT })),
  ];
  if (exact.length === 0) return terms.search(word, { prefix: true, fuzzy: word.length > 4 && 0.25 });
  exact.sort((one, other) => one.score - other.score);
  return [...new Map(exact.map((match) => [match.id, match])).values()];
}

/**
 * Searches the manual and the demonstrations. A demonstration that fits well precedes the sections that fit less. A
 * weak one follows the best sections, and none comes first if the subject is missing. A link to a page finds only that page.
 */
export function searchHelp(index: HelpIndex, query: string, max: number): HelpSearchResult[] {
  const link = parseHelpLink(query);
  const linked =
    link && (index.sections.get(`${link.page}#${link.section}`) ?? index.sections.get(link.page));
  if (linked) return [toResult(linked, [])];
  const typed = addGlossaryTerms(index.synonyms, correctSpelling(index, query));
  const subject = guessSubject(typed);
  const { minFit, lead, leading, rivals, yielding } = PRECEDENCE[subject];
  const sections = searchSections(index, typed, Math.max(max, rivals), subject === 'protocols');
  const bars = sections.slice(0, rivals).map((section) => {
    if (yielding.includes(section.page)) return 0;
    return hasTitle(section, typed) ? Infinity : lead * index.demonstrations.fitSection(typed, section);
  });
  const results: HelpSearchResult[] = [...sections];
  const leadingMax = findMissingSubject(index, query) === undefined ? leading : 0;
  const found = leadingMax === 0 && sections.length === 0 ? [] : index.demonstrations.search(typed);
  for (const [before, match] of found.entries()) {
    const { demonstration } = match;
    const { kind, name, title, summary } = demonstration;
    // The leading demonstrations stay together, because the second is often the answer if the first is not.
    const { fit } = before < leadingMax ? (found[0] ?? match) : match;
    const sectionsBefore = fit < minFit ? bars.length : bars.findLastIndex((bar) => bar >= fit) + 1;
    results.splice(before + Math.max(sectionsBefore, before < leadingMax ? 0 : bars.length), 0, {
      id: `${kind}:${name}`,
      title,
      around: around(summary, []),
      demonstration,
    });
  }
  return results.slice(0, max);
}

/** Returns the subject of a query, such as "ZAB", if neither the manual nor a demonstration has it. */
export function findMissingSubject(index: HelpIndex, query: string): string | undefined {
  return findUnknownSubject(
    correctSpelling(index, query),
    (word) =>
      index.demonstrations.hasWord(word) ||
      toSearchWords(word).every((one) => isInManual(index, one, query.endsWith(word))),
  );
}

function correctSpelling(index: HelpIndex, query: string): string {
  return index.demonstrations.correctSpelling(query, (word) => isInManual(index, word, true));
}

/** @param prefix True if the start of a word counts too, because the user may still be typing it. */
function isInManual({ terms }: HelpIndex, word: string, prefix: boolean): boolean {
  const stem = toStem(word);
  return [stem, ...listSynonyms(stem)].some((one) => terms.search(one, { prefix }).length > 0);
}

/** A section ranks higher if it matches more words, and if it is in a guide. A page with the typed title or name comes first. */
function searchSections(
  index: HelpIndex,
  typed: string,
  max: number,
  prefersPrimer: boolean,
): SectionResult[] {
  const matchesById = new Map<unknown, SearchResult[]>();
  for (const word of new Set(toSearchWords(typed)))
    for (const match of findMatches(index, word))
      matchesById.set(match.id, [...(matchesById.get(match.id) ?? []), match]);
  const scored = [...index.sections.values()]
    .map((section) => {
      const matches = matchesById.get(section.id) ?? [];
      const isNamed =
        section.id === section.page &&
        (hasTitle(section, typed) || section.page === typed.trim().toLowerCase());
      const weight = prefersPrimer && section.page === PRIMER.page ? PRIMER.weight : 1;
      return { section, matches, score: isNamed ? Infinity : weight * scoreSection(section, matches) };
    })
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score);
  return [...Map.groupBy(scored, ({ section }) => section.page).values()]
    .flatMap((ofPage) => ofPage.map((one, at) => ({ ...one, score: one.score * SAME_PAGE_WEIGHT ** at })))
    .sort((one, other) => other.score - one.score)
    .slice(0, max)
    .map(({ section, matches }) =>
      toResult(
        section,
        matches.flatMap(({ terms }) => terms),
      ),
    );
}

function hasTitle({ title }: HelpSection, typed: string): boolean {
  return title.toLowerCase() === typed.trim().toLowerCase();
}

function scoreSection({ kind }: HelpSection, matches: readonly SearchResult[]): number {
  return PAGE_WEIGHTS[kind] * Math.sqrt(matches.length) * matches.reduce((sum, { score }) => sum + score, 0);
}

function toResult(section: HelpSection, terms: readonly string[]): SectionResult {
  return { ...section, around: around(section.text, terms) };
}

/**
 * Returns an excerpt. It is the start of the section, which usually summarizes it, unless the first match is
 * further down.
 */
function around(text: string, terms: readonly string[]): string {
  const isMatch = ([word]: RegExpExecArray): boolean =>
    toSearchWords(word).some((term) => terms.includes(term) || terms.includes(toStem(term)));
  const first = [...text.matchAll(/\S+/g)].find(isMatch)?.index ?? 0;
  const from = first > AROUND_CHARS ? text.indexOf(' ', first - AROUND_CHARS / 4) + 1 : 0;
  const part = text.slice(from, from + AROUND_CHARS);
  return `${from > 0 ? '… ' : ''}${part}${from + AROUND_CHARS < text.length ? ' …' : ''}`;
}
