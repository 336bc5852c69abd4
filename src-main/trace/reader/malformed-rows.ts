/**
 * SQL conditions that match malformed rows: those with invalid JSON, or with invalid values in the columns
 * used for sorting. SQLite's own integrity check does not detect such rows.
 */
export const MALFORMED_ROW_CONDITIONS: Readonly<Record<string, string>> = {
  event: `typeof(source) <> 'text' OR ${notACount('incarnation')} OR ${notACount('seq')} OR ${notACount('at_ns')}
    OR ${notACount('step')} OR (term IS NOT NULL AND ${notACount('term')}) OR typeof(kind) <> 'text' OR NOT json_valid(body)`,
  keyframe: 'NOT json_valid(state)',
  entry:
    "typeof(first) <> 'integer' OR typeof(last) <> 'integer' OR (commands IS NOT NULL AND NOT json_valid(commands))",
  message:
    "typeof(id) <> 'text' OR typeof(coalesce(sent_ns, 0)) <> 'integer' OR typeof(coalesce(ended_ns, 0)) <> 'integer'",
  fault: 'NOT json_valid(targets) OR NOT json_valid(parameters)',
  election: 'NOT json_valid(candidates) OR NOT json_valid(voters)',
};

/**
 * Returns an SQL condition that matches if the column is not a number between 0 and
 * `Number.MAX_SAFE_INTEGER`. Text and blobs match too, because SQLite sorts them after all numbers. Fractions
 * are not detected, but they are harmless.
 */
function notACount(column: string): string {
  return `(${column} BETWEEN 0 AND ${Number.MAX_SAFE_INTEGER}) IS NOT TRUE`;
}
