/** Combines the invocation and completion of each client operation into one row. */
import type { OperationId } from '../../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../model/events.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { BatchedInsert } from './batched-insert.ts';
import type { EventDensityWriter } from './density.ts';

type InvokeEvent = Extract<TraceEvent, { kind: 'invoke' }>;
type CompleteEvent = Extract<TraceEvent, { kind: 'complete' }>;

interface Operation {
  id: OperationId;
  invoke: InvokeEvent | undefined;
  complete: CompleteEvent | undefined;
}

const INVOKE_COLUMNS = ['client', 'call', 'op_key', 'value', 'expected', 'stale', 'invoked_ns', 'due_ns'];
const COMPLETE_COLUMNS = ['completed_ns', 'outcome', 'log_index', 'node', 'result', 'attempts', 'error'];

export class OperationTableWriter {
  /** The total number of operations invoked in the trace. */
  invoked = 0;
  /** The due time of each operation that has not completed. */
  readonly #dueNs = new Map<OperationId, Nanoseconds>();
  readonly #density: EventDensityWriter;
  #changed = new Map<OperationId, Operation>();
  readonly #write: BatchedInsert;
  readonly #complete: BatchedInsert;

  /**
   * Resumes tracking the operations that were still in flight when an earlier recorder stopped writing this
   * file.
   */
  constructor(database: SqliteDatabase, density: EventDensityWriter) {
    this.#density = density;
    const open = database.prepare(
      'SELECT id, due_ns FROM operation WHERE completed_ns IS NULL AND due_ns IS NOT NULL',
    );
    for (const row of open.raw().iterate() as Iterable<[OperationId, Nanoseconds]>) this.#dueNs.set(...row);
    const columns = ['id', ...INVOKE_COLUMNS, ...COMPLETE_COLUMNS];
    this.#write = new BatchedInsert(database, 'operation', columns, INVOKE_COLUMNS);
    this.#complete = new BatchedInsert(database, 'operation', columns, COMPLETE_COLUMNS);
  }

  invoke(event: InvokeEvent): void {
    this.invoked++;
    this.#dueNs.set(event.operation, getDueNs(event));
    this.#density.invoked(event.atNs);
    this.#operation(event.operation).invoke = event;
  }

  complete(event: CompleteEvent): void {
    this.#operation(event.operation).complete = event;
    const { operation, atNs, outcome } = event;
    this.#density.completed(atNs, outcome, atNs - (this.#dueNs.get(operation) ?? atNs));
    this.#dueNs.delete(operation);
  }

  flush(): void {
    for (const { id, invoke, complete } of this.#changed.values()) {
      const rows = invoke === undefined ? this.#complete : this.#write;
      rows.add(id, ...invocation(invoke), ...completion(complete));
    }
    this.#complete.flush();
    this.#write.flush();
    this.#changed.clear();
  }

  #operation(id: OperationId): Operation {
    let operation = this.#changed.get(id);
    if (operation === undefined) {
      operation = { id, invoke: undefined, complete: undefined };
      this.#changed.set(id, operation);
    }
    return operation;
  }
}

function getDueNs({ atNs, waitedNs = 0 }: InvokeEvent): Nanoseconds {
  return atNs - Math.max(0, Math.trunc(waitedNs));
}

function invocation(event: InvokeEvent | undefined): unknown[] {
  if (event === undefined) return INVOKE_COLUMNS.map(() => null);
  const { client, call, key, value, expected, stale, atNs } = event;
  return [client, call, key, value ?? null, expected ?? null, stale === true ? 1 : 0, atNs, getDueNs(event)];
}

function completion(event: CompleteEvent | undefined): unknown[] {
  if (event === undefined) return [null, 'open', null, null, null, null, null];
  const { atNs, outcome, index, node, value, attempts, error } = event;
  return [atNs, outcome, index ?? null, node ?? null, value ?? null, attempts, error ?? null];
}
