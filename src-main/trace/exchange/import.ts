/** Creates a trace from a file in another format. */
import { renameSync, rmSync } from 'node:fs';
import { basename } from 'node:path';
import { importEtcd } from './etcd-import.ts';
import type { ImportFormat } from '../model/exchange-formats.ts';
import { importCcf } from './ccf-import.ts';
import { importHistory } from './history-import.ts';
import { resolveHistoryFiles, type HistoryFiles } from './history-source.ts';
import { recordImportedTrace } from './import-job.ts';
import type { ImportedRun, ImportJob } from './import-job.ts';
import { ExchangeError, UnrelatedFilesError, rejectExistingFile } from './output-file.ts';
import { importNativeFormat } from './native-import.ts';
import type { ImportOptions, ImportOutcome, ImportExportProgress } from './exchange-messages.ts';
import { detectImportFormat } from './detect-format.ts';
import { SpoolReplayError } from './replayed-spools.ts';
import { importServerLogs } from './server-logs/server-logs-import.ts';
import { removePartialOutput, getDecompressedInputFolder } from './partial-output.ts';
import { decompressInputs, type DecompressedInputFile } from './decompress.ts';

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
  const { files, taken } = resolveHistoryFiles(options.file);
  const [first, ...others] = files;
  const given = [
    { file: first, name: taken?.name ?? options.name ?? basename(first) },
    ...others.map((file) => ({ file, name: basename(file) })),
    ...more.map((one) => ({ name: basename(one.file), ...one })),
  ];
  try {
    const outcome = await importFiles(await decompressInputs(given, part), options, taken, progress);
    rejectExistingFile(out, force);
    renameSync(part, out);
    rmSync(getDecompressedInputFolder(part), { recursive: true, force: true });
    return outcome;
  } catch (error) {
    removePartialOutput(part);
    if (error instanceof SpoolReplayError)
      throw new ExchangeError(`${options.file}: ${error.message}.`, { cause: error });
    throw error;
  }
}

/**
 * Imports files that have already been decompressed.
 *
 * @param taken The files that were selected, if the user specified a folder.
 */
async function importFiles(
  [first, ...others]: readonly DecompressedInputFile[],
  { format: asked, more = [], part, freshId, labVersion, now }: ImportOptions,
  taken: HistoryFiles['taken'],
  progress: (at: ImportExportProgress) => void,
): Promise<ImportOutcome> {
  if (first === undefined) throw new ExchangeError('No file was given. Specify a file to import.');
  const { file, name } = first;
  const format = detectImportFormat(file, asked === 'auto' ? undefined : asked);
  if (more.length > 0 && format !== 'server-logs')
    throw new UnrelatedFilesError(
      `${name} is in ${format} format, which is imported one file at a time. Only the server logs of a cluster can be imported together.`,
    );
  const read = (done: number, total: number): void => progress({ phase: 'reading', done, total });
  const { run, events, gaps } = await recordImportedTrace(
    part,
    (spools) =>
      READERS[format]({ file, name, more: others, spools, freshId, labVersion, now, progress: read }),
    (done, total) => progress({ phase: 'recording', done, total }),
  );
  const { header, status, notes: importNotes = [] } = run;
  const notes = taken === undefined ? importNotes : [taken.text, ...importNotes];
  return { runId: header.runId, format, events, gaps, status, ...(notes.length > 0 ? { notes } : {}) };
}
