/** Tests the question form: its answer, its limit, its file, and the same question on real processes. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { goTo } from '../harness/navigation.ts';
import { checkAllSizes } from '../harness/pictures.ts';

const WAIT = { timeout: 60_000 };

inAnyWindow('a question', (open) => {
  it('has a "when" clause, whose parts can be chosen and compared', async () => {
    const window = await open();
    const { page } = window;
    const form = page.getByRole('form', { name: 'Ask a question' });
    await goTo(page, 'Experiments');
    await form.getByText('Pauses of 50 ms, 100 ms, 200 ms and 400 ms.').waitFor();
    await form.getByLabel('Values', { exact: true }).fill('1, 2 s');
    await form.getByText('Pauses of 1,000 ms and 2,000 ms.').waitFor();
    await form.getByLabel('Affected nodes').selectOption('two followers');
    await form.getByLabel('Event').selectOption('lose messages');
    await form.getByText('Loss rates of 0%, 1%, 5%, 10% and 20%.').waitFor();

    await form.getByLabel('Measure').selectOption('write latency');
    await form.getByLabel('Varied parameter').selectOption('the affected nodes');
    await form.getByLabel('Event').selectOption('is delayed');
    await form.getByLabel('Size of the fault').fill('0,5 s');
    await form.getByText('The comma in "0,5" is ambiguous').waitFor();
    await form.getByLabel('Size of the fault').fill('0.05 s');
    await form.getByRole('button', { name: /^Compared values/ }).press('Enter');
    await page.getByRole('menuitemcheckbox', { name: 'the leader' }).press('Space');
    await page.keyboard.press('Escape');
    await form
      .getByRole('button', { name: 'Compared values: no node, one follower, two followers' })
      .waitFor();
    await form.getByRole('button', { name: 'Change' }).click();
    await form.getByText('nothing fails, one follower is delayed by 50 ms or two followers are').waitFor();
    await expectAccessible(page);
    await checkAllSizes(window, 'question-when');
    await form.getByLabel('Trials for each point').fill('2');
    await form.getByRole('button', { name: 'Run' }).click();
    await page.getByTestId('conclusion').getByText('two followers are delayed').waitFor(WAIT);

    await form.getByLabel('Nodes', { exact: true }).fill('7');
    await form.getByRole('button', { name: 'Run' }).click();
    await page.getByText('This answers an earlier question').waitFor({ state: 'detached', ...WAIT });
    const configuration = page.getByRole('combobox', { name: 'Configuration' }).locator(':checked');
    await page.getByRole('button', { name: /^Show the trials of two followers/ }).press('Enter', WAIT);
    await expect.poll(() => configuration.innerText()).toContain('two followers');
    await page.getByRole('button', { name: /^Show the trials of one follower/ }).click();
    await expect.poll(() => configuration.innerText()).toContain('one follower');

    await form.getByLabel('Measure').selectOption('throughput');
    await page.reload();
    await form.getByText(/Delays? of 50 ms.*Seven nodes .* 2 simulated trials each/i).waitFor();
    await page.getByRole('button', { name: 'Earlier results' }).click();
    await page.getByRole('button', { name: /which nodes are delayed.*seven nodes/ }).waitFor();
  });

  it('is answered with its limit, can be repeated on real processes, and leads to its file', async () => {
    const window = await open();
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const form = page.getByRole('form', { name: 'Ask a question' });
    const values = form.getByLabel('Values', { exact: true });
    await goTo(page, 'Experiments');
    await form.getByLabel('Measure').selectOption('write latency');
    await form.getByLabel('Varied parameter').selectOption('load');
    await button('Add a second parameter').click();
    await form.getByLabel('Second parameter').selectOption('pipelining on and off');
    await values.fill('450, six hundred');
    await form.getByText('"six hundred" is not a valid value').waitFor();
    await expect.poll(() => form.getByRole('button', { name: 'Run' }).isDisabled()).toBe(true);
    await values.fill('50, 450, 600');
    await button('Change').click();
    await form.getByLabel('Trials for each point').fill('2');
    await button('Change').click();
    await values.press('Enter');

    await button('Run on real processes').waitFor(WAIT);
    await expect
      .poll(() => page.getByTestId('conclusion').innerText())
      .toBe('With pipelining off, a load of 450 writes per second was sustained, and 600 was not.');
    await expect
      .poll(() => page.getByTestId('limits').innerText())
      .toMatch(/^The simulation charges no CPU time/);
    const chart = page.getByRole('img', { name: /against Acknowledged writes per second/ });
    for (const text of ['pipelining on', 'pipelining off', /^not sustained: 4\d\d of 600$/])
      await chart.getByText(text, { exact: true }).waitFor();
    await expectAccessible(page);
    await checkAllSizes(window, 'question');

    await form.getByLabel('Varied parameter').selectOption('value size');
    await page.getByText(/This answers an earlier question:.*with load/).waitFor();
    await values.fill('16, 1024');
    await button('Remove the second parameter').click();
    await button('Change').click();
    await form.getByLabel('Nodes', { exact: true }).fill('1');
    await values.press('Enter');
    await page.getByTestId('limits').getByText('no time for bytes').waitFor(WAIT);
    await button('Run on real processes').click(WAIT);
    await page.getByText('Measured on real processes').waitFor(WAIT);
    await page.getByText('4 trials', { exact: true }).waitFor(WAIT);
    await page.getByRole('img', { name: /2 trials on real processes each/ }).waitFor(WAIT);
    await expect.poll(() => page.getByTestId('limits').count()).toBe(0);

    await button('Show the file').click();
    await page.locator('.cm-content').getByText('[16, 1024]').waitFor(WAIT);
  });
});
