/** Exports a table of a trace as CSV with a header row. */
import {
  getMeasureCertainty,
  measureCampaign,
  type RunMetricName,
} from '../../trace/model/coverage/certainty.ts';
import { formatCsvRow, type CsvCell } from '../../text/csv.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import { formatEventId } from '../../trace/model/events.ts';
import type { TraceConnection } from '../../trace/reader/connection.ts';
import { readElections } from '../../trace/reader/rows.ts';
import { getExpectedSchemaObjects } from '../../trace/schema.ts';
import type { TraceSource, ExportWriter } from '../trace-source.ts';
import { isEventId } from '../../formats/events/field-schema.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import type { ExportOutput } from '../../formats/files/output-file.ts';
import type { TraceRedactor } from '../redaction/redaction.ts';
import { suggestOrList } from '../../text/nearest-name.ts';

type Value = CsvCell | Uint8Array;

/** Returns the table names, in the order of the trace format's documentation. */
export function listExportableTables(): string[] {
  return [...getExpectedSchemaObjects()]
    .filter(([, sql]) => sql.startsWith('CREATE TABLE'))
    .map(([name]) => name);
}

/**
 * Returns a function that exports the given trace table as CSV.
 *
 * @throws ExchangeError that lists the valid table names if the name is unknown.
 */
export function createCsvWriter(table = 'event'): ExportWriter {
  const names = listExportableTables();
  if (!names.includes(table))
    throw new ExchangeError(`Unknown table "${table}". ${suggestOrList(table, names, 'tables')}`);
  return table === 'event' ? writeEvents : (from, output) => writeTable(from, table, output);
}

/**
 * True if the table contains non-ASCII text and therefore needs {@link CSV_BOM}. `table` must be one of
 * {@link listExportableTables}.
 */
export function needsByteOrderMark(trace: TraceConnection, table = 'event'): boolean {
  const columns = trace.statement(`SELECT * FROM ${table}`).columns();
  const isBeyondAscii = columns
    .map(({ name }) => `octet_length("${name}") <> length("${name}")`)
    .join(' OR ');
  return trace.statement(`SELECT 1 FROM ${table} WHERE ${isBeyondAscii} LIMIT 1`).get() !== undefined;
}

function writeEvents(from: TraceSource, output: ExportOutput): void {
  output.write(
    formatCsvRow(['id', 'source', 'incarnation', 'seq', 'at_ns', 'step', 'cause', 'kind', 'body']),
  );
  for (const event of from.events()) output.write(formatCsvRow(eventCells(event)));
}

function eventCells(event: TraceEvent): CsvCell[] {
  const { source, incarnation, seq, atNs, step, cause, ...payload } = event;
  const id = formatEventId(event);
  return [id, source, incarnation, seq, atNs, step, cause ?? null, event.kind, JSON.stringify(payload)];
}

/**
 * For each table, maps the columns that hold a measurement to the name of that metric. The "leaderless time"
 * metric is not listed, because it is the difference between two columns.
 */
const MEASURED_COLUMNS: Readonly<Record<string, Readonly<Record<string, RunMetricName>>>> = {
  election: {
    detection_ms: 'detection',
    campaign_ms: 'campaign',
    first_commit_ms: 'firstCommit',
    split_votes: 'splitVotes',
  },
  leaderless: { 'to_ns-from_ns': 'leaderless' },
  message: { bytes: 'messageBytes' },
  run: { seed: 'seed', messages: 'messages', operations: 'operations' },
};

/**
 * Writes a table as CSV. An unknown value becomes an empty cell. If some values are only lower bounds, an
 * extra column, `lower_bounds`, lists the affected columns of each row.
 */
function writeTable({ trace, redaction }: TraceSource, table: string, output: ExportOutput): void {
  const rows = trace.statement(`SELECT * FROM ${table}`);
  const columns = rows.columns().map(({ name }) => name);
  const inexact = Object.entries(MEASURED_COLUMNS[table] ?? {}).filter(
    ([, measure]) => getMeasureCertainty(measure, trace.coverage) !== 'exact',
  );
  const hasBounds = inexact.some(
    ([, measure]) => getMeasureCertainty(measure, trace.coverage) === 'at-least',
  );
  output.write(formatCsvRow(hasBounds ? [...columns, 'lower_bounds'] : columns));
  for (const row of rows.raw().iterate() as Iterable<Value[]>) {
    const cells =
      redaction === undefined
        ? row
        : row.map((cell, at) => redactCell(table, columns[at] ?? '', cell, redaction));
    const bounds: string[] = [];
    for (const [column, measure] of inexact) {
      const at = columns.indexOf(column);
      // The first column of an election is its number.
      const [election] = measure === 'campaign' ? readElections(trace.database, 1, Number(row[0])) : [];
      const campaign = election && measureCampaign(election, trace.coverage);
      if (campaign?.certainty === 'exact') cells[at] = campaign.ms;
      else if (at >= 0 && getMeasureCertainty(measure, trace.coverage, Number(cells[at])) === 'unknown')
        cells[at] = null;
      else bounds.push(column);
    }
    if (hasBounds) cells.push(bounds.join(' '));
    output.write(
      formatCsvRow(
        cells.map((cell) => (cell instanceof Uint8Array ? Buffer.from(cell).toString('hex') : cell)),
      ),
    );
  }
}

/**
 * The columns, in any table, that contain only keywords and ids generated by Quorum Lab, and so need no
 * redaction.
 */
const SAFE_COLUMNS: ReadonlySet<string> = new Set([
  'aspect',
  'call',
  'created_at',
  'edited_at',
  'extent',
  'fate',
  'kind',
  'outcome',
  'protocol',
  'role',
  'rule',
  'run_id',
  'started_at',
  'status',
]);
const NODE_COLUMNS: ReadonlySet<string> = new Set([
  'leader',
  'node',
  'previous_leader',
  'receiver',
  'sender',
  'source',
]);
const LISTS: Readonly<Record<string, string>> = {
  'run.nodes': 'nodes',
  'fault.targets': 'targets',
  'election.candidates': 'candidates',
  'election.voters': 'voters',
};

const JSON_COLUMNS: ReadonlySet<string> = new Set([
  'keyframe.state',
  'finding.detail',
  'operation_density.latencies',
  'log_density.appended',
  'log_density.committed',
  'link_density.links',
]);

/** Redacts a cell. Any text that is not known to be safe is hashed. */
function redactCell(table: string, column: string, cell: Value, redaction: TraceRedactor): Value {
  if (column === 'hash' && typeof cell === 'number') return redaction.chainHash(cell);
  if (cell instanceof Uint8Array) return redaction.hash(Buffer.from(cell).toString('hex'));
  if (typeof cell !== 'string') return cell;
  const place = `${table}.${column}`;
  if (isEventId(cell)) return redaction.eventId(cell);
  if (NODE_COLUMNS.has(column)) return redaction.node(cell);
  if (SAFE_COLUMNS.has(column) || place === 'bookmark.id') return cell;
  if (column === 'type' || place === 'fault.id') return redaction.name(cell);
  if (column === 'profile') return redaction.profile(cell);
  if (place === 'operation.id') return redaction.operation(cell);
  if (place === 'operation.client') return redaction.client(cell);
  if (place === 'message.reason') return redaction.sentence(cell);
  if (place === 'entry.commands') return redactCommands(cell, redaction);
  const list = LISTS[place];
  if (list !== undefined || JSON_COLUMNS.has(place)) return redactJson(cell, list ?? '', redaction);
  return redaction.hash(cell);
}

function redactCommands(json: string, redaction: TraceRedactor): string {
  try {
    const commands = JSON.parse(json) as unknown[];
    return JSON.stringify(commands.map((text) => redaction.command(String(text))));
  } catch {
    return redaction.hash(json);
  }
}

function redactJson(json: string, name: string, redaction: TraceRedactor): string {
  try {
    return JSON.stringify(redaction.tree(JSON.parse(json), name));
  } catch {
    return redaction.hash(json);
  }
}
