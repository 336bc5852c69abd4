/** Decides which of the input files to import, and in which format. */
import { statSync } from 'node:fs';
import { isHistoryFormat, type ImportFormat } from '../formats/model/exchange-formats.ts';
import type { CompanionFiles } from './combined/combined-import.ts';
import {
  getFileName,
  getFolder,
  isWrittenByJepsen,
  listRunFiles,
  listRunHistories,
} from './combined/run-files.ts';
import { detectImportFormat } from '../formats/detect-format.ts';
import type { ImportOptions } from './exchange-messages.ts';
import type { ImportJob } from '../formats/importing/import-job.ts';
import type { FoundFile } from '../formats/files/input-files.ts';
import type { InputFile } from '../formats/files/input-file.ts';
import { ExchangeError, UnrelatedFilesError } from '../formats/files/exchange-error.ts';
import { containsServerLog, SERVER_LOGS } from '../server-logs/reading/detect-logs.ts';

interface SelectedInputs {
  readonly format: ImportFormat;
  readonly inputs: readonly [InputFile, ...InputFile[]];
  /** The server logs to import together with a history. */
  readonly companions?: CompanionFiles | undefined;
}

/** A history, and the other files of its run if it was found in a folder or an archive. */
interface HistoryWithFiles {
  readonly inputs: readonly [FoundFile, ...FoundFile[]];
  readonly beside: readonly InputFile[];
}

/**
 * Selects the files to import.
 *
 * @param ownFiles The number of files that make up the first input. Some histories have one file per client.
 * @param beside The files in the folder in which the first input was found.
 * @param progress Reports the search for server logs among those files, which may be large.
 * @throws ExchangeError if the format is unknown, and UnrelatedFilesError if the files cannot form one run.
 */
export function selectInputs(
  found: readonly FoundFile[],
  options: ImportOptions,
  ownFiles: number,
  beside: readonly InputFile[],
  progress: ImportJob['progress'],
): SelectedInputs {
  const [first, ...others] = found;
  if (first === undefined) throw new ExchangeError(`${options.name ?? options.file} contains no files.`);
  const asked = options.format === 'auto' ? undefined : options.format;
  const own: HistoryWithFiles = { inputs: [first, ...others.slice(0, ownFiles - 1)], beside };
  if (others.length < ownFiles) return selectWithLogs(own, [], asked, progress);
  const [history, second] = asked === 'server-logs' ? [] : findHistories(own, others.slice(ownFiles - 1));
  if (history !== undefined) {
    if (second !== undefined) throw createUnrelatedError(history.inputs[0], 'a history');
    const isSeparate = ({ argument }: FoundFile): boolean =>
      history.inputs.every((input) => input.argument !== argument);
    return selectWithLogs(history, found.filter(isSeparate), asked, progress);
  }
  // A log may consist of lines that identify no server, so the first file is not always enough to decide.
  const format = first.isNamed ? tryDetectFormat(first, asked, others) : 'server-logs';
  if (format === 'server-logs') return { format, inputs: [first, ...others] };
  throw createUnrelatedError(first, `in ${format} format`);
}

/** @param separate The files that the user gave in addition to the history. They must include server logs. */
function selectWithLogs(
  { inputs, beside }: HistoryWithFiles,
  separate: readonly InputFile[],
  asked: ImportFormat | undefined,
  progress: ImportJob['progress'],
): SelectedInputs {
  const format = detectImportFormat(inputs[0].file, SERVER_LOGS, asked);
  const given = separate.filter((input) => !isWrittenByJepsen(input));
  if (separate.length > 0 && !(isHistoryFormat(format) && given.some(({ file }) => containsServerLog(file))))
    throw createUnrelatedError(inputs[0], `in ${format} format`);
  const [log, ...logs] = [...findServerLogs(beside, progress), ...given];
  if (log === undefined) return { format, inputs };
  // The history may be jepsen.log itself, and is already among the files of its folder.
  const testFiles = [...(beside.length > 0 ? beside : inputs), ...separate].filter(isWrittenByJepsen);
  return { format, inputs, companions: { logs: [log, ...logs], testFiles, isOptional: given.length === 0 } };
}

function findServerLogs(files: readonly InputFile[], progress: ImportJob['progress']): InputFile[] {
  const candidates = files.filter((input) => !isWrittenByJepsen(input));
  const sizes = candidates.map(({ file }) => statSync(file, { throwIfNoEntry: false })?.size ?? 0);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  let done = 0;
  // An archive that could not be read may hold a log, so the import reports it.
  return candidates.filter(({ file, problem }, at) => {
    const isLog = problem !== undefined || containsServerLog(file, (bytes) => progress(done + bytes, total));
    done += sizes[at] ?? 0;
    return isLog;
  });
}

/**
 * Returns one history per test run that the user gave. A folder or an archive stands for its newest run.
 *
 * @throws UnrelatedFilesError if a trace was given together with a history.
 */
function findHistories(own: HistoryWithFiles, rest: readonly FoundFile[]): HistoryWithFiles[] {
  const files = [own.inputs[0], ...rest];
  const named = files.filter(({ isNamed }) => isNamed).map((input) => ({ input, format: probe(input) }));
  const histories = dropCopies(named.filter(({ format }) => isHistory(format)).map(({ input }) => input)).map(
    (input): HistoryWithFiles => (input === own.inputs[0] ? own : { inputs: [input], beside: [] }),
  );
  const bundled = files.filter(({ isNamed }) => !isNamed);
  for (const argument of new Set(bundled.map((input) => input.argument))) {
    const bundle = bundled.filter((input) => input.argument === argument);
    const newest = listRunHistories(bundle).findLast(
      (input) => input.problem !== undefined || isHistory(probe(input)),
    );
    // An older run must not take the place of one whose history is damaged.
    if (newest?.problem !== undefined) throw new ExchangeError(newest.problem);
    if (newest !== undefined)
      histories.push({ inputs: [newest], beside: listRunFiles(getFolder(newest), bundle) });
  }
  const trace = named.find(
    ({ format }) => ![undefined, 'server-logs'].includes(format) && !isHistory(format),
  );
  if (trace !== undefined && histories.length > 0) throw createUnrelatedError(trace.input, 'a trace');
  return histories;
}

/** Jepsen writes the history of one run in several formats, and also to `jepsen.log`. */
function dropCopies(histories: readonly FoundFile[]): readonly FoundFile[] {
  const names = histories.map(getFileName);
  if (new Set(names).size < names.length) return histories;
  const otherNamed = histories.filter((input) => !isWrittenByJepsen(input));
  const preferred = listRunHistories(histories).filter(
    (input) => otherNamed.length === 0 || getFileName(input) !== 'jepsen.log',
  );
  return [...otherNamed, ...preferred];
}

function isHistory(format: ImportFormat | undefined): boolean {
  return format !== undefined && isHistoryFormat(format);
}

/** Returns the format of a file, or undefined if it has none. */
function probe({ file }: InputFile): ImportFormat | undefined {
  try {
    return detectImportFormat(file, SERVER_LOGS);
  } catch (error) {
    if (error instanceof ExchangeError) return undefined;
    throw error;
  }
}

function createUnrelatedError({ label }: InputFile, kind: string): UnrelatedFilesError {
  return new UnrelatedFilesError(
    `${label} is ${kind}, which is imported one file at a time. Only the server logs of a cluster can be imported together, with at most one client history.`,
  );
}

function tryDetectFormat(
  first: InputFile,
  asked: ImportFormat | undefined,
  others: readonly InputFile[],
): ImportFormat {
  try {
    return detectImportFormat(first.file, SERVER_LOGS, asked);
  } catch (error) {
    if (error instanceof ExchangeError && others.some(({ file }) => containsServerLog(file)))
      return 'server-logs';
    throw error;
  }
}
