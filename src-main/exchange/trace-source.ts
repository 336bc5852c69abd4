/** The input of every export: a trace's events in order, its run header and its annotations. */
import type { NodeId } from '../consensus/replica.ts';
import type { TraceEvent } from '../trace/model/events.ts';
import type { TraceInfo, TraceStatus } from '../trace/model/queries/queries.ts';
import type { RunHeader } from '../trace/trace-messages.ts';
import type { TraceConnection } from '../trace/reader/connection.ts';
import { queryTraceInfo } from '../trace/reader/queries/overview.ts';
import { readInitialNodes } from '../trace/reader/queries/state-at.ts';
import { readAllEvents } from '../trace/reader/rows.ts';
import type { ExportOutput } from '../formats/files/output-file.ts';
import type { TraceRedactor } from './redaction/redaction.ts';
import { KeyRangeExpander } from './redaction/range-expander.ts';

export interface TraceSource {
  readonly trace: TraceConnection;
  readonly info: TraceInfo;
  readonly header: RunHeader;
  readonly status: TraceStatus;
  readonly reason: string | null;
  /** Every node that took part at any time. */
  readonly nodes: readonly NodeId[];
  readonly redaction: TraceRedactor | undefined;
  /** Yields the events in order, redacted if requested. */
  events(): Generator<TraceEvent>;
}

/** A function that writes a trace in one format. */
export type ExportWriter = (source: TraceSource, output: ExportOutput) => void;

const PROGRESS_EVENTS = 20_000;

/**
 * Creates the input for an export. `redactedId` is the run id for a redacted export. `title` is the run's
 * current title, if it was renamed.
 */
export function createTraceSource(
  trace: TraceConnection,
  redaction: TraceRedactor | undefined,
  { redactedId, title: newTitle }: { readonly redactedId: string; readonly title?: string | undefined },
  progress: (done: number, total: number) => void,
): TraceSource {
  const known = queryTraceInfo(trace);
  const { runId, title, protocol, profile, options, seed, startedAt, scenario, versions, machine } = known;
  const nodes = readInitialNodes(trace);
  const header = {
    runId,
    title: newTitle ?? title,
    protocol,
    profile,
    options,
    nodes,
    seed,
    startedAt,
    scenario,
    versions,
    machine,
    coverage: known.coverage,
  };
  const reason = reasonOf(trace, known);
  return {
    trace,
    info: known,
    header: redaction?.header(header, redactedId) ?? header,
    status: known.status,
    reason:
      reason === null || redaction === undefined ? reason : redactReason(reason, known.status, redaction),
    nodes: redaction === undefined ? known.nodes : known.nodes.map((node) => redaction.node(node)),
    redaction,
    *events() {
      let done = 0;
      const ranges = new KeyRangeExpander(trace);
      for (const event of readAllEvents(trace.database)) {
        yield redaction === undefined ? event : redaction.event(ranges.expand(event));
        if (++done % PROGRESS_EVENTS === 0) progress(done, known.events);
      }
      progress(known.events, known.events);
    },
  };
}

/** The reason why a complete run stopped may quote a step that failed. The lab words that of a truncated one. */
function redactReason(reason: string, status: TraceStatus, redaction: TraceRedactor): string {
  return status === 'complete' ? redaction.diagnostic(reason) : redaction.sentence(reason);
}

/**
 * Returns the reason for the trace's status (for example, why it is truncated). It is read from the file if
 * the trace was closed, and inferred otherwise.
 */
function reasonOf(trace: TraceConnection, known: TraceInfo): string | null {
  const stored = trace.statement('SELECT status, status_reason AS reason FROM run').get() as {
    status: TraceStatus;
    reason: string | null;
  };
  return stored.status === 'recording' ? known.statusReason : stored.reason;
}
