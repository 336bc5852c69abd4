/** Maintains the `fault` table. */
import { formatEventId } from '../model/events.ts';
import type { TraceEvent } from '../model/events.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';

type FaultEvent = Extract<TraceEvent, { kind: `fault-${string}` }>;

export class FaultTableWriter {
  readonly #started: SqliteStatement;
  readonly #times: Readonly<Record<Exclude<FaultEvent['kind'], 'fault-started'>, SqliteStatement>>;

  constructor(database: SqliteDatabase) {
    this.#started = database.prepare(
      `INSERT INTO fault (id, type, targets, parameters, from_ns, event) VALUES (?, ?, ?, ?, ?, ?)
      ON CONFLICT (id) DO UPDATE SET type = excluded.type, targets = excluded.targets,
        parameters = excluded.parameters, from_ns = excluded.from_ns, event = excluded.event`,
    );
    // A fault's events come from several spool files and can arrive in any order, so keep the earliest time.
    const keepFirst = (column: string): SqliteStatement =>
      database.prepare(
        `INSERT INTO fault (id, ${column}) VALUES (?, ?)
        ON CONFLICT (id) DO UPDATE SET ${column} = min(coalesce(${column}, excluded.${column}), excluded.${column})`,
      );
    this.#times = {
      'fault-ended': keepFirst('to_ns'),
      'fault-applied': keepFirst('applied_ns'),
      'fault-lifted': keepFirst('lifted_ns'),
    };
  }

  feed(event: FaultEvent): void {
    if (event.kind !== 'fault-started') {
      this.#times[event.kind].run(event.fault, event.atNs);
      return;
    }
    const { fault, type, targets, parameters, atNs } = event;
    this.#started.run(
      fault,
      type,
      JSON.stringify(targets),
      JSON.stringify(parameters),
      atNs,
      formatEventId(event),
    );
  }
}
