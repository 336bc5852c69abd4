/**
 * Takes the manual's screenshots in the real window. Only `npm run rewrite -- pictures` writes the image files; the
 * exhaustive campaign just checks that the views still open. Writing them needs Debian's `pngquant`.
 */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright';
import { afterAll, expect, it } from 'vitest';
import { gradedRunSchema } from '../../src-main/exercises/model/graded.ts';
import { serializeStudentResults } from '../../src-main/exercises/results-file.ts';
import { missingTools, skipIfMissing } from '../runner/missing.ts';
import { ExchangeFolder } from '../unit/exchange/exchange-helpers.ts';
import { chooseLoad } from './harness/cluster-view.ts';
import { saveDownload } from './harness/downloads.ts';
import { drop } from './harness/drop.ts';
import { freezeAndKill, startEtcd, stepUntilHeld } from './harness/etcd-window.ts';
import { inWindow } from './harness/every-window.ts';
import { openAllScenarios, startCluster } from './harness/home.ts';
import { arePicturesWritten, PICTURE_FOLDER, takeBothThemes } from './harness/manual-pictures.ts';
import { chooseInRunMenu, chooseInViewMenu, goTo } from './harness/navigation.ts';
import { leaderAfter } from './harness/person.ts';
import { cli } from './harness/recorded-crash.ts';
import { openSample } from './harness/sample.ts';

const COMPUTE_MS = 600_000;
const WAIT_MS = 30_000;
/** The smallest supported window, so that its text stays legible at the width of a Help page. */
const SIZE = { width: 1024, height: 700 };

/** Waits until a node's log has reached the index, so that the time bar shows a while with a leader. */
async function waitForLogIndex(page: Page, index: number): Promise<void> {
  const readLastIndex = async (): Promise<number> => {
    const texts = await page.getByText(/^#\d+$/).allTextContents();
    return Math.max(0, ...texts.map((text) => Number(text.trim().slice(1))));
  };
  await expect.poll(readLastIndex, { timeout: WAIT_MS }).toBeGreaterThanOrEqual(index);
}

/** Slow links make the messages of the election visible at the same scale as the timeout before it. */
const FAILOVER = `format: quorum-lab/scenario
version: 1
title: A failover
cluster: { nodes: 3, profile: raft-paper }
steps:
  - delay: { on: all, by: 15ms }
  - { after: 1s, kill: leader }
  - { after: 1s, end: run }
`;

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

function runLab(...args: string[]): string {
  const env = { ...process.env, QUORUM_LAB_HOME: path.join(folder.path, 'home') };
  return execFileSync(process.execPath, [cli, ...args], { env, encoding: 'utf8', stdio: 'pipe' });
}

/** Runs a command in the simulation, with the seed that the guides use, and returns its trace. */
function simulate(...command: string[]): string {
  const trace = folder.file('qlab');
  runLab(...command, '--engine', 'simulation', '--seed', '1', '--trace', trace);
  return trace;
}

/** Writes the results files of a class whose attempts are the scripted solutions, with varied final answers. */
function writeClassResults(): string[] {
  const exercises = ['see-an-election', 'worth-of-a-majority', 'safe-write'];
  const answersBySeat = { K7QM: [2, 3, 4], P3XD: [4, 3, 2], T9HB: [2, 1, 4], W4RC: [4, 3] };
  return Object.entries(answersBySeat).map(([seat, answers], index) => {
    const traces = answers.map((answer, at) =>
      simulate('exercise', 'run', exercises[at]!, '--answer', String(answer)),
    );
    const { results } = JSON.parse(runLab('exercise', 'grade', ...traces, '--json'));
    // The table ignores attempts that a script played.
    const attempts = results.map((result: object) => gradedRunSchema.parse({ ...result, played: null }));
    return folder.write(
      'json',
      serializeStudentResults({ lab: '', seat, name: `Student ${index + 1}`, attempts }),
    );
  });
}

function click(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name, exact: true }).first().click({ timeout: WAIT_MS });
}

/** Shows the open run in a view, with the cursor (`at`) and the range (`from`, `to`) at these times. */
async function showAt(page: Page, view: string, timesMs: Record<string, number>): Promise<void> {
  await goTo(page, view);
  const url = new URL(page.url());
  for (const [name, ms] of Object.entries(timesMs)) url.searchParams.set(name, String(ms * 1e6));
  await page.goto(url.href);
  await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
}

const withoutRail = (page: Page) => ({ area: page.locator('nav[aria-label="Main"] + div') });
const onlyView = (page: Page) => ({ area: page.getByRole('main') });

inWindow('browser', 'the screenshots of the manual', (open) => {
  async function openTrace(trace: string, height = SIZE.height): Promise<Page> {
    const { page } = await open({ size: { ...SIZE, height }, open: [trace] });
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    return page;
  }

  it('show given logs', async () => {
    const { page } = await open({ size: { ...SIZE, height: 504 } });
    await click(page, 'Learn');
    await click(page, 'Exam questions');
    await page.getByRole('textbox').fill('Question 2\nS1: 1 2 2 4\nS2: 1 3\nS3: 1 2 2\nS4: 1\nS5: 1 2 2');
    await page.getByRole('button', { name: 'Start this cluster' }).waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'given-logs', onlyView(page));
  });

  it('show given acceptors', async () => {
    const { page } = await open({ size: { ...SIZE, height: 560 } });
    await click(page, 'Learn');
    await click(page, 'Exam questions');
    await page.getByRole('radio', { name: 'Paxos acceptors' }).click();
    await click(page, 'States');
    await page.getByText('How it can happen').waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'given-acceptors', onlyView(page));
  });

  it('show a changed rule and its answer', async () => {
    const { page } = await open({ size: SIZE });
    await click(page, 'Learn');
    await click(page, 'Change a rule');
    await click(page, 'Try this example');
    await page.getByRole('button', { name: /^Why do voters/ }).waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'change-a-rule', onlyView(page));
  });

  it('show the end of a question of Why?', async () => {
    const { page } = await open({ size: { ...SIZE, height: 560 } });
    await click(page, 'Learn');
    await click(page, 'Why?');
    await page.getByRole('tab', { name: /two phases/ }).click();
    await click(page, 'Watch');
    for (const step of ['1 of 3', '2 of 3']) {
      await page.getByRole('region', { name: 'Tour' }).getByText(step).waitFor({ timeout: WAIT_MS });
      await click(page, 'Next');
    }
    await page.getByRole('region', { name: 'With Prepare' }).waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'why', withoutRail(page));
  });

  it('show Home and the editor', async () => {
    const { page } = await open({ size: SIZE });
    await page.getByRole('group', { name: 'First steps' }).waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'home');
    await openAllScenarios(page);
    await click(page, 'New scenario');
    await page.getByText('My scenarios · Saved').waitFor({ timeout: WAIT_MS });
    const last = page.getByRole('button', { name: 'Open Timeline' });
    await last.waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'editor', { ...onlyView(page), last });
  });

  it('show a live cluster after a failover', async () => {
    const { page } = await open({ size: SIZE });
    await startCluster(page);
    const first = await leaderAfter(page, 0);
    await chooseLoad(page, 'Light');
    await waitForLogIndex(page, 200);
    await page.keyboard.press(String(first.number));
    await page.keyboard.press('k');
    const second = await leaderAfter(page, first.term);
    await page.getByRole('button', { name: 'Replay the election' }).waitFor({ timeout: WAIT_MS });
    await waitForLogIndex(page, 500);
    await page.keyboard.press(String(second.number));
    await takeBothThemes(page, 'cluster');
  });

  it('show the election of the sample run as an animation, for the README', async () => {
    const window = await open();
    const { page } = window;
    await openSample(page);
    await chooseInRunMenu(page, /^Export image/);
    await page.getByRole('radio', { name: 'Animated GIF' }).click();
    // Drawing a hundred frames takes a while on a busy machine.
    page.setDefaultTimeout(4 * WAIT_MS);
    const submit = () => page.getByRole('button', { name: 'Export', exact: true }).click();
    await saveDownload(
      window,
      submit,
      path.join(arePicturesWritten ? PICTURE_FOLDER : window.home, 'election.gif'),
    );
  });

  it('show the steps of "Replay a run"', async () => {
    const page = await openTrace(simulate('run', 'leader-crash'));
    await goTo(page, 'Timeline');
    await page.keyboard.press('0');
    await takeBothThemes(page, 'timeline', withoutRail(page));
    for (const key of ['Home', 'e', 'e']) await page.keyboard.press(key);
    await goTo(page, 'Cluster');
    await click(page, 'Replay the election');
    await click(page, 'Pause the view');
    await page.keyboard.press('Escape');
    await goTo(page, 'Latency');
    const rounds = page.getByRole('region', { name: 'Rounds' });
    await rounds.getByText(/^Won/).waitFor();
    await takeBothThemes(page, 'latency', { ...withoutRail(page), last: rounds });
    await page.getByRole('radio', { name: 'Writes' }).click();
    const write = page.getByRole('region', { name: 'Selected write' });
    await page.setViewportSize({ ...SIZE, height: 1000 });
    await takeBothThemes(page, 'write', { area: write, margin: 12 });
    await click(page, 'Show on the Timeline');
    await page
      .getByRole('complementary')
      .getByText(/^\s*Steps/)
      .waitFor();
  });

  it('show a comparison of two runs', async () => {
    const page = await openTrace(simulate('run', 'leader-crash', '--profile', 'etcd'));
    await drop(page, simulate('run', 'leader-crash'));
    await page.getByRole('heading', { name: /no working leader for \d+\sms/ }).waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('Shift+D');
    await page.getByRole('option').first().click();
    await page.getByRole('region', { name: 'Main results' }).waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'compare', onlyView(page));
  });

  it('show a report', async () => {
    const file = folder.file('html');
    runLab('report', 'samples/etcd-slow-disk', '--out', file);
    const window = await open();
    const page = await window.page
      .context()
      .browser()!
      .newPage({ viewport: { width: 940, height: 1000 } });
    await page.goto(pathToFileURL(file).href);
    await takeBothThemes(page, 'report', {
      area: page.locator('html'),
      last: page.getByText('Sequence of events').first(),
    });
  });

  it('show the messages of one failover', async () => {
    const page = await openTrace(simulate('run', folder.write('yaml', FAILOVER)), 600);
    await showAt(page, 'Timeline', { at: 1550, from: 1030, to: 1600 });
    await chooseInViewMenu(page, 'Heartbeats');
    await takeBothThemes(page, 'failover', { area: page.getByRole('img', { name: /^Timeline from/ }) });
  });

  it('show a partition with a leader on each side', async () => {
    const page = await openTrace(simulate('run', 'partition-and-heal'));
    await showAt(page, 'Cluster', { at: 4000 });
    await expect.poll(() => page.locator('button[data-role="leader"]').count()).toBe(2);
    await takeBothThemes(page, 'partition', withoutRail(page));
  });

  it('show many ranges after the loss of a node', { timeout: COMPUTE_MS }, async () => {
    const page = await openTrace(simulate('run', 'node-loss-in-many-ranges'));
    await goTo(page, 'Ranges');
    await click(page, 'Go to the peak');
    await takeBothThemes(page, 'ranges', withoutRail(page));
  });

  it('show a question and its answer', { timeout: COMPUTE_MS }, async () => {
    const { page } = await open({ size: { ...SIZE, height: 780 } });
    await goTo(page, 'Experiments');
    await page.getByRole('form', { name: 'Ask a question' }).getByRole('button', { name: 'Run' }).click();
    const last = page.getByRole('button', { name: 'Run on real processes' });
    await last.waitFor({ timeout: COMPUTE_MS });
    await takeBothThemes(page, 'question', { ...onlyView(page), last });
  });

  it('show the result of an experiment', { timeout: COMPUTE_MS }, async () => {
    const { page } = await open({ size: { ...SIZE, height: 900 } });
    await goTo(page, 'Experiments');
    await click(page, 'Ready-made');
    const question = page.getByRole('listitem', { name: 'How long does an election take?' });
    await question.getByRole('button', { name: /^Run/ }).click();
    await page.getByText(/^[\d,]+ trials$/).waitFor({ timeout: COMPUTE_MS });
    await page.getByRole('img', { name: /distributions for 6 configurations/ }).waitFor();
    await takeBothThemes(page, 'election-latency', {
      ...onlyView(page),
      last: page.getByRole('button', { name: 'Statistics and chart options' }),
    });
  });

  it('show an exercise', async () => {
    const { page } = await open({ size: { width: 1120, height: 660 } });
    await goTo(page, 'Learn');
    await click(page, 'Begin See an election');
    await page.getByText('There is no penalty for a wrong guess').waitFor({ timeout: WAIT_MS });
    await waitForLogIndex(page, 40);
    await takeBothThemes(page, 'exercise', withoutRail(page));
  });

  it('show the results of a class', async () => {
    const files = writeClassResults();
    const { page } = await open({ size: { ...SIZE, height: 1400 } });
    await goTo(page, 'Learn');
    await page.getByLabel('Exercise pack or results files').setInputFiles(files);
    await page.getByRole('cell', { name: 'Student 4' }).waitFor();
    await takeBothThemes(page, 'class-results', {
      ...onlyView(page),
      // Students read the manual too, so the picture ends above the correct answers.
      last: page.getByText('One tick means solved'),
    });
  });

  it('show a stepped election of a real etcd', async (context) => {
    skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
    const { page } = await open({ size: SIZE });
    await freezeAndKill(page, (await startEtcd(page)).number);
    await stepUntilHeld(page, 'RequestVote');
    await page
      .getByTestId('held')
      .getByText(/^A request for a vote/)
      .first()
      .waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'etcd-stepping');
  });

  it('show Summary and What if for the sample incident', { timeout: COMPUTE_MS }, async () => {
    const { page } = await open({ size: { ...SIZE, width: 1120 } });
    await page.getByRole('button', { name: 'Sample', exact: true }).click({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Show on the Timeline' }).first().waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'summary', {
      ...withoutRail(page),
      last: page.getByText('Sequence of events'),
    });
    await click(page, 'What would have helped?');
    await page.getByRole('table', { name: 'Changes' }).waitFor({ timeout: COMPUTE_MS });
    await page
      .getByRole('progressbar', { name: 'Finished runs' })
      .waitFor({ state: 'hidden', timeout: COMPUTE_MS });
    await takeBothThemes(page, 'what-if', withoutRail(page));
  });
});
