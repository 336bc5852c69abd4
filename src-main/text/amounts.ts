/**
 * Formats sizes and counts. Sizes use decimal units (1 kB is 1,000 bytes). A value that rounds up to the
 * next unit is shown in that unit.
 */

/** Formats a size in bytes: `412 B`, `4.1 kB`, `0.4 MB`, `2.50 GB`. */
export function formatSize(bytes: number): string {
  if (Math.round(bytes) < 1_000) return `${Math.round(bytes)} B`;
  if (Math.round(bytes / 1e2) < 1_000) return `${(bytes / 1e3).toFixed(1)} kB`;
  if (Math.round(bytes / 1e5) < 10_000) return `${(bytes / 1e6).toFixed(1)} MB`;
  return `${(bytes / 1e9).toFixed(2)} GB`;
}

const UNITS = [
  ['B', 1],
  ['kB', 1e3],
  ['MB', 1e6],
  ['GB', 1e9],
] as const;

/** Formats a size without trailing zeros, as a user would type it: `300 kB`, `750 MB`, `1.5 GB`. */
export function formatShortSize(bytes: number): string {
  const tenths = (unit: number): number => Math.round((bytes / unit) * 10);
  const [name, unit] = UNITS.find(([, size]) => tenths(size) < 10_000) ?? ['GB', 1e9];
  return `${tenths(unit) / 10} ${name}`;
}

/** Rounds a number to an integer and adds thousands separators: `12,031`. */
export function formatInteger(value: number): string {
  return String(Math.round(value)).replace(/\B(?=(\d{3})+(?!\d))/g, ',');
}

/** Separates the thousands of a number without rounding it: `10,000`, `1,500.25`. */
export function formatExactNumber(value: number): string {
  return String(value).replace(/\d+/, (whole) => formatInteger(Number(whole)));
}

/** Rounds down, so that a rate that was nearly reached does not look reached. */
export function formatReachedRate(perSecond: number): string {
  const scale = perSecond < 10 ? 100 : 1;
  return formatExactNumber(Math.floor(perSecond * scale) / scale);
}

/** Formats a fraction as a percentage: `3.1%`. */
export function formatPercent(share: number, decimals = 1): string {
  return `${(share * 100).toFixed(decimals)}%`;
}

/** Formats progress as a percentage, rounded down: `64%`. */
export function formatWholePercent(part: number, whole = 1): string {
  return `${whole > 0 ? Math.floor((100 * part) / whole) : 0}%`;
}

/** Appends a unit to a formatted number: `12 messages`, `3.1%`. The unit may be empty. */
export function appendUnit(number: string | number, unit: string): string {
  return unit === '' || unit === '%' ? `${number}${unit}` : `${number} ${unit}`;
}

/** Formats a p-value: `0.032`, `< 0.001`. */
export function formatPValue(p: number): string {
  return p < 0.001 ? '< 0.001' : p.toFixed(3);
}

/** Formats a measured value of any unit with three significant digits: `0.662`, `8.05`, `14.2`, `1,204`. */
export function formatMeasurement(value: number): string {
  const size = Math.abs(Number(value.toPrecision(3)));
  if (size < 0.0005) return '0';
  if (size >= 100) return formatInteger(value);
  return value.toFixed(size >= 10 ? 1 : size >= 1 ? 2 : 3);
}

/** Formats an estimate with two significant digits: `0.048`, `320`, `1,900`. */
export function formatEstimate(value: number): string {
  const rounded = Number(value.toPrecision(2));
  return rounded >= 10 ? formatInteger(rounded) : String(rounded);
}

/** Returns a clause that says what is wrong with a number such as `1,000` or `2,5ms`, or undefined for other text. */
export function explainCommaInNumber(text: string): string | undefined {
  return /^\d+(,\d+)+ ?[a-zµμ%]*$/.test(text)
    ? `"${text}" has a comma; write thousands without a separator (1000), and fractions with a point (0.5)`
    : undefined;
}
