/**
 * Generates 200 damaged or malicious trace files, the same ones every time. They are derived from one valid
 * trace, whose SQLite page size is small enough for the file to contain every kind of page.
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Database from 'better-sqlite3';
import { writeEndlessSchema, writeEndlessTree, writeHugeEvent } from './crafted-pages.ts';

export const BAD_TRACES = 200;
/** The lab opens or rejects any file within this time, on an idle machine. */
export const OPEN_MS_MAX = 2_000;
/** The name of the bad trace that can be detected only by the time limit for opening a file. */
export const ENDLESS = 'an endless schema';
const PAGE_BYTES = 1024;

export interface BadTrace {
  /** Describes the damage. */
  readonly name: string;
  /**
   * Creates the file in the folder and returns its path. Some cases create a folder, pipe or link instead.
   */
  make(folder: string): string;
}

/**
 * Returns the list of bad traces.
 * @param good The bytes of a valid trace with 1 KiB pages.
 */
export function badTraces(good: Buffer): BadTrace[] {
  const runIdOf = (number: number) => `01890a5d-ac96-774b-bcce-b40000000${String(number).padStart(3, '0')}`;
  const runId = runIdIn(good);
  const list: BadTrace[] = [];
  const add = (name: string, make: (base: Buffer, file: string) => void) => {
    const number = list.length;
    list.push({
      name,
      make: (folder) => {
        const file = path.join(folder, `${number}.qlab`);
        make(replaced(good, runId, runIdOf(number)), file);
        return file;
      },
    });
  };
  const bytes = (name: string, change: (base: Buffer) => Buffer | undefined) =>
    add(name, (base, file) => {
      writeFileSync(file, change(base) ?? base);
    });
  const sql = (name: string, statements: string) =>
    add(name, (base, file) => tampered(base, file, statements));

  for (const cut of truncations(good))
    bytes(`truncated after page ${cut}`, (base) => base.subarray(0, cut * PAGE_BYTES));
  for (const [name, statements] of SCHEMAS) sql(name, statements);
  for (const [name, statements] of VALUES) sql(name, statements);
  for (const [name, change] of LIES) bytes(name, change);
  for (const [name, make] of SPECIAL) add(name, make);
  for (const [name, make] of LOGS) add(name, make);
  for (let seed = 1; list.length < BAD_TRACES; seed++) {
    const random = mulberry(seed);
    const flips = seed % 3 === 0 ? 8 : seed % 7 === 0 ? 64 : 1;
    const where = PLACES[seed % PLACES.length] ?? 'anywhere';
    bytes(`${flips} bits flipped, ${where} (seed ${seed})`, (base) => {
      for (let flip = 0; flip < flips; flip++) {
        const at = placeOf(base, where, random);
        base.writeUInt8(base.readUInt8(at) ^ (1 << Math.floor(random() * 8)), at);
      }
      return undefined;
    });
  }
  return list;
}

function truncations(good: Buffer): number[] {
  const pages = good.length / PAGE_BYTES;
  const cuts = 40;
  return Array.from({ length: cuts }, (_, at) => Math.max(1, Math.floor(((at + 1) * (pages - 1)) / cuts)));
}

const SCHEMAS: readonly [string, string][] = [
  [
    'an endless view instead of the event table',
    'DROP TABLE event; CREATE VIEW event AS WITH RECURSIVE r(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM r) SELECT x AS key FROM r',
  ],
  [
    'an endless view instead of the run table',
    'ALTER TABLE run RENAME TO other; CREATE VIEW run AS WITH RECURSIVE r(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM r) SELECT x AS run_id FROM r',
  ],
  ['an extra view', 'CREATE VIEW extra AS SELECT randomblob(1e9) AS x'],
  ['an extra table', 'CREATE TABLE extra (text)'],
  ['an insert trigger', 'CREATE TRIGGER extra AFTER INSERT ON bookmark BEGIN DELETE FROM event; END'],
  [
    'a generated column',
    'ALTER TABLE event ADD COLUMN extra GENERATED ALWAYS AS (hex(zeroblob(1e8))) VIRTUAL',
  ],
  [
    'a generated column in the run table',
    'ALTER TABLE run ADD COLUMN extra GENERATED ALWAYS AS (hex(zeroblob(1e8))) VIRTUAL',
  ],
  ['an extra column', 'ALTER TABLE message ADD COLUMN extra'],
  ['an index on an expression', 'CREATE INDEX extra ON event (abs(seq))'],
  ['a partial index', 'CREATE INDEX extra ON event (seq) WHERE length(body) > 3'],
  ['a full-text table', 'CREATE VIRTUAL TABLE extra USING fts5 (text)'],
  ['a spatial table', 'CREATE VIRTUAL TABLE extra USING rtree (id, a, b)'],
  ['no message table', 'DROP TABLE message'],
  ['no time index', 'DROP INDEX event_by_time'],
  ['an empty run table', 'DELETE FROM run'],
  [
    'a computed default value',
    altered(
      "UPDATE sqlite_schema SET sql = replace(sql, 'events INTEGER NOT NULL DEFAULT 0', 'events INTEGER NOT NULL DEFAULT (abs(-9223372036854775808))') WHERE name = 'run'",
    ),
  ],
  [
    'a statement that differs by one character',
    altered(
      "UPDATE sqlite_schema SET sql = replace(sql, 'step INTEGER', 'step INTEGES') WHERE name = 'event'",
    ),
  ],
  [
    'an invalid statement',
    altered("UPDATE sqlite_schema SET sql = 'CREATE TABLE event (' WHERE name = 'event'"),
  ],
  [
    'a statement with 100,000 characters',
    altered("UPDATE sqlite_schema SET sql = sql || printf('%100000c', ' ') WHERE name = 'event'"),
  ],
  [
    'two tables on one page',
    altered(
      "UPDATE sqlite_schema SET rootpage = (SELECT rootpage FROM sqlite_schema WHERE name = 'run') WHERE name = 'event'",
    ),
  ],
  [
    'a table on a page that does not exist',
    altered("UPDATE sqlite_schema SET rootpage = 4000000 WHERE name = 'message'"),
  ],
  [
    'an index on the page of a table',
    altered(
      "UPDATE sqlite_schema SET rootpage = (SELECT rootpage FROM sqlite_schema WHERE name = 'event') WHERE name = 'event_by_time'",
    ),
  ],
  [
    'a duplicate table',
    altered(
      "INSERT INTO sqlite_schema SELECT type, name, tbl_name, rootpage, sql FROM sqlite_schema WHERE name = 'fault'",
    ),
  ],
  [
    'ten thousand tables',
    altered(
      "WITH RECURSIVE r(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM r WHERE x < 10000) INSERT INTO sqlite_schema SELECT 'table', 't' || x, 't' || x, 0, 'CREATE TABLE t' || x || '(a)' FROM r",
    ),
  ],
  ['a future version', 'PRAGMA user_version = 99'],
  ['a negative version', 'PRAGMA user_version = -5'],
  ['no version', 'PRAGMA user_version = 0'],
  ["another application's id", 'PRAGMA application_id = 1'],
];

function altered(statement: string): string {
  return `PRAGMA writable_schema = ON; ${statement}; PRAGMA writable_schema = OFF`;
}

const BOMB = "'{\"kind\":\"role\",\"a\":' || replace(printf('%20000c', '['), ' ', '[') || ''";

const VALUES: readonly [string, string][] = [
  ['a title of 20 MB', "UPDATE run SET title = replace(hex(zeroblob(10000000)), '0', 'x')"],
  ['a scenario of 8 MB', 'UPDATE run SET scenario = hex(zeroblob(4000000))'],
  ['options of 8 MB', `UPDATE run SET options = '{"a":"' || hex(zeroblob(4000000)) || '"}'`],
  ['an event of 20 MB', 'UPDATE event SET body = hex(zeroblob(10000000)) WHERE key = 3'],
  ['a source of 8 MB', 'UPDATE event SET source = hex(zeroblob(4000000)) WHERE key = 3'],
  ['a blob of 12 MB as the type of a message', 'UPDATE message SET type = zeroblob(12000000) WHERE key = 1'],
  [
    'keyframes of 6 MB',
    'UPDATE keyframe SET state = hex(zeroblob(3000000)) WHERE at_ns = (SELECT min(at_ns) FROM keyframe)',
  ],
  [
    'commands of 8 MB',
    'UPDATE entry SET commands = hex(zeroblob(4000000)) WHERE key = (SELECT min(key) FROM entry)',
  ],
  [
    'an operation of 8 MB',
    'UPDATE operation SET value = hex(zeroblob(4000000)) WHERE key = (SELECT min(key) FROM operation)',
  ],
  [
    'thousands of bodies of 20 KB each',
    "UPDATE event SET body = json_set(body, '$.x', hex(zeroblob(50000)))",
  ],
  ['text in timestamps', "UPDATE event SET at_ns = 'now'"],
  ['text in sequence numbers', "UPDATE event SET seq = 'x' || key"],
  ['bodies that are blobs', 'UPDATE event SET body = CAST(body AS BLOB)'],
  ['bodies that are not valid JSON', 'UPDATE event SET body = substr(body, 1, 10)'],
  ['bodies that are numbers', 'UPDATE event SET body = 5'],
  ['bodies that are lists', "UPDATE event SET body = '[]'"],
  ['bodies with missing fields', `UPDATE event SET body = json_object('kind', kind)`],
  [
    'bodies with fields of the wrong type',
    `UPDATE event SET body = json_object('kind', kind, 'to', 5, 'from', json('[]'), 'term', 'x', 'body', 3, 'node', json('{}'))`,
  ],
  [
    'bodies nested 20,000 levels deep',
    `UPDATE event SET body = ${BOMB} WHERE kind IN ('role', 'run-started')`,
  ],
  [
    'options nested 500 levels deep',
    `UPDATE run SET options = '{"a":' || replace(printf('%500c', '['), ' ', '[') || replace(printf('%500c', ']'), ' ', ']') || '}'`,
  ],
  [
    'keyframes with deeply nested empty lists',
    "UPDATE keyframe SET state = '{\"nodes\":' || replace(printf('%5000c', '['), ' ', '[') || replace(printf('%5000c', ']'), ' ', ']') || '}'",
  ],
  ['keyframes without nodes', "UPDATE keyframe SET state = '{}'"],
  [
    'keyframes with a hundred thousand nodes',
    "UPDATE keyframe SET state = '{\"nodes\":[' || replace(hex(zeroblob(50000)), '0', '{},') || '{}]}'",
  ],
  ['keyframes that are null', "UPDATE keyframe SET state = 'null'"],
  ['unknown event kinds', 'UPDATE event SET kind = \'unheard-of\', body = \'{"kind":"unheard-of"}\''],
  ['negative timestamps', 'UPDATE event SET at_ns = -at_ns'],
  ['timestamps near the 64-bit limit', 'UPDATE event SET at_ns = 9223372036854775807 - key'],
  ['infinite timestamps', 'UPDATE event SET at_ns = 9e999'],
  ['the largest 64-bit duration', 'UPDATE run SET duration_ns = 9223372036854775807'],
  ['a negative duration', 'UPDATE run SET duration_ns = -1'],
  ['a duration that is text', "UPDATE run SET duration_ns = 'long'"],
  ['an event count that is too high', 'UPDATE run SET events = 4000000000000'],
  ['an invalid start time', "UPDATE run SET started_at = 'yesterday'"],
  ['a run id that is a path', "UPDATE run SET run_id = '../../../../etc/passwd-and-something-more'"],
  [
    'a run id with a null character',
    "UPDATE run SET run_id = '01890a5d-ac96-774b-bcce-b302099a80' || char(0) || 'a'",
  ],
  ['a run id that is a number', 'UPDATE run SET run_id = 7'],
  ['a node list that is an object', 'UPDATE run SET nodes = \'{"n1":1}\''],
  ['nodes that are numbers', "UPDATE run SET nodes = '[1,2,3]'"],
  [
    'a hundred thousand nodes',
    "UPDATE run SET nodes = '[' || replace(hex(zeroblob(50000)), '0', '\"n\",') || '\"n\"]'",
  ],
  [
    'a recorder with pid 1',
    "UPDATE run SET status = 'recording', recorder_pid = 1, recorder_token = 'boot x start 0'",
  ],
  ['messages with text in timestamps', "UPDATE message SET sent_ns = 'x', ended_ns = 'y', arrived_ns = 'z'"],
  ['messages with lists as terms', "UPDATE message SET term = '[1]', bytes = 'many', entries = x'00'"],
  ['messages with a blob as their type', "UPDATE message SET type = x'ff00ff', fate = x'00'"],
  ['faults with invalid JSON', "UPDATE fault SET targets = '', parameters = 'x'"],
  [
    'faults with JSON null as their targets',
    "UPDATE fault SET targets = 'null', parameters = '[]', from_ns = 'x'",
  ],
  ['elections with invalid JSON', "UPDATE election SET candidates = 'n1', voters = '{'"],
  [
    'elections with text in numeric columns',
    "UPDATE election SET detection_ms = 'soon', elected_ns = 'late', started_ns = x'00'",
  ],
  ['operations with text in timestamps', "UPDATE operation SET invoked_ns = 'x', completed_ns = 'y'"],
  ['entries with text in indexes', "UPDATE entry SET first = 'x', last = 'y', term = 'z'"],
  ['entries with a huge index range', 'UPDATE entry SET first = 1, last = 9007199254740991'],
  ['text in the density table', "UPDATE density SET events = 'x'"],
  ['events that are their own cause', "UPDATE event SET cause = source || '/' || incarnation || '/' || seq"],
  ['events that all have the same cause', "UPDATE event SET cause = 'lab/1/1'"],
  [
    'empty tables',
    'DELETE FROM event; DELETE FROM message; DELETE FROM keyframe; DELETE FROM density; DELETE FROM entry',
  ],
];

type Change = (base: Buffer) => Buffer | undefined;

const header =
  (at: number, value: number, size: 1 | 2 | 4): Change =>
  (base) => {
    base.writeUIntBE(value, at, size);
    return undefined;
  };

const LIES: readonly [string, Change][] = [
  ['a header that claims 512-byte pages', header(16, 512, 2)],
  ['a header that claims 4096-byte pages', header(16, 4096, 2)],
  ['a header that claims 64 KiB pages', header(16, 1, 2)],
  ['a header that claims 3-byte pages', header(16, 3, 2)],
  ['a header that claims four billion pages', header(28, 0xffffffff, 4)],
  ['a header that claims no pages', header(28, 0, 4)],
  ['pages that are mostly reserved', header(20, 255, 1)],
  ['an invalid text encoding', header(56, 9, 4)],
  ['a header that claims UTF-16 text', header(56, 3, 4)],
  ['an invalid schema format', header(44, 77, 4)],
  ['an invalid file format', header(18, 0x0909, 2)],
  ['a missing write-ahead log', header(18, 0x0202, 2)],
  [
    'a freelist that starts at the first page',
    (base) => (base.writeUInt32BE(1, 32), base.writeUInt32BE(5, 36), undefined),
  ],
  [
    'a freelist beyond the end of the file',
    (base) => (base.writeUInt32BE(3_000_000, 32), base.writeUInt32BE(900, 36), undefined),
  ],
  ['interior pages that point at themselves', (base) => circled(base, (page) => page)],
  ['interior pages that point at the first page', (base) => circled(base, () => 1)],
  ['interior pages that all point at one leaf', (base) => circled(base, () => 5)],
  ['endless overflow chains', (base) => overflowed(base)],
  ['only the first 100 bytes', (base) => base.subarray(0, 100)],
  ['pages filled with garbage', (base) => base.fill(0x5a, 100)],
  ['pages filled with zeros', (base) => base.fill(0, 100)],
  ['an overwritten second half', (base) => base.fill(0x0d, base.length >> 1)],
];

/** Redirects every child pointer in the interior pages of tables and indexes. */
function circled(base: Buffer, target: (page: number) => number): Buffer {
  for (let page = 2; page <= base.length / PAGE_BYTES; page++) {
    const start = (page - 1) * PAGE_BYTES;
    const type = base.readUInt8(start);
    if (type !== 5 && type !== 2) continue;
    base.writeUInt32BE(target(page), start + 8);
    const cells = Math.min(base.readUInt16BE(start + 3), 200);
    for (let cell = 0; cell < cells; cell++) {
      const at = base.readUInt16BE(start + 12 + 2 * cell);
      if (at + 4 <= PAGE_BYTES) base.writeUInt32BE(target(page), start + at);
    }
  }
  return base;
}

/**
 * Makes every overflow chain loop. A page that is not a b-tree page starts with the four-byte number of the
 * next page, which is set to the page itself.
 */
function overflowed(base: Buffer): Buffer {
  for (let page = 2; page <= base.length / PAGE_BYTES; page++) {
    const start = (page - 1) * PAGE_BYTES;
    if (![2, 5, 10, 13].includes(base.readUInt8(start))) base.writeUInt32BE(page, start);
  }
  return base;
}

const SPECIAL: readonly [string, (base: Buffer, file: string) => void][] = [
  ['an empty file', (_, file) => writeFileSync(file, '')],
  ['a folder', (_, file) => mkdirSync(file)],
  ['a pipe', (_, file) => void execFileSync('mkfifo', [file])],
  ['a link to an endless device', (_, file) => symlinkSync('/dev/zero', file)],
  ['a dangling link', (_, file) => symlinkSync('/nowhere/at/all', file)],
  ['a link to itself', (_, file) => symlinkSync(file, file)],
  ['a text file', (_, file) => writeFileSync(file, 'Not a trace at all. '.repeat(200))],
  [ENDLESS, (base, file) => writeEndlessSchema(base, file, PAGE_BYTES)],
  ['an endless event table', (base, file) => writeEndlessTree(base, file, PAGE_BYTES)],
  ['an event of 500 MB in a sparse file of 2.2 GB', (base, file) => writeHugeEvent(base, file, 500e6, 2.2e9)],
  ['an event of 280 MB in a file of 300 MB', (base, file) => writeHugeEvent(base, file, 280e6, 300e6)],
  ['an unreadable file', (base, file) => (writeFileSync(file, base), chmodSync(file, 0o000))],
];

const LOGS: readonly [string, (base: Buffer, file: string) => void][] = [
  ['a write-ahead log filled with garbage', (base, file) => logged(base, file, Buffer.alloc(9_000, 0x37))],
  [
    'a pipe as the write-ahead log',
    (base, file) => (writeFileSync(file, base), void execFileSync('mkfifo', [`${file}-wal`])),
  ],
  [
    'a link to a device as the write-ahead log',
    (base, file) => (writeFileSync(file, base), symlinkSync('/dev/zero', `${file}-wal`)),
  ],
  [
    'a rollback journal that names other files',
    (base, file) => (
      writeFileSync(file, base),
      writeFileSync(
        `${file}-journal`,
        Buffer.from(`d9d505f920a163d7${'01'.repeat(4096)}d9d505f920a163d7`, 'hex'),
      )
    ),
  ],
  ['a write-ahead log that adds an endless view', (base, file) => lateView(base, file)],
  ['a truncated write-ahead log', (base, file) => lateView(base, file, 0.6)],
];

function logged(base: Buffer, file: string, log: Buffer): void {
  base.writeUInt16BE(0x0202, 18);
  writeFileSync(file, base);
  writeFileSync(`${file}-wal`, log);
}

/**
 * Writes a trace whose main database file is valid, and whose SQLite WAL file contains the malicious changes.
 */
function lateView(base: Buffer, file: string, share = 1): void {
  const made = `${file}.making`;
  writeFileSync(made, base);
  const database = new Database(made);
  try {
    database.pragma('journal_mode = WAL');
    database.pragma('wal_autocheckpoint = 0');
    database.exec(
      'CREATE VIEW extra AS WITH RECURSIVE r(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM r) SELECT x FROM r',
    );
    database.exec("UPDATE event SET body = '[]'");
    const log = readFileSync(`${made}-wal`);
    writeFileSync(file, readFileSync(made));
    writeFileSync(`${file}-wal`, log.subarray(0, Math.floor(log.length * share)));
  } finally {
    database.close();
    for (const suffix of ['', '-wal', '-shm']) rmSync(made + suffix, { force: true });
  }
}

function tampered(base: Buffer, file: string, statements: string): void {
  writeFileSync(file, base);
  const database = new Database(file);
  try {
    database.unsafeMode(true);
    database.pragma('journal_mode = MEMORY');
    database.pragma('synchronous = OFF');
    database.exec(statements);
  } finally {
    database.close();
  }
}

const PLACES = ['in the header', 'in the schema', 'in page headers', 'in cells', 'anywhere'] as const;

function placeOf(base: Buffer, where: (typeof PLACES)[number], random: () => number): number {
  const within = (from: number, to: number) => from + Math.floor(random() * (to - from));
  const page = within(1, base.length / PAGE_BYTES) * PAGE_BYTES;
  switch (where) {
    case 'in the header':
      return within(0, 100);
    case 'in the schema':
      return within(100, 4 * PAGE_BYTES);
    case 'in page headers':
      return page + within(0, 12);
    case 'in cells':
      return page + within(PAGE_BYTES / 2, PAGE_BYTES);
    case 'anywhere':
      return within(0, base.length);
  }
}

function runIdIn(trace: Buffer): string {
  const found = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/.exec(trace.toString('latin1'))?.[0];
  if (found === undefined) throw new Error('The valid trace has no run id');
  return found;
}

function replaced(trace: Buffer, from: string, to: string): Buffer {
  const copy = Buffer.from(trace);
  for (let at = copy.indexOf(from, 0, 'latin1'); at >= 0; at = copy.indexOf(from, at + 1, 'latin1'))
    copy.write(to, at, 'latin1');
  return copy;
}

function mulberry(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
