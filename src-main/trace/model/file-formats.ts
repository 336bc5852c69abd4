/** Detects the type of one of the lab's YAML or JSON files from the `format` field at its start. */

const FORMAT = /^[\s{]*["']?format["']?\s*:\s*["']?(quorum-lab\/[a-z-]+)/m;

/**
 * Returns the format that a file declares, such as `quorum-lab/scenario`, or undefined if it declares none.
 */
export function readDeclaredFormat(text: string): string | undefined {
  return FORMAT.exec(text)?.[1];
}
