/** Parses untrusted JSON, such as a column of a trace. Returns undefined if the value is not valid JSON. */
export function parseStoredJson(text: unknown): unknown {
  try {
    return typeof text === 'string' ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
