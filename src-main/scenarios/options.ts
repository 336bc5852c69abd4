/** Merges and validates protocol options from profiles, scenarios and the command line. */
import { listChangeableRules } from '../consensus/changed-rules/catalog.ts';
import { withoutUndefined } from '../consensus/log-options.ts';
import { mergeOptionChanges } from '../consensus/protocol-definition.ts';
import {
  getProtocol,
  type AnyProtocolOptionChanges,
  type ProtocolId,
  type ProtocolOptions,
} from '../consensus/protocols.ts';
import { getProtocolName } from '../trace/model/protocols/protocols.ts';
import { optionsSchema, type OptionOverrides } from './options-schema.ts';
import { FileError } from './text-file.ts';

/** Applies overrides in order, so later ones win. Use {@link findOptionsProblem} to validate the result. */
export function applyOptionOverrides(
  base: ProtocolOptions,
  ...overrides: readonly (OptionOverrides | undefined)[]
): ProtocolOptions {
  return overrides.reduce<ProtocolOptions>(
    (options, each) => (each === undefined ? options : mergeOptionChanges(options, toOptionChanges(each))),
    base,
  );
}

/** Applies overrides to a profile's options. Throws {@link FileError} if the result is invalid or unsafe. */
export function resolveProfileOptions(
  { protocol, options: base }: { protocol: ProtocolId; options: ProtocolOptions },
  ...overrides: readonly (OptionOverrides | undefined)[]
): ProtocolOptions {
  const options = applyOptionOverrides(base, ...overrides);
  const flaw = findOptionsProblem(protocol, options);
  if (flaw !== undefined) throw new FileError(`These options are incompatible: ${flaw.text}.`);
  return options;
}

/** The result of converting options from one protocol to another. */
interface ConvertedOptions {
  readonly options: ProtocolOptions;
  /**
   * The options that were dropped because the target protocol does not have them. Only options with a
   * non-default value are listed.
   */
  readonly leftOut: readonly string[];
}

/**
 * Converts options to another protocol. Options that both protocols have keep their values. The target
 * protocol's other options get the defaults from the paper that describes it.
 */
export function convertOptionsToProtocol(
  options: ProtocolOptions,
  from: ProtocolId,
  to: ProtocolId,
): ConvertedOptions {
  if (from === to) return { options, leftOut: [] };
  const { resolve } = getProtocol(to).options;
  const usual = getProtocol(from).options.defaults as unknown as Readonly<Record<string, unknown>>;
  const { known, foreign } = splitOptionsByProtocolSupport(options, to);
  const leftOut = Object.entries(foreign).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(usual[name]),
  );
  return { options: resolve(known as ProtocolOptions), leftOut: leftOut.map(([name]) => name) };
}

/** Splits options into those that the protocol has (`known`) and those that it does not (`foreign`). */
export function splitOptionsByProtocolSupport<Options extends object>(
  options: Options,
  protocol: ProtocolId,
): { readonly known: Options; readonly foreign: object } {
  const { forms } = getProtocol(protocol).options;
  const fields = Object.entries(options);
  const rules: readonly string[] = listChangeableRules(protocol);
  const has = ([name, value]: [string, unknown]): boolean =>
    name === 'rules'
      ? Object.keys(value ?? {}).every((rule) => rules.includes(rule))
      : Object.hasOwn(forms, name);
  return {
    known: Object.fromEntries(fields.filter(has)) as Options,
    foreign: Object.fromEntries(fields.filter((field) => !has(field))),
  };
}

/** Converts option overrides into the changes that are sent to running replicas, which have no undefined fields. */
export function toOptionChanges(overrides: OptionOverrides): AnyProtocolOptionChanges {
  return Object.fromEntries(
    Object.entries(withoutUndefined<object>(overrides)).map(([name, value]) => [
      name,
      typeof value === 'object' ? withoutUndefined(value as object) : value,
    ]),
  ) as AnyProtocolOptionChanges;
}

/**
 * Returns the options that differ from `base`, which are the ones a scenario file must set on top of its
 * profile.
 */
export function omitDefaultOptions(options: object, base: ProtocolOptions): object {
  const usual = base as unknown as Readonly<Record<string, unknown>>;
  const known = Object.keys(optionsSchema.shape);
  return Object.fromEntries(
    Object.entries(options).filter(
      ([name, value]) => known.includes(name) && JSON.stringify(value) !== JSON.stringify(usual[name]),
    ),
  );
}

/**
 * Explains why a set of options is invalid or unsafe. `option` is the option that the error should point to.
 */
interface OptionsProblem {
  readonly option: string;
  readonly text: string;
}

/**
 * Returns the first problem with the options, or undefined if they are valid.
 *
 * @param voters The number of voters, if known.
 */
export function findOptionsProblem(
  protocol: string,
  options: ProtocolOptions,
  voters?: number,
): OptionsProblem | undefined {
  const { forms, flaw } = getProtocol(protocol).options;
  const foreign = Object.keys(options).find((name) => !Object.hasOwn(forms, name));
  if (foreign !== undefined)
    return { option: foreign, text: `${foreign} is not an option of ${getProtocolName(protocol)}` };
  const text = flaw(options, voters);
  // Attribute the error to the first option that the message mentions.
  if (text !== undefined)
    return { option: text.match(/\w+/g)?.find((word) => Object.hasOwn(forms, word)) ?? '', text };
  const { heartbeatMs, electionTimeoutMs } = options;
  if (heartbeatMs < electionTimeoutMs.min) return undefined;
  return {
    option: 'heartbeatMs',
    text: `a heartbeat every ${heartbeatMs} ms is too slow for followers that time out after ${electionTimeoutMs.min} ms; make heartbeatMs smaller than electionTimeoutMs.min`,
  };
}
