/** Tests that notes reach every place that tells the story of a run, and that they stay text. */
import { randomUUID } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { placeNotes } from '../../../src-main/explain/story/notes.ts';
import { applyBookmarkChange } from '../../../src-main/trace/bookmarks.ts';
import { migrateTraceDatabase } from '../../../src-main/trace/migrate/migrate.ts';
import { getNoteText, getTextBelowTitle, toStoredText } from '../../../src-main/trace/model/note-text.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';
import { diagnose, report, simulate } from './report-helpers.ts';

const GOLDEN = path.resolve(import.meta.dirname, '../../golden/traces');
const START =
  '<script>alert(1)</script> **bold** [a](https://example.org) & "q" 🔥👩‍💻\n\n  =1+1 | second line\n';
const TEXT = START + 'lorem ipsum '.repeat(200).slice(0, 1_996 - START.length) + ' END';
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

function change(file: string, use: (database) => void): void {
  const database = openDatabase(file);
  try {
    use(database);
  } finally {
    database.close();
  }
}

function addNote(file: string, atNs: number, stored: { title: string; note: string }): void {
  const place = { event: null, fromNs: null, toNs: null, createdAt: '2026-01-01T00:00:00.000Z' };
  const bookmark = { id: randomUUID(), atNs, ...place, ...stored };
  change(file, (database) => applyBookmarkChange(database, { kind: 'add', bookmark }));
}

const readNotes = async (file: string) =>
  (await diagnose(folder, file)).summary.userNotes.map(({ text }) => text);

describe('the text of a note', () => {
  it.each([
    ['Short', 'Short'],
    ['First line\r\nSecond line', 'First line'],
    [`${'word '.repeat(30)}end`, `${'word '.repeat(12).trim()}…`],
    [`x${'🔥'.repeat(70)}`, `x${'🔥'.repeat(29)}…`],
  ])('%j is stored whole, with its first words as the title', (text, title) => {
    const stored = toStoredText(` ${text}\n`);
    expect(stored).toEqual({ title, note: text.replace('\r', '') });
    expect(getNoteText(stored)).toBe(stored.note);
  });

  it('keeps a title of its own as its first line, which a tour shows only once', () => {
    expect(getNoteText({ title: 'Split vote', note: '' })).toBe('Split vote');
    const text = getNoteText({ title: 'Split vote', note: 'n2 and n3' });
    expect(text).toBe('Split vote\nn2 and n3');
    expect(getTextBelowTitle(toStoredText(text))).toBe('n2 and n3');
  });
});

it('puts a note in the row of the latest effect in progress, or else in a row of its own', () => {
  const effects = [
    { id: 'slow', kind: 'slowdown', atNs: 10.4, toNs: 50 },
    { id: 'outage', kind: 'outage', atNs: 20, toNs: 30 },
    { id: 'warnings', kind: 'trouble', atNs: 60, toNs: null },
    { id: 'open', kind: 'outage', atNs: 80, toNs: null },
  ];
  const rows = placeNotes(
    effects,
    [5, 10, 25, 40, 60, 70, 99].map((atNs) => ({ atNs })),
  );
  expect(rows.map(({ effect, notes }) => `${effect?.id} ${notes.map(({ atNs }) => atNs)}`)).toEqual([
    'undefined 5',
    'slow 10,40',
    'outage 25',
    'warnings 60',
    'undefined 70',
    'open 99',
  ]);
});

describe('a note of 2,000 characters with markup, line breaks and emoji', () => {
  let file: string;
  beforeAll(async () => {
    file = await simulate(folder, {
      steps: [
        { after: '1s', kill: 'leader' },
        { after: '1s', end: 'run' },
      ],
    });
    addNote(file, Math.round((await diagnose(folder, file)).summary.effects[0].atNs), toStoredText(TEXT));
  });

  it('survives an export and an import', async () => {
    expect(TEXT).toHaveLength(2_000);
    const copies = [
      await folder.copied(file),
      await folder.unpacked(await folder.copied(file, { compressed: true })),
      (await folder.imported(folder.exportedFile(file, 'ndjson'))).out,
    ];
    for (const copy of [file, ...copies]) expect(await readNotes(copy)).toEqual([TEXT]);
  });

  it('is in its row in an HTML report, as text', async () => {
    const { text } = await report(folder, file);
    const [, escaped] =
      /<\/h2><span class="note"><span class="muted">Note at [^<]+<\/span><span>([^<]*)</.exec(text);
    const entities = { lt: '<', gt: '>', quot: '"', amp: '&' };
    expect(escaped.replace(/&(\w+);/g, (_, name) => entities[name])).toBe(TEXT);
    expect(text).not.toContain('<script');
  });

  it('is a quotation in a Markdown report, with its lines and without its markup', async () => {
    const { text } = await report(folder, file, { format: 'markdown' });
    const lines = text.split('\n').filter((line) => line.startsWith('>'));
    expect(lines).toHaveLength(5);
    expect(lines[1]).toContain(String.raw`&lt;script&gt;alert(1)&lt;/script&gt; \*\*bold\*\* \[a\]`);
    expect(lines[1]).toContain('🔥👩‍💻');
    expect(lines[4]).toMatch(/^> lorem .* END$/);
  });

  it.each([
    { redact: true },
    { redact: true, format: 'markdown' },
    { sections: ['elections'] },
    { sections: ['elections'], format: 'markdown' },
  ])('is not in a report with %j', async (options) => {
    const { text } = await report(folder, file, options);
    expect(text).not.toMatch(/lorem|alert\(1\)|Note at|ookmark/);
  });
});

it('leaves what an import added out of the story, until it is edited', async () => {
  const logs = folder.file('logs');
  mkdirSync(logs);
  writeFileSync(path.join(logs, 'ada.log'), etcdLog({ name: 'ada' }));
  const { out } = await folder.imported(logs);
  const { bookmarks } = withTrace(out, (trace) => trace.query('bookmarks', {}));
  expect(bookmarks.length).toBeGreaterThan(0);
  expect([await readNotes(out), await readNotes(await folder.copied(out, { redact: true }))]).toEqual([
    [],
    [],
  ]);
  const edited = `${getNoteText(bookmarks[0])} I have asked for it.`;
  change(out, (database) =>
    applyBookmarkChange(database, { kind: 'change', id: bookmarks[0].id, ...toStoredText(edited) }),
  );
  expect(await readNotes(out)).toEqual([edited]);
});

it.each(readdirSync(GOLDEN).filter((name) => /^v\d+\.qlab(\.gz)?$/.test(name)))(
  'shows a bookmark of the stored trace %s as a note',
  async (name) => {
    const file = name.endsWith('.gz') ? await folder.unpacked(path.join(GOLDEN, name)) : folder.file('qlab');
    if (!name.endsWith('.gz')) copyFileSync(path.join(GOLDEN, name), file);
    const isFirst = name === 'v1.qlab';
    change(file, (database) =>
      database.exec(
        isFirst
          ? "INSERT INTO bookmark (at_ns, text) VALUES (1, 'Old title')"
          : "INSERT INTO bookmark (id, at_ns, title, note, created_at) VALUES ('old', 1, 'Old title', 'Old text', '')",
      ),
    );
    change(file, migrateTraceDatabase);
    const stored = withTrace(file, (trace) => trace.query('bookmarks', {})).bookmarks;
    const notes = await readNotes(file);
    expect(notes).toContain(isFirst ? 'Old title' : 'Old title\nOld text');
    expect(notes).toHaveLength(stored.length);
  },
);
