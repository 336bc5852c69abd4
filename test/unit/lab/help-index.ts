/** The search index of Help, as the window builds it. */
import { listBuiltInExercises } from '../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { listDemonstrations } from '../../../src-main/lab/content/demonstrations.ts';
import { listHelpPages, readHelpPage } from '../../../src-main/lab/content/help-pages.ts';
import { indexHelp, isSearchable } from '../../../src-renderer/features/help/search-index.ts';
import { splitIntoSections } from '../../../src-renderer/features/help/sections.ts';

export const pages = listHelpPages().filter(isSearchable);
export const index = indexHelp(
  pages.flatMap((page) => splitIntoSections(page, readHelpPage(page.name))),
  listDemonstrations(listBuiltInExercises()),
);
