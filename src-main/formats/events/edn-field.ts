/** The schema of a field that holds an EDN value as a string. */
import { toCanonicalEdn, EdnSet, EdnKeyword, writeEdn } from '../history/edn.ts';
import { readEdn } from '../history/edn-reader.ts';
import type { Edn } from '../history/edn.ts';
import type { FieldSchema, Redactor } from './field-schema.ts';

/** The maximum length of the EDN text. It is large because one value can be an entire set. */
const TEXT_LENGTH_MAX = 4 * 1024 * 1024;
/** The names of the steps (micro-operations) of a transaction in Elle, Jepsen's transaction checker. */
const STEPS: ReadonlySet<string> = new Set(['r', 'w', 'read', 'write', 'append']);

/**
 * The schema of an EDN field. Redaction preserves lists and the names of transaction steps, so the history
 * can still be checked.
 */
export const ednField: FieldSchema = {
  validate(text) {
    if (typeof text !== 'string' || text.length > TEXT_LENGTH_MAX) return 'must be a string';
    try {
      return readEdn(text).end === text.length ? undefined : 'must be a single EDN value';
    } catch {
      return 'must be valid EDN';
    }
  },
  redact: (text, redaction) => writeEdn(redacted(readEdn(text as string).value, redaction)),
  optional: false,
};

function redacted(value: Edn, redaction: Redactor): Edn {
  if (value === null) return null;
  if (value instanceof EdnSet) return new EdnSet(value.items.map((item) => redacted(item, redaction)));
  if (!Array.isArray(value)) return redaction.hash(toCanonicalEdn(value));
  const [first] = value;
  const isStep = first instanceof EdnKeyword && STEPS.has(first.name);
  return value.map((item, at) => (isStep && at === 0 ? item : redacted(item, redaction)));
}
