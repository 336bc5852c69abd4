/** Names the keys of one history. */
import { toCanonicalEdn } from './edn.ts';
import type { Edn } from './edn.ts';
import { ednToPlainText } from './history-line.ts';

/**
 * A key is named by its plain text. Different keys can have the same text, as `1` and `"1"` do, so the later one
 * is named `1 (2)`.
 */
export class KeyNames {
  readonly #byValue = new Map<string | number, string>();
  readonly #taken = new Set<string>();

  readonly nameOf = (key: Edn): string => {
    const value = typeof key === 'number' ? key : toCanonicalEdn(key);
    let name = this.#byValue.get(value);
    if (name !== undefined) return name;
    const text = ednToPlainText(key);
    name = text;
    for (let count = 2; this.#taken.has(name); count++) name = `${text} (${count})`;
    this.#byValue.set(value, name);
    this.#taken.add(name);
    return name;
  };
}
