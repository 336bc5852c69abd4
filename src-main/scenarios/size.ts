/** Parses human-readable sizes: `500MB`, `1.5 GB`, or binary units such as `512 MiB`. */
import { z } from 'zod';

const UNITS = 'KMGT';

export const SIZE_PATTERN = String.raw`^\d+(\.\d+)?\s*[kKmMgGtT][iI]?[bB]$`;

/** Returns the size in bytes, or undefined if the text is not a valid size or is zero. */
export function parseSize(text: string): number | undefined {
  const [, number, unit = '', binary] =
    /^(\d+(?:\.\d+)?)\s*([KMGT])(I?)B$/.exec(text.trim().toUpperCase()) ?? [];
  if (unit === '' || Number(number) === 0) return undefined;
  return Math.round(Number(number) * (binary === '' ? 1_000 : 1_024) ** (UNITS.indexOf(unit) + 1));
}

export const sizeInputSchema = z.string('expected a size such as 750 MB');

/** The schema for a size in a file. Parses to bytes. */
export const byteSizeSchema = sizeInputSchema.transform((text, context) => {
  const bytes = parseSize(text);
  if (bytes !== undefined) return bytes;
  context.addIssue({
    code: 'custom',
    message: `"${text}" is not a valid size; use a value such as 500 MB or 2 GB`,
  });
  return z.NEVER;
});
