/** Exports a trace to another format. It streams row by row, so traces of any length can be exported. */
import { CSV_BOM } from '../text/csv.ts';
import { getProtocolName } from '../trace/model/protocols/protocols.ts';
import { TraceOpenError } from '../trace/reader/trace-open-error.ts';
import { getErrorMessage } from '../runtime/error-message.ts';
import { BusyFileError } from '../runtime/busy-files.ts';
import { TraceConnection } from '../trace/reader/connection.ts';
import { getDiscardedRangeEndNs } from '../trace/reader/discarded-range.ts';
import { queryTraceInfo } from '../trace/reader/queries/overview.ts';
import { createCsvWriter, needsByteOrderMark } from './csv/csv-format.ts';
import { writeEtcdFormat } from './etcd/etcd-format.ts';
import { createTraceSource } from './trace-source.ts';
import type { ExportWriter } from './trace-source.ts';
import { formatSupportsProtocol, isCompressedTraceName } from '../formats/model/exchange-formats.ts';
import type { TextFormat } from '../formats/model/exchange-formats.ts';
import { writeJepsenHistory } from './history/history-format.ts';
import { ExchangeError } from '../formats/files/exchange-error.ts';
import { writeExportAtomically, writeStandardOutput } from '../formats/files/output-file.ts';
import type { ExportOutput } from '../formats/files/output-file.ts';
import { writeNativeFormat } from './native/native-format.ts';
import { NodeAliases } from './redaction/node-aliases.ts';
import { writePerfetto } from './perfetto/perfetto-format.ts';
import type { ExportOptions, ExportOutcome, ImportExportProgress } from './exchange-messages.ts';
import { TraceRedactor } from './redaction/redaction.ts';
import { writeShiViz } from './shiviz/shiviz-format.ts';
import { pickMissingEventsFlag } from '../trace/model/missing-events.ts';
import { assertReplaceable } from '../formats/files/assert-replaceable.ts';
import { pickChangedRules } from '../trace/model/run-rules.ts';

const WRITERS: Record<Exclude<TextFormat, 'csv'>, ExportWriter> = {
  ndjson: writeNativeFormat,
  'etcd-ndjson': writeEtcdFormat,
  perfetto: writePerfetto,
  shiviz: writeShiViz,
  jepsen: writeJepsenHistory,
};

/**
 * The formats that need every event of the run, and so cannot be exported from a trace that has discarded
 * events.
 */
const WHOLE_ONLY: ReadonlySet<TextFormat> = new Set<TextFormat>(['ndjson', 'etcd-ndjson', 'jepsen']);

/**
 * Exports a trace to a text format.
 *
 * @param aliasPrefix The start of the names that redaction gives to the nodes of other systems. The etcd-io/raft
 *   format needs the default.
 * @throws ExchangeError or TraceOpenError with a message for the user. No partial output file is left behind.
 */
export function exportTrace(
  options: ExportOptions & { readonly format: TextFormat },
  progress: (at: ImportExportProgress) => void,
  aliasPrefix = 'n',
): ExportOutcome {
  const { traceFile, foreign = false, format, title, table, redact, out, part, force, freshId } = options;
  if (isCompressedTraceName(out))
    throw new ExchangeError(
      `${out} is the name of a compressed trace, but the format is ${format}. Choose another name, or the qlab format.`,
    );
  const planned = { file: out, inputs: [traceFile], force };
  if (out !== '-') assertReplaceable(planned);
  const trace = new TraceConnection(traceFile, { foreign });
  try {
    // Use one transaction, so that a trace that is still being recorded is exported as a consistent snapshot.
    return trace.database.transaction(() => {
      if (WHOLE_ONLY.has(format) && getDiscardedRangeEndNs(trace.database) > 0)
        throw new ExchangeError(
          `${traceFile} contains only time windows of its run, but ${format} needs the whole run. Share the trace file itself, or export it as csv, perfetto or shiviz.`,
        );
      const info = queryTraceInfo(trace);
      const { protocol } = info;
      if (!formatSupportsProtocol(format, protocol))
        throw new ExchangeError(
          `${traceFile} is a ${getProtocolName(protocol)} run, but ${format} supports only Raft. Export it as ndjson, csv, perfetto or shiviz.`,
        );
      const writer = format === 'csv' ? createCsvWriter(table) : WRITERS[format];
      const redaction = redact ? new TraceRedactor(new NodeAliases(trace, aliasPrefix), info) : undefined;
      const from = createTraceSource(trace, redaction, { redactedId: freshId, title }, (done, total) =>
        progress({ phase: 'writing', done, total }),
      );
      // Write a byte order mark only to CSV files that need one. Piped output does not need it, and redacted
      // output is ASCII except for node names.
      const isMarked = format === 'csv' && out !== '-' && !redact && needsByteOrderMark(trace, table);
      const work = (output: ExportOutput): ExportOutput => {
        if (isMarked) output.write(CSV_BOM);
        writer(from, output);
        return output;
      };
      const output = out === '-' ? writeStandardOutput(work) : writeExportAtomically(planned, part, work);
      return {
        bytes: output.bytes,
        events: from.info.events,
        ...pickMissingEventsFlag(info),
        ...pickChangedRules(info),
      };
    })();
  } catch (error) {
    if (error instanceof ExchangeError || error instanceof TraceOpenError) throw error;
    if (error instanceof BusyFileError) throw new ExchangeError(error.message, { cause: error });
    const why = getErrorMessage(error);
    throw new ExchangeError(`Cannot export ${traceFile}: ${why}.`, { cause: error });
  } finally {
    trace.close();
  }
}
