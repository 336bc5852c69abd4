/** Formats a count with thousands separators and a singular or plural noun: `1 node`, `12,480 events`. */
export function pluralize(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString('en')} ${count === 1 ? one : many}`;
}

/** Like {@link pluralize}, but without thousands separators, as the command line prints counts. */
export function pluralizePlain(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Returns a word for a number below ten, and digits for any other. */
export function spellNumber(count: number): string {
  return NUMBERS[count] ?? count.toLocaleString('en');
}

/** Like {@link pluralize}, but with a word for a number below ten: `two rounds`. */
export function spellCount(count: number, noun: string): string {
  return pluralize(count, noun).replace(/^\d(?= )/, spellNumber(count));
}

/** Joins names into a list: `n1, n3 and n4`. */
export function formatList(names: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} ${conjunction} ${last}`;
}

/** Puts the names before a phrase, in which `%` stands for `was` or `were`. */
export function conjugate(phrase: string, names: readonly string[]): string {
  return `${formatList(names)} ${phrase.replace('%', names.length === 1 ? 'was' : 'were')}`;
}

/** Removes the dots with which the workload pads its values, such as `c1/34.....`. Other dots are kept. */
export function stripWorkloadValuePadding(text: string): string {
  return text.replace(/(\bc\d{1,9}\/\d{1,15})\.{2,}…?/g, '$1');
}

/** Shortens a text to `length` characters. It keeps both ends, because Go puts the root cause of an error last. */
export function shortenMiddle(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length / 2)}…${text.slice(1 - length / 2)}`;
}

/** Converts the first letter to upper case. */
export function capitalize(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}

/** Converts the first letter to lower case. */
export function uncapitalize(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
