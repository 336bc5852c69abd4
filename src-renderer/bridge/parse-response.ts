/**
 * Parses a JSON response or state snapshot from the backend. Titles, keys and values are untrusted and are
 * embedded in UI text, so this removes bidirectional control characters, which could reverse that text.
 */
export function parseBackendResponse(json: string): unknown {
  // Check before replacing, because these characters are rare and responses can be large.
  const text = /\p{Bidi_Control}/u.test(json) ? stripBidiControls(json) : json;
  return JSON.parse(text);
}

/**
 * Removes direction marks, which occur in ordinary Arabic and Hebrew text and are safe to drop. Replaces
 * overrides, embeddings and isolates with U+FFFD, because they also affect the text that follows.
 */
function stripBidiControls(json: string): string {
  return json.replace(/[\u061c\u200e\u200f]/g, '').replace(/[\u202a-\u202e\u2066-\u2069]/g, '\ufffd');
}
