/** Exports a trace to another format. It streams row by row, so traces of any length can be exported. */
import { CSV_MARK } from '../model/csv.ts';
import { protocolName } from '../model/protocols.ts';
import { TraceRefused } from '../reader/trace-refused.ts';
import { reasonOf } from '../../runtime/reason.ts';
import { TraceConnection } from '../reader/connection.ts';
import { forgottenToNs } from '../reader/forgotten.ts';
import { info } from '../reader/queries/overview.ts';
import { nodesOf } from '../reader/queries/state-at.ts';
import { csvWriter, needsMark } from './csv-format.ts';
import { writeEtcdFormat } from './etcd-format.ts';
import { traceSource } from './exporting.ts';
import type { Writer } from './exporting.ts';
import { canTellOf } from '../model/exchange-formats.ts';
import type { TextFormat } from '../model/exchange-formats.ts';
import { writeHistory, writeHistoryLog } from './history-format.ts';
import {
  ExchangeRefused,
  refuseExisting,
  refuseItself,
  writeFileWhole,
  writeStandardOutput,
} from './output-file.ts';
import type { Output } from './output-file.ts';
import { writeOwnFormat } from './own-format.ts';
import { writePerfetto } from './perfetto-format.ts';
import type { ExportOptions, ExportOutcome, Progress } from './exchange-messages.ts';
import { Redaction } from './redaction.ts';
import { writeShiViz } from './shiviz-format.ts';

const WRITERS: Record<Exclude<TextFormat, 'csv'>, Writer> = {
  ndjson: writeOwnFormat,
  'etcd-ndjson': writeEtcdFormat,
  perfetto: writePerfetto,
  shiviz: writeShiViz,
  jepsen: writeHistory,
  'jepsen-log': writeHistoryLog,
};

/** The formats whose consumers need the complete run. */
const WHOLE_ONLY: ReadonlySet<TextFormat> = new Set<TextFormat>([
  'ndjson',
  'etcd-ndjson',
  'jepsen',
  'jepsen-log',
]);

/**
 * @throws ExchangeRefused or TraceRefused with a message for the user. No partial output file is left behind.
 */
export function exportTrace(
  options: ExportOptions & { readonly format: TextFormat },
  progress: (at: Progress) => void,
): ExportOutcome {
  const { traceFile, foreign = false, format, title, table, redact, out, part, force, freshId } = options;
  if (out !== '-') {
    refuseExisting(out, force);
    refuseItself(out, traceFile);
  }
  const trace = new TraceConnection(traceFile, { foreign });
  try {
    // Use one transaction, so that a trace that is still being recorded is exported as a consistent snapshot.
    return trace.database.transaction(() => {
      if (WHOLE_ONLY.has(format) && forgottenToNs(trace.database) > 0)
        throw new ExchangeRefused(
          `${traceFile} contains only time windows of its run, but ${format} needs the whole run. Share the trace file itself, or export it as csv, perfetto or shiviz.`,
        );
      const { protocol } = info(trace);
      if (!canTellOf(format, protocol))
        throw new ExchangeRefused(
          `${traceFile} is a ${protocolName(protocol)} run, but ${format} supports only Raft. Export it as ndjson, csv, perfetto or shiviz.`,
        );
      const writer = format === 'csv' ? csvWriter(table) : WRITERS[format];
      const redaction = redact ? new Redaction(nodesOf(trace)) : undefined;
      const from = traceSource(trace, redaction, { redactedId: freshId, title }, (done, total) =>
        progress({ phase: 'writing', done, total }),
      );
      // Piped output needs no byte order mark, and redacted output is ASCII except for node names.
      const isMarked = format === 'csv' && out !== '-' && !redact && needsMark(trace, table);
      const work = (output: Output): Output => {
        if (isMarked) output.write(CSV_MARK);
        writer(from, output);
        return output;
      };
      const output = out === '-' ? writeStandardOutput(work) : writeFileWhole(out, part, force, work);
      return { bytes: output.bytes, events: from.info.events };
    })();
  } catch (error) {
    if (error instanceof ExchangeRefused || error instanceof TraceRefused) throw error;
    const why = reasonOf(error);
    throw new ExchangeRefused(`Cannot export ${traceFile}: ${why}.`, { cause: error });
  } finally {
    trace.close();
  }
}
