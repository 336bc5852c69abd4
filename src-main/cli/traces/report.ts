/** `quorum-lab report`: writes an incident report or a replay page, without a window or a browser. */
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { v7 as uuid } from 'uuid';
import { startReport } from '../../trace-tasks/exchange-process.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { formatSize } from '../../text/amounts.ts';
import {
  REPORT_FORMATS,
  REPORT_SECTION_NAMES,
  type ReportFormat,
} from '../../formats/model/report-formats.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { buildWindowIfStale } from '../build-window.ts';
import { showProgressUnlessPrinting, runHelperProcess } from '../helper-process.ts';
import { escapeToOneLine, parseChoiceFlag, print, printJson, printWarning, UsageError } from '../output.ts';
import { isUtcTimeFlag, parseTimeFlag } from './time-flag.ts';
import { withTraceFile, withTraceReader, reportTraceCaveats } from './trace-file.ts';
import { listInputNotes, withInputTrace } from './import-files.ts';
import { resolveInput, withPipedInputs } from './piped-inputs.ts';
import { isSampleLogs } from './sample-logs.ts';

interface ReportFlags {
  out?: string;
  format?: string;
  redact?: boolean;
  from?: string;
  to?: string;
  force?: boolean;
  json?: boolean;
}

export async function report(trace: string, flags: ReportFlags): Promise<void> {
  const file = resolveInput(trace);
  const { redact = false, force = false, json = false } = flags;
  if (flags.out === undefined && !json)
    throw new UsageError('Name the file to write with --out, or use --out - for standard output.');
  if (flags.out === '-' && json)
    throw new UsageError('--json and --out - both write to standard output. Use only one of them.');
  const out = flags.out === undefined ? null : flags.out === '-' ? '-' : path.resolve(flags.out);
  const format = parseChoiceFlag('--format', REPORT_FORMATS, flags.format ?? getDefaultFormat(out));
  if ((flags.from ?? flags.to) !== undefined && format !== 'replay')
    throw new UsageError('--from and --to apply only to --format replay.');
  // The report process sees only a trace that was made from the logs, or unpacked.
  if (out !== null && out !== '-') assertReplaceable({ file: out, inputs: [file], force });
  if (format === 'replay') await buildWindowIfStale();
  const request = {
    foreign: true,
    format,
    sections: REPORT_SECTION_NAMES,
    redact,
    force,
    freshId: uuid(),
  };
  const { summary, ...outcome } = await withTraceOrLogs(file, redact, async (traceFile) => {
    const range = await parseRange(traceFile, flags);
    return runHelperProcess((reaper) =>
      startReport(
        { ...request, traceFile, out, ...(range && { range }) },
        reaper,
        showProgressUnlessPrinting(out),
      ),
    );
  });
  reportTraceCaveats(outcome);
  if (json)
    printJson<'report'>({
      file,
      out,
      format: out === null ? null : format,
      redacted: redact,
      ...outcome,
      ...summary,
    });
  else if (out !== '-')
    print(
      [
        ...[summary.headline, summary.outcome, ...summary.caveats, ...summary.alerts].map(escapeToOneLine),
        `Wrote ${out} (${formatSize(outcome.bytes)}).`,
      ].join('\n'),
    );
}

function getDefaultFormat(out: string | null): ReportFormat {
  return out === null || /^-$|\.(md|markdown)$/i.test(out) ? 'markdown' : 'html';
}

async function parseRange(file: string, { from, to }: ReportFlags): Promise<TimeInterval | undefined> {
  if (from === undefined && to === undefined) return undefined;
  const run = [from, to].some(isUtcTimeFlag)
    ? await withTraceReader(file, (reader) => reader.query('info', {}))
    : undefined;
  const fromNs = from === undefined ? 0 : parseTimeFlag('--from', from, run);
  const toNs = to === undefined ? Number.MAX_SAFE_INTEGER : parseTimeFlag('--to', to, run);
  if (toNs <= fromNs) throw new UsageError('--to must be later than --from.');
  return { fromNs, toNs };
}

/** Like `withTraceFile`, but a folder of logs is first imported into a temporary trace. */
function withTraceOrLogs<T>(
  given: string,
  redact: boolean,
  work: (traceFile: string) => Promise<T>,
): Promise<T> {
  const isLogs = isSampleLogs(given) || (given !== '-' && existsSync(given) && statSync(given).isDirectory());
  if (!isLogs) return withTraceFile(given, work);
  return withPipedInputs([given], (inputs) =>
    withInputTrace(inputs, { format: 'auto' }, (file, imported) => {
      for (const note of imported ? listInputNotes(imported, redact, '"trace import --group"') : [])
        printWarning(note);
      return withTraceFile(file, work);
    }),
  );
}
