import { replaceUnprintable } from '../../src-main/api/index.ts';

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Makes any text safe as the content of an HTML or SVG element, or as a quoted attribute value. */
export function escaped(text: string): string {
  return replaceUnprintable(text).replace(/[&<>"']/g, (character) => ENTITIES[character] ?? character);
}
