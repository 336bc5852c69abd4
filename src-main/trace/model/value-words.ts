/** Formats a field of an event or message for display, without braces or quotes. */
export function valueInWords(value: unknown): string {
  if (value === null) return 'none';
  if (Array.isArray(value)) return value.map(valueInWords).join(', ');
  if (typeof value !== 'object') return String(value);
  return Object.entries(value)
    .map(([name, part]) => `${name} ${valueInWords(part)}`)
    .join(', ');
}
