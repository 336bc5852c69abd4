/** Generates the command reference from the command-line parser's own definitions. */
import type { Argument, Option } from 'commander';
import { createProgram, GLOBAL_OPTIONS_HEADING } from '../../../src-main/cli/definitions/create-program.ts';
import type { LabCommand } from '../../../src-main/cli/definitions/lab-command.ts';
import { code, formatList, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

interface Known {
  /** The name without the `quorum-lab` prefix. */
  readonly name: string;
  readonly command: LabCommand;
}

const JSON_OPTION = '--json';

function everyCommand(): Known[] {
  return createProgram().commands.flatMap((command) => {
    const name = command.name();
    if (command.commands.length === 0) return [{ name, command }];
    return command.commands.map((inner) => ({ name: `${name} ${inner.name()}`, command: inner }));
  });
}

const commands = everyCommand();

function argumentText(argument: Argument): string {
  const name = `${argument.name()}${argument.variadic ? '…' : ''}`;
  return argument.required ? name.toUpperCase() : `[${name.toUpperCase()}]`;
}

function typed({ name, command }: Known): string {
  return code(['quorum-lab', name, ...command.registeredArguments.map(argumentText)].join(' '));
}

function linkTo(place: string): string {
  return `[${place.replace(/\.md$/, '').replaceAll('-', ' ')}](${place})`;
}

function overview(): string {
  const without = commands.filter(({ command }) => !command.options.some(({ long }) => long === JSON_OPTION));
  const rows = commands.map((known) => {
    const place = known.command.manualPage;
    return [typed(known), known.command.summary(), place === undefined ? '' : linkTo(place)];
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
      .filter(
        ({ long, helpGroupHeading }) => long !== JSON_OPTION && helpGroupHeading !== GLOBAL_OPTIONS_HEADING,
      )
      .map((option) => [code(option.flags), defaultText(option), meaningOf(option)]),
  ];
  // The heading omits the program's name, so that links work however the command is invoked.
  const heading = `### ${known.name}`;
  return rows.length === 0 ? '' : [heading, table(['option', 'default', 'meaning'], rows)].join('\n\n');
}

export const commandTables: Readonly<Record<string, TableMaker>> = {
  commands: overview,
  'command-options': () =>
    commands
      .map(optionsOf)
      .filter((text) => text !== '')
      .join('\n\n'),
};
