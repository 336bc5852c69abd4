import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { generateMixedSchedule } from '../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../src-main/simulation/write-trace.ts';
import { isCompressedTrace } from '../../src-main/trace/reader/compressed-header.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { writeBookmark } from '../../src-main/trace/writer/write-bookmark.ts';
import { sized } from '../support/full-size.ts';
import { withTrace } from '../unit/exchange/exchange-helpers.ts';
import { formatTikvLog, STORES, TWO_REGIONS } from '../unit/server-logs/sharded-logs.ts';
import { etcdLog } from '../unit/server-logs/written-logs.ts';
import { zapLine } from '../unit/server-logs/zap-lines.ts';
import { sampleHeader } from '../unit/trace/sample-run.ts';
import { expectAccessible } from './harness/accessible.ts';
import { drop } from './harness/drop.ts';
import { inWindow } from './harness/every-window.ts';
import { openAllRuns } from './harness/home.ts';
import type { LabWindow } from './harness/launch.ts';
import { goTo } from './harness/navigation.ts';
import { takeScreenshot } from './harness/pictures.ts';
import { inOneWindow } from './harness/shared-window.ts';

const WAIT_MS = 20_000;
const TITLE = 'A sample';
const NOTE = 'The old leader still responds here';

let folder: string;
let trace: string;
let events = 0;
beforeAll(async () => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-exchange-'));
  trace = path.join(folder, 'sample.qlab');
  await writeSimulatedTrace(generateMixedSchedule(7), trace, sampleHeader());
  const id = '01890a5d-ac96-774b-bcce-000000000001';
  const bookmark = { id, atNs: 5, event: null, title: 'Mark', note: NOTE, fromNs: null, toNs: null };
  const createdAt = '2026-01-02T03:04:05.000Z';
  writeBookmark(trace, sampleHeader().runId, { kind: 'add', bookmark: { ...bookmark, createdAt } });
  const database = openDatabase(trace, { readonly: true });
  ({ events } = database.prepare('SELECT count(*) AS events FROM event').get() as { events: number });
  database.close();
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Returns the cells of the run's row on Home. */
async function figuresOf(page: Page, title: string): Promise<string[]> {
  const row = page
    .getByRole('row')
    .filter({ has: page.getByRole('button', { name: `Open ${title}`, exact: true }) });
  await row.waitFor({ timeout: WAIT_MS });
  const cells = (await row.getByRole('cell').allTextContents()).map((cell) => cell.trim());
  const size = await row.getByRole('cell').nth(3).getAttribute('title');
  // Omit the result and the last opening, which the lab notes outside the trace.
  return [cells[1], cells[3], cells[4], size ?? ''];
}

/** Stubs the system's save dialog so that it returns `file`. */
async function answerSaveDialog(window: LabWindow, file: string): Promise<void> {
  await window.electron?.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
  }, file);
}

async function exportFrom(page: Page, format: string, redact: boolean): Promise<void> {
  await page.keyboard.press('Control+e');
  const dialog = page.getByRole('dialog');
  if (format === 'qlab') await dialog.getByRole('radio', { name: 'Trace file' }).check();
  else {
    await dialog.getByText('Other formats and link').click();
    await dialog.getByRole('radio', { name: 'Another format' }).check();
    await dialog.getByRole('combobox', { name: /^Format/ }).selectOption(format);
  }
  if (redact) await dialog.getByRole('checkbox', { name: /^Redact/ }).check();
  await dialog.getByRole('button', { name: /^(Save…|Download)$/ }).click();
}

/** Asserts that the file is a complete trace and includes its notes. */
function expectWhole(file: string): void {
  withTrace(file, (handed) => {
    expect(handed.query('info', {})).toMatchObject({ title: TITLE, events, status: 'complete' });
    expect(handed.query('bookmarks', {}).bookmarks).toMatchObject([{ note: NOTE }]);
  });
}

function expectRedacted(file: string): void {
  const text = readFileSync(file, 'utf8');
  expect(text).toMatch(/^\{:type :invoke, :process 0, :f :\w+, :value \["#[0-9a-f]{16}"/);
  expect(text).not.toMatch(/"k\d/);
}

/** Pastes one member's log, adds the log of a member whose name is not a valid node id, and names a member. */
async function pasteAndAddLogs(window: LabWindow): Promise<void> {
  const { page } = window;
  const logOf = (name: string): string => etcdLog({ name }).replaceAll(/\bada\b/g, 'zürich');
  await page.getByRole('button', { name: 'Sample', exact: true }).waitFor();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('Diagnose pasted logs');
  await page.keyboard.press('Enter');
  const field = page.getByRole('textbox', { name: 'Log lines' });
  await field.fill(logOf('bob'));
  for (const key of ['a', 'x', 'v']) await field.press(`ControlOrMeta+${key}`);
  await expect.poll(() => field.inputValue()).toBe(logOf('bob'));
  await page.keyboard.press('Escape');
  await field.waitFor({ state: 'detached' });
  await expect.poll(() => page.url()).not.toContain('run=');

  await page.keyboard.press('ControlOrMeta+v');
  await page.getByRole('heading', { name: 'Pasted logs', exact: true }).waitFor({ timeout: WAIT_MS });
  await page.getByText('Details', { exact: true }).click({ timeout: WAIT_MS });
  await page.getByRole('button', { name: 'Add logs…' }).click();
  await field.fill(logOf('bob'));
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page
    .getByRole('dialog')
    .getByText(/already has these logs/)
    .waitFor();
  await expectAccessible(page);
  await takeScreenshot(window, 'add-logs');
  const log = path.join(folder, 'etcd.log');
  writeFileSync(log, logOf('ada'));
  await page.getByRole('dialog').locator('input[type=file]').setInputFiles(log);
  await page
    .getByRole('paragraph')
    .filter({ hasText: 'the logs of bob and zürich' })
    .waitFor({ timeout: WAIT_MS });

  await page.keyboard.press('Shift+C');
  await page
    .getByRole('button', { name: /^zürich / })
    .first()
    .click();
  await page.waitForURL(/select=node%3Az-rich/);

  await goTo(page, 'Summary');
  await page.getByText('Details', { exact: true }).click();
  await page.getByRole('button', { name: 'Name nodes…' }).click();
  await page.getByRole('textbox', { name: 'bob' }).fill('<i &amp;');
  await expectAccessible(page);
  await takeScreenshot(window, 'name-members');
  await page.keyboard.press('Enter');
  await page
    .getByRole('paragraph')
    .filter({ hasText: 'the logs of <i &amp; and zürich' })
    .waitFor({ timeout: WAIT_MS });

  // The clipboard still has the first log.
  await page.keyboard.press('ControlOrMeta+v');
  const question = page.getByRole('dialog', { name: 'Add the pasted logs to this diagnosis?' });
  await question.waitFor();
  await takeScreenshot(window, 'second-paste');
  await page.keyboard.press('Enter');
  await question.getByText(/already has these logs/).waitFor();
  await question.getByRole('button', { name: 'Diagnose separately' }).click();
  await page.getByRole('paragraph').filter({ hasText: 'Only the log of bob' }).waitFor({ timeout: WAIT_MS });
}

inOneWindow('desktop', 'exporting and importing a trace', (look) => {
  it('redacts the export on request', async () => {
    const window = await look(trace);
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    const out = path.join(folder, 'redacted-too.edn');
    await answerSaveDialog(window, out);
    await exportFrom(page, 'jepsen', true);
    await page.getByTestId('exported').waitFor({ timeout: WAIT_MS });
    expectRedacted(out);
  });

  it('exports a trace with its notes, and shows the file in its folder', async () => {
    const window = await look(trace);
    const { page, electron } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    const out = path.join(folder, 'handed-over.qlab');
    await answerSaveDialog(window, out);
    await electron?.evaluate(({ shell }) => {
      shell.showItemInFolder = (file) => void Reflect.set(globalThis, 'shownFile', file);
    });
    await exportFrom(page, 'qlab', false);
    await page.getByTestId('exported').waitFor({ timeout: WAIT_MS });
    await expectAccessible(page);
    await takeScreenshot(window, 'hand-over-dialog');
    expectWhole(out);
    await page.getByRole('button', { name: 'Show in folder' }).click();
    const shown = (): unknown => electron?.evaluate(() => Reflect.get(globalThis, 'shownFile') as unknown);
    await expect.poll(shown, { timeout: WAIT_MS }).toBe(out);

    await page.getByText('Other formats and link').click();
    await page.getByRole('radio', { name: 'Link' }).check();
    await page.getByRole('button', { name: 'Copy link' }).click();
    const link = `quorum-lab://run/${sampleHeader().runId}/`;
    await page.getByTestId('exported').filter({ hasText: link }).waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('Control+s');
    await page.getByTestId('announcement').filter({ hasText: window.home }).waitFor({ timeout: WAIT_MS });
  });

  it('imports a dropped export, which has the same metrics as the original run', async () => {
    const window = await look(trace);
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    const out = path.join(folder, 'out.ndjson');
    await answerSaveDialog(window, out);
    await exportFrom(page, 'ndjson', false);
    await page.getByTestId('exported').waitFor({ timeout: WAIT_MS });
    await expectAccessible(page);
    await takeScreenshot(window, 'export-dialog');
    await page.keyboard.press('Escape');
    await openAllRuns(page);
    await expect
      .poll(async () => (await figuresOf(page, TITLE)).join(' '))
      .toMatch(new RegExp(`Raft .* ${events.toLocaleString('en')} events`));
    const before = await figuresOf(page, TITLE);
    await page.getByRole('button', { name: `More actions for ${TITLE}` }).click();
    await page.getByRole('menuitem', { name: 'Delete…' }).click();
    await page.getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByText('There are no runs yet.').waitFor({ timeout: WAIT_MS });

    await drop(page, out);
    // The window switches to the run once it has been imported.
    await expect.poll(() => page.url(), { timeout: WAIT_MS }).toContain('view=summary');
    await openAllRuns(page);
    await expect.poll(() => figuresOf(page, TITLE)).toEqual(before);
  });

  it('merges server logs that are dropped together into one run, and names the node whose log is missing', async () => {
    const window = await look();
    const { page } = window;
    const logs = ['ada', 'bob'].map((name) => path.join(folder, `${name}.log`));
    for (const log of logs) writeFileSync(log, etcdLog({ name: path.basename(log, '.log') }));
    await drop(page, ...logs);
    await page.getByRole('heading', { name: 'etcd: ada, bob, eve' }).waitFor({ timeout: WAIT_MS });
    // The answer needs no click, and the details of the import stay folded.
    const headline = page.getByRole('heading', { name: /^etcd .*leader/ });
    await headline.waitFor({ timeout: WAIT_MS });
    await expect
      .poll(() => page.getByTestId('summary-caveats').innerText())
      .toMatch(/^The main cause was probably the loss of ada\..* logs of ada and bob/);
    const file = page.getByText(/^ada\.log: etcd 3\.5\.9/);
    await expect.poll(() => file.isVisible()).toBe(false);
    await page.getByText('Details', { exact: true }).click();
    await file.waitFor({ timeout: WAIT_MS });
    await expect
      .poll(() => page.getByRole('main').textContent())
      .toMatch(/no log[^.]*\beve\b|\beve\b[^.]*no log/i);
    await expect.poll(() => page.getByTestId('cursor').textContent()).toMatch(/10:0\d:\d\d(\.\d+)? UTC/);
    await takeScreenshot(window, 'imported-logs');

    // Home lists the run first, although its logs are older than the other runs, and repeats its result.
    const result = (await headline.innerText()).trim();
    await goTo(page, 'Home');
    const first = page.getByRole('region', { name: 'Recent' }).getByRole('listitem').first();
    await first.filter({ hasText: 'etcd: ada, bob, eve' }).getByText(result).waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Sample', exact: true }).click();
    await page.getByRole('heading', { name: /slow disk on alpha$/ }).waitFor({ timeout: WAIT_MS });
  });

  it('lists the errors that no incident explains, as text', async () => {
    const repeat = (length, make) => Array.from({ length }, (_, n) => make(n));
    const lines = [
      zapLine(0, 'info', 'starting an etcd server', { name: 'elm' }),
      zapLine(1, 'warn', 'simple token is not cryptographically signed'),
      ...repeat(120, (n) => zapLine(5 * n + 1, 'warn', `client 10.0.0.${n}:80 closed its stream`)),
      ...repeat(20, (n) => zapLine(410 + 10 * n, 'error', `failed to rotate <b>segment</b> ${n}`)),
      zapLine(300, 'warn', 'prober found high clock drift', { 'remote-peer-id': 'b2', 'clock-drift': '4s' }),
    ];
    const log = path.join(folder, 'elm.log');
    writeFileSync(log, lines.sort().join('\n'));
    const window = await look();
    const { page } = window;
    await page.getByRole('button', { name: 'Sample', exact: true }).waitFor();
    await drop(page, log);
    const row = page.getByRole('row').filter({ hasText: 'failed to rotate <b>segment</b> ‹n›' });
    await row.getByRole('button', { name: 'lines' }).click({ timeout: WAIT_MS });
    await page.getByText('<b>segment</b> 19').waitFor();
    await page.getByText('This reports a clock difference with b2 (up to 4.00 s)').waitFor();
    await expectAccessible(page);
    await takeScreenshot(window, 'other-warnings');
  });

  it('diagnoses pasted logs, and adds the log of another member', async () => pasteAndAddLogs(await look()));

  it('imports a history with server logs as one run, and warns that it is not aligned', async () => {
    const window = await look();
    const { page } = window;
    const logs = ['ada', 'bob', 'eve'].map((name) => path.join(folder, `${name}.log`));
    for (const log of logs) writeFileSync(log, etcdLog({ name: path.basename(log, '.log') }));
    const history = path.join(folder, 'clients.edn');
    writeFileSync(
      history,
      '{:process 0, :type :invoke, :f :write, :value 3, :time 0}\n{:process 0, :type :ok, :f :write, :value 3, :time 20000000000}\n',
    );
    await drop(page, ...logs, history);
    await page
      .getByRole('heading', { name: 'clients.edn with server logs (imported)' })
      .waitFor({ timeout: WAIT_MS });
    await page
      .getByRole('note')
      .getByText(/logs.*unknown/)
      .waitFor({ timeout: WAIT_MS });
    await page
      .getByRole('main')
      .getByText(/\bada\b.*probably/)
      .first()
      .waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'imported-history-with-logs');
  });

  it('imports an external history, and explains why another file cannot be imported', async () => {
    const window = await look();
    const { page } = window;
    const history = path.join(folder, 'history.edn');
    writeFileSync(
      history,
      '{:process 0, :type :invoke, :f :write, :value 3, :time 1000000}\n{:process 0, :type :ok, :f :write, :value 3, :time 5000000}\n',
    );
    await drop(page, history);
    await page.getByRole('heading', { name: 'history.edn (imported)' }).waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('Shift+T');
    await takeScreenshot(window, 'imported-history');
    const diary = path.join(folder, 'diary.txt');
    writeFileSync(diary, 'Dear diary\n');
    await page.keyboard.press('Shift+H');
    await drop(page, diary);
    const refusal = page
      .getByRole('alert')
      .filter({ hasText: 'is not a trace or a file in a supported format' });
    await refusal.waitFor({ timeout: WAIT_MS });
    await expect.poll(() => refusal.innerText()).toMatch(/supported format\.\s+Details$/);
    const status = page.getByTestId('announcement');
    await expect.poll(() => status.textContent()).toContain('supported format');
    await expect.poll(() => status.getAttribute('class')).toBe('sr-only');
    await refusal.getByText('Details').click();
    await refusal.getByText('Jepsen').waitFor();
  });

  it('exports a compressed trace, and opens one that is dropped', async () => {
    const window = await look(trace);
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    const out = path.join(folder, 'small.qlab.gz');
    await answerSaveDialog(window, out);
    await page.keyboard.press('Control+e');
    await page.getByRole('radio', { name: 'Trace file' }).check();
    await page.getByRole('checkbox', { name: 'Compress' }).check();
    // A redacted copy has its own run id, so it opens as a new run.
    await page.getByRole('checkbox', { name: /^Redact/ }).check();
    await page.getByRole('button', { name: 'Save…' }).click();
    await page.getByTestId('exported').waitFor({ timeout: WAIT_MS });
    expect(isCompressedTrace(out)).toBe(true);
    await page.keyboard.press('Escape');
    await drop(page, out);
    await page.getByRole('heading', { name: 'Redacted trace' }).waitFor({ timeout: WAIT_MS });
  });
});

// The desktop app imports dropped logs in the tests above.
for (const kind of sized(['browser'], ['desktop', 'browser']))
  inWindow(kind, 'server logs with several Raft groups', (open) => {
    it('open on the busiest group without a question, and offer the others', async () => {
      const window = await open();
      const { page } = window;
      const logs = STORES.map((store) => {
        const log = path.join(folder, `kv-${store}.log`);
        writeFileSync(log, formatTikvLog(TWO_REGIONS, store));
        return log;
      });
      const dialog = page.getByRole('dialog', { name: 'Choose a Raft group' });
      await drop(page, ...logs);
      await page.getByRole('heading', { name: /^TiKV region 3\b/ }).waitFor({ timeout: WAIT_MS });
      await page.getByRole('button', { name: 'Choose another…' }).click({ timeout: WAIT_MS });
      await dialog.getByRole('radio', { name: 'TiKV region 3', checked: true }).waitFor({ timeout: WAIT_MS });
      await expectAccessible(page);
      await takeScreenshot(window, 'choose-group');
      await dialog.getByRole('radio', { name: 'TiKV region 2' }).check();
      await page.keyboard.press('Enter');
      await page.getByRole('heading', { name: /^TiKV region 2\b/ }).waitFor({ timeout: WAIT_MS });
    });
  });

inWindow('browser', 'exporting and importing', (open) => {
  it('diagnoses pasted logs, and adds the log of another member', async () => pasteAndAddLogs(await open()));

  it('delivers the file as a download, redacted on request', async () => {
    const { page } = await open({ open: [trace] });
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await goTo(page, 'Cluster');
    const node = page.locator('button[data-node]').first();
    await node.click({ timeout: WAIT_MS });
    const out = path.join(folder, 'redacted.edn');
    const download = page.waitForEvent('download', { timeout: WAIT_MS });
    await exportFrom(page, 'jepsen', true);
    await page.getByTestId('exported').waitFor({ timeout: WAIT_MS });
    await (await download).saveAs(out);
    expectRedacted(out);
    // Even if the focus has fallen to the page, Esc only closes the dialog and keeps the selection behind it.
    await page.evaluate(() => (document.activeElement as HTMLElement).blur());
    await page.keyboard.press('Escape');
    await page.getByRole('dialog', { name: /^Share/ }).waitFor({ state: 'detached' });
    await expect.poll(() => node.getAttribute('aria-pressed')).toBe('true');

    const whole = path.join(folder, 'downloaded.qlab');
    const second = page.waitForEvent('download', { timeout: WAIT_MS });
    await page.keyboard.press('Control+e');
    await page.getByRole('radio', { name: 'Trace file' }).check();
    await page.getByRole('checkbox', { name: /^Redact/ }).uncheck();
    await page.getByRole('button', { name: 'Download', exact: true }).click();
    await (await second).saveAs(whole);
    expectWhole(whole);
  });
});
