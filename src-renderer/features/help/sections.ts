/** Splits Help pages into sections, each with its heading and plain text. */
import type { HelpPageSummary } from '../../../src-main/api/index.ts';
import { GLOSSARY_ROW } from '../../wording/glossary.ts';

export interface HelpSection {
  /** For example `faults#clock-step`, or just the page name for the text before the first heading. */
  readonly id: string;
  readonly page: string;
  readonly pageTitle: string;
  readonly kind: NonNullable<HelpPageSummary['kind']>;
  readonly section?: string;
  readonly title: string;
  readonly text: string;
  /** The page's description. Only the text before the first heading has it. */
  readonly description?: string | undefined;
}

/** Converts a heading to its usual Markdown anchor: `Clock step` becomes `clock-step`. */
export function toHeadingAnchor(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s-]/gu, '')
    .trim()
    .replace(/\s+/g, '-');
}

export function splitIntoSections(
  { name: page, title: pageTitle, kind = 'reference', description }: HelpPageSummary,
  markdown: string,
): HelpSection[] {
  const sections: HelpSection[] = [];
  const common = { page, pageTitle, kind };
  let title = pageTitle;
  let section: string | undefined;
  let lines: string[] = [];
  let isCode = false;
  const close = (): void => {
    const text = stripMarkdown(lines);
    if (text !== '' || section !== undefined)
      sections.push(
        section === undefined
          ? { ...common, id: page, title, text, description }
          : { ...common, id: `${page}#${section}`, section, title, text },
      );
    lines = [];
  };
  for (const line of markdown.split('\n')) {
    if (line.startsWith('```')) {
      isCode = !isCode;
      continue;
    }
    const [, marks = '', heading = ''] = isCode ? [] : (/^(#{1,3})\s+(.+)$/.exec(line) ?? []);
    // Each term of the glossary is a section of its own, so that a search shows its definition.
    const [, term, , definition = ''] = (page === 'glossary' && GLOSSARY_ROW.exec(line)) || [];
    if (term !== undefined) {
      const anchor = toHeadingAnchor(term);
      sections.push({
        ...common,
        id: `${page}#${anchor}`,
        section: anchor,
        title: term,
        text: stripMarkdown([definition]),
      });
    } else if (heading === '') lines.push(line);
    else if (marks.length > 1) {
      close();
      title = stripMarkdown([heading]);
      section = toHeadingAnchor(title);
    }
  }
  close();
  return sections;
}

/** Joins lines and strips their Markdown syntax. */
function stripMarkdown(lines: readonly string[]): string {
  return lines
    .join(' ')
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/[`*|]|:?-{3,}:?/g, ' ')
    .replace(/(?<!\w)_|_(?!\w)/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}
