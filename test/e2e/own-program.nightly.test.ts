/** Tests a user's own program in the window: choosing it, its errors, its messages, its standard error and the stages. */
import { copyFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runCli } from '../cluster/harness/run-cli.ts';
import { expectAccessible } from './harness/accessible.ts';
import { chooseAction } from './harness/cluster-view.ts';
import { expectControls } from './harness/controls.ts';
import { inWindow } from './harness/every-window.ts';
import { openClusterForm } from './harness/home.ts';
import type { LabWindow } from './harness/launch.ts';
import { goTo } from './harness/navigation.ts';
import { WAIT_MS } from './harness/person.ts';

const WAIT = { timeout: WAIT_MS };
const RAFT_NODE = path.join(import.meta.dirname, '../cluster/stages/raft-node.ts');
const STARTER = path.join(import.meta.dirname, '../../resources/starters/raft.mjs');
const BROKEN = String.raw`console.error('first line\nsecond line'); process.exit(3);`;
/** Answers `init`, writes 2,001 lines to standard error, sends n0 a message, and makes one mistake. */
const GOSSIP = String.raw`
import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { src, dest, body } = JSON.parse(line);
  if (body.type !== 'init') continue;
  const send = (to, sent) => console.log(JSON.stringify({ src: dest, dest: to, body: sent }));
  send(src, { type: 'init_ok', in_reply_to: body.msg_id });
  if (dest !== 'n1') continue;
  console.error('hay\n'.repeat(2000) + '<b>needle</b>\x1b');
  send('n0', { type: 'gossip', rumour: '<i>x</i>', at: JSON.rawJSON('9007199254740993') });
  console.log('debug');
}`;

/** Runs stages on the chosen program `file` from Learn, and on another program from the command line. */
async function testStages({ page, home }: LabWindow, file: string): Promise<void> {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click(WAIT);
  const row = (name: string) => page.locator(`[data-stage=${name}]`);
  const expectStatus = (name: string, status: string) => row(name).getByText(status).waitFor(WAIT);
  await goTo(page, 'Learn');
  await press('Your own Raft');
  writeFileSync(file, `process.argv.push('wrong-echo'); await import('${pathToFileURL(RAFT_NODE)}');`);
  await press('Run the stages');
  await expectStatus('echo', 'Failed');
  copyFileSync(STARTER, file);
  await expectStatus('echo', 'Outdated');

  // The starter never elects a leader, so the second stage is still waiting when it is stopped.
  await press('Run the stages');
  await expectStatus('elects', 'Running');
  await press('Stop');
  await page.getByRole('button', { name: 'Run the remaining stages' }).waitFor(WAIT);
  await expect
    .poll(() => page.getByRole('heading', { level: 1 }).innerText())
    .toMatch(/^1 of \d+ stages passed. Next: /);
  await expect.poll(() => row('elects').innerText()).not.toMatch(/Failed|Inconclusive/);

  vi.stubEnv('QUORUM_LAB_HOME', home);
  onTestFinished(() => void vi.unstubAllEnvs());
  await runCli('test', '--stage', 'behind', '--bin', process.execPath, RAFT_NODE, 'votes-for-any-log');
  await page.getByRole('combobox', { name: 'Program' }).selectOption({ index: 1 }, WAIT);
  await expectStatus('behind', 'Failed');
  await expect.poll(() => page.getByTestId('stage').innerText()).toMatch(/Hint[^]*§5\.4\.1/);
  await expect
    .poll(() => page.getByTestId('stage-command').innerText())
    .toMatch(/test --stages --bin .*votes-for-any-log$/);
  await expect
    .poll(() => page.locator('.button-primary:visible').allInnerTexts())
    .toEqual(['Show the messages']);
  await expectControls(page, 18 + (await page.getByRole('tab').count()));
  await expectAccessible(page);
  await press('Show the messages');
  await page.getByTestId('selected-finding').getByText(/vote/).first().waitFor(WAIT);
  await goTo(page, 'Learn');
  await expectStatus('behind', 'Failed');
}

inWindow('desktop', 'my program', (open) => {
  it('is chosen in the file dialog, and shows what it wrote as text, and runs the stages', async () => {
    const window = await open();
    const { page, electron, home } = window;
    const file = path.join(home, 'gossip.mjs');
    writeFileSync(file, BROKEN);
    await electron?.evaluate(({ dialog }, chosen) => {
      dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [chosen] });
    }, file);
    const form = await openClusterForm(page);
    const start = form.getByRole('button', { name: 'Start cluster' });
    await form.getByLabel('System').selectOption('program', WAIT);
    await form.getByLabel('Nodes', { exact: true }).fill('2');
    await expect
      .poll(async () => [await start.isDisabled(), await form.getByLabel('Profile').count()])
      .toEqual([true, 0]);
    await form.getByRole('button', { name: 'Choose program…' }).click();
    await start.click(WAIT);
    await form.getByRole('alert').getByText('Details').click(WAIT);
    await expect
      .poll(() => form.getByRole('alert').innerText(), WAIT)
      .toMatch(/code 3[^]*first line\n {2}second line/);

    writeFileSync(file, GOSSIP);
    await start.click();
    await page.getByTestId('program-notice').getByText('not JSON').waitFor(WAIT);
    await expect.poll(() => page.getByTestId('run-system').innerText()).toBe('gossip.mjs');
    await page.keyboard.press('0');
    await chooseAction(page, 'Details');
    await page.getByRole('heading', { name: 'n0', exact: true }).waitFor(WAIT);
    await page.getByRole('button', { name: 'Stop run' }).click();
    await page.getByText('Saved', { exact: true }).waitFor(WAIT);

    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    await page.getByRole('button', { name: 'Show the whole run' }).click();
    await page.keyboard.press('t');
    const filter = page.getByRole('combobox', { name: /filter/i });
    const line = page.getByTestId('program-line');
    await filter.fill('needle');
    await page.getByRole('gridcell', { name: /needle/ }).click(WAIT);
    await expect.poll(() => line.innerText(), WAIT).toBe('<b>needle</b>\ufffd');
    await expectAccessible(page);
    await filter.fill('type:gossip');
    await page.getByRole('radio', { name: 'Messages' }).click();
    await page.getByRole('gridcell', { name: 'n1 → n0', exact: true }).click(WAIT);
    await expect
      .poll(() => line.innerText(), WAIT)
      .toContain('\n    "rumour": "<i>x</i>",\n    "at": 9007199254740993');

    await page.keyboard.press('Alt+P');
    await page.getByRole('button', { name: 'Run once…' }).click(WAIT);
    await page.getByTestId('again').getByTestId('program').getByText('gossip.mjs').waitFor(WAIT);
    await page.keyboard.press('Escape');

    await testStages(window, file);
  });
});
