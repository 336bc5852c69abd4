/** The flags `--option` and `--rule`, which override the protocol options of the profile and the scenario. */
import { parse } from 'yaml';
import {
  isProtocolId,
  getProtocol,
  PROTOCOLS,
  type ProtocolId,
  type ProtocolOptions,
} from '../../consensus/protocols.ts';
import { findOptionsProblem, applyOptionOverrides } from '../../scenarios/options.ts';
import { OPTION_NAMES, optionsSchema, type OptionOverrides } from '../../scenarios/options-schema.ts';
import { BUG_CHOICES, type PlantedBug } from '../../node/planted-bugs.ts';
import { readRuleFlags } from './rule-flag.ts';
import { UsageError } from '../output.ts';
import { suggestOrList, suggestName } from '../../text/nearest-name.ts';
import { ENGINES, type ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';

const RULE_PREFIX = 'rules.';

export interface OptionFlags {
  option?: string[] | undefined;
  rule?: string[] | undefined;
}

/**
 * Parses `--option` and `--rule`. Later flags override earlier ones. Throws {@link UsageError} for an unknown
 * name or an invalid value.
 */
export function readOptionFlags({ option = [], rule = [] }: OptionFlags): OptionOverrides {
  // An expression is plain text, in which YAML would give `!` and `: ` other meanings.
  const isRule = (flag: string): boolean => flag.startsWith(RULE_PREFIX);
  const rules = [...option.filter(isRule).map((flag) => flag.slice(RULE_PREFIX.length)), ...rule];
  const fields: Record<string, unknown> = rules.length === 0 ? {} : { rules: readRuleFlags(rules) };
  for (const flag of option.filter((one) => !isRule(one))) {
    const [name, value] = readFlag(flag);
    const one = nested(name, value);
    const checked = optionsSchema.safeParse(one);
    if (!checked.success) {
      const issue = checked.error.issues[0];
      if (issue?.code === 'unrecognized_keys') throw unknownOption(flag, name);
      // Strip a leading "expected" from the schema's message, because the error already says "must be".
      const expected = issue?.message.replace(/^expected /, '') ?? 'a valid value';
      throw new UsageError(`--option ${flag}: ${name} must be ${expected}.`);
    }
    for (const [key, field] of Object.entries(one)) {
      const known = fields[key];
      fields[key] = isRecord(known) && isRecord(field) ? { ...known, ...field } : field;
    }
  }
  return optionsSchema.parse(fields);
}

/** Applies overrides to the base options. Throws {@link UsageError} if the result is invalid or unsafe. */
export function applyOptionFlags(
  protocol: string,
  base: ProtocolOptions,
  overrides: OptionOverrides,
  voters?: number,
): ProtocolOptions {
  const options = applyOptionOverrides(base, overrides);
  const flaw = findOptionsProblem(protocol, options, voters);
  if (flaw !== undefined)
    throw new UsageError(`${flaw.option === 'rules' ? '--rule' : '--option'}: ${flaw.text}.`);
  return options;
}

/**
 * Parses the `--option` flags for randomly generated fault schedules. The generator later picks compatible
 * values for the options that are not given. Throws {@link UsageError} if the options are invalid or unsafe
 * for any of the given cluster sizes.
 */
export function readRandomScheduleOptions(
  protocol: string,
  flags: OptionFlags,
  voters: readonly number[] = [],
): Partial<ProtocolOptions> {
  const { electionTimeoutMs, ...rest } = readOptionFlags(flags);
  const { min, max } = electionTimeoutMs ?? {};
  if ((min === undefined) !== (max === undefined))
    throw new UsageError(
      `--option: give both electionTimeoutMs.min and electionTimeoutMs.max, because an omitted option is chosen at random.`,
    );
  const timeouts = min === undefined || max === undefined ? {} : { electionTimeoutMs: { min, max } };
  const given: Partial<ProtocolOptions> = { ...withoutUndefined(rest), ...timeouts };
  const overrides = given as OptionOverrides;
  const heartbeatMs = given.heartbeatMs ?? (min ?? 150) / 3;
  const drawn: ProtocolOptions = {
    ...getProtocol(protocol).options.defaults,
    heartbeatMs,
    electionTimeoutMs: { min: heartbeatMs * 3, max: heartbeatMs * 6 },
    ...('reads' in given && given.reads === 'lease' ? { checkQuorum: true } : {}),
  };
  applyOptionFlags(protocol, drawn, overrides);
  for (const count of voters) applyOptionFlags(protocol, drawn, overrides, count);
  return given;
}

/** Parses `--bug`. For an unknown bug, throws a {@link UsageError} that lists the valid ones. */
export function parseBugFlag(name: string | undefined): PlantedBug | 'none' | undefined {
  if (name === undefined) return undefined;
  const bug = BUG_CHOICES.find((known) => known === name);
  if (bug === undefined)
    throw new UsageError(`--bug ${name}: unknown bug. ${suggestOrList(name, BUG_CHOICES, 'bugs')}`);
  return bug;
}

/** Parses `--protocol`. For an unknown protocol, throws a {@link UsageError} that lists the valid ones. */
export function parseProtocolFlag(name: string | undefined): ProtocolId | undefined {
  if (name === undefined || isProtocolId(name)) return name;
  throw new UsageError(
    `--protocol ${name}: unknown protocol. ${suggestOrList(name, Object.keys(PROTOCOLS), 'protocols')}`,
  );
}

export function parseEngineFlag(name: string): ScenarioEngine {
  const engine = ENGINES.find((known) => known === name);
  if (engine !== undefined) return engine;
  throw new UsageError(`Unknown engine "${name}". Use ${ENGINES.join(' or ')}.${suggestName(name, ENGINES)}`);
}

function readFlag(flag: string): [name: string, value: unknown] {
  const at = flag.indexOf('=');
  if (at <= 0) throw new UsageError(`--option ${flag}: expected name=value, such as preVote=true.`);
  const name = flag.slice(0, at);
  const text = flag.slice(at + 1);
  let value: unknown;
  try {
    value = parse(text, { logLevel: 'error' });
  } catch {
    value = undefined;
  }
  if (value === undefined || value === null || typeof value === 'object')
    throw new UsageError(
      `--option ${flag}: "${text}" is not a valid value. Use a number, true, false or a word. Set nested fields individually, such as electionTimeoutMs.min=150.`,
    );
  return [name, value];
}

/** Converts the name `a.b` and a value `v` to `{ a: { b: v } }`. */
function nested(name: string, value: unknown): Record<string, unknown> {
  return name.split('.').reduceRight<unknown>((inner, part) => ({ [part]: inner }), value) as Record<
    string,
    unknown
  >;
}

function unknownOption(flag: string, name: string): UsageError {
  return new UsageError(
    `--option ${flag}: unknown option "${name}". ${suggestOrList(name, OPTION_NAMES, 'options')}`,
  );
}

function withoutUndefined(fields: Omit<OptionOverrides, 'electionTimeoutMs'>): Partial<ProtocolOptions> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
