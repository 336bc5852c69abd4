/** Generates the command reference from the command-line parser's own definitions. */
import { Command, type Argument, type Option } from 'commander';
import { COMMANDS } from '../../../src-main/cli/commands.ts';
import {
  LOAD_LEVEL_JSON_FIELD_DOCS,
  RUN_JSON_FIELD_DOCS,
  SIMULATION_JSON_FIELD_DOCS,
  THROUGHPUT_JSON_FIELD_DOCS,
  TRACE_BENCH_JSON_FIELD_DOCS,
} from './reference/json-fields.ts';
import { code, formatList, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

/** The page of the manual that explains each command. */
const PAGES: Readonly<Record<string, string>> = {
  run: 'scenarios.md',
  test: 'own-programs.md',
  starter: 'own-programs.md',
  simulate: 'simulation.md',
  experiment: 'experiments.md',
  plan: 'choose-timeouts.md',
  exercise: 'teaching.md',
  fork: 'fork.md',
  'trace scenario': 'scenarios.md',
  'trace export': 'exchange.md',
  'trace import': 'exchange.md',
  'trace tour': 'tours.md',
  'trace query': 'sql.md',
  diagnose: 'causes.md',
  'what-if': 'what-if.md',
  report: 'report.md',
  check: 'checks.md',
  'check-history': 'checks.md',
  bench: '#what-bench-measures',
};

interface Known {
  /** The name without the `quorum-lab` prefix. */
  readonly name: string;
  readonly command: Command;
}

const JSON_OPTION = '--json';

async function everyCommand(): Promise<Known[]> {
  const program = new Command('lab');
  for (const load of Object.values(COMMANDS)) (await load())(program, () => undefined);
  return program.commands.flatMap((command) => {
    const name = command.name();
    if (command.commands.length === 0) return [{ name, command }];
    return command.commands.map((inner) => ({ name: `${name} ${inner.name()}`, command: inner }));
  });
}

const commands = await everyCommand();

function argumentText(argument: Argument): string {
  const name = `${argument.name()}${argument.variadic ? '…' : ''}`;
  return argument.required ? name.toUpperCase() : `[${name.toUpperCase()}]`;
}

function typed({ name, command }: Known): string {
  return code(['quorum-lab', name, ...command.registeredArguments.map(argumentText)].join(' '));
}

function firstSentence(text: string): string {
  return /^.*?\.(?= |$)/.exec(text)?.[0] ?? text;
}

function linkTo(place: string): string {
  return `[${place.replace(/^#|\.md$/, '').replaceAll('-', ' ')}](${place})`;
}

function overview(): string {
  const without = commands.filter(({ command }) => !command.options.some(({ long }) => long === JSON_OPTION));
  const rows = commands.map((known) => {
    const place = PAGES[known.name] ?? PAGES[known.name.split(' ')[0] ?? ''];
    return [
      typed(known),
      firstSentence(known.command.description()),
      place === undefined ? '' : linkTo(place),
    ];
  });
  return [
    table(['command', 'description', 'see also'], rows),
    `All commands except ${formatList(without.map(({ name }) => code(name)))} accept \`${JSON_OPTION}\`.`,
  ].join('\n\n');
}

/** Some options state their default in their description, because it is computed at run time. */
const DEFAULT_IN_WORDS = / \(default: ([^)]+)\)/;

function defaultText({ mandatory, defaultValue, description }: Option): string {
  if (mandatory) return 'required';
  if (defaultValue !== undefined) return code(String(defaultValue));
  return DEFAULT_IN_WORDS.exec(description)?.[1] ?? '';
}

function meaningOf({ description, argChoices }: Option): string {
  const meaning = description.replace(DEFAULT_IN_WORDS, '');
  return argChoices === undefined ? meaning : `${meaning}; one of ${argChoices.map(code).join(', ')}`;
}

function optionsOf(known: Known): string {
  const { command } = known;
  const rows = [
    ...command.registeredArguments
      .filter(({ description }) => description !== '')
      .map((argument) => [code(argumentText(argument)), '', argument.description]),
    ...command.options
      .filter(({ long }) => long !== JSON_OPTION)
      .map((option) => [code(option.flags), defaultText(option), meaningOf(option)]),
  ];
  // The heading omits the program's name, so that links work however the command is invoked.
  const heading = `### ${known.name}`;
  return rows.length === 0 ? '' : [heading, table(['option', 'default', 'meaning'], rows)].join('\n\n');
}

function fields(described: Readonly<Record<string, string>>): string {
  return table(
    ['field', 'contents'],
    Object.entries(described).map(([name, text]) => [code(name), text]),
  );
}

export const commandTables: Readonly<Record<string, TableMaker>> = {
  commands: overview,
  'command-options': () =>
    commands
      .map(optionsOf)
      .filter((text) => text !== '')
      .join('\n\n'),
  'json-run': () => fields(RUN_JSON_FIELD_DOCS),
  'json-simulate': () => fields(SIMULATION_JSON_FIELD_DOCS),
  'json-bench-throughput': () =>
    [
      fields(THROUGHPUT_JSON_FIELD_DOCS),
      'For each number of clients:',
      fields(LOAD_LEVEL_JSON_FIELD_DOCS),
    ].join('\n\n'),
  'json-bench-trace': () => fields(TRACE_BENCH_JSON_FIELD_DOCS),
};
