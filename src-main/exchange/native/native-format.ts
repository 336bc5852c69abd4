/**
 * Quorum Lab's native NDJSON export format, which holds everything in a trace. The first line is the header,
 * followed by the events in order, the findings and bookmarks, and the overview of a run with many Raft groups.
 * The last line gives the event count, so that a truncated file can be detected.
 */
import { z } from 'zod';
import { readGroupOverview } from '../../trace/reader/read-groups.ts';
import type { EventPayload, TraceEvent } from '../../trace/model/events.ts';
import { formatEventId } from '../../trace/model/events.ts';
import { isSourceName } from '../../formats/events/field-schema.ts';
import type { TraceSource } from '../trace-source.ts';
import type { ExportOutput } from '../../formats/files/output-file.ts';
import { redactBookmark, redactFinding, redactGroupOverview } from '../redaction/redact-annotations.ts';
import {
  ANNOTATION_TABLES,
  type AnnotationTable,
  type AnnotationRow,
} from '../../formats/importing/import-job.ts';
import { NATIVE_FORMAT } from '../../formats/model/exchange-formats.ts';
import { pickMissingEventsFlag } from '../../trace/model/missing-events.ts';
/**
 * The version of the NDJSON export format. Version 2 adds the `coverage` header field, and the events and
 * fields that were introduced in version 6 of the trace file's SQLite schema. Version 3 adds the overview of
 * a run with many Raft groups. Version 4 adds the history of the notes, and has no credentials from server logs.
 */
export const NATIVE_FORMAT_VERSION = 4;

const text = z.string().max(65_536);
const source = z.string().refine(isSourceName, 'must be a node name');

export const nativeHeaderSchema = z.strictObject({
  format: z.literal(NATIVE_FORMAT),
  version: z.number().int().min(1),
  run: z.strictObject({
    runId: z.string().regex(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/, 'must be a UUID'),
    title: text,
    protocol: text,
    profile: text,
    options: z.record(z.string(), z.unknown()),
    nodes: z.array(source).max(1_000),
    seed: z.number().int(),
    startedAt: z.iso.datetime({ offset: true }),
    scenario: z.string().max(4_194_304).nullable(),
    versions: z.record(z.string(), text),
    machine: z.strictObject({ os: text, cpu: text, cores: z.number().int().min(0) }),
    /** Absent in version 1. */
    coverage: z.record(z.string(), z.union([z.string(), z.record(z.string(), z.string())])).optional(),
  }),
  status: z.enum(['complete', 'recording', 'truncated']),
  reason: text.nullable(),
  isMissingEvents: z.literal(true).exactOptional(),
  events: z.number().int().min(0),
  redacted: z.boolean(),
});
export type NativeHeader = z.infer<typeof nativeHeaderSchema>;

export function writeNativeFormat(from: TraceSource, output: ExportOutput): void {
  const { header: run, status, reason, info, redaction } = from;
  const groups = readGroupOverview(from.trace.database);
  const header: NativeHeader = {
    format: NATIVE_FORMAT,
    version: NATIVE_FORMAT_VERSION,
    run: { ...run, options: { ...run.options } },
    status,
    reason,
    ...pickMissingEventsFlag(info),
    events: info.events,
    redacted: redaction !== undefined,
  };
  output.write(`${JSON.stringify(header)}\n`);
  let events = 0;
  for (const event of from.events()) {
    events++;
    output.write(`${eventLine(event)}\n`);
  }
  for (const table of ANNOTATION_TABLES) {
    for (const row of annotationRows(from, table)) output.write(`${JSON.stringify({ table, row })}\n`);
  }
  if (groups !== null)
    output.write(
      `${JSON.stringify({ groups: redaction ? redactGroupOverview(groups, redaction) : groups })}\n`,
    );
  output.write(`${JSON.stringify({ end: NATIVE_FORMAT, events })}\n`);
}

/** Formats an event. The payload is nested under `event`, exactly as it was recorded. */
function eventLine({ source, incarnation, seq, atNs, step, cause, ...payload }: TraceEvent): string {
  const head = { id: formatEventId({ source, incarnation, seq }), atNs, step, cause };
  return JSON.stringify({ ...head, event: payload as EventPayload });
}

function* annotationRows(
  { trace, info, redaction }: TraceSource,
  table: AnnotationTable,
): Generator<AnnotationRow> {
  // A hash would confirm a guess of the text.
  if (redaction !== undefined && table === 'replaced_note') return;
  const rows = trace.statement(`SELECT * FROM ${table} ORDER BY key`).iterate();
  for (const row of rows as Iterable<AnnotationRow>) {
    const { key: _key, ...columns } = row;
    if (redaction === undefined) yield columns;
    else if (table === 'finding') yield redactFinding(columns, redaction);
    else yield redactBookmark(columns, info.options, redaction);
  }
}
