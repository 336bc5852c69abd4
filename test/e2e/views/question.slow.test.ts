/** Tests the question form: its answer, its limit, its file, and the same question on real processes. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { goTo } from '../harness/navigation.ts';
import { checkAllSizes } from '../harness/pictures.ts';

const WAIT = { timeout: 60_000 };

inAnyWindow('a question', (open) => {
  it('is answered with its limit, can be repeated on real processes, and leads to its file', async () => {
    const window = await open();
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const form = page.getByRole('form', { name: 'Ask a question' });
    const values = form.getByLabel('Values');
    await goTo(page, 'Experiments');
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
    for (const text of ['pipelining on', 'pipelining off', /^overloaded: 4\d\d of 600$/])
      await chart.getByText(text, { exact: true }).waitFor();
    await expectAccessible(page);
    await checkAllSizes(window, 'question');

    await form.getByLabel('Varied parameter').selectOption('value size');
    await page.getByText(/This answers an earlier question:.*with load/).waitFor();
    await values.fill('16, 1024');
    await button('Change').click();
    await form.getByLabel('Nodes').fill('1');
    await form.getByLabel('Trials for each point').fill('2');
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
