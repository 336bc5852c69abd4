/** Creates a trace from a file in another format. */
import { renameSync, rmSync } from 'node:fs';
import { basename } from 'node:path';
import { importEtcd } from './etcd-import.ts';
import type { ImportFormat } from '../model/exchange-formats.ts';
import { readImportSummary } from '../model/import-summary.ts';
import { importCcf } from './ccf-import.ts';
import { importHistory } from './history-import.ts';
import { resolveHistoryFiles } from './history-source.ts';
import { containsHistory, isFolder } from './find-history.ts';
import { recordImportedTrace } from './import-job.ts';
import type { ImportedRun, ImportJob } from './import-job.ts';
import { ExchangeError, rejectExistingFile } from './output-file.ts';
import { importNativeFormat } from './native-import.ts';
import type { ImportOptions, ImportOutcome, ImportExportProgress } from './exchange-messages.ts';

import { SpoolReplayError } from './replayed-spools.ts';
import { importServerLogs } from './server-logs/server-logs-import.ts';
import { removePartialOutput, getImportScratchFolder } from './partial-output.ts';
import { findInputFiles, type InputFile } from './input-files.ts';
import { selectInputs } from './select-inputs.ts';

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
  rejectExistingFile(out, force);
  const isLogFolder =
    isFolder(options.file) && (options.format === 'server-logs' || !containsHistory(options.file));
  const history = isLogFolder ? undefined : resolveHistoryFiles(options.file);
  const given = history?.taken === undefined ? [options] : history.files.map((file) => ({ file }));
  const scratchFolder = getImportScratchFolder(part);
  let found: readonly InputFile[] = [];
  try {
    found = await findInputFiles([...given, ...more], scratchFolder, (done, total) =>
      progress({ phase: 'extracting', done, total }),
    );
    const { format, inputs } = selectInputs(found, options, history?.taken === undefined ? 1 : given.length);
    const [{ file }] = inputs;
    const name = history?.taken?.name ?? (options.name ?? basename(options.file)).replace(/\.gz$/i, '');
    const { group, freshId, labVersion, now } = options;
    if (group !== undefined && format !== 'server-logs')
      throw new ExchangeError(
        `${name} is in ${format} format. Omit --group, which applies only to server logs.`,
      );
    const read = (done: number, total: number): void => progress({ phase: 'reading', done, total });
    const job = { file, name, inputs, scratchFolder, group, freshId, labVersion, now, progress: read };
    const { run, events, gaps } = await recordImportedTrace(
      part,
      (spools) => READERS[format]({ ...job, spools }),
      (done, total) => progress({ phase: 'recording', done, total }),
    );
    rejectExistingFile(out, force);
    renameSync(part, out);
    rmSync(scratchFolder, { recursive: true, force: true });
    const { header, status, groups } = run;
    const notes = [...(history?.taken === undefined ? [] : [history.taken.text]), ...(run.notes ?? [])];
    const summary = readImportSummary(header.options);
    return {
      runId: header.runId,
      format,
      events,
      gaps,
      status,
      ...(notes.length > 0 ? { notes } : {}),
      ...(groups && { groups }),
      ...(summary && { summary }),
    };
  } catch (error) {
    removePartialOutput(part);
    if (error instanceof SpoolReplayError)
      throw new ExchangeError(`${options.file}: ${error.message}.`, { cause: error });
    // The user does not know the paths of extracted files.
    if (error instanceof Error)
      for (const { file, label } of found)
        if (file.startsWith(scratchFolder)) error.message = error.message.replaceAll(file, () => label);
    throw error;
  }
}
