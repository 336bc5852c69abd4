/** Matches the `format` field at the start of one of the lab's YAML or JSON files. */

const FORMAT = /^[\s{]*["']?format["']?\s*:\s*["']?(quorum-lab\/[a-z-]+)/m;

/**
 * Returns the format that a file declares, such as `quorum-lab/scenario`, or undefined if it declares none.
 */
export function readDeclaredFormat(text: string): string | undefined {
  return FORMAT.exec(text)?.[1];
}
