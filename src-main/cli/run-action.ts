/** Loads and runs the code of a command, and maps its errors to exit codes. */
import { tmpdir } from 'node:os';
import { inspect } from 'node:util';
import { getErrorMessage } from '../runtime/error-message.ts';
import { ExchangeError } from '../formats/files/exchange-error.ts';
import { FileError } from '../scenarios/text-file.ts';
import { TraceOpenError } from '../trace/reader/trace-open-error.ts';
import type { LabCommand } from './definitions/lab-command.ts';
import { clearStatus, printDetail, printError, printProgress, setVerbosity, UsageError } from './output.ts';
import { getAppVersion } from '../runtime/version.ts';
import { formatMilliseconds } from '../text/time-format.ts';
import { getDataFolder } from '../runtime/data-folder.ts';
import { explainFullDisk } from '../runtime/full-disk.ts';

/** Runs a command whose arguments have been parsed, and returns its exit code. */
export async function runAction(command: LabCommand): Promise<number> {
  const startedMs = performance.now();
  const code = await loadAndRun(command).catch((error: unknown) => reportError(error, command));
  clearStatus();
  printDetail(`exit code ${code} after ${formatMilliseconds(performance.now() - startedMs)}`);
  return code;
}

async function loadAndRun(command: LabCommand): Promise<number> {
  const { quiet, verbose } = command.optsWithGlobals();
  setVerbosity(quiet ? 'quiet' : verbose ? 'verbose' : 'normal');
  if (quiet && verbose) throw new UsageError('Use either --quiet or --verbose, not both.');
  printDetail(
    `Quorum Lab ${getAppVersion()}, Node.js ${process.versions.node}, ${process.platform} ${process.arch}`,
  );
  printDetail(`${command.name()} ${JSON.stringify(command.args)} with ${JSON.stringify(command.opts())}`);
  rejectEmptyArguments(command);
  const action = await command.loadAction?.();
  if (command.needsRecovery) {
    const { recoverAfterCrash } = await import('../lab/runs/crash-recovery.ts');
    await recoverAfterCrash(printProgress);
  }
  const args = [...command.processedArgs, command.opts(), command] as never[];
  const code = await action?.(...args);
  return typeof code === 'number' ? code : 0;
}

function reportError(error: unknown, command: LabCommand): number {
  const full = explainFullDisk(error, listWrittenFolders(command));
  printError(getErrorMessage(full ?? error));
  printDetail(inspect(error));
  // A run that had started has failed, like one that reaches its size limit.
  if (full !== undefined) return full.traceFile === undefined ? 2 : 1;
  return [UsageError, FileError, TraceOpenError, ExchangeError].some((kind) => error instanceof kind) ? 2 : 1;
}

function listWrittenFolders(command: LabCommand): string[] {
  const { out, trace, keepDisks } = command.opts<Record<string, unknown>>();
  const chosen = [out, trace, keepDisks].filter(
    (given): given is string => typeof given === 'string' && given !== '-',
  );
  return [...(chosen.length > 0 ? chosen : [getDataFolder()]), tmpdir()];
}

/** Matches the command-line options whose value may be an empty string: search texts and stored values. */
const MAY_BE_EMPTY = /<(?:text|value)>/;

/**
 * Rejects empty arguments. The shell expands an unset variable to an empty string, and an empty path would
 * mean the current folder.
 */
function rejectEmptyArguments(command: LabCommand): void {
  const option = command.options.find(
    (one) =>
      !MAY_BE_EMPTY.test(one.flags) && [command.getOptionValue(one.attributeName())].flat().includes(''),
  );
  const at = command.args.indexOf('');
  const empty =
    option?.long ?? (at < 0 ? undefined : `<${command.registeredArguments[at]?.name() ?? 'argument'}>`);
  if (empty !== undefined) throw new UsageError(`${empty} is empty. Give it a value or remove it.`);
}
