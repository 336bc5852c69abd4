/** Formats a field of an event or message for display, without braces or quotes. */
export function formatFieldValue(value: unknown): string {
  if (value === null) return 'none';
  if (Array.isArray(value)) return value.map(formatFieldValue).join(', ');
  if (typeof value !== 'object') return String(value);
  return Object.entries(value)
    .map(([name, part]) => `${name} ${formatFieldValue(part)}`)
    .join(', ');
}
