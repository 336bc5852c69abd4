/** The flags and help texts that several commands share. */
import { Option } from 'commander';
import { formatList } from '../../text/words.ts';
import { AUTO_MODEL, MODEL_NAMES, SERVER_SYSTEM_IDS, IMPORT_FORMATS } from './constants.ts';
import type { LabCommand } from './lab-command.ts';

export const SYSTEM_HELP = `the software to run: lab for the lab's own nodes, or an installed ${formatList(SERVER_SYSTEM_IDS, 'or')}`;
export const TRACE_HELP = 'a trace file; - for standard input';
export const PROTECTED_TRACE = 'the file of --trace even if it has notes, was imported or is not a trace';
export const PROTECTED_IN_FOLDER =
  'files in the folder of --out that are not from an earlier run of the same command';

/** Collects the values of a flag that may be repeated. */
export function collect(value: string, earlier: readonly string[] = []): string[] {
  return [...earlier, value];
}

/** Adds `--option` and `--rule` to a command. `what` is a short description of its effect, for the help text. */
export function addProtocolOptionFlag(command: LabCommand, what: string): LabCommand {
  return command
    .option(
      '--option <name=value>',
      `${what}, such as preVote=true or electionTimeoutMs.min=150; may be repeated`,
      collect,
    )
    .option(
      '--rule <name=expression>',
      'replace a decision of the protocol with your own rule, such as "commit=true"; may be repeated',
      collect,
    );
}

/** Adds `--bin` and its companions. Call it after the command's own arguments, because it takes the remaining words. */
export function addProgramFlags(command: LabCommand): LabCommand {
  return addProgramOptions(command).argument(
    '[args...]',
    'arguments for the program of --bin; put those that start with a dash after --',
  );
}

/** Like {@link addProgramFlags}, for a command whose own argument already takes the remaining words. */
export function addProgramOptions(command: LabCommand): LabCommand {
  return command
    .option('--bin <program>', "run your own program, which speaks Maelstrom's protocol, as every node")
    .option(
      '--plain',
      'with --bin: judge only what the clients see, and do not look for Raft in the messages',
    )
    .option('--fields <file>', "with --bin: a YAML file with your program's names for Raft's fields");
}

export function addInputOptions(command: LabCommand): LabCommand {
  return command
    .option(
      '--format <format>',
      `the format of the input: ${IMPORT_FORMATS.join(', ')}, or auto to detect it`,
      'auto',
    )
    .option(
      '--group <id>',
      'the Raft group to import if the server logs hold several: a TiKV region, a CockroachDB range, or a program such as nomad (default: the group with the most elections)',
    );
}

export function createModelOption(): Option {
  return new Option(
    '--model <model>',
    'check the history as operations on this kind of object; auto infers it from the history',
  )
    .choices([AUTO_MODEL, ...MODEL_NAMES])
    .default(AUTO_MODEL);
}

export const INITIAL_VALUE_OPTION = [
  '--initial <value>',
  'the initial value of the object, such as 0 (default: empty)',
] as const;
