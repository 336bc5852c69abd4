import type { EarlierOutput } from '../formats/files/assert-replaceable.ts';
import { isImportedTrace } from '../trace/coverage-rows.ts';
import { TraceConnection } from '../trace/reader/connection.ts';

/** Recognizes a trace that a command may replace without `--force`. A new run brings back neither notes nor an import. */
export const EARLIER_TRACE: EarlierOutput = (file) => {
  let trace: TraceConnection | undefined;
  try {
    trace = new TraceConnection(file, { anyVersion: true });
    if (isImportedTrace(trace.database)) return 'is an imported trace';
    return trace.statement('SELECT 1 FROM bookmark').get() === undefined
      ? undefined
      : 'is a trace with notes';
  } catch {
    return 'exists, and is not a trace that a run has written';
  } finally {
    trace?.close();
  }
};
