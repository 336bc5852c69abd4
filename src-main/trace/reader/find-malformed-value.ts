/**
 * Looks for stored data that can make a query fail, to tell a damaged trace from a bug in the query. It is stricter than
 * `verifyTrace`, which must be quick and must accept the tables of every version.
 */
import { isRecord } from '../../text/records.ts';
import type { EventKind, EventPayload } from '../model/events.ts';
import { createInitialClusterState } from '../model/state/reducer.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { parseStoredJson } from '../stored-json.ts';
import { listTables } from './check-external-trace.ts';
import { validateQueryResult } from './validate-result.ts';

/** Well below the time after which the reader of an external trace is killed. */
const SEARCH_MS_MAX = 1_000;

/** The required fields of an event that hold a list or an object. */
type NestedFields<Event> = {
  [
    Field in keyof Event as Event[Field] extends object ? Field : never
  ]: Event[Field] extends readonly unknown[] ? [] : object;
};
type NestedFieldsOf<Kind> = NestedFields<Extract<EventPayload, { kind: Kind }>>;

/** The compiler reports any kind or field that is missing here. */
const EVENT_SHAPES: {
  readonly [
    Kind in EventKind as keyof NestedFieldsOf<Kind> extends never ? never : Kind
  ]: NestedFieldsOf<Kind>;
} = {
  configuration: { configuration: { voters: [], outgoing: [], learners: [] } },
  reads: { ids: [] },
  operator: { command: {} },
  'fault-started': { targets: [], parameters: {} },
  'node-started': { log: [] },
  send: { body: {} },
  'persist-begun': { ids: [] },
  'persist-completed': { ids: [] },
  'run-started': { nodes: [] },
  revealed: { entries: [] },
  inherited: { entries: [] },
  verdict: { rules: [] },
};

/** The columns that hold JSON, each with an example for `hasShape`. */
const JSON_SHAPES: Readonly<Record<string, unknown>> = {
  'run.options': {},
  'run.nodes': [''],
  'run.versions': {},
  'run.machine': {},
  'event.body': { kind: '' },
  'entry.commands': [''],
  'fault.targets': [''],
  'fault.parameters': {},
  'election.candidates': [''],
  'election.voters': [''],
  'finding.detail': null,
  'keyframe.state': createInitialClusterState(['']),
  'operation_density.latencies': null,
  'log_density.appended': null,
  'log_density.committed': null,
  'link_density.links': {},
};

/** Returns the first column, such as `event.body`, in which it finds a malformed value. It gives up on a very large trace. */
export function findMalformedValue(database: SqliteDatabase): string | undefined {
  const deadlineMs = performance.now() + SEARCH_MS_MAX;
  const tables = listTables(database).map(({ name }) => {
    const statement = database.prepare<[], unknown[]>(`SELECT * FROM "${name}"`).raw();
    return { name, columns: statement.columns(), rows: statement.iterate() };
  });
  // The tables take turns, so that a large one cannot use up the time of the others.
  const unread = new Set(tables);
  try {
    while (unread.size > 0 && performance.now() < deadlineMs) {
      for (const table of unread) {
        const { done, value: row } = table.rows.next();
        if (done) unread.delete(table);
        else
          for (const [at, { name, type }] of table.columns.entries())
            if (!isWellFormed(row[at], `${table.name}.${name}`, type)) return `${table.name}.${name}`;
      }
    }
    return undefined;
  } finally {
    for (const { rows } of unread) rows.return?.();
  }
}

function isWellFormed(value: unknown, column: string, sqlType: string | null): boolean {
  if (value === null) return true;
  if (sqlType !== 'TEXT') return typeof value === 'number' && Math.abs(value) <= Number.MAX_SAFE_INTEGER;
  if (typeof value !== 'string') return false;
  if (!Object.hasOwn(JSON_SHAPES, column)) return true;
  const json = parseStoredJson(value);
  try {
    validateQueryResult(json);
  } catch {
    return false;
  }
  if (json === undefined || !hasShape(json, JSON_SHAPES[column])) return false;
  return column !== 'event.body' || hasShape(json, EVENT_SHAPES[(json as { kind: never }).kind] ?? null);
}

/** True if a value has the type and the fields of an example, at every level. A null in the example allows any value. */
function hasShape(value: unknown, example: unknown): boolean {
  if (example === null) return true;
  if (Array.isArray(example))
    return Array.isArray(value) && value.every((item) => hasShape(item, example[0] ?? null));
  if (!isRecord(example)) return typeof value === typeof example;
  return isRecord(value) && Object.entries(example).every(([name, inner]) => hasShape(value[name], inner));
}
