/** Creates a trace from a file in another format. */
import { basename, dirname, join } from 'node:path';
import { tryRemoveFolder } from '../runtime/busy-files.ts';
import { moveIntoPlace } from '../runtime/finished-work.ts';
import { importEtcd } from './etcd/etcd-import.ts';
import { isHistoryFormat, type ImportFormat } from '../formats/model/exchange-formats.ts';
import { readImportSummary } from '../formats/model/import-summary.ts';
import { importCcf } from './ccf/ccf-import.ts';
import { importHistoryWithLogs } from './combined/combined-import.ts';
import { listRunFiles } from './combined/run-files.ts';
import { describeScrapes } from './describe-scrapes.ts';
import { importHistory } from './history/history-import.ts';
import { resolveHistoryFiles } from '../formats/history/history-source.ts';
import { containsHistory, isFolder } from '../formats/history/find-history.ts';
import { recordImportedTrace } from '../formats/importing/import-job.ts';
import type { ImportedRun, ImportJob } from '../formats/importing/import-job.ts';
import { ExchangeError } from '../formats/files/exchange-error.ts';
import { importNativeFormat } from './native/native-import.ts';
import type { ImportOptions, ImportOutcome, ImportExportProgress } from './exchange-messages.ts';

import { SpoolReplayError } from '../formats/importing/replayed-spools.ts';
import { importServerLogs } from '../server-logs/server-logs-import.ts';
import { removePartialOutput, getImportScratchFolder } from '../formats/files/partial-output.ts';
import { findInputFiles, type FoundFile } from '../formats/files/input-files.ts';
import type { InputFile } from '../formats/files/input-file.ts';
import { selectInputs } from './select-inputs.ts';
import { markMissingEvents } from '../trace/repair.ts';
import { MISSING_EVENTS_NOTE } from '../trace/model/missing-events.ts';
import { assertReplaceable } from '../formats/files/assert-replaceable.ts';

const READERS: Record<ImportFormat, (job: ImportJob) => ImportedRun> = {
  ndjson: importNativeFormat,
  'etcd-ndjson': importEtcd,
  'ccf-ndjson': importCcf,
  maelstrom: (job) => importHistory(job, 'maelstrom'),
  jepsen: (job) => importHistory(job, 'jepsen'),
  'jepsen-edn': (job) => importHistory(job, 'jepsen-edn'),
  'jepsen-json': (job) => importHistory(job, 'jepsen-json'),
  'etcd-operations': (job) => importHistory(job, 'etcd-operations'),
  'server-logs': importServerLogs,
};

/**
 * Imports one or more files as a new trace.
 *
 * @throws ExchangeError with the file, the line and a suggested fix. No partial output is left behind.
 */
export async function importTrace(
  options: ImportOptions,
  progress: (at: ImportExportProgress) => void,
): Promise<ImportOutcome> {
  const { more = [], out, part, force } = options;
  const planned = { file: out, inputs: [options, ...more].map(({ file }) => file), force };
  assertReplaceable(planned);
  const isLogFolder =
    isFolder(options.file) && (options.format === 'server-logs' || !containsHistory(options.file));
  const history = isLogFolder ? undefined : resolveHistoryFiles(options.file);
  const given = history?.taken === undefined ? [options] : history.files.map((file) => ({ file }));
  const scratchFolder = getImportScratchFolder(part);
  const notes = history?.taken === undefined ? [] : [history.taken.text];
  let found: readonly FoundFile[] = [];
  let known: readonly InputFile[] = [];
  // The user does not know the paths of extracted files.
  const relabel = (message: string): string =>
    known
      .filter(({ file }) => file.startsWith(scratchFolder))
      .reduce((text, { file, label }) => text.replaceAll(file, () => label), message);
  const skipLogs = (error: unknown): undefined => {
    if (!(error instanceof ExchangeError || error instanceof SpoolReplayError)) throw error;
    notes.push(`The history was imported without server logs. ${relabel(error.message)}`);
  };
  const extracting = (done: number, total: number): void => progress({ phase: 'extracting', done, total });
  const read = (done: number, total: number): void => progress({ phase: 'reading', done, total });
  try {
    found = await findInputFiles([...given, ...more], scratchFolder, extracting);
    const beside =
      history !== undefined && isFolder(options.file)
        ? ((await findFilesBeside(history.files[0], scratchFolder, extracting).catch(skipLogs)) ?? [])
        : [];
    known = [...found, ...beside];
    const { format, inputs, companions } = selectInputs(found, options, given.length, beside, read);
    const [{ file }] = inputs;
    // The history gives the run its title, even if it was not the first file.
    const title =
      companions !== undefined && inputs[0].isNamed ? inputs[0].label : (options.name ?? options.file);
    const name = history?.taken?.name ?? basename(title).replace(/\.gz$/i, '');
    const { group, names, freshId, labVersion, now } = options;
    if (group !== undefined && format !== 'server-logs' && companions === undefined)
      throw new ExchangeError(
        `${name} is in ${format} format. Omit --group, which applies only to server logs.`,
      );
    const job = { file, name, inputs, scratchFolder, group, names, freshId, labVersion, now, progress: read };
    const record = (reader: (job: ImportJob) => ImportedRun): ReturnType<typeof recordImportedTrace> =>
      recordImportedTrace(
        part,
        (spools) => reader({ ...job, spools }),
        (done, total) => progress({ phase: 'recording', done, total }),
      );
    const combined =
      companions !== undefined && isHistoryFormat(format)
        ? await record((one) => importHistoryWithLogs(one, format, companions)).catch((error: unknown) => {
            if (!companions.isOptional || group !== undefined) throw error;
            // If the history is at fault, importing it alone reports the same error.
            return skipLogs(error);
          })
        : undefined;
    const { run, events, gaps } = combined ?? (await record(READERS[format]));
    if (run.isMissingEvents) {
      markMissingEvents(part);
      notes.push(MISSING_EVENTS_NOTE);
    }
    assertReplaceable(planned);
    moveIntoPlace(part, out);
    tryRemoveFolder(scratchFolder);
    const { header, status, groups } = run;
    notes.push(...(run.notes ?? []));
    const summary = readImportSummary(header.options);
    return {
      runId: header.runId,
      format,
      ...(combined && { hasServerLogs: true }),
      events,
      gaps,
      status,
      ...(notes.length > 0 ? { notes } : {}),
      ...(groups && { groups }),
      ...(names && { names: run.names ?? [] }),
      ...(summary && { summary }),
    };
  } catch (error) {
    const isCopy = ({ file, argument }: FoundFile): boolean =>
      file.startsWith(scratchFolder) || [options, ...more][argument]?.name !== undefined;
    const scrapes = error instanceof ExchangeError ? describeScrapes(found, isCopy) : undefined;
    removePartialOutput(part);
    if (scrapes !== undefined) throw new ExchangeError(scrapes, { cause: error });
    if (error instanceof SpoolReplayError)
      throw new ExchangeError(`${options.file}: ${error.message}.`, { cause: error });
    if (error instanceof Error) error.message = relabel(error.message);
    throw error;
  }
}

/** Returns the files of the test run to which a history file belongs. */
async function findFilesBeside(
  history: string,
  scratchFolder: string,
  progress: (done: number, total: number) => void,
): Promise<InputFile[]> {
  const folder = dirname(history);
  const files = await findInputFiles([{ file: folder }], join(scratchFolder, 'run'), progress);
  return listRunFiles(basename(folder), files);
}
