/** Completes an unfinished command line from the definitions of the commands. */
import type { Argument, Option } from 'commander';
import type { LabCommand } from '../definitions/lab-command.ts';
import { print } from '../output.ts';
import { findPathKind, listValues, type PathKind } from './values.ts';
import { HELP_SUMMARY } from '../definitions/constants.ts';

interface Completion {
  /** The paths that the shell should add. */
  readonly paths: PathKind;
  readonly candidates: readonly (readonly [word: string, description?: string])[];
}

/** What the finished words say about the next one. */
interface Position {
  command: LabCommand;
  argumentCount: number;
  /** The option that takes the next word as a value. */
  option?: Option | undefined;
  isAfterDashes?: boolean;
  isHelp?: boolean;
}

const NOTHING: Completion = { paths: 'none', candidates: [] };

/**
 * Prints the kind of paths, and then one candidate per line, with its description after a tab.
 *
 * @param words The words after the name of the program. The last is the word to complete, and may be empty.
 */
export async function printCompletion(program: LabCommand, words: readonly string[]): Promise<void> {
  const current = words.at(-1) ?? '';
  const { paths, candidates } = await complete(findPosition(program, words.slice(0, -1)), current);
  const matches = candidates.filter(([word]) => word.startsWith(current));
  print([paths, ...matches.map((candidate) => candidate.join('\t'))].join('\n'));
}

function findPosition(program: LabCommand, words: readonly string[]): Position {
  const position: Position = { command: program, argumentCount: 0 };
  for (const word of words) {
    const { command, option, isAfterDashes } = position;
    const inner = command.commands.find((known) => known.name() === word);
    if (isAfterDashes) position.argumentCount++;
    else if (option && !(option.variadic && word.startsWith('-')))
      position.option = option.variadic ? option : undefined;
    else if (/^-./.test(word)) {
      position.isAfterDashes = word === '--';
      position.option = findOptionWithValue(command, word);
    } else if (inner) position.command = inner;
    else if (word === 'help' && command.commands.length > 0) position.isHelp = true;
    else position.argumentCount++;
  }
  return position;
}

function findOptionWithValue(command: LabCommand, flag: string): Option | undefined {
  return command.options.find(({ long, short, required }) => required && (long === flag || short === flag));
}

async function complete(
  { command, argumentCount, option, isAfterDashes, isHelp }: Position,
  current: string,
): Promise<Completion> {
  const isFlag = current.startsWith('-') && !isAfterDashes;
  if (option && !(option.variadic && isFlag)) return completeValue(command, option, current);
  if (isFlag) return completeFlag(command, current);
  if (command.commands.length > 0 && argumentCount === 0) {
    const candidates = command.commands.map((inner) => [inner.name(), inner.summary()] as const);
    return { paths: 'none', candidates: isHelp ? candidates : [...candidates, ['help', HELP_SUMMARY]] };
  }
  const argument = command.registeredArguments.find(
    ({ variadic }, index) => variadic || index === argumentCount,
  );
  return argument && !isHelp ? completeValue(command, argument, current) : NOTHING;
}

async function completeFlag(command: LabCommand, current: string): Promise<Completion> {
  const [flag = ''] = current.split('=');
  if (flag !== current) {
    const option = findOptionWithValue(command, flag);
    return option ? completeValue(command, option, current, `${flag}=`) : NOTHING;
  }
  const options = command.createHelp().visibleOptions(command);
  return { paths: 'none', candidates: options.map(({ long = '', description }) => [long, description]) };
}

async function completeValue(
  command: LabCommand,
  target: Option | Argument,
  current: string,
  flagPrefix = '',
): Promise<Completion> {
  // In a list such as `kill,pause`, only the last item is completed.
  const prefix = current.slice(0, current.lastIndexOf(',') + 1) || flagPrefix;
  const values = await listValues(command, target);
  return { paths: findPathKind(target), candidates: values.map((value) => [prefix + value]) };
}
