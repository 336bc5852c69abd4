import { toNumber, type ResultCell } from './result.ts';

/** The place in the trace that a row refers to. At least one of the fields is set. */
export interface RowTarget {
  readonly event: string | null;
  readonly atNs: number | null;
  /** A value that may be the id of a client operation. */
  readonly operation?: string;
}

const EVENT_COLUMN = /^(?:id|event|event_id|cause)$/;
const EVENT_ID = /^[^/\s]{1,64}\/\d{1,10}\/\d{1,16}$/;
/** Only these names are timestamps. Other columns in the same units, such as `max_ns`, are durations. */
const TIME_COLUMN =
  /^(?:(?:at|from|to|first|last|sent|arrived|delivered|ended|invoked|completed|started|elected|applied|lifted)_n?s|second)$/;

/** Returns the event and the time that a row refers to, or null if it has neither. */
export function findRowTarget(columns: readonly string[], row: readonly ResultCell[]): RowTarget | null {
  const cells = columns.map((name, at) => ({ name: name.toLowerCase(), value: row[at] ?? null }));
  const atNs = cells
    .filter(({ name }) => TIME_COLUMN.test(name))
    .map(({ name, value }) => Math.round((toNumber(value) ?? -1) * (name.endsWith('_ns') ? 1 : 1e9)))
    .find((ns) => ns >= 0);
  const ownId = ['source', 'incarnation', 'seq'].map(
    (part) => cells.find(({ name }) => name === part)?.value,
  );
  // A row that has its own time does not describe its cause, which happened earlier.
  const ids = cells.filter(({ name }) => EVENT_COLUMN.test(name) && (name !== 'cause' || atNs === undefined));
  const event = [ownId.join('/'), ...ids.map(({ value }) => String(value))].find((id) => EVENT_ID.test(id));
  if (event !== undefined) return { event, atNs: atNs ?? null };
  if (atNs === undefined) return null;
  const isOperation = cells.some(({ name }) => /^(?:invoked|completed)_n?s$/.test(name));
  const id = cells.find(({ name }) => name === 'id')?.value;
  return { event: null, atNs, ...(isOperation && typeof id === 'string' && { operation: id }) };
}
