/** True for an object with named fields, as parsed from JSON or YAML. False for null and for arrays. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
