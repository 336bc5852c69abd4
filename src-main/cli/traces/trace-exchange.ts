/** `quorum-lab trace export` and `quorum-lab trace import`. */
import path from 'node:path';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { startExport } from '../../trace-tasks/exchange-process.ts';
import { EXPORT_FORMATS, isTraceName, type ExportFormat } from '../../formats/model/exchange-formats.ts';
import { describeSkippedFiles } from '../../formats/model/import-summary.ts';
import { formatImportSummary } from './format-import-summary.ts';
import { createRunId, importFiles, type InputFlags } from './import-files.ts';
import { withPipedInputs, resolveInput } from './piped-inputs.ts';
import { showProgressUnlessPrinting, runHelperProcess } from '../helper-process.ts';
import {
  printHints,
  escapeToOneLine,
  parseChoiceFlag,
  print,
  printJson,
  printProgress,
  UsageError,
  printNotice,
} from '../output.ts';
import { withTraceFile, reportTraceCaveats } from './trace-file.ts';

interface ExportFlags {
  format?: string;
  out: string;
  table: string;
  redact?: boolean;
  force?: boolean;
  json?: boolean;
}

interface ImportFlags extends InputFlags {
  out: string;
  json?: boolean;
}

const FORMATS_WITH_RULES: readonly ExportFormat[] = ['qlab', 'ndjson', 'perfetto', 'shiviz'];

export async function exportTrace(trace: string, flags: ExportFlags): Promise<void> {
  if (flags.format === undefined && !isTraceName(flags.out))
    throw new UsageError(
      `--format is required unless --out ends in .qlab or .qlab.gz. Choose one of ${EXPORT_FORMATS.join(', ')}.`,
    );
  const format = parseChoiceFlag('--format', EXPORT_FORMATS, flags.format ?? 'qlab');
  if (flags.out === '-' && flags.json)
    throw new UsageError('--json and --out - both write to standard output. Use only one of them.');
  const file = resolveInput(trace);
  const { table, redact = false, force = false, json = false } = flags;
  const freshId = await createRunId();
  const out = flags.out === '-' ? '-' : path.resolve(flags.out);
  // The export process sees only the unpacked copy of a compressed trace.
  if (out !== '-') assertReplaceable({ file: out, inputs: [file], force });
  const outcome = await withTraceFile(file, (traceFile) =>
    runHelperProcess((reaper) =>
      startExport(
        { traceFile, foreign: true, format, table, redact, out, force, freshId },
        reaper,
        showProgressUnlessPrinting(out),
      ),
    ),
  );
  reportTraceCaveats(outcome);
  if (outcome.changedRules && !FORMATS_WITH_RULES.includes(format))
    printNotice(
      `The format ${format} has no place for a changed rule. Name the rule when you share this export.`,
    );
  if (json) printJson<'trace export'>({ file, out, format, redacted: redact, ...outcome });
  else
    printProgress(
      `Exported ${outcome.events} ${redact ? 'redacted ' : ''}events (${outcome.bytes} bytes) to ${out === '-' ? 'standard output' : out}`,
    );
}

export async function importTrace(
  first: string,
  others: readonly string[],
  flags: ImportFlags,
): Promise<void> {
  const files = [first, ...others];
  const [file = '', ...more] = files.map(resolveInput);
  const out = path.resolve(flags.out);
  const outcome = await withPipedInputs(files, (inputs) => importFiles(inputs, out, flags));
  if (flags.json) {
    printJson<'trace import'>({ file, ...(more.length > 0 ? { more } : {}), out, ...outcome });
    return;
  }
  print(
    `${out}: ${outcome.events} events imported from ${outcome.format}${outcome.hasServerLogs ? ' and server logs' : ''}, run ${outcome.runId}`,
  );
  const { notes = [], summary } = outcome;
  const described = summary === undefined ? [] : describeSkippedFiles(summary);
  for (const note of notes) if (!described.includes(note)) print(escapeToOneLine(note));
  if (summary === undefined) return;
  print(`\n${formatImportSummary(summary)}`);
  printHints([`To see what went wrong and why, run: ${formatCliCommand('diagnose')} ${flags.out}`]);
}
