/** The options of the protocol as a profile, a scenario or a command line gives them, and what they come to together. */
import { changedOptions } from '../consensus/protocol-record.ts';
import {
  protocolNamed,
  type OptionChanges,
  type ProtocolId,
  type ProtocolOptions,
} from '../consensus/protocols.ts';
import { protocolName } from '../trace/model/protocols.ts';
import { optionsSchema, type OptionOverrides } from './options-schema.ts';

/** Lays overrides over options, later ones over earlier ones. Whether the outcome makes sense, {@link flawOfOptions} says. */
export function withOverrides(
  base: ProtocolOptions,
  ...overrides: readonly (OptionOverrides | undefined)[]
): ProtocolOptions {
  return overrides.reduce<ProtocolOptions>(
    (options, each) => (each === undefined ? options : changedOptions(options, changesOf(each))),
    base,
  );
}

/** What one protocol takes of another's options. */
export interface CarriedOver {
  readonly options: ProtocolOptions;
  /** That it does not have, and that were not as its own protocol has them anyway. */
  readonly leftOut: readonly string[];
}

/** The options that both have; the others are as the new protocol's paper has them. */
export function carriedOver(options: ProtocolOptions, from: ProtocolId, to: ProtocolId): CarriedOver {
  if (from === to) return { options, leftOut: [] };
  const { resolve } = protocolNamed(to).options;
  const usual = protocolNamed(from).options.defaults as unknown as Readonly<Record<string, unknown>>;
  const { known, foreign } = sortedOut(options, to);
  const leftOut = Object.entries(foreign).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(usual[name]),
  );
  return { options: resolve(known as ProtocolOptions), leftOut: leftOut.map(([name]) => name) };
}

/** Options that the protocol has, and those that it has not. */
export function sortedOut<Options extends object>(
  options: Options,
  protocol: ProtocolId,
): { readonly known: Options; readonly foreign: object } {
  const { forms } = protocolNamed(protocol).options;
  const fields = Object.entries(options);
  const has = ([name]: [string, unknown]): boolean => Object.hasOwn(forms, name);
  return {
    known: Object.fromEntries(fields.filter(has)) as Options,
    foreign: Object.fromEntries(fields.filter((field) => !has(field))),
  };
}

/** What overrides say, for replicas that run. Records come last: a run that is performed again must record the very text of the first. */
export function changesOf(overrides: OptionOverrides): OptionChanges {
  const fields = Object.entries(said(overrides));
  const plain = fields.filter(([, value]) => typeof value !== 'object');
  const records = fields.filter(([, value]) => typeof value === 'object');
  const saidRecords = records.map(([name, value]) => [name, said(value as object)]);
  return Object.fromEntries([...plain, ...saidRecords]) as OptionChanges;
}

/** What of a run's options a file would have to say, over those of its profile. */
export function withoutDefaults(options: object, base: ProtocolOptions): object {
  const usual = base as unknown as Readonly<Record<string, unknown>>;
  const known = Object.keys(optionsSchema.shape);
  return Object.fromEntries(
    Object.entries(options).filter(
      ([name, value]) => known.includes(name) && JSON.stringify(value) !== JSON.stringify(usual[name]),
    ),
  );
}

/** Without the fields that say nothing. */
function said(fields: object): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** Why options make no sense or are unsafe together, and the option that it shows at. */
export interface OptionsFlaw {
  readonly option: string;
  readonly text: string;
}

/** @param voters how many take part, where that is known */
export function flawOfOptions(
  protocol: string,
  options: ProtocolOptions,
  voters?: number,
): OptionsFlaw | undefined {
  const { forms, flaw } = protocolNamed(protocol).options;
  const foreign = Object.keys(options).find((name) => !Object.hasOwn(forms, name));
  if (foreign !== undefined)
    return { option: foreign, text: `${foreign} is no option of ${protocolName(protocol)}` };
  const text = flaw(options, voters);
  // The first option that the message names, wherever it appears.
  if (text !== undefined)
    return { option: text.match(/\w+/g)?.find((word) => Object.hasOwn(forms, word)) ?? '', text };
  const { heartbeatMs, electionTimeoutMs } = options;
  if (heartbeatMs < electionTimeoutMs.min) return undefined;
  return {
    option: 'heartbeatMs',
    text: `a heartbeat every ${heartbeatMs} ms cannot keep a leader whose followers time out after ${electionTimeoutMs.min} ms; make heartbeatMs smaller than electionTimeoutMs.min`,
  };
}
