/** Detects the type of a Quorum Lab YAML or JSON file from the `format` field at the start of the file. */

const FORMAT = /^[\s{]*["']?format["']?\s*:\s*["']?(quorum-lab\/[a-z-]+)/m;

/**
 * Returns the format that a file declares, such as `quorum-lab/scenario`, or undefined if it declares none.
 */
export function readDeclaredFormat(text: string): string | undefined {
  return FORMAT.exec(text)?.[1];
}
