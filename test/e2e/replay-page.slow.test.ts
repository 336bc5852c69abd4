/** Tests replay pages in a real browser, opened from `file://`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright';
import { afterAll, afterEach, beforeEach, describe, expect, it, beforeAll } from 'vitest';
import type { ReplayHost } from '../../src-main/api/index.ts';
import { readSampleTrace } from '../../src-main/lab/content/sample.ts';
import { generateMixedSchedule } from '../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../src-main/simulation/write-trace.ts';
import type { QueryName } from '../../src-main/trace/model/queries/queries.ts';
import { queryHandlers } from '../../src-main/trace/reader/queries/index.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { skipIfMissing } from '../runner/missing.ts';
import { sized } from '../support/full-size.ts';
import { createFaultAction, MS, plainSchedule, writer } from '../unit/simulation/plain-schedule.ts';
import { ExchangeFolder, withTrace } from '../unit/exchange/exchange-helpers.ts';
import { report } from '../unit/report/report-helpers.ts';
import { importLogs } from '../unit/server-logs/short-logs.ts';
import { etcdLog } from '../unit/server-logs/written-logs.ts';
import { sampleHeader } from '../unit/trace/sample-run.ts';
import { brokenTrace } from './harness/broken-trace.ts';
import { listCrampedWords } from './harness/cramped-words.ts';
import { waitForIdle } from './harness/idle.ts';
import { keepFailure } from './harness/keep-failure.ts';
import { findMissingRequirement, launchChromium } from './harness/launch.ts';
import { chooseInViewMenu, goTo } from './harness/navigation.ts';
import { listQueryExamples } from './harness/query-examples.ts';
import { openReplayPage, writeReplayPage, type OpenReplayPage } from './harness/replay-page.ts';

const MB = 1e6;
const VIEWS = ['Cluster', 'Timeline', 'Latency', 'Checks', 'Summary'];
const SAMPLE_LOGS = fileURLToPath(new URL('../../resources/samples/etcd-slow-disk', import.meta.url));
const MARKUP = '</script></title><img src=x id=injected><!--';

const folder = new ExchangeFolder();
let browser: Browser | undefined;
let opened: OpenReplayPage | undefined;

const sample = folder.file('qlab');
let broken: string;

beforeAll(async () => {
  writeFileSync(sample, await readSampleTrace());
  broken = await brokenTrace();
});
beforeEach((context) => skipIfMissing(context, findMissingRequirement('browser')));
afterEach(async ({ task }) => {
  const last = opened;
  opened = undefined;
  if (last === undefined) return;
  const seen = { problems: await last.problems.all(), requests: last.requests };
  await keepFailure(task, last, seen.problems);
  await last.page.close();
  expect(seen).toEqual({ problems: [], requests: [] });
});
afterAll(async () => {
  await browser?.close();
  folder.remove();
});

const pages = new Map<string, Promise<string>>();

/** Returns the path of a trace's replay page, which is written once. */
function getPage(traceFile: string): Promise<string> {
  if (!pages.has(traceFile)) pages.set(traceFile, writeReplayPage(traceFile));
  return pages.get(traceFile)!;
}

async function open(traceFile: string): Promise<Page> {
  browser ??= await launchChromium();
  opened = await openReplayPage(browser, await getPage(traceFile));
  return opened.page;
}

async function show(page: Page, view: string): Promise<void> {
  // Checks has no tab, and neither has Latency in logs without clients.
  if (view === 'Checks' || view === 'Latency')
    await page.keyboard.press(view === 'Checks' ? 'Shift+A' : 'Shift+L');
  else await goTo(page, view);
  await page.waitForURL(new RegExp(`view=${view.toLowerCase()}`));
  await page.locator('main > *').first().waitFor();
  if (view === 'Latency') await page.getByRole('region', { name: /^(Rounds|Selected write)$/ }).waitFor();
}

async function protocolTrace(protocol: 'paxos' | 'basic-paxos'): Promise<string> {
  const schedule = generateMixedSchedule(13, { protocol });
  const file = folder.file('qlab');
  await writeSimulatedTrace(schedule, file, { ...sampleHeader([...schedule.voters]), protocol });
  return file;
}

async function importedTrace(edit = (log: string): string => log): Promise<string> {
  const logs = Object.fromEntries(
    (['ada', 'bob', 'eve'] as const).map((name) => [name, edit(etcdLog({ name }))]),
  );
  return (await importLogs(folder, logs)).out;
}

/** A page contains a copy of the trace without its unused space, so only the file size may differ. */
const withoutFileSize = (json: string): string => json.replace(/"fileBytes":\d+/, '');

describe('a replay page', () => {
  it('shows the cause of server logs on the Timeline, in its table and in the Cluster view', async () => {
    const cause = 'Slow disk on alpha (inferred, likely)';
    const { out } = await folder.imported(SAMPLE_LOGS);
    const page = await open(out);
    await page.getByRole('button', { name: 'Show on the Timeline' }).click();
    const stage = page.getByRole('img', { name: /^Timeline/ });
    await expect.poll(() => stage.getAttribute('aria-description')).toContain(cause);
    await chooseInViewMenu(page, 'Table');
    await page.getByRole('row').getByText(`Evidence for: ${cause}`).first().waitFor();
    await goTo(page, 'Cluster');
    await expect
      .poll(() => page.locator('[data-node="alpha"]').getByTestId('log-cause').allTextContents())
      .toEqual(['Slow disk (inferred, likely)']);
  });

  it.each([
    ['Raft', () => sample],
    ['Paxos', () => protocolTrace('paxos')],
    ...sized([], [['basic Paxos', () => protocolTrace('basic-paxos')]]),
    ['a run with findings', () => broken],
    ['an imported run', importedTrace],
  ])('answers every query like the reader and shows every view, for %s', async (_, create) => {
    const file = await create();
    const examples = withTrace(file, listQueryExamples);
    const page = await open(file);
    await page.waitForURL(/view=summary/);
    for (const query of Object.keys(queryHandlers) as QueryName[]) {
      expect(examples[query], `add examples of "${query}" to query-examples.ts`).toBeDefined();
      const asked: object[] = examples[query];
      const answers = await page.evaluate(
        ([name, all]) => {
          const host = Reflect.get(window, 'quorumLabReplay') as ReplayHost;
          return Promise.all(all.map((params) => host.query(name, params)));
        },
        [query, asked] as const,
      );
      const expected = withTrace(file, (trace) =>
        asked.map((params) => JSON.stringify(trace.query(query, params as never))),
      );
      expect(answers.map(withoutFileSize), query).toEqual(expected.map(withoutFileSize));
    }
    for (const view of VIEWS) {
      await show(page, view);
      await expect.poll(() => page.getByRole('alert').allTextContents(), { message: view }).toEqual([]);
    }
  });

  it('plays the run, keeps its position on reload, and offers nothing that needs the lab', async () => {
    const page = await open(sample);
    await show(page, 'Cluster');
    const position = () => new URL(page.url()).searchParams.get('at');
    await expect.poll(position).not.toBeNull();
    const before = position();
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect.poll(position).not.toBe(before);
    await show(page, 'Timeline');
    await page.reload();
    await page.getByRole('button', { name: 'Zoom in' }).waitFor();

    const needsLab =
      /fork|compare|export the run|report|overlay|add a note|rename|what if|go to home|exercise|kill/i;
    for (const view of VIEWS) {
      await show(page, view);
      await page.keyboard.press('Control+K');
      await page.getByRole('option').first().waitFor();
      const commands = () => page.getByRole('option').allTextContents();
      await expect
        .poll(async () => (await commands()).filter((title) => needsLab.test(title)), { message: view })
        .toEqual([]);
      await page.keyboard.press('Escape');
      await page.getByTestId('palette').waitFor({ state: 'detached' });
      const buttons = page.getByRole('button', {
        name: /^(fork|compare|export the run|report|overlay|add a note|share|what (if|would))/i,
      });
      await expect.poll(() => buttons.allTextContents(), { message: view }).toEqual([]);
    }
  });

  it.each([
    ['the sample logs', async () => (await folder.imported(SAMPLE_LOGS)).out],
    ['the sample run', () => sample],
  ])('has no column that is narrower than its longest word on a phone, for %s', async (_, create) => {
    const file = await create();
    const page = await open(file);
    const expectReadable = async (where: string) => {
      await page
        .locator('details')
        .evaluateAll((folds) => folds.forEach((fold) => fold.setAttribute('open', '')));
      await waitForIdle(page);
      expect(await listCrampedWords(page), where).toEqual([]);
    };
    await page.setViewportSize({ width: 390, height: 844 });
    await expectReadable('the first screen');
    for (const view of VIEWS) {
      await show(page, view);
      await expectReadable(view);
    }
    await expect.poll(() => page.getByRole('navigation', { name: 'Main' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Help', exact: true }).click();
    await expectReadable('Help');
    await page.getByRole('button', { name: 'Back to the run' }).click();
    await page.getByTestId('summary').waitFor();

    await page.goto('about:blank');
    await page.setContent((await report(folder, file)).text);
    await expectReadable('the report');
  });

  it('shows the stored check, and contains Help and the licences', async () => {
    const page = await open(broken);
    await show(page, 'Checks');
    await page
      .getByRole('button', { name: /^violated/ })
      .first()
      .waitFor();
    await page.locator('[data-rule] button').first().click();
    const help = page.getByRole('article', { name: 'Help' });
    await help.getByRole('heading', { level: 1 }).waitFor();
    await page.getByRole('button', { name: 'Licences' }).click();
    for (const name of [/^SQLite$/, /^vue /, /^inter /]) await help.getByRole('heading', { name }).waitFor();
  });

  it('shows markup in titles, keys and notes as text', async () => {
    const client = writer('c1', 3);
    const calls = client.calls.map((call) => ({ ...call, key: MARKUP }));
    const file = folder.file('qlab');
    const schedule = plainSchedule({ clients: [{ ...client, calls }], untilMs: 1_000 });
    await writeSimulatedTrace(schedule, file, { ...sampleHeader(), title: MARKUP });
    const database = openDatabase(file);
    database
      .prepare("INSERT INTO bookmark (id, at_ns, title, note, created_at) VALUES ('b', 1, 'Look', ?, '')")
      .run(`note ${MARKUP}`);
    database.close();
    const [operation] = withTrace(file, (trace) =>
      trace.query('operations', { fromNs: 0, toNs: 1e10, limit: 1 }),
    ).operations;

    const page = await open(file);
    await expect.poll(() => page.title()).toBe(`${MARKUP} · Quorum Lab`);
    await page.getByTestId('summary').getByText(`note ${MARKUP}`).waitFor();
    await page.goto(`${page.url().split('?')[0]}?view=timeline&select=operation:${operation!.id}`);
    await page.getByRole('heading', { name: MARKUP, exact: true }).waitFor();
    await page.getByTestId('note-flag').click();
    await page.getByTestId('note').getByText(`note ${MARKUP}`).waitFor();
    await page.locator('main').getByText(MARKUP.slice(0, 20)).filter({ hasText: /put/i }).first().waitFor();
    await expect.poll(() => page.locator('#injected').count()).toBe(0);
  });

  it('shows markup in log lines as text', async () => {
    const file = await importedTrace((log) => log.replaceAll('{"level"', `{"note":"${MARKUP}","level"`));
    const filter = { kinds: ['role' as const] };
    const [event] = withTrace(file, (trace) =>
      trace.query('events', { fromNs: 0, toNs: 1e15, limit: 1, filter }),
    ).events;
    const page = await open(file);
    await page.goto(`${page.url().split('?')[0]}?view=timeline&select=event:${event!.id}`);
    await page.getByText(MARKUP).first().waitFor();
    await expect.poll(() => page.locator('#injected').count()).toBe(0);
  });

  it('has a policy that blocks requests and other scripts', async () => {
    const page = await open(sample);
    const blocked = await page.evaluate(async () => {
      const script = document.createElement('script');
      script.textContent = 'document.title = "ran"';
      document.head.append(script);
      // A data URL needs no server, and can be fetched unless the policy forbids all connections.
      const isRejected = await fetch('data:,').then(
        () => false,
        () => true,
      );
      return { fetch: isRejected, script: document.title !== 'ran' };
    });
    expect(blocked).toEqual({ fetch: true, script: true });
    // The browser has logged both violations, so skip the check for problems.
    opened = undefined;
    await page.close();
  });

  it('says so if the file is incomplete', async () => {
    const html = readFileSync(await getPage(sample), 'utf8');
    browser ??= await launchChromium();
    const page = await browser.newPage();
    await page.goto(pathToFileURL(folder.write('html', html.slice(0, html.length / 2))).href);
    await expect.poll(() => page.getByRole('alert').textContent()).toContain('the file is incomplete');
    await page.close();
  });

  // The limits catch an accident, such as a bundled library. Each is about 25% above the actual size.
  it('has a viewer of limited size, and grows by a limited number of bytes per event', async () => {
    const file = folder.file('qlab');
    const schedule = plainSchedule({
      nodes: 5,
      clients: [writer('c1', 400), writer('c2', 400)],
      actions: [createFaultAction(2_000 * MS, { type: 'kill', node: '@0' }, 1_000 * MS)],
      untilMs: 11_000,
    });
    await writeSimulatedTrace(schedule, file, sampleHeader([...schedule.voters]));
    const { events } = withTrace(file, (trace) => trace.query('info', {}));
    expect(events).toBeGreaterThan(30_000);
    const html = readFileSync(await writeReplayPage(file), 'latin1');
    const traceBytes = /id="replay-trace">([^<]+)/.exec(html)![1].length;
    expect.soft(html.length - traceBytes, 'the viewer').toBeLessThan(2.2 * MB);
    expect.soft(traceBytes / events, 'bytes per event').toBeLessThan(56);
  });
});
