/**
 * Keeps the times, facts and texts of all lines in a temporary database. Each file is therefore parsed only once, its
 * lines can be read back in any order, and memory use does not depend on its length.
 */
import type { SourceLine } from '../../trace/model/source-lines.ts';
import { openDatabase, type SqliteDatabase, type SqliteStatement } from '../../trace/sqlite.ts';
import { holdsForAnyProgram } from '../facts/common-warnings.ts';
import type { LogFact, MemberRef } from '../facts/facts.ts';
import type { LineTime } from '../lines/log-line.ts';
import { LineLedger } from '../warnings/line-ledger.ts';
import type { FactLine } from './server-log.ts';
import type { LoggingProgram } from '../facts/line-writer.ts';
import { ALL_LAYOUTS, BARE_LAYOUT, type Layouts } from './line-layouts.ts';
import { getMemberRefKind } from '../servers/member-registry.ts';
import { LineBlock, packLines, type BlockLine, unpackTexts } from './line-block.ts';
import type { LineOrder } from './line-order.ts';
import type { AttributedLine, LineRange } from './split-servers.ts';

/** Selects lines from a stream, which consists of the lines of one file that have the same wrapper. */
export interface LineSelection extends LoggingProgram {
  readonly stream: number;
  readonly order: LineOrder;
  readonly layouts?: Layouts;
  readonly range?: LineRange;
  readonly writer?: MemberRef;
}

interface StoredLine {
  readonly stream: number;
  readonly time: LineTime;
  readonly layout?: Layouts;
  /** The program that wrote the line, as far as it is known at that line. */
  readonly program: LoggingProgram | undefined;
  readonly facts: readonly LogFact[];
  readonly pattern?: number | undefined;
  readonly number: number;
  readonly text: string;
}

/** The limits on the lines that wait to be written. They must be collected as short-lived garbage. */
const PENDING_LINES_MAX = 512;
const PENDING_LENGTH_MAX = 64 * 1024;
const LINES_PER_REPORT = 10_000;
/** How often an import usually reads each line back. */
const USUAL_PASSES = 4;
const UNKNOWN_PROGRAM = -1;

export class LineStore {
  /** Counts every line of the input, including those that are not stored. */
  readonly ledger = new LineLedger();
  readonly #database: SqliteDatabase;
  readonly #statements = new Map<string, SqliteStatement>();
  readonly #programs: LoggingProgram[] = [];
  /** The lines of each stream that are not in a block yet. */
  readonly #pending = new Map<number, BlockLine[]>();
  /** The streams that have a copy in time order. The copy has the negative of the stream's number. */
  readonly #sorted = new Set<number>();
  /** The texts of the block that was needed last. */
  #texts: { block: number; texts: readonly string[] } | undefined;
  #pendingLines = 0;
  #pendingLength = 0;
  #streams = 0;
  #lines = 0;
  #linesRead = 0;
  #reportReads: ((share: number) => void) | undefined;

  constructor(file: string) {
    this.#database = openDatabase(file);
    // The file is deleted after the import, so it needs no durability. Sorting must not write elsewhere.
    // Unless its size is set again, the cache keeps its number of pages, and so grows with the page size.
    this.#database.exec(`
      PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; PRAGMA temp_store = MEMORY;
      PRAGMA page_size = 32768; PRAGMA cache_size = -4096;
      CREATE TABLE block (id INTEGER PRIMARY KEY, stream, numbers, facts);
      CREATE TABLE block_texts (id INTEGER PRIMARY KEY, texts);
      CREATE INDEX by_stream ON block (stream);
      CREATE TABLE unsorted (position INTEGER PRIMARY KEY, at_us, line);
      CREATE INDEX by_time ON unsorted (at_us);
      BEGIN`);
  }

  /** Returns the number of a new stream. */
  createStream(): number {
    return ++this.#streams;
  }

  add({ stream, time, program, layout = BARE_LAYOUT, facts, pattern, number, text }: StoredLine): void {
    this.#lines++;
    this.#append(stream, {
      time,
      program: this.#numberProgram(program),
      layout,
      facts,
      pattern,
      number,
      text,
    });
  }

  /** Corrects the times of the lines that a stream has so far. */
  shift(stream: number, shiftUs: number, isZoned: boolean): void {
    for (const block of this.#readBlocks(stream)) {
      const lines = Array.from({ length: block.length }, (_, at) => {
        const line = block.unpack(at, this.#readText(block.id, at));
        return { ...line, time: { ...line.time, atUs: line.time.atUs + shiftUs, isZoned } };
      });
      this.#prepare('UPDATE block SET numbers = ? WHERE id = ?').run(packLines(lines)[0], block.id);
    }
  }

  readTimes(selection: LineSelection): Generator<number> {
    return this.#select(selection, (block, at) => block.atUs(at));
  }

  readWriters(selection: LineSelection): Generator<AttributedLine> {
    return this.#select(selection, (block, at) => {
      const facts = block.facts(at);
      return { atUs: block.atUs(at), writer: findWriter(facts), isStart: facts.some(isStart) };
    });
  }

  /** @param file The label of the stream's file. */
  readLines(selection: LineSelection, file: string): Generator<FactLine> {
    return this.#select(selection, (block, at) => ({
      atUs: block.atUs(at),
      withinUs: block.withinUs(at),
      isZoned: block.isZoned(at),
      facts: selection.system === 'unknown' ? block.facts(at).filter(holdsForAnyProgram) : block.facts(at),
      pattern: block.pattern(at),
      source: new StoredSource(file, block.number(at), this.#readText, block.id, at),
    }));
  }

  /** Reports the estimated share of all reading that is done, from 0 to 1. */
  watchReads(report: (share: number) => void): void {
    this.#reportReads = report;
  }

  close(): void {
    this.#database.close();
  }

  readonly #readText = (block: number, at: number): string => {
    if (this.#texts?.block !== block) {
      const packed = this.#prepare('SELECT texts FROM block_texts WHERE id = ?').pluck().get(block) as string;
      this.#texts = { block, texts: unpackTexts(packed) };
    }
    return this.#texts.texts[at] ?? '';
  };

  #numberProgram(program: LoggingProgram | undefined): number {
    if (program === undefined) return UNKNOWN_PROGRAM;
    const { system, product } = program;
    const at = this.#programs.findIndex((one) => one.system === system && one.product === product);
    return at >= 0 ? at : this.#programs.push({ system, product }) - 1;
  }

  #append(stream: number, line: BlockLine): void {
    const pending = this.#pending.get(stream);
    if (pending === undefined) this.#pending.set(stream, [line]);
    else pending.push(line);
    this.#pendingLength += line.text.length;
    if (++this.#pendingLines >= PENDING_LINES_MAX || this.#pendingLength >= PENDING_LENGTH_MAX) this.#flush();
  }

  #flush(): void {
    const insert = this.#prepare('INSERT INTO block (stream, numbers, facts) VALUES (?, ?, ?)');
    const insertTexts = this.#prepare('INSERT INTO block_texts VALUES (?, ?)');
    for (const [stream, lines] of this.#pending) {
      const [numbers, facts, texts] = packLines(lines);
      insertTexts.run(insert.run(stream, numbers, facts).lastInsertRowid, texts);
    }
    this.#pending.clear();
    this.#pendingLines = this.#pendingLength = 0;
  }

  /** Lines from before the system or product was known belong to every selection. */
  *#select<Line>(
    { stream, system, product, order, layouts = ALL_LAYOUTS, range, writer }: LineSelection,
    read: (block: LineBlock, at: number) => Line,
  ): Generator<Line> {
    const isSelected = this.#programs.map(
      (program) =>
        system === 'unknown' || (program.system === system && (program.product ?? product) === product),
    );
    const isReversed = order === 'newest first';
    const { skip = 0, count = Infinity } = range ?? {};
    let position = 0;
    const blocks = this.#readBlocks(order === 'unordered' ? this.#sort(stream) : stream, isReversed);
    for (const block of blocks)
      for (let step = 0; step < block.length; step++) {
        const at = isReversed ? block.length - 1 - step : step;
        const program = block.program(at);
        if (program !== UNKNOWN_PROGRAM && isSelected[program] !== true) continue;
        if ((block.layout(at) & layouts) === 0) continue;
        if (writer !== undefined && findWriter(block.facts(at)) !== writer) continue;
        if (position++ < skip) continue;
        if (position > skip + count) return;
        if (++this.#linesRead % LINES_PER_REPORT === 0)
          this.#reportReads?.(Math.min(1, this.#linesRead / (USUAL_PASSES * this.#lines)));
        yield read(block, at);
      }
  }

  /** Each block is a query of its own, so that the caller may write in between, or stop at any time. */
  *#readBlocks(stream: number, isReversed = false): Generator<LineBlock> {
    this.#flush();
    const next = this.#prepare(
      `SELECT id, numbers, facts FROM block WHERE stream = ? AND id ${isReversed ? '< ? ORDER BY id DESC' : '> ? ORDER BY id'} LIMIT 1`,
    ).raw();
    for (let id = isReversed ? Number.MAX_SAFE_INTEGER : 0; ;) {
      const row = next.get(stream, id) as [number, Buffer, string] | undefined;
      if (row === undefined) return;
      id = row[0];
      yield new LineBlock(...row);
    }
  }

  /** Returns the stream that has the same lines in time order. Lines with the same time keep their order. */
  #sort(stream: number): number {
    if (this.#sorted.has(stream)) return -stream;
    this.#sorted.add(stream);
    const insert = this.#prepare('INSERT INTO unsorted (at_us, line) VALUES (?, ?)');
    for (const block of this.#readBlocks(stream))
      for (let at = 0; at < block.length; at++)
        insert.run(block.atUs(at), JSON.stringify(block.unpack(at, this.#readText(block.id, at))));
    const page = this.#prepare(
      `SELECT at_us, position, line FROM unsorted WHERE (at_us, position) > (?, ?)
       ORDER BY at_us, position LIMIT ${PENDING_LINES_MAX}`,
    ).raw();
    type Row = [atUs: number, position: number, line: string];
    for (let last: Row | undefined = [-Infinity, 0, '']; last !== undefined;) {
      const rows = page.all(last[0], last[1]) as Row[];
      for (const [, , line] of rows) this.#append(-stream, JSON.parse(line) as BlockLine);
      last = rows.at(-1);
    }
    this.#database.exec('DELETE FROM unsorted');
    return -stream;
  }

  #prepare(sql: string): SqliteStatement {
    const statement = this.#statements.get(sql) ?? this.#database.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }
}

/** A line whose text is read on demand, because few lines are ever cited. The store must still be open then. */
class StoredSource implements SourceLine {
  readonly file: string;
  readonly line: number;
  readonly #readText: (block: number, at: number) => string;
  readonly #block: number;
  readonly #at: number;

  constructor(
    file: string,
    line: number,
    readText: (block: number, at: number) => string,
    block: number,
    at: number,
  ) {
    this.file = file;
    this.line = line;
    this.#readText = readText;
    this.#block = block;
    this.#at = at;
  }

  get text(): string {
    return this.#readText(this.#block, this.#at);
  }

  toJSON(): SourceLine {
    return { file: this.file, line: this.line, text: this.text };
  }
}

/** Returns the id or address by which a line refers to its own server, if any. */
function findWriter(facts: readonly LogFact[]): MemberRef | null {
  for (const fact of facts)
    if (fact.kind === 'self' && getMemberRefKind(fact.member) !== 'name') return fact.member;
  return null;
}

function isStart({ kind }: LogFact): boolean {
  return kind === 'begin' || kind === 'start';
}
