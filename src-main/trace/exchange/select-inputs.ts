/** Decides which of the input files to import, and in which format. */
import type { ImportFormat } from '../model/exchange-formats.ts';
import { detectImportFormat } from './detect-format.ts';
import type { ImportOptions } from './exchange-messages.ts';
import { HISTORY_FILE_NAMES } from './find-history.ts';
import type { InputFile } from './input-files.ts';
import { ExchangeError, UnrelatedFilesError } from './output-file.ts';
import { containsServerLog } from './server-logs/reading/scan-file.ts';

export interface SelectedInputs {
  readonly format: ImportFormat;
  readonly inputs: readonly [InputFile, ...InputFile[]];
}

/**
 * Selects the files to import.
 *
 * @param ownFiles The number of files that make up the first input. Some histories have one file per client.
 * @throws ExchangeError if the format is unknown, and UnrelatedFilesError if the files cannot form one run.
 */
export function selectInputs(
  found: readonly InputFile[],
  options: ImportOptions,
  ownFiles: number,
): SelectedInputs {
  const [first, ...others] = found;
  if (first === undefined) throw new ExchangeError(`${options.name ?? options.file} contains no files.`);
  const asked = options.format === 'auto' ? undefined : options.format;
  if (others.length < ownFiles)
    return { format: detectImportFormat(first.file, asked), inputs: [first, ...others] };
  const history = asked === 'server-logs' ? undefined : findBundledHistory(found);
  if (history !== undefined) return { format: detectImportFormat(history.file, asked), inputs: [history] };
  // A log may consist of lines that identify no server, so the first file is not always enough to decide.
  const format = first.isNamed ? tryDetectFormat(first, asked, others) : 'server-logs';
  if (format === 'server-logs') return { format, inputs: [first, ...others] };
  throw new UnrelatedFilesError(
    `${first.label} is in ${format} format, which is imported one file at a time. Only the server logs of a cluster can be imported together.`,
  );
}

function tryDetectFormat(
  first: InputFile,
  asked: ImportFormat | undefined,
  others: readonly InputFile[],
): ImportFormat {
  try {
    return detectImportFormat(first.file, asked);
  } catch (error) {
    if (error instanceof ExchangeError && others.some(({ file }) => containsServerLog(file)))
      return 'server-logs';
    throw error;
  }
}

/** Returns the history of the newest test run in an archive. Test tools name a run's folder after its time. */
function findBundledHistory(found: readonly InputFile[]): InputFile | undefined {
  for (const name of HISTORY_FILE_NAMES) {
    const histories = found.filter(({ label, isNamed }) => !isNamed && label.endsWith(`/${name}`));
    if (histories.length > 0) return histories.sort((a, b) => (a.label < b.label ? -1 : 1)).at(-1);
  }
  return undefined;
}
