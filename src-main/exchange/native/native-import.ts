/** Imports Quorum Lab's native NDJSON format without loss. See {@link writeNativeFormat}. */
import { convertExportedEvent } from '../../trace/migrate/convert-events.ts';
import { inferCoverageFromRunHeader } from '../../trace/migrate/infer-coverage.ts';
import { readCoverage } from '../../trace/model/coverage/coverage.ts';
import type { EventKind, EventPayload, TraceEvent } from '../../trace/model/events.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { parseGroupOverview } from '../../trace/model/group-schema.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import { EVENT_FIELD_SCHEMAS } from '../../formats/events/event-field-schemas.ts';
import { validateFields, isEventId } from '../../formats/events/field-schema.ts';
import {
  type ImportedRun,
  type ImportJob,
  ANNOTATION_TABLES,
  type AnnotationRow,
  type AnnotationTable,
} from '../../formats/importing/import-job.ts';
import { parseJsonLine, createLineError } from '../../formats/files/json-line.ts';
import type { JsonFields } from '../../formats/files/json-line.ts';
import { readLines } from '../../formats/files/lines.ts';
import type { NumberedLine } from '../../formats/files/lines.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { nativeHeaderSchema, NATIVE_FORMAT_VERSION } from './native-format.ts';
import { NATIVE_FORMAT } from '../../formats/model/exchange-formats.ts';
import type { NativeHeader } from './native-format.ts';
import { SpoolReplayError } from '../../formats/importing/replayed-spools.ts';
import { pickMissingEventsFlag } from '../../trace/model/missing-events.ts';

const LINE_BYTES_MAX = 64 * 1024 * 1024;
const EXPORT_AGAIN = 'Export the original trace again.';
const NOTED_ROWS_MAX = 100_000;

type Gap = Extract<TraceEvent, { kind: 'gap' }>;

/**
 * Imports a file in the native NDJSON format.
 *
 * @throws ExchangeError that names the file, line and field of any invalid input.
 */
export function importNativeFormat(job: ImportJob): ImportedRun {
  const { file } = job;
  const lines = readLines(file, { lineBytesMax: LINE_BYTES_MAX, progress: job.progress });
  let header: NativeHeader | undefined;
  let overview: GroupOverview | undefined;
  let ended = false;
  const noted: { table: AnnotationTable; row: AnnotationRow }[] = [];
  for (const line of lines) {
    const fields = parseJsonLine(file, line, EXPORT_AGAIN);
    if (ended) throw createLineError(file, line.number, 'found data after the end marker', EXPORT_AGAIN);
    if (header === undefined) header = readHeader(file, line, fields);
    else if ('event' in fields) takeEvent(job, line, fields, header);
    else if ('table' in fields) {
      if (noted.length >= NOTED_ROWS_MAX)
        throw createLineError(
          file,
          line.number,
          `the file has more than ${NOTED_ROWS_MAX} notes and violations`,
          EXPORT_AGAIN,
        );
      noted.push(readNoted(file, line, fields));
    } else if ('groups' in fields && overview === undefined) overview = readOverview(file, line, fields);
    else if (fields['end'] === NATIVE_FORMAT) {
      ended = true;
      checkCount(job, line, fields);
    } else
      throw createLineError(
        file,
        line.number,
        'the line is not an event, a violation or a note',
        EXPORT_AGAIN,
      );
  }
  if (header === undefined) throw new ExchangeError(`${file} is empty. ${EXPORT_AGAIN}`);
  if (!ended)
    throw new ExchangeError(`${file} is truncated: its last line is missing. Copy the original file again.`);
  try {
    job.spools.close();
  } catch (error) {
    if (error instanceof SpoolReplayError)
      throw new ExchangeError(`${file}: ${error.message}. ${EXPORT_AGAIN}`, { cause: error });
    throw error;
  }
  const { run } = header;
  const coverage = run.coverage === undefined ? inferCoverageFromRunHeader(run) : readCoverage(run.coverage);
  return { header: { ...run, coverage }, ...closing(header), noted, overview, exportVersion: header.version };
}

function readOverview(file: string, { number }: NumberedLine, { groups }: JsonFields): GroupOverview {
  try {
    return parseGroupOverview(groups);
  } catch (error) {
    throw createLineError(file, number, getErrorMessage(error), EXPORT_AGAIN, { cause: error });
  }
}

function closing(header: NativeHeader): Pick<ImportedRun, 'status' | 'reason' | 'isMissingEvents'> {
  const { status, reason } = header;
  if (status === 'recording')
    return { status: 'truncated', reason: 'exported while it was still being recorded' };
  return { status, reason, ...pickMissingEventsFlag(header) };
}

function readHeader(file: string, { number }: NumberedLine, fields: JsonFields): NativeHeader {
  if (fields['format'] === NATIVE_FORMAT && Number(fields['version']) > NATIVE_FORMAT_VERSION)
    throw createLineError(
      file,
      number,
      `the file was written by a newer Quorum Lab (format version ${String(fields['version'])}; this one reads up to ${NATIVE_FORMAT_VERSION})`,
      'Update Quorum Lab to import it.',
    );
  const read = nativeHeaderSchema.safeParse(fields);
  if (read.success) return read.data;
  const issue = read.error.issues[0];
  const place = issue === undefined || issue.path.length === 0 ? '' : ` (${issue.path.join('.')})`;
  throw createLineError(
    file,
    number,
    `invalid trace export header${place}: ${issue?.message ?? ''}`,
    EXPORT_AGAIN,
  );
}

/** Validates an event and writes it to the spools (temporary event files) from which the trace is built. */
function takeEvent(
  job: ImportJob,
  { number }: NumberedLine,
  fields: JsonFields,
  { run }: NativeHeader,
): void {
  const { id, atNs, step, cause, event } = fields;
  const flaw =
    (isEventId(id) ? undefined : 'id must be an event id, such as n1/1/7') ??
    (isNatural(atNs) ? undefined : 'atNs must be a non-negative integer number of nanoseconds') ??
    (isNatural(step) ? undefined : 'step must be a non-negative integer') ??
    (cause === undefined || isEventId(cause) ? undefined : 'cause must be an event id') ??
    flawOfPayload(event);
  if (flaw !== undefined) throw createLineError(job.file, number, flaw, EXPORT_AGAIN);
  const [source = '', incarnation, seq] = (id as string).split('/');
  const head = { source, incarnation: Number(incarnation), seq: Number(seq) };
  const payload = event as Pick<Gap, 'kind'> & Partial<Gap>;
  try {
    if (payload.kind === 'gap' && source === 'recorder') {
      const { of, ofIncarnation, fromSeq, toSeq } = event as Gap;
      job.spools.gap(of, ofIncarnation, fromSeq, toSeq);
    }
    job.spools.take({
      ...head,
      atNs: atNs as number,
      step: step as number,
      cause: (cause as string | undefined) ?? null,
      json: JSON.stringify(convertExportedEvent(event as EventPayload, source, run)),
    });
  } catch (error) {
    if (error instanceof SpoolReplayError)
      throw createLineError(job.file, number, error.message, EXPORT_AGAIN, { cause: error });
    throw error;
  }
}

function flawOfPayload(event: unknown): string | undefined {
  if (typeof event !== 'object' || event === null) return 'event must be an object';
  const { kind } = event as { kind?: unknown };
  if (typeof kind !== 'string' || !Object.hasOwn(EVENT_FIELD_SCHEMAS, kind))
    return `event.kind ${JSON.stringify(String(kind).slice(0, 40))} is unknown to this version of Quorum Lab`;
  const flaw = validateFields(EVENT_FIELD_SCHEMAS[kind as EventKind], event as JsonFields);
  return flaw === undefined ? undefined : `event.${flaw}`;
}

function readNoted(
  file: string,
  { number }: NumberedLine,
  { table, row }: JsonFields,
): { table: AnnotationTable; row: AnnotationRow } {
  if (!ANNOTATION_TABLES.includes(table as AnnotationTable))
    throw createLineError(file, number, `table must be one of ${ANNOTATION_TABLES.join(', ')}`, EXPORT_AGAIN);
  if (typeof row !== 'object' || row === null)
    throw createLineError(file, number, 'row must be an object', EXPORT_AGAIN);
  for (const [column, value] of Object.entries(row)) {
    const holds = value === null || typeof value === 'string' || Number.isFinite(value);
    if (!holds)
      throw createLineError(file, number, `row.${column} must be a string, a number or null`, EXPORT_AGAIN);
  }
  return { table: table as AnnotationTable, row: row as AnnotationRow };
}

function checkCount(job: ImportJob, { number }: NumberedLine, { events }: JsonFields): void {
  if (events === job.spools.taken) return;
  throw createLineError(
    job.file,
    number,
    `the end marker gives ${String(events)} events, but the file contains ${job.spools.taken}`,
    EXPORT_AGAIN,
  );
}

function isNatural(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
