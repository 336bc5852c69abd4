/**
 * Expands an experiment's grid and substitutes its parameters: `<nodes>` is replaced by a parameter's value,
 * and `<timers.heartbeat>` by one of its fields.
 */

import { isClientKeyOrValueField } from '../../scenarios/language/calls.ts';
import { ScalarWithSource } from '../../scenarios/preserve-source-text.ts';
import { describeUnknownWord, type FieldFlaw } from '../../scenarios/problems/flaw.ts';

export type ParameterLabel = string | number | boolean;

/** One combination of parameter values. */
export interface ParameterCombination {
  /** The display label of each parameter's value. */
  readonly labels: Readonly<Record<string, ParameterLabel>>;
  readonly values: Readonly<Record<string, unknown>>;
  /** The parameter values together with their original YAML text, for use by {@link PlaceholderResolver}. */
  readonly typed: Readonly<Record<string, unknown>>;
}

/**
 * An experiment's parameters and their possible values. The values are given either as a mapping from label
 * to value, or as a list of scalars that also serve as labels.
 */
export type ParameterGrid = Readonly<
  Record<string, readonly (ParameterLabel | ScalarWithSource)[] | Readonly<Record<string, unknown>>>
>;

/** Returns the number of combinations without generating them. */
export function countCombinations(grid: ParameterGrid): number {
  return Object.values(grid).reduce((count, given) => count * valuesIn(given).length, 1);
}

/** Returns every combination of the grid's values. The last parameter varies fastest. */
export function expandGrid(grid: ParameterGrid): ParameterCombination[] {
  let combinations: ParameterCombination[] = [{ labels: {}, values: {}, typed: {} }];
  for (const [name, given] of Object.entries(grid)) {
    combinations = combinations.flatMap(({ labels, values, typed }) =>
      valuesIn(given).map(([label, value]) => ({
        labels: { ...labels, [name]: label },
        values: { ...values, [name]: resolveForPath(value, []) },
        typed: { ...typed, [name]: value },
      })),
    );
  }
  return combinations;
}

function valuesIn(given: ParameterGrid[string]): readonly (readonly [ParameterLabel, unknown])[] {
  if (!isList(given)) return Object.entries(given);
  const values = given.map((value) =>
    value instanceof ScalarWithSource ? (value.value as ParameterLabel) : value,
  );
  // Use the parsed values as labels only if they are all distinct and parsing lost no digits. Otherwise use
  // the original YAML text.
  const areClear = new Set(values.map(String)).size === values.length && !values.some(hasLostDigits);
  return given.map((value, at) => [
    value instanceof ScalarWithSource && !areClear ? value.text : (values[at] ?? ''),
    value,
  ]);
}

function hasLostDigits(value: ParameterLabel): boolean {
  return Number.isInteger(value) && !Number.isSafeInteger(value);
}

function isList(given: ParameterGrid[string]): given is readonly (ParameterLabel | ScalarWithSource)[] {
  return Array.isArray(given);
}

/**
 * Resolves a parameter value for the scenario field at `path`. A field that holds a client operation's key or
 * value gets the original YAML text, and any other field gets the parsed value.
 */
function resolveForPath(value: unknown, path: readonly (string | number)[]): unknown {
  if (value instanceof ScalarWithSource) return isClientKeyOrValueField(path) ? value.text : value.value;
  if (Array.isArray(value)) return value.map((item, at) => resolveForPath(item, [...path, at]));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, resolveForPath(field, [...path, name])]),
  );
}

const PLACEHOLDER = /<([a-z][A-Za-z0-9]*(?:\.[A-Za-z0-9]+)*)>/g;
/** Matches a string that consists of a single placeholder. */
export const SINGLE_PLACEHOLDER_PATTERN = new RegExp(`^${PLACEHOLDER.source}$`);

/**
 * Substitutes parameter values for placeholders. A string that is only a placeholder becomes the value
 * itself, of any type. A placeholder inside a longer string is interpolated. In the scenario's title and
 * description, angle brackets that name no parameter stay text.
 */
export class PlaceholderResolver {
  readonly #values: Readonly<Record<string, unknown>>;
  /** The parameters that have been referenced so far. */
  readonly used = new Set<string>();
  readonly unknown: FieldFlaw[] = [];

  constructor(values: Readonly<Record<string, unknown>>) {
    this.#values = values;
  }

  fill(value: unknown, path: readonly (string | number)[] = []): unknown {
    if (typeof value === 'string') return this.#text(value, path);
    if (Array.isArray(value)) return value.map((item, at) => this.fill(item, [...path, at]));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [name, this.fill(field, [...path, name])]),
    );
  }

  #text(text: string, path: readonly (string | number)[]): unknown {
    const [whole] = text.matchAll(PLACEHOLDER);
    const isProse = path.length === 1 && (path[0] === 'title' || path[0] === 'description');
    if (whole?.[0] === text && !isProse) return resolveForPath(this.#valueOf(whole[1] ?? '', path), path);
    return text.replace(PLACEHOLDER, (placeholder, name: string) => {
      if (isProse && !Object.hasOwn(this.#values, name.split('.')[0] ?? '')) return placeholder;
      const value = this.#valueOf(name, path);
      return value instanceof ScalarWithSource ? value.text : String(value);
    });
  }

  #valueOf(name: string, path: readonly (string | number)[]): unknown {
    const [parameter = '', ...fields] = name.split('.');
    this.used.add(parameter);
    let value: unknown = Object.hasOwn(this.#values, parameter) ? this.#values[parameter] : undefined;
    for (const field of fields) {
      const isRecord = typeof value === 'object' && value !== null && Object.hasOwn(value, field);
      value = isRecord ? (value as Readonly<Record<string, unknown>>)[field] : undefined;
    }
    if (value === undefined) {
      const known = Object.keys(this.#values);
      this.unknown.push({
        ...(!known.includes(parameter) && describeUnknownWord('parameter', parameter, known)),
        path,
        message: `the grid does not define <${name}>`,
      });
    }
    return value;
  }
}
