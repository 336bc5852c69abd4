/** Opens the trace of a replay page in memory, with SQLite's WebAssembly build. */
import initializeSqlite, { type Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import { expandTrace } from '../trace/expand.ts';
import { QueryableTrace } from '../trace/reader/queryable-trace.ts';
import type { SqliteDatabase } from '../trace/sqlite.ts';
import { WasmStatement } from './wasm-statement.ts';
import type { OpenMessage } from './worker-messages.ts';

export class EmbeddedTrace extends QueryableTrace {
  readonly database: SqliteDatabase;
  readonly shared = false;
  readonly #fileBytes: number;

  constructor(prepare: (sql: string) => WasmStatement, fileBytes: number) {
    super();
    // Queries call no other method of the database.
    this.database = { prepare } as unknown as SqliteDatabase;
    this.#fileBytes = fileBytes;
  }

  readFileBytes(): number {
    return this.#fileBytes;
  }

  isRecorderAlive(): boolean {
    return false;
  }
}

/** Loads a compact trace and rebuilds its indexes. */
export async function openEmbeddedTrace({ sqlite, trace, fileBytes }: OpenMessage): Promise<EmbeddedTrace> {
  const { capi, oo1, wasm } = await loadSqlite(sqlite);
  const database = new oo1.DB(':memory:');
  const size = trace.byteLength;
  const flags = capi.SQLITE_DESERIALIZE_FREEONCLOSE | capi.SQLITE_DESERIALIZE_RESIZEABLE;
  const image = wasm.allocFromTypedArray(new Uint8Array(trace));
  database.checkRc(capi.sqlite3_deserialize(database, 'main', image, size, size, flags));
  database.exec('PRAGMA trusted_schema = OFF');
  expandTrace((sql) => void database.exec(sql));
  database.exec('PRAGMA query_only = ON');
  return new EmbeddedTrace((sql) => new WasmStatement(capi, database, sql), fileBytes);
}

/** The loader options that the package accepts but does not declare. */
interface LoaderOptions {
  instantiateWasm(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void): void;
}

/** Starts SQLite from the bytes of its module. By default, the package would fetch them. */
function loadSqlite(bytes: ArrayBuffer): Promise<Sqlite3Static> {
  // These storage back ends would load further scripts, and an in-memory database needs none of them.
  const vfs = { kvvfs: true, opfs: true, 'opfs-vfs': true, 'opfs-sahpool': true, 'opfs-wl': true };
  Object.assign(globalThis, { sqlite3ApiConfig: { disable: { vfs } } });
  const initialize: (options: LoaderOptions) => Promise<Sqlite3Static> = initializeSqlite;
  return new Promise((resolve, reject) => {
    initialize({
      instantiateWasm(imports, done) {
        WebAssembly.instantiate(bytes, imports).then(({ instance }) => done(instance), reject);
      },
    }).then(resolve, reject);
  });
}
