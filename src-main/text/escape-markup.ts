import { replaceUnprintable } from './replace-unprintable.ts';

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Escapes text for use in an HTML or SVG element, or in a quoted attribute value. */
export function escapeMarkup(text: string): string {
  return replaceUnprintable(text).replace(/[&<>"']/g, (character) => ENTITIES[character] ?? character);
}
