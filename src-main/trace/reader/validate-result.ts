/**
 * Validates a query result from an untrusted trace before it reaches the UI. Numeric fields must be numbers,
 * and both nesting depth and total size are limited.
 */

const DEPTH_MAX = 48;
const VALUES_MAX = 1_500_000;
const TEXT_CHARS_MAX = 24 * 2 ** 20;
/**
 * Matches the names of fields that must hold a number or null. In the options of a run, such a field may also
 * hold a range of numbers.
 */
const NUMERIC_FIELD =
  /(?:Ns|Ms|Bytes|Index)$|^(?:seq|incarnation|step|durableIndex|splitVotes|attempts|total)$/;
/**
 * Inside the fields with these names, `step` is a text: a rejected scenario step, or a step of a write's path.
 */
const TEXT_STEP_FIELDS = new Set(['command', 'legs']);

/**
 * Validates a query result.
 *
 * @throws If the result is malformed or too large to display.
 */
export function validateQueryResult(answer: unknown): void {
  let values = 0;
  let chars = 0;
  const visit = (value: unknown, depth: number, hasTextSteps = false): void => {
    if (++values > VALUES_MAX) throw new Error('the result has too many values to display');
    if (typeof value === 'string') {
      chars += value.length;
      if (chars > TEXT_CHARS_MAX) throw new Error('the result is too large to display');
    } else if (typeof value === 'number') {
      if (!Number.isFinite(value)) throw new TypeError('a number is not finite');
    } else if (typeof value === 'bigint' || ArrayBuffer.isView(value)) {
      throw new TypeError('a value has a type that traces do not use');
    } else if (typeof value === 'object' && value !== null) {
      if (depth > DEPTH_MAX) throw new TypeError('nested too deeply');
      if (Array.isArray(value)) for (const item of value) visit(item, depth + 1, hasTextSteps);
      else
        for (const [name, inner] of Object.entries(value)) visitField(name, inner, depth + 1, hasTextSteps);
    }
  };
  const visitField = (name: string, value: unknown, depth: number, hasTextSteps: boolean): void => {
    // In a columnar result, a field holds an array of values.
    const values = Array.isArray(value) ? value : [value];
    const isNumeric = NUMERIC_FIELD.test(name) && !(hasTextSteps && name === 'step');
    if (isNumeric && values.some((one) => typeof one === 'string' || typeof one === 'boolean'))
      throw new TypeError(`${name} is not a number`);
    visit(value, depth, hasTextSteps || TEXT_STEP_FIELDS.has(name));
  };
  visit(answer, 0);
}
