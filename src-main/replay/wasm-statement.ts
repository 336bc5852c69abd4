import type { Database, PreparedStatement, Sqlite3Static } from '@sqlite.org/sqlite-wasm';

type Value = string | number | null;
/** A positional parameter, or an object that holds named parameters. */
type Parameter = Value | Readonly<Record<string, Value>>;

/**
 * A read-only statement on SQLite's WebAssembly build, with the better-sqlite3 methods that the trace queries
 * call. It is compiled for each execution and finalized afterwards, because WebAssembly memory is not garbage
 * collected.
 */
export class WasmStatement {
  readonly #capi: Sqlite3Static['capi'];
  readonly #database: Database;
  readonly #sql: string;
  #shape: 'object' | 'array' | 'first column' = 'object';

  constructor(capi: Sqlite3Static['capi'], database: Database, sql: string) {
    this.#capi = capi;
    this.#database = database;
    this.#sql = sql;
  }

  pluck(): this {
    this.#shape = 'first column';
    return this;
  }

  raw(): this {
    this.#shape = 'array';
    return this;
  }

  get(...parameters: Parameter[]): unknown {
    const [first] = this.iterate(...parameters);
    return first;
  }

  all(...parameters: Parameter[]): unknown[] {
    return [...this.iterate(...parameters)];
  }

  *iterate(...parameters: Parameter[]): Generator<unknown> {
    const statement = this.#database.prepare(this.#sql);
    try {
      this.#bind(statement, parameters);
      const names = statement.getColumnNames();
      while (statement.step()) yield this.#readRow(statement, names);
    } finally {
      statement.finalize();
    }
  }

  #bind(statement: PreparedStatement, parameters: readonly Parameter[]): void {
    const named = parameters.find((parameter) => typeof parameter === 'object' && parameter !== null);
    const positional = parameters.filter((parameter) => typeof parameter !== 'object' || parameter === null);
    for (let index = 1; index <= statement.parameterCount; index++) {
      const name = this.#capi.sqlite3_bind_parameter_name(statement, index);
      const value = name ? named?.[name.slice(1)] : positional.shift();
      if (value === undefined) throw new RangeError(`the SQL parameter ${name ?? index} has no value`);
      // better-sqlite3 binds every number as a double, which changes the result of a division.
      if (typeof value === 'number') this.#capi.sqlite3_bind_double(statement, index, value);
      else statement.bind(index, value);
    }
  }

  #readRow(statement: PreparedStatement, names: readonly string[]): unknown {
    if (this.#shape === 'first column') return this.#readColumn(statement, 0);
    if (this.#shape === 'array') return names.map((_, index) => this.#readColumn(statement, index));
    return Object.fromEntries(names.map((name, index) => [name, this.#readColumn(statement, index)]));
  }

  #readColumn(statement: PreparedStatement, index: number): unknown {
    const { sqlite3_column_type: typeOf, SQLITE_INTEGER, SQLITE_FLOAT } = this.#capi;
    // Read integers as doubles, as better-sqlite3 does. Otherwise a large one would become a BigInt.
    return typeOf(statement, index) === SQLITE_INTEGER
      ? statement.get(index, SQLITE_FLOAT)
      : statement.get(index);
  }
}
