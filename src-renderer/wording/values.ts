/** Formats the values that clients write. Pure. */

/** Removes the trailing dots with which the lab's clients pad values to the requested length. */
export function stripPadding(text: string): string {
  return text.replace(/(?<=.)\.{2,}…?$/, '');
}
