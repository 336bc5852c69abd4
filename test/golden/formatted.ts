/** Generated files read as `npm run format` leaves them, or lint would refuse them. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { format, type FormatConfig } from 'oxfmt';

const CONFIG = path.resolve(import.meta.dirname, '../../.oxfmtrc.json');

/** @param file tells the language by its ending. Rejects when the text is not of that language. */
export async function formatted(file: string, text: string): Promise<string> {
  const { code, errors } = await format(file, text, JSON.parse(readFileSync(CONFIG, 'utf8')) as FormatConfig);
  if (errors[0] !== undefined) throw new Error(`${file} cannot be formatted: ${errors[0].message}`);
  return code;
}
