/** Creates a trace from a file in another format. */
import { renameSync, rmSync } from 'node:fs';
import { basename } from 'node:path';
import { importEtcd } from './etcd-import.ts';
import type { ImportFormat } from '../model/exchange-formats.ts';
import { importCcf } from './ccf-import.ts';
import { importHistory } from './history-import.ts';
import { givenBy, type Given } from './history-source.ts';
import { makeTrace } from './importing.ts';
import type { ImportedRun, ImportJob } from './importing.ts';
import { ExchangeRefused, NotOneRun, refuseExisting } from './output-file.ts';
import { importOwnFormat } from './own-import.ts';
import type { ImportOptions, ImportOutcome, Progress } from './exchange-messages.ts';
import { formatOf } from './recognition.ts';
import { ReplayRefused } from './replayed-spools.ts';
import { importServerLogs } from './server-logs/server-logs-import.ts';
import { removeUnfinished, unpackedFolderOf } from './unfinished.ts';
import { unpacked, type UnpackedFile } from './unpacked.ts';

const READERS: Record<ImportFormat, (job: ImportJob) => ImportedRun> = {
  ndjson: importOwnFormat,
  'etcd-ndjson': importEtcd,
  'ccf-ndjson': importCcf,
  maelstrom: (job) => importHistory(job, 'maelstrom'),
  jepsen: (job) => importHistory(job, 'jepsen'),
  'jepsen-edn': (job) => importHistory(job, 'jepsen-edn'),
  'jepsen-json': (job) => importHistory(job, 'jepsen-json'),
  'etcd-operations': (job) => importHistory(job, 'etcd-operations'),
  'server-logs': importServerLogs,
};

/** @throws ExchangeRefused with the file, the line and a suggested fix. No partial output is left behind. */
export async function importTrace(
  options: ImportOptions,
  progress: (at: Progress) => void,
): Promise<ImportOutcome> {
  const { more = [], out, part, force } = options;
  refuseExisting(out, force);
  const { files, taken } = givenBy(options.file);
  const [first, ...others] = files;
  const given = [
    { file: first, name: taken?.name ?? options.name ?? basename(first) },
    ...others.map((file) => ({ file, name: basename(file) })),
    ...more.map((one) => ({ name: basename(one.file), ...one })),
  ];
  try {
    const outcome = await importFiles(await unpacked(given, part), options, taken, progress);
    refuseExisting(out, force);
    renameSync(part, out);
    rmSync(unpackedFolderOf(part), { recursive: true, force: true });
    return outcome;
  } catch (error) {
    removeUnfinished(part);
    if (error instanceof ReplayRefused)
      throw new ExchangeRefused(`${options.file}: ${error.message}.`, { cause: error });
    throw error;
  }
}

/** @param taken The files that were selected, if the user specified a folder. */
async function importFiles(
  [first, ...others]: readonly UnpackedFile[],
  { format: asked, more = [], part, freshId, labVersion, now }: ImportOptions,
  taken: Given['taken'],
  progress: (at: Progress) => void,
): Promise<ImportOutcome> {
  if (first === undefined) throw new ExchangeRefused('No file was given. Specify a file to import.');
  const { file, name } = first;
  const format = formatOf(file, asked === 'auto' ? undefined : asked);
  if (more.length > 0 && format !== 'server-logs')
    throw new NotOneRun(
      `${name} is in ${format} format, which is imported one file at a time. Only the server logs of a cluster can be imported together.`,
    );
  const read = (done: number, total: number): void => progress({ phase: 'reading', done, total });
  const { run, events, gaps } = await makeTrace(
    part,
    (spools) =>
      READERS[format]({ file, name, more: others, spools, freshId, labVersion, now, progress: read }),
    (done, total) => progress({ phase: 'recording', done, total }),
  );
  const { header, status, notes: told = [] } = run;
  const notes = taken === undefined ? told : [taken.text, ...told];
  return { runId: header.runId, format, events, gaps, status, ...(notes.length > 0 ? { notes } : {}) };
}
