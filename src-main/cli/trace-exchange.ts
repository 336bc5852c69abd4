/** `quorum-lab trace export` and `quorum-lab trace import`. */
import path from 'node:path';
import type { Command } from 'commander';
import { labVersion } from '../runtime/version.ts';
import { ExchangeRefused } from '../trace/exchange/output-file.ts';
import { startExport, startImport, type Errand } from '../cluster/exchange-process.ts';
import { Reaper } from '../cluster/reaper.ts';
import {
  EXPORT_FORMATS,
  IMPORT_FORMATS,
  type ExportFormat,
  type ImportFormat,
} from '../trace/model/exchange-formats.ts';
import type { Progress } from '../trace/exchange/exchange-messages.ts';
import { onInterrupt } from './interruptible.ts';
import { print, printJson, progress, UsageError } from './output.ts';

const TOLD_MS = 1_000;

export function addExport(trace: Command, finish: (code: number) => void): void {
  trace
    .command('export')
    .description('Export a trace to another format.')
    .argument('<file>')
    .requiredOption('--format <format>', `one of ${EXPORT_FORMATS.join(', ')}`)
    .requiredOption('--out <file>', 'output file; - for standard output')
    .option('--table <table>', 'the table to export, for csv', 'event')
    .option('--redact', 'replace keys, values, errors and machine identifiers with hashes')
    .option('--force', 'overwrite the output file if it exists')
    .option('--json', 'print one JSON object')
    .action(async (file: string, flags: ExportFlags) => {
      const format = oneOf('--format', EXPORT_FORMATS, flags.format);
      if (flags.out === '-' && flags.json)
        throw new UsageError('--json and --out - both write to standard output. Use only one of them.');
      await exported(path.resolve(file), format, flags);
      finish(0);
    });
}

export function addImport(trace: Command, finish: (code: number) => void): void {
  trace
    .command('import')
    .description(
      'Create a trace from a file in another format, a test tool’s output folder, or the server logs of a cluster.',
    )
    .argument('<file>')
    .argument('[more...]', "the logs of the cluster's other servers")
    .requiredOption('--out <file>', 'the trace file to create')
    .option('--format <format>', `auto, or one of ${IMPORT_FORMATS.join(', ')}`, 'auto')
    .option('--force', 'overwrite the output file if it exists')
    .option('--json', 'print one JSON object')
    .action(async (file: string, more: string[], flags: ImportFlags) => {
      const format = oneOf('--format', ['auto', ...IMPORT_FORMATS] as const, flags.format);
      await imported([file, ...more], format, flags);
      finish(0);
    });
}

interface ExportFlags {
  format: string;
  out: string;
  table: string;
  redact?: boolean;
  force?: boolean;
  json?: boolean;
}

interface ImportFlags {
  format: string;
  out: string;
  force?: boolean;
  json?: boolean;
}

/** Generates an id. `uuid` is loaded on demand, because most `trace` subcommands do not need it. */
async function newId(): Promise<string> {
  const { v7 } = await import('uuid');
  return v7();
}

async function exported(traceFile: string, format: ExportFormat, flags: ExportFlags): Promise<void> {
  const { table, redact = false, force = false, json = false } = flags;
  const freshId = await newId();
  const out = flags.out === '-' ? '-' : path.resolve(flags.out);
  const outcome = await errand((reaper) =>
    startExport({ traceFile, foreign: true, format, table, redact, out, force, freshId }, reaper, telling()),
  );
  if (json) printJson({ file: traceFile, out, format, redacted: redact, ...outcome });
  else
    progress(
      `Exported ${outcome.events} events (${outcome.bytes} bytes) to ${out === '-' ? 'standard output' : out}`,
    );
}

async function imported(
  files: readonly string[],
  format: ImportFormat | 'auto',
  flags: ImportFlags,
): Promise<void> {
  const [file = '', ...more] = files.map((one) => path.resolve(one));
  const out = path.resolve(flags.out);
  const options = {
    file,
    more: more.map((other) => ({ file: other })),
    format,
    out,
    force: flags.force ?? false,
    freshId: await newId(),
    labVersion: labVersion(),
    now: new Date().toISOString(),
  };
  const outcome = await errand((reaper) => startImport(options, reaper, telling()));
  if (flags.json) {
    printJson({ file, ...(more.length > 0 ? { more } : {}), out, ...outcome });
    return;
  }
  print(`${out}: ${outcome.events} events imported from ${outcome.format}, run ${outcome.runId}`);
  for (const note of outcome.notes ?? []) print(note);
}

async function errand<T>(begin: (reaper: Reaper) => Errand<T>): Promise<T> {
  const reaper = new Reaper();
  const begun = begin(reaper);
  const deafen = onInterrupt(() => begun.cancel());
  try {
    return await begun.outcome;
  } catch (error) {
    throw error instanceof ExchangeRefused ? new UsageError(error.message) : error;
  } finally {
    deafen();
    reaper.close();
  }
}

/** Returns a listener that prints progress to standard error once per second. */
function telling(): (at: Progress) => void {
  let toldMs = performance.now();
  return ({ phase, done, total }) => {
    if (performance.now() - toldMs < TOLD_MS) return;
    toldMs = performance.now();
    const share = total === 0 ? 0 : Math.floor((done / total) * 100);
    progress(`${phase} ${share} %`);
  };
}

function oneOf<const Word extends string>(flag: string, words: readonly Word[], given: string): Word {
  const word = words.find((known) => known === given);
  if (word === undefined) throw new UsageError(`${flag} must be one of ${words.join(', ')}, not "${given}".`);
  return word;
}
