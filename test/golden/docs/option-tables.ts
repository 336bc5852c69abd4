/** Generates the tables of protocol options and profiles. */
import { CHANGEABLE_RULES, listChangeableRules } from '../../../src-main/consensus/changed-rules/catalog.ts';
import { RULE_QUESTIONS } from '../../../src-main/explain/changed-rules/rule-questions.ts';
import type { OptionSchema } from '../../../src-main/consensus/option-schema.ts';
import { OPTION_DESCRIPTIONS } from './reference/option-descriptions.ts';
import {
  PROTOCOLS,
  type AllProtocolOptions,
  type ProtocolId,
} from '../../../src-main/consensus/protocols.ts';
import { isArticleProfile, listProfiles, type Profile } from '../../../src-main/scenarios/profile.ts';
import { code, formatNumber, formatList, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

type OptionName = keyof AllProtocolOptions;

/** The timer options. They must come from a profile, because the protocol has no defaults for them. */
const TIMERS: ReadonlySet<string> = new Set(['electionTimeoutMs', 'heartbeatMs']);

function namesOf(protocol: ProtocolId): OptionName[] {
  return Object.keys(PROTOCOLS[protocol].options.forms) as OptionName[];
}

function formOf(protocol: ProtocolId, name: OptionName): OptionSchema {
  const forms: Partial<Record<string, OptionSchema>> = PROTOCOLS[protocol].options.forms;
  const form = forms[name];
  if (form === undefined) throw new Error(`${protocol} has no option ${name}.`);
  return form;
}

function valuesOf(form: OptionSchema): string {
  switch (form.kind) {
    case 'on-off':
      return '`true`, `false`';
    case 'choice':
      return form.of.map(code).join(', ');
    case 'number':
    case 'whole':
      return `${formatNumber(form.min)} to ${formatNumber(form.max)}`;
    case 'range':
      return `\`min\`, \`max\`: ${valuesOf(form.of)}`;
    case 'by-phase':
      return `\`prepare\`, \`accept\`: ${valuesOf(form.of)}`;
    case 'rules':
      return 'an [expression](change-a-rule.md#the-rules) per rule';
    case 'by-node':
      return `per node: ${valuesOf(form.of)}`;
  }
}

function valueText(value: unknown): string {
  if (typeof value === 'number') return formatNumber(value);
  if (typeof value !== 'object' || value === null) return code(String(value));
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${String(field)}`);
  return fields.length === 0 ? 'none' : code(`{ ${fields.join(', ')} }`);
}

function defaultOf(protocol: ProtocolId, name: OptionName): string {
  if (TIMERS.has(name)) return 'set by the profile';
  if (name === 'quorums') return 'majorities';
  if (name === 'rules') return 'none';
  return valueText((PROTOCOLS[protocol].options.defaults as Partial<AllProtocolOptions>)[name]);
}

function raftOptions(): string {
  const rows = namesOf('raft').map((name) => {
    const { purpose, source = '' } = OPTION_DESCRIPTIONS[name];
    return [code(name), purpose, defaultOf('raft', name), valuesOf(formOf('raft', name)), source];
  });
  return table(['option', 'purpose', 'default', 'values', 'source'], rows);
}

/** Tabulates the options that only the two Paxos variants have, and lists those that they share with Raft. */
function paxosOptions(): string {
  const raft = new Set(namesOf('raft'));
  const kinds = ['paxos', 'basic-paxos'] as const;
  const own = [...new Set(kinds.flatMap(namesOf))].filter((name) => !raft.has(name));
  const rows = own.map((name) => {
    const having = kinds.filter((protocol) => namesOf(protocol).includes(name));
    const [first = 'paxos'] = having;
    const { purpose, source = '' } = OPTION_DESCRIPTIONS[name];
    const values = valuesOf(formOf(first, name));
    return [code(name), having.map(code).join(', '), purpose, defaultOf(first, name), values, source];
  });
  const shared = kinds.map((protocol) => {
    const names = namesOf(protocol).filter((name) => raft.has(name));
    return `- Options that \`${protocol}\` shares with Raft: ${formatList(names.map(code))}.`;
  });
  return [
    table(['option', 'protocol', 'purpose', 'default', 'values', 'source'], rows),
    shared.join('\n'),
  ].join('\n\n');
}

function profileTimers(): string {
  const rows = listProfiles().map(({ name, options: { electionTimeoutMs, heartbeatMs } }) => [
    code(name),
    `${formatNumber(electionTimeoutMs.min)} to ${formatNumber(electionTimeoutMs.max)}`,
    formatNumber(heartbeatMs),
  ]);
  return table(['profile', 'election timeout (ms)', 'heartbeat (ms)'], rows);
}

/** Returns a matrix of the options that differ from their defaults, without empty rows or columns. */
function profileOptions(profiles: readonly Profile[]): string {
  const cell = ({ options }: Profile, name: OptionName): string => {
    const text = valueText((options as Partial<AllProtocolOptions>)[name]);
    return TIMERS.has(name) || name === 'rules' || text === defaultOf('raft', name) ? '' : text;
  };
  const names = namesOf('raft').filter((name) => profiles.some((profile) => cell(profile, name)));
  const columns = profiles.filter((profile) => names.some((name) => cell(profile, name)));
  return table(
    ['option', ...columns.map(({ name }) => code(name))],
    names.map((name) => [code(name), ...columns.map((profile) => cell(profile, name))]),
  );
}

function changeableRules(): string {
  const tabulate = (protocol: string, title: string): string =>
    table(
      [title, 'question', 'variables', 'standard rule'],
      listChangeableRules(protocol).map((name) => {
        const { variables, standard } = CHANGEABLE_RULES[name];
        const { question, note = '' } = RULE_QUESTIONS[name];
        return [code(name), `${question} ${note}`.trim(), variables.map(code).join(', '), code(standard)];
      }),
    );
  return `${tabulate('raft', 'Raft')}\n\n${tabulate('paxos', 'Paxos')}`;
}

export const optionTables: Readonly<Record<string, TableMaker>> = {
  'changeable-rules': changeableRules,
  'options-raft': raftOptions,
  'options-paxos': paxosOptions,
  profiles: profileTimers,
  'profile-options': () => profileOptions(listProfiles().filter((profile) => !isArticleProfile(profile))),
};
