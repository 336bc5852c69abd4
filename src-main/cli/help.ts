/** The layout of the help, and of the parser's errors. */
import path from 'node:path';
import { styleText } from 'node:util';
import { Help, InvalidArgumentError } from 'commander';
import { formatCliCommand } from '../runtime/command-text.ts';
import { getResourceFolder } from '../runtime/resources.ts';
import type { LabCommand } from './definitions/lab-command.ts';
import { printError } from './output.ts';
import { suggestOrList } from '../text/nearest-name.ts';
import { HELP_SUMMARY } from './definitions/constants.ts';

// Commander removes the styles if the stream shows no colours.
const styleTitle = (title: string): string => styleText('bold', title, { validateStream: false });
const styleName = (name: string): string => styleText('cyan', name, { validateStream: false });

export function configureHelp(command: LabCommand): void {
  command
    .configureOutput({
      outputError: (text) => printError(text.replace(/^error: /, '').trimEnd()),
    })
    .configureHelp({
      styleTitle,
      styleOptionTerm: styleName,
      styleArgumentTerm: styleName,
      styleSubcommandTerm: styleName,
      subcommandTerm: (inner) => inner.name(),
      commandDescription: () => command.description() || `${command.summary()}.`,
      formatHelp: (_, help) => Help.prototype.formatHelp.call(help, command, help) + formatFooter(command),
    });
  for (const option of command.options) {
    const choices = option.argChoices;
    if (choices !== undefined) option.argParser((given) => parseChoice(given, choices));
  }
  if (command.commands.length > 0) command.helpCommand('help [command]', HELP_SUMMARY);
}

function parseChoice(given: string, choices: readonly string[]): string {
  if (choices.includes(given)) return given;
  throw new InvalidArgumentError(suggestOrList(given, choices, 'choices'));
}

function formatFooter({ exampleLines, commands, manualPage = 'command-line.md' }: LabCommand): string {
  const examples =
    exampleLines.length > 0 ? exampleLines : commands.flatMap((inner) => inner.exampleLines.slice(0, 1));
  const page = path.join(getResourceFolder(), 'docs', manualPage);
  return [
    '',
    styleTitle('Examples:'),
    ...examples.map((example) => `  ${formatCliCommand(example)}`),
    '',
    styleTitle('Manual:'),
    // Other programs cannot read the files in the archive of the desktop app.
    `  Open Help in the app${page.includes('app.asar') ? '.' : `, or read ${page}`}`,
    '',
  ].join('\n');
}

/**
 * Rewrites `help trace export` to `trace export --help`, because Commander's own help command reads only one name.
 * For an unknown name, it leaves out `--help`, so that the parser reports the name and suggests another.
 */
export function expandHelpCommand(command: LabCommand, args: readonly string[], isHelp = false): string[] {
  const [name, ...rest] = args;
  if (name === undefined || command.commands.length === 0) return isHelp ? ['--help'] : [...args];
  if (name.startsWith('-')) return [name, ...expandHelpCommand(command, rest, isHelp)];
  if (name === 'help') return expandHelpCommand(command, rest, true);
  const inner = command.commands.find((known) => known.name() === name);
  return inner === undefined ? [name] : [name, ...expandHelpCommand(inner, rest, isHelp)];
}
