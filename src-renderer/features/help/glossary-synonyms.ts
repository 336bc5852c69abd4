/** Adds the glossary's term to a query that uses another name for it. */
import { guessTopics, TOPICS } from './consensus-terms.ts';
import { toSearchWords } from './search-terms.ts';
import type { HelpSection } from './sections.ts';

export interface GlossarySynonym {
  readonly name: RegExp;
  readonly term: string;
  /** The protocol whose term it is, if it belongs to one. */
  readonly topic: string | undefined;
}

const OTHER_NAMES = /Also called ([a-z ,]+)\./;

/** Reads the sentences such as "Also called round or sequence number." in the definitions. */
export function readGlossarySynonyms(sections: readonly HelpSection[]): GlossarySynonym[] {
  return sections
    .filter(({ page }) => page === 'glossary')
    .flatMap(({ title: term, text }) =>
      (OTHER_NAMES.exec(text)?.[1]?.split(/, | or /) ?? []).map((name) => ({
        // A round trip is not a round.
        name: new RegExp(String.raw`\b${name}s?\b(?![ -]trip)`, 'gi'),
        term,
        topic: TOPICS.find((topic) => text.toLowerCase().startsWith(`in ${topic},`)),
      })),
    );
}

/** A name has other meanings too, so it counts only in a query about its protocol, or about nothing but the name. */
export function addGlossaryTerms(synonyms: readonly GlossarySynonym[], typed: string): string {
  const asked = guessTopics(typed);
  return synonyms
    .filter(
      ({ name, topic }) =>
        asked.some((one) => one === topic) || toSearchWords(typed.replaceAll(name, '')).length === 0,
    )
    .reduce((query, { name, term }) => query.replaceAll(name, `$& ${term}`), typed);
}
