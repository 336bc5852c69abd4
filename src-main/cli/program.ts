/** Sets up the commands, runs the requested one, and maps its errors to exit codes. */
import { Command, CommanderError } from 'commander';
import { recoverAfterCrash } from '../lab/runs/crash-recovery.ts';
import { TraceOpenError } from '../trace/reader/trace-open-error.ts';
import { exitWhenNpmExits } from '../runtime/npm.ts';
import { getAppVersion } from '../runtime/version.ts';
import { getErrorMessage } from '../runtime/error-message.ts';
import { formatCliCommand } from '../runtime/command-text.ts';
import { FileError } from '../scenarios/text-file.ts';
import { COMMANDS, type CommandRegistrar } from './commands.ts';
import { escapeControlCharacters, printProgress, UsageError } from './output.ts';

/** Loads the requested command, or all commands if they must be listed for help or an unknown name. */
function loadCommands(args: readonly string[]): Promise<CommandRegistrar[]> {
  const one = Object.hasOwn(COMMANDS, args[0] ?? '') ? COMMANDS[args[0] ?? ''] : undefined;
  return Promise.all((one === undefined ? Object.values(COMMANDS) : [one]).map((load) => load()));
}

/** The commands that skip crash recovery because they create no runs in the data folder. */
const MAKES_NOTHING: ReadonlySet<string> = new Set(['schema', 'doctor', 'check-history', 'starter', 'plan']);

/** Matches the command-line options whose value may be an empty string: search texts and stored values. */
const MAY_BE_EMPTY = /<(?:text|value)>/;

/**
 * Rejects empty arguments. The shell expands an unset variable to an empty string, and an empty path would
 * mean the current folder.
 */
function rejectEmptyArguments(command: Command): void {
  const option = command.options.find(
    (one) =>
      !MAY_BE_EMPTY.test(one.flags) && [command.getOptionValue(one.attributeName())].flat().includes(''),
  );
  const at = command.args.indexOf('');
  const empty =
    option?.long ?? (at < 0 ? undefined : `<${command.registeredArguments[at]?.name() ?? 'argument'}>`);
  if (empty !== undefined) throw new UsageError(`${empty} is empty. Give it a value or remove it.`);
}

/** Returns the exit code: 0 on success, 1 if a check or expectation failed, 2 for invalid usage or input. */
export async function main(args: string[]): Promise<number> {
  let code = 0;
  const program = new Command(formatCliCommand('').trim())
    .description('Run, record and inspect real consensus clusters, and inject faults into them.')
    .version(getAppVersion())
    .exitOverride()
    .configureOutput({ writeErr: (text) => process.stderr.write(escapeControlCharacters(text)) });
  const finish = (exit: number) => {
    code = exit;
  };
  program.hook('preAction', async (_, command) => {
    rejectEmptyArguments(command);
    if (!MAKES_NOTHING.has(args[0] ?? '')) await recoverAfterCrash(printProgress);
  });
  for (const add of await loadCommands(args)) add(program, finish);
  for (const command of program.commands) command.copyInheritedSettings(program);
  try {
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
    const text = getErrorMessage(error);
    printProgress(text);
    return error instanceof UsageError || error instanceof FileError || error instanceof TraceOpenError
      ? 2
      : 1;
  }
  return code;
}

/** Runs the command that this process was started with. */
export async function runAsProcess(): Promise<void> {
  // Ignore EPIPE: the reader may close the pipe early, as `| head` does.
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
    });
  }
  exitWhenNpmExits('lab');
  process.exitCode = await main(process.argv.slice(2));
}
