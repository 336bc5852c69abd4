/**
 * Builds trace files with pages that SQLite would never write: b-trees that are too large to scan, and values
 * that are too large to create with SQL.
 */
import { closeSync, ftruncateSync, openSync, writeFileSync, writeSync } from 'node:fs';
import Database from 'better-sqlite3';

/**
 * The depth and fan-out of a b-tree that takes practically forever to scan. All pointers of an interior page
 * lead to the same page on the next level.
 */
const LEVELS = 7;
const POINTERS = 100;
const PAGE_COUNT_AT = 28;
/** The size of the file header, and so the offset of the first page's header. */
const FILE_HEAD = 100;
const INTERIOR_HEAD = 12;
const INTERIOR = 5;
const LEAF = 13;
const HUGE_PAGE_BYTES = 65_536;

/**
 * Writes a trace in which every page is valid, but a scan of the events visits the same leaf 10^14 times.
 * `base` is a valid trace.
 */
export function writeEndlessTree(base: Buffer, file: string, pageBytes: number): void {
  writeFileSync(file, base);
  const root = rootOfEvents(file);
  const bytes = withEndlessTree(base, pageBytes, leafBelow(base, root, pageBytes));
  interiorPage(pageBytes, base.length / pageBytes + 1).copy(bytes, (root - 1) * pageBytes);
  writeFileSync(file, bytes);
}

/**
 * Writes a trace whose schema table takes practically forever to read: after the valid schema, the same index
 * is listed 10^14 times. SQLite reads this table completely before it runs any query.
 */
export function writeEndlessSchema(base: Buffer, file: string, pageBytes: number): void {
  writeFileSync(file, base);
  const pages = base.length / pageBytes;
  const leaf = rowPage(pageBytes, ['index', ...automaticIndex(file), null]);
  const bytes = Buffer.concat([
    withEndlessTree(base, pageBytes, pages + LEVELS + 1),
    leaf,
    Buffer.alloc(pageBytes),
  ]);
  // The first page is the root of the schema. Move its contents to a new page, and make the root point to
  // that page and then to the endless tree.
  const moved = pages + LEVELS + 2;
  const sound = bytes.subarray(0, pageBytes);
  const pointers = INTERIOR_HEAD + 2 * sound.readUInt16BE(FILE_HEAD + 3);
  const copy = bytes.subarray((moved - 1) * pageBytes);
  sound.copy(copy);
  copy.fill(0, 0, FILE_HEAD + pointers);
  base.copy(copy, 0, FILE_HEAD, FILE_HEAD + pointers);
  const root = interiorPage(pageBytes, pages + 1, 1);
  root.writeUInt32BE(moved, pageBytes - 5);
  root.copy(sound, FILE_HEAD, 0, INTERIOR_HEAD + 2);
  root.copy(sound, pageBytes - 5, pageBytes - 5);
  bytes.writeUInt32BE(bytes.length / pageBytes, PAGE_COUNT_AT);
  writeFileSync(file, bytes);
}

/**
 * Appends a b-tree that takes practically forever to scan to `base`. Every path through the tree ends at the
 * page `leaf`.
 */
function withEndlessTree(base: Buffer, pageBytes: number, leaf: number): Buffer {
  const pages = base.length / pageBytes;
  const levels = Array.from({ length: LEVELS }, (_, level) =>
    interiorPage(pageBytes, level === LEVELS - 1 ? leaf : pages + level + 2),
  );
  const bytes = Buffer.concat([base, ...levels]);
  bytes.writeUInt32BE(pages + LEVELS, PAGE_COUNT_AT);
  return bytes;
}

function interiorPage(pageBytes: number, child: number, pointers = POINTERS): Buffer {
  const page = Buffer.alloc(pageBytes);
  page.writeUInt8(INTERIOR, 0);
  page.writeUInt16BE(pointers, 3);
  page.writeUInt16BE(pageBytes - 5 * pointers, 5);
  page.writeUInt32BE(child, 8);
  for (let cell = 0; cell < pointers; cell++) {
    const at = pageBytes - 5 * (cell + 1);
    page.writeUInt16BE(at, INTERIOR_HEAD + 2 * cell);
    page.writeUInt32BE(child, at);
    page.writeUInt8(cell + 1, at + 4);
  }
  return page;
}

function leafBelow(base: Buffer, root: number, pageBytes: number): number {
  let page = root;
  while (base.readUInt8((page - 1) * pageBytes) !== LEAF)
    page = base.readUInt32BE((page - 1) * pageBytes + 8);
  return page;
}

/**
 * Writes a trace with one event whose body has `valueBytes` bytes, stored in valid overflow pages. The file
 * is sparse, so it uses little disk space. `base` is a valid trace, and `fileBytes` must be at least
 * `valueBytes`.
 */
export function writeHugeEvent(base: Buffer, file: string, valueBytes: number, fileBytes: number): void {
  writeFileSync(file, base);
  const database = new Database(file);
  database.exec('DELETE FROM event WHERE key > 1');
  database.pragma(`page_size = ${HUGE_PAGE_BYTES}`);
  database.exec('VACUUM');
  const used = Number(database.pragma('page_count', { simple: true }));
  const row = Object.values(database.prepare('SELECT * FROM event').get() as Record<string, number>);
  database.close();
  const root = rootOfEvents(file);
  const fd = openSync(file, 'r+');
  try {
    ftruncateSync(fd, fileBytes - (fileBytes % HUGE_PAGE_BYTES));
    const { page, overflow } = hugeLeaf([null, ...row.slice(1, -1)], valueBytes, used + 1);
    writeSync(fd, page, 0, page.length, (root - 1) * HUGE_PAGE_BYTES);
    const pointer = Buffer.alloc(4);
    for (let next = 1; next < overflow; next++) {
      pointer.writeUInt32BE(used + next + 1);
      writeSync(fd, pointer, 0, 4, (used + next - 1) * HUGE_PAGE_BYTES);
    }
    pointer.writeUInt32BE(Math.floor(fileBytes / HUGE_PAGE_BYTES));
    writeSync(fd, pointer, 0, 4, PAGE_COUNT_AT);
  } finally {
    closeSync(fd);
  }
}

/**
 * Builds a leaf page with a single row: `values`, followed by a string of zero bytes that continues in
 * `overflow` pages starting at page `first`.
 */
function hugeLeaf(
  values: readonly (number | string | null)[],
  valueBytes: number,
  first: number,
): { page: Buffer; overflow: number } {
  const types = [...values.map(serialType), valueBytes * 2 + 13].map(varint);
  const size = types.reduce((sum, { length }) => sum + length, 1);
  const head = Buffer.concat([varint(size), ...types, ...values.map(stored)]);
  const payload = head.length + valueBytes;
  // See "Cell payload overflow pages" in the SQLite file format.
  const least = Math.floor(((HUGE_PAGE_BYTES - 12) * 32) / 255) - 23;
  const fitting = least + ((payload - least) % (HUGE_PAGE_BYTES - 4));
  const local = fitting <= HUGE_PAGE_BYTES - 35 ? fitting : least;
  const cell = Buffer.concat([
    varint(payload),
    varint(1),
    head,
    Buffer.alloc(local - head.length),
    uint32(first),
  ]);
  const page = Buffer.alloc(HUGE_PAGE_BYTES);
  page.writeUInt8(LEAF, 0);
  page.writeUInt16BE(1, 3);
  page.writeUInt16BE(HUGE_PAGE_BYTES - cell.length, 5);
  page.writeUInt16BE(HUGE_PAGE_BYTES - cell.length, 8);
  cell.copy(page, HUGE_PAGE_BYTES - cell.length);
  return { page, overflow: Math.ceil((payload - local) / (HUGE_PAGE_BYTES - 4)) };
}

/** Builds a leaf page with a single row, whose rowid is 1. */
function rowPage(pageBytes: number, values: readonly (number | string | null)[]): Buffer {
  const types = values.map(serialType).map(varint);
  const head = varint(types.reduce((sum, { length }) => sum + length, 1));
  const payload = Buffer.concat([head, ...types, ...values.map(stored)]);
  const cell = Buffer.concat([varint(payload.length), varint(1), payload]);
  const page = Buffer.alloc(pageBytes);
  page.writeUInt8(LEAF, 0);
  page.writeUInt16BE(1, 3);
  page.writeUInt16BE(pageBytes - cell.length, 5);
  page.writeUInt16BE(pageBytes - cell.length, 8);
  cell.copy(page, pageBytes - cell.length);
  return page;
}

function serialType(value: number | string | null): number {
  if (value === null) return 0;
  return typeof value === 'number' ? 6 : 13 + 2 * Buffer.byteLength(value);
}

function stored(value: number | string | null): Buffer {
  if (typeof value === 'string') return Buffer.from(value);
  const bytes = Buffer.alloc(value === null ? 0 : 8);
  if (value !== null) bytes.writeBigInt64BE(BigInt(value));
  return bytes;
}

function varint(value: number): Buffer {
  const bytes = [value % 128];
  for (let rest = Math.floor(value / 128); rest > 0; rest = Math.floor(rest / 128))
    bytes.unshift(128 + (rest % 128));
  return Buffer.from(bytes);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

/** Returns the name, table and root page of an index that SQLite created for a UNIQUE constraint. */
function automaticIndex(file: string): [string, string, number] {
  const database = new Database(file, { readonly: true });
  try {
    const row = database.prepare(
      "SELECT name, tbl_name, rootpage FROM sqlite_schema WHERE type = 'index' AND sql IS NULL",
    );
    return row.raw().get() as [string, string, number];
  } finally {
    database.close();
  }
}

function rootOfEvents(file: string): number {
  const database = new Database(file, { readonly: true });
  try {
    return database
      .prepare("SELECT rootpage FROM sqlite_schema WHERE name = 'event'")
      .pluck()
      .get() as number;
  } finally {
    database.close();
  }
}
