/** Finds text that does not fit its column. */
import type { Page } from 'playwright';

/** A longer text without spaces, such as a log line in JSON, may be broken anywhere. */
const WORD_LENGTH_MAX = 36;

/** Returns the visible words that are broken across lines, are wider than their column, or are cut off by the window. */
export function listCrampedWords(page: Page): Promise<string[]> {
  return page.evaluate((lengthMax) => {
    const listAncestors = (element: Element | null): Element[] =>
      element ? [element, ...listAncestors(element.parentElement)] : [];
    const cramped: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const parent = node.parentElement;
      if (!parent?.checkVisibility({ visibilityProperty: true }) || parent.closest('svg, .sr-only')) continue;
      const ancestors = listAncestors(parent).map((element) => ({
        element,
        style: getComputedStyle(element),
      }));
      if (ancestors.some(({ style }) => style.textOverflow === 'ellipsis')) continue;
      const column = ancestors.find(({ style }) => !['inline', 'contents'].includes(style.display))?.element;
      // A wide table may scroll sideways, but the page may not.
      const isScrolled = ancestors.some(
        ({ element, style }) => style.overflowX === 'auto' && !element.matches('[data-page-scroll]'),
      );
      for (const { 0: text, index: start } of (node.textContent ?? '').matchAll(/\S+/g)) {
        for (const { 0: word, index } of text.length > lengthMax ? [] : text.matchAll(/\w+/g)) {
          const range = new Range();
          range.setStart(node, start + index);
          range.setEnd(node, start + index + word.length);
          const { width, right } = range.getBoundingClientRect();
          const isBroken = new Set([...range.getClientRects()].map(({ top }) => top)).size > 1;
          const isTooWide = width > (column?.getBoundingClientRect().width ?? Infinity) + 1;
          if (isBroken || isTooWide || (!isScrolled && right > innerWidth)) cramped.push(word);
        }
      }
    }
    return cramped;
  }, WORD_LENGTH_MAX);
}
