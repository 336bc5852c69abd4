/** Reads a typed list of values. A list that can be read in two ways is refused. */
import { appendUnit, formatExactNumber } from '../../text/amounts.ts';
import { QuestionError } from './question-error.ts';

interface Quantity {
  /** The factor of each unit, in lower case. A list without any unit has the first. */
  readonly units: Readonly<Record<string, number>>;
  readonly min: number;
  readonly max: number;
  readonly isWhole?: true;
  readonly allowsRanges?: true;
  /** Words after a number that are ignored. */
  readonly filler?: RegExp;
}

/** One value in the quantity's first unit. Only an election timeout can be a range. */
export interface TypedValue {
  readonly from: number;
  readonly to: number | undefined;
}

/** A value as it was typed. An absent unit is empty. */
interface Item extends TypedValue {
  readonly fromUnit: string;
  readonly unit: string;
}

const TIME = { ms: 1, msec: 1, μs: 0.001, us: 0.001, s: 1_000, sec: 1_000, second: 1_000, seconds: 1_000 };
const QUANTITIES = {
  nodes: { units: { nodes: 1, node: 1 }, min: 1, max: 9, isWhole: true },
  delay: { units: TIME, min: 0, max: 5_000 },
  loss: { units: { '%': 1, percent: 1 }, min: 0, max: 100 },
  fsync: { units: TIME, min: 0, max: 10_000 },
  load: {
    units: { 'per second': 1, k: 1_000 },
    min: 1,
    max: 20_000,
    isWhole: true,
    filler: / ?(?:writes|reads|operations|ops|requests)? ?(?:per |\/ ?)(?:second|sec|s)\b/g,
  },
  bytes: {
    units: { bytes: 1, byte: 1, b: 1, kib: 1_024, kb: 1_000, mib: 2 ** 20, mb: 1e6 },
    min: 1,
    max: 65_536,
    isWhole: true,
  },
  timeout: { units: TIME, min: 10, max: 10_000, allowsRanges: true },
  length: { units: TIME, min: 0, max: 60_000 },
} as const satisfies Record<string, Quantity>;
export type QuantityName = keyof typeof QUANTITIES;

const VALUES_MAX = 12;
const ITEM = /^(\d+(?:\.\d+)?|\.\d+)(?: ?([a-zμ]*?) ?(?:[-–—]|to) ?(\d+(?:\.\d+)?))? ?(\D*)$/;
const SEPARATOR = /[,;、]| (?:and|or|vs\.?) | (?=[\d.])(?<![-–—o] )/;
const CLEAR_LIST = 'put a comma and a space between values';

export function isQuantity(name: string): name is QuantityName {
  return Object.hasOwn(QUANTITIES, name);
}

/** Returns the distinct values in rising order. Throws {@link QuestionError}. */
export function parseValues(name: QuantityName, text: string): TypedValue[] {
  const quantity: Quantity = QUANTITIES[name];
  const values = readList(quantity, normalize(quantity, text));
  const distinct = [...new Map(values.map((value) => [`${value.from}-${value.to}`, value])).values()];
  if (distinct.length === 0 || distinct.length > VALUES_MAX)
    throw new QuestionError(`Enter 1 to ${VALUES_MAX} values, separated by commas.`);
  return distinct.sort(compareValues);
}

/** Formats a value with its unit: `1,500 ms`, `150–300 ms`, `0.5%`. */
export function formatValue(name: QuantityName, { from, to }: TypedValue): string {
  const range = to === undefined ? '' : `–${formatExactNumber(to)}`;
  const unit = getUnit(QUANTITIES[name]);
  return appendUnit(formatExactNumber(from) + range, from === 1 ? unit.replace(/(?<=e)s$/, '') : unit);
}

/** Formats a value that is no range for an experiment file: `1500ms`, `0.5%`, `3`. */
export function toYamlValue(name: QuantityName, { from }: TypedValue): string {
  const unit = getUnit(QUANTITIES[name]);
  return unit === 'ms' || unit === '%' ? `${from}${unit}` : String(from);
}

function getUnit({ units }: Quantity): string {
  return Object.keys(units)[0] ?? '';
}

function normalize({ filler }: Quantity, text: string): string {
  // NFKC would turn 10² into 102.
  if (/[⁰¹²³⁴-⁹]/.test(text)) throw new QuestionError('Write each value without an exponent, such as 1000.');
  const plain = text.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim();
  const list = plain.replace(/^[[({] ?(.*?) ?[\])}]$/, '$1');
  return filler === undefined ? list : list.replace(filler, '');
}

/** A comma or a space between two digits can separate values or thousands, and a comma can be a decimal point. */
function readList(quantity: Quantity, text: string): TypedValue[] {
  refuseOtherNotations(quantity, text);
  const asList = tryRead(quantity, text);
  const joined = joinThousands(text, ',') ?? joinThousands(text, ' ');
  const asThousands = joined === undefined ? asList : tryRead(quantity, joined);
  if (joined !== undefined && Array.isArray(asThousands)) {
    if (!Array.isArray(asList)) return asThousands;
    if (isRising(asList) !== isRising(asThousands)) return isRising(asList) ? asList : asThousands;
  } else if (!Array.isArray(asList)) throw asThousands;
  else if (!hasDoubtfulSeparator(quantity, text) || isOrdered(asList)) return asList;
  throw new QuestionError(
    `It is unclear where each value ends. Write thousands as 1500 and decimals as 0.5, and ${CLEAR_LIST}.`,
  );
}

function refuseOtherNotations(quantity: Quantity, text: string): void {
  const [dotted] = /(?<![\d.])[1-9]\d{0,2}\.\d\d0(?!\d)/.exec(text) ?? [];
  if (dotted !== undefined)
    throw new QuestionError(
      `"${dotted}" is ambiguous. Write ${dotted.replace('.', '')} or ${Number(dotted)}.`,
    );
  const [sum] = /[\d.]+ ?s \d+ ?ms/.exec(text) ?? [];
  if (sum !== undefined)
    throw new QuestionError(`"${sum}" can be one value or two. Give each value one unit, and ${CLEAR_LIST}.`);
  // Three or more digits after a comma are thousands or the next value, except after a zero.
  const [decimal] = /\b0,\d+|\d+,\d\d?(?!\d)/.exec(text.replace(/(?<=\d)(?=[a-zμ])/g, ' ')) ?? [];
  if (decimal !== undefined && Array.isArray(tryRead(quantity, text.replace(/(?<=\d),(?=\d)/g, '.'))))
    throw new QuestionError(
      `The comma in "${decimal}" is ambiguous. Write ${decimal.replace(',', '.')} for one value, or "${decimal.replace(',', ', ')}" for two.`,
    );
}

/** Removes `mark` from the numbers, if it separates thousands wherever it is between two digits. */
function joinThousands(text: string, mark: string): string | undefined {
  const grouped = new RegExp(`(?<![\\d.])[1-9]\\d{0,2}(?:${mark}\\d{3})+(?!\\d)`, 'g');
  const joined = text.replace(grouped, (number) => number.replaceAll(mark, ''));
  return joined === text || new RegExp(`\\d${mark}\\d`).test(joined) ? undefined : joined;
}

function hasDoubtfulSeparator({ isWhole, max }: Quantity, text: string): boolean {
  const groups = [...text.matchAll(/(\d+)[, ](?=(\d{3})(?!\d))/g)];
  return groups.some(([, high, low]) => Number(`${high}${low}`) <= max) || (!isWhole && /\d,\d/.test(text));
}

function tryRead(quantity: Quantity, text: string): TypedValue[] | QuestionError {
  try {
    const items = text
      .split(SEPARATOR)
      .map((item) => item.trim())
      .filter((item) => item !== '' && item !== 'and')
      .map((item) => readItem(quantity, item));
    const values = applyUnits(quantity, items);
    const problem = findProblem(quantity, values);
    return problem === undefined ? values : new QuestionError(problem);
  } catch (error) {
    if (error instanceof QuestionError) return error;
    throw error;
  }
}

function readItem(quantity: Quantity, text: string): Item {
  const [, from, fromUnit = '', to, unit = ''] = ITEM.exec(text) ?? [];
  const hasKnownUnits = [fromUnit, unit].every((one) => one === '' || Object.hasOwn(quantity.units, one));
  if (from === undefined || !hasKnownUnits || (to !== undefined && !quantity.allowsRanges)) {
    const example = appendUnit(Math.max(5, quantity.min), getUnit(quantity));
    throw new QuestionError(
      `"${text.slice(0, 40)}" is not a valid value. Enter numbers such as ${example}, separated by commas.`,
    );
  }
  if (/^0\d/.test(from))
    throw new QuestionError(`"${from}" begins with a zero. Write thousands as 1000, and ${CLEAR_LIST}.`);
  return {
    from: Number(from),
    to: to === undefined ? undefined : Number(to),
    fromUnit,
    unit: unit || fromUnit,
  };
}

/** A number without a unit has that of its neighbour, as in `1, 2, 5 s`, or the first unit, as in `500, 1k`. */
function applyUnits(quantity: Quantity, items: readonly Item[]): TypedValue[] {
  const convert = ({ from, to, fromUnit, unit }: Item, assumed = ''): TypedValue => {
    const scale = (value: number, typedUnit: string): number =>
      Number((value * (quantity.units[typedUnit || assumed] ?? 1)).toPrecision(12));
    return { from: scale(from, fromUnit || unit), to: to === undefined ? undefined : scale(to, unit) };
  };
  const hasUnit = ({ unit }: Item): boolean => unit !== '';
  const plain = items.map((item) => convert(item));
  const shared = items.map((item, at) =>
    convert(item, (items.slice(at).find(hasUnit) ?? items.findLast(hasUnit))?.unit),
  );
  const guessed = items.find((_, at) => plain[at]?.from !== shared[at]?.from);
  if (guessed === undefined) return plain;
  const canShare = findProblem(quantity, shared) === undefined;
  if (canShare && isRising(shared)) return shared;
  if (!canShare && isOrdered(plain)) return plain;
  throw new QuestionError(
    `The unit of ${guessed.from} is unclear. Give every value its unit, or write all values without one.`,
  );
}

function findProblem(quantity: Quantity, values: readonly TypedValue[]): string | undefined {
  const { min, max, isWhole } = quantity;
  const format = (value: number): string => appendUnit(formatExactNumber(value), getUnit(quantity));
  const invalid = values
    .flatMap(({ from, to = from }) => [from, to])
    .find((value) => !(value >= min && value <= max) || (isWhole && !Number.isInteger(value)));
  if (invalid !== undefined)
    return `${format(invalid)} is not a valid value. Enter ${isWhole ? 'whole numbers' : 'values'} from ${min} to ${format(max)}.`;
  const reversed = values.find(({ from, to = from }) => to < from);
  return reversed && `The range ${reversed.from}-${reversed.to} must begin with its minimum.`;
}

function compareValues(one: TypedValue, other: TypedValue): number {
  return one.from - other.from || (one.to ?? 0) - (other.to ?? 0);
}

function isRising(values: readonly TypedValue[]): boolean {
  return values.slice(1).every((value, at) => compareValues(values[at] ?? value, value) < 0);
}

function isOrdered(values: readonly TypedValue[]): boolean {
  return isRising(values) || isRising(values.toReversed());
}
