/** Tests that text from a trace stays text in a report, and that a redacted report has none of it. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import MarkdownIt from 'markdown-it';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { LIGHT_COLOURS } from '../../../src-main/report/light-tokens.ts';
import { applyBookmarkChange } from '../../../src-main/trace/bookmarks.ts';
import { writeFindings } from '../../../src-main/trace/findings.ts';
import { escapeMarkup } from '../../../src-main/text/escape-markup.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from '../exchange/exchange-helpers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';
import { report, simulate } from './report-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const HOSTILE =
  'zq</title><script>alert(1)</script><img src=x onerror=alert(2)> ``` [a](b) ![c](d) *e* | &amp; https://a.example www.a.example';
const traces = { run: '', logs: '' };

beforeAll(async () => {
  traces.run = await simulate(folder, {
    title: 'zqtitle',
    steps: [{ put: { key: HOSTILE, value: 'zqvalue' } }, { kill: 'leader' }, { after: '1s', end: 'run' }],
  });
  const filter = { kinds: ['invoke' as const] };
  const [put] = withTrace(
    traces.run,
    (trace) => trace.query('events', { fromNs: 0, toNs: 1e12, limit: 1, filter }).events,
  );
  if (put === undefined) throw new Error('The run has no operation.');
  const place = { atNs: put.event.atNs, event: put.id };
  const database = openDatabase(traces.run);
  database.prepare('UPDATE run SET title = ?').run(HOSTILE);
  const note = `${HOSTILE}\n# heading\n    code\n- item\n1. item\n@user #12`;
  const bookmark = {
    ...place,
    id: FRESH_ID,
    title: HOSTILE,
    note,
    fromNs: null,
    toNs: null,
    createdAt: '2026-01-02T03:04:05.000Z',
  };
  applyBookmarkChange(database, { kind: 'add', bookmark });
  writeFindings(database, [{ ...place, rule: 'replica-failed', text: HOSTILE, events: [put.id] }]);
  database.close();

  const logs = folder.file('logs');
  mkdirSync(logs);
  for (const name of ['ada', 'bob', 'eve']) {
    const text = etcdLog({ name })
      .replaceAll('"msg"', `"peer":"${HOSTILE}","msg"`)
      .replaceAll(/\b(ada|bob|eve)\b/g, 'zq$1');
    writeFileSync(
      path.join(logs, `zq${name}<i>.log`.replace(/[<>]/g, process.platform === 'win32' ? '' : '$&')),
      text,
    );
  }
  traces.logs = (await folder.imported(logs)).out;
});

describe.each([
  ['run', 4],
  ['logs', 3],
] as const)('a report on the %s', (name, places) => {
  it('shows markup as text in HTML', async () => {
    const { text, images } = await report(folder, traces[name]);
    expect(text.split(escapeMarkup(HOSTILE)).length - 1).toBeGreaterThanOrEqual(places);
    for (const markup of [text, ...images]) expect(markup).not.toMatch(/<script|<img src=x|<i>/);
  });

  it('shows markup as text in Markdown', async () => {
    const { text } = await report(folder, traces[name], { format: 'markdown' });
    const shown = new MarkdownIt({ html: true, linkify: true }).render(text);
    expect(shown.split(escapeMarkup(HOSTILE)).length - 1).toBeGreaterThanOrEqual(places);
    expect(shown).not.toMatch(/<(script|img|a|em|i|ol)\b|<h1>heading|<li>item|@user|#12/);
  });

  it.each(['html', 'markdown'] as const)(
    'keeps the incidents but no key, value, host or line in redacted %s',
    async (format) => {
      const plain = await report(folder, traces[name], { format });
      const { text, images, ...summary } = await report(folder, traces[name], { format, redact: true });
      const readable = [text.replaceAll(/base64,[^"]+/g, ''), ...images, JSON.stringify(summary)].join();
      expect(readable).not.toMatch(/zq|example|became leader at term|quorum-lab:/);
      expect(summary.incidents.map(({ time }) => time)).toEqual(plain.incidents.map(({ time }) => time));
      expect(summary.incidents).not.toEqual([]);
    },
  );
});

it('gives a report the colours of the light theme', () => {
  const css = readFileSync(new URL('../../../src-renderer/styles/tokens.css', import.meta.url), 'utf8');
  const light = css.slice(css.indexOf("[data-theme='light']")).split('}')[0] ?? '';
  expect(LIGHT_COLOURS).toEqual(
    Object.fromEntries([...light.matchAll(/--([\w-]+): (#\w+)/g)].map(([, name, value]) => [name, value])),
  );
});
