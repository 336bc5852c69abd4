/** Formats generated files as `npm run format` does, so that they pass lint. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { format, type FormatConfig } from 'oxfmt';

const CONFIG = path.resolve(import.meta.dirname, '../../.oxfmtrc.json');

/**
 * Formats `text` in the language given by the extension of `file`. Rejects if the text has a syntax error.
 */
export async function formatGeneratedFile(file: string, text: string): Promise<string> {
  const { code, errors } = await format(file, text, JSON.parse(readFileSync(CONFIG, 'utf8')) as FormatConfig);
  if (errors[0] !== undefined) throw new Error(`${file} cannot be formatted: ${errors[0].message}`);
  return code;
}
