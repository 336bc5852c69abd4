/** Reads the values that the user typed for a numeric parameter. */
import { formatExactNumber } from '../../text/amounts.ts';
import { QUESTION_PARAMETERS, QuestionError, type QuestionParameter } from './question.ts';

interface Quantity {
  /** The factor of each unit, in lower case. A list without any unit has the first. */
  readonly units: Readonly<Record<string, number>>;
  readonly min: number;
  readonly max: number;
  readonly isWhole?: true;
}

/** One value in the parameter's first unit. Only an election timeout can be a range. */
export interface TypedValue {
  readonly from: number;
  readonly to: number | undefined;
}

const TIME = { ms: 1, s: 1_000 };
const QUANTITIES: Readonly<Partial<Record<QuestionParameter, Quantity>>> = {
  nodes: { units: { nodes: 1, node: 1 }, min: 1, max: 9, isWhole: true },
  delay: { units: TIME, min: 0, max: 5_000 },
  loss: { units: { '%': 1 }, min: 0, max: 100 },
  fsync: { units: TIME, min: 0, max: 10_000 },
  load: { units: { 'per second': 1, '/s': 1 }, min: 1, max: 20_000, isWhole: true },
  bytes: {
    units: { bytes: 1, byte: 1, b: 1, kib: 1_024, kb: 1_000, mib: 2 ** 20, mb: 1e6 },
    min: 1,
    max: 65_536,
    isWhole: true,
  },
  timeout: { units: TIME, min: 10, max: 10_000 },
};
const VALUES_MAX = 12;
const VALUE = /^(\d+(?:\.\d+)?|\.\d+)(?: ?(?:-|–|to) ?(\d+(?:\.\d+)?))? ?(\D*)$/;

/** False for a parameter whose values are fixed names. */
export function isNumericParameter(parameter: QuestionParameter): boolean {
  return parameter in QUANTITIES;
}

/** Returns the distinct values in rising order. Throws {@link QuestionError}. */
export function parseValues(parameter: QuestionParameter, text: string): TypedValue[] {
  const { units = {}, min = 0, max = 0, isWhole } = QUANTITIES[parameter] ?? {};
  const [unit = ''] = Object.keys(units);
  const items = splitList(text).map((item) => {
    const [, from, to, typedUnit = ''] = VALUE.exec(item) ?? [];
    const isKnownUnit = typedUnit === '' || Object.hasOwn(units, typedUnit);
    if (from === undefined || !isKnownUnit || (to !== undefined && parameter !== 'timeout'))
      throw new QuestionError(
        `"${item.slice(0, 40)}" is not a valid value. Enter numbers in ${unit}, separated by commas.`.replace(
          / in (nodes|per second)/,
          '',
        ),
      );
    if (/^0\d/.test(from))
      throw new QuestionError(
        'Write thousands without a comma, and put a space after each comma between values.',
      );
    return { from, to, unit: typedUnit };
  });
  // In "1, 2, 5 s", the unit at the end belongs to every value.
  const shared = items.slice(0, -1).every((item) => item.unit === '') ? items.at(-1)?.unit : '';
  const values = items.map((item): TypedValue => {
    const convert = (typed: string): number => {
      const value = Number((Number(typed) * (units[item.unit || shared || unit] ?? 1)).toPrecision(12));
      if (value >= min && value <= max && (!isWhole || Number.isInteger(value))) return value;
      const range = `${formatExactNumber(min)} to ${formatExactNumber(max)}${unit === '%' ? '' : ' '}${unit}`;
      throw new QuestionError(
        `${formatExactNumber(value)} is not a valid value for ${QUESTION_PARAMETERS[parameter]}. Enter ${isWhole ? 'whole numbers' : 'values'} from ${range}.`,
      );
    };
    const [from, to] = [convert(item.from), item.to === undefined ? undefined : convert(item.to)];
    if (to !== undefined && to < from)
      throw new QuestionError(`The range ${from}-${to} must begin with its minimum.`);
    return { from, to };
  });
  const distinct = [...new Map(values.map((value) => [`${value.from}-${value.to}`, value])).values()];
  if (distinct.length < 2 || distinct.length > VALUES_MAX)
    throw new QuestionError(`Enter 2 to ${VALUES_MAX} different values, separated by commas.`);
  return distinct.sort((one, other) => one.from - other.from || (one.to ?? 0) - (other.to ?? 0));
}

/** If some commas have a space after them, the others separate thousands: `500, 1,000`. */
function splitList(text: string): string[] {
  const plain = text.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim();
  const joined = plain.includes(', ') ? plain.replace(/(?<=\d),(?=\d{3}(?!\d))/g, '') : plain;
  if (joined.includes(', ') && /\d,\d/.test(joined))
    throw new QuestionError('Write decimals with a point, and put a space after each comma between values.');
  return joined
    .split(/[,;]| and | (?=[\d.])(?<![-–o] )/)
    .map((item) => item.trim())
    .filter((item) => item !== '' && item !== 'and');
}
