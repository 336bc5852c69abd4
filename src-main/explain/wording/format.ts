/**
 * Formats numbers for the UI, with their units. Numbers of similar magnitude get the same number of digits,
 * so that text does not jump as values change.
 */
import { getErrorMessage } from '../../runtime/error-message.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';

export { capitalize, uncapitalize, formatList, pluralize } from '../../text/words.ts';
export { formatMeasurement, formatSize as bytes } from '../../text/amounts.ts';

const plain = new Intl.NumberFormat('en');

/** Formats a number with thousands separators: `12,480`. */
export function formatCount(value: number): string {
  return plain.format(value);
}

/** Returns the decimal places that a clock needs at a playback speed, or undefined if the default is enough. */
export function getDecimalsForPlaybackSpeed(rate: number): number | undefined {
  return rate >= 1 / 2 ? undefined : rate >= 1 / 50 ? 3 : rate >= 1 / 1_000 ? 4 : 6;
}

/** Formats a date and time in the local time zone: `23 Nov 2025, 09:13`. */
export function formatDateTime(iso: string, precision: 'minute' | 'second' = 'minute'): string {
  const date = new Date(iso);
  if (Number.isNaN(date.getTime())) return '—';
  return new Intl.DateTimeFormat('en-GB', {
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    ...(precision === 'second' && { second: '2-digit' }),
  }).format(date);
}

/** Formats the message of a thrown value for display. It may quote an untrusted file. */
export function formatError(cause: unknown): string {
  return replaceUnprintable(getErrorMessage(cause));
}

/** Returns an error as the end of a sentence, or nothing if there is none. */
export function quoteError(error: string | undefined, introduction = ': '): string {
  return error ? `${introduction}“${error.replace(/\.$/, '')}”` : '';
}
