/** Turns an action as a newcomer writes it, such as `drop: 20%`, into a valid one that keeps the written values. */
import { parse } from 'yaml';
import { isRecord } from '../../text/records.ts';
import { findExampleStep } from './step-words.ts';
import { stepSchema } from './step.ts';

export interface SuggestedAction {
  readonly field: string;
  readonly value: unknown;
  /** True if the written value fits nowhere, so that the action is only an example. */
  readonly dropsValue: boolean;
}

/** A longer name of a step is not looked up. */
const NAME_WORDS_MAX = 5;
const TARGET_FIELDS = ['node', 'on'];

/** @param written The value after the name, or null if there is none. */
export function suggestAction(name: string, written: unknown): SuggestedAction | undefined {
  const line = findExampleStep(name);
  const [field, example] = Object.entries(parse(line ?? '{}') as object)[0] ?? [name, undefined];
  const candidates = written === null ? [] : [written, ...listValues(field, example, written)];
  const value = candidates.find((one) => stepSchema.safeParse({ [field]: one }).success);
  if (value !== undefined) return { field, value, dropsValue: false };
  return line === undefined ? undefined : { field, value: example, dropsValue: written !== null };
}

/** Like {@link suggestAction}, for a name and a value in one phrase: `kill the leader`, `kill:leader`, `heal`. */
export function suggestActionForPhrase(phrase: string): SuggestedAction | undefined {
  const gaps = [...phrase.matchAll(/[ :_-]+|(?<=[a-z])(?=Leader|Follower|All)|$/g)].slice(0, NAME_WORDS_MAX);
  const actions = gaps.reverse().flatMap(({ 0: gap, index }) => {
    const rest = phrase.slice(index + gap.length).replace(/^the /, '');
    return (
      suggestAction(phrase.slice(0, index), rest === '' ? null : gap === '' ? rest.toLowerCase() : rest) ?? []
    );
  });
  return actions.find(({ dropsValue }) => !dropsValue) ?? actions[0];
}

/** Lists what the written value may stand for, the most likely first. */
function listValues(field: string, example: unknown, written: unknown): unknown[] {
  if (Array.isArray(example)) return [[written], [{ that: written }]];
  if (Array.isArray(written))
    return [{ groups: written }, { groups: [written, ['rest']] }, { links: written }];
  if (!isRecord(example))
    return [
      isRecord(written) && Object.keys(written).length === 1 ? written['node'] : undefined,
      ...listSpellings(written),
    ];
  if (isRecord(written)) return [{ ...example, ...written }, { oneWay: written }];
  const text = String(written);
  if ('key' in example) {
    const [, key, value] = /^([^ =]+)(?:[ =]+(.+))?$/.exec(text) ?? [];
    return [{ ...example, key, ...(value !== undefined && { value }) }];
  }
  const [first = '', ...others] = text.split(/ (?:by )?/);
  const fitted = fitValue(example, written);
  if (field === 'partition') return [...fitted, { links: text }];
  // A target and an amount, as in `delay n2 by 100ms`.
  return others.length === 1
    ? [...fitted, ...fitValue(example, first, TARGET_FIELDS).flatMap((one) => fitValue(one, others[0]))]
    : fitted;
}

/** Returns copies of the example that each have the value in one of the fields. */
function fitValue(example: object, value: unknown, fields = Object.keys(example)): object[] {
  return fields.flatMap((name) => {
    const text = String(value);
    const special = {
      on: `of ${text}`,
      links: `from ${text}`,
      share: `${text}%`,
      by: `${text}ms`,
      write: `${text}ms`,
      groups: [[text], ['rest']],
    }[name];
    return [...listSpellings(value), special ?? value].map((one) => ({ ...example, [name]: one }));
  });
}

/** Returns the value, also as a number, and with units and articles as the language writes them. */
function listSpellings(value: unknown): unknown[] {
  if (typeof value !== 'string') return [value];
  const short = value
    .replace(/^(the|a) /, '')
    .replace(/(?<=\d) ?sec(ond)?s?$/, 's')
    .replace(/(?<=\d) ?minutes?$/, 'm');
  return [value, short, ...(/^\d/.test(value) ? [Number(value)] : [])];
}
