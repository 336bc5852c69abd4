/** Tests the page _Change a rule_ of Learn. */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { correctRule, SEARCH_WAIT, typeVoteRule, watchWrongRule } from '../harness/change-rule.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { goTo } from '../harness/navigation.ts';

const TEST_MS = 480_000;

inAnyWindow('Change a rule', (open) => {
  it(
    'breaks a wrong rule, keeps it over a reload, and finds no harm in the corrected one',
    { timeout: TEST_MS },
    async () => {
      const { page } = await open({ size: { width: 1024, height: 700 } });
      const click = (name: string) => page.getByRole('button', { name, exact: true }).click(SEARCH_WAIT);
      await watchWrongRule(page);
      await click('Watch the standard rule');
      const tour = page.getByRole('region', { name: 'Tour' });
      await tour.getByText('1 of 3').waitFor(SEARCH_WAIT);
      await click('Next');
      await tour.getByText('2 of 3').waitFor();
      await click('Next');
      await click('Back to your rule');

      await page.getByRole('article', { name: 'Answer' }).waitFor();
      await page.reload();
      await page.getByText('x=blue was acknowledged, and is lost').waitFor();
      await expect
        .poll(() => page.getByRole('textbox').inputValue())
        .toBe('candidate.lastTerm >= voter.lastTerm');
      await expectAccessible(page);

      await typeVoteRule(page, 'candidate.lastTerm = voter.lastTerm');
      await page.getByText(/Write == for "equal"\.\s+At character 20/).waitFor();
      await page.getByText('This answer is for Raft with').waitFor();
      await typeVoteRule(
        page,
        'candidate.lastTerm > voter.lastTerm || candidate.lastTerm == voter.lastTerm && candidate.lastIndex >= voter.lastIndex',
      );
      await click('Cancel');
      await page.getByText('This answer is for Raft with').waitFor();

      await correctRule(page);
      await page.getByText(/^The lab tried 10,000 short walks.*This is no proof/).waitFor();
      await click('Start a cluster with the rule');
      await page.getByRole('button', { name: 'Stop run' }).waitFor(SEARCH_WAIT);
      await page.getByText('? candidate.lastIndex >= voter.lastIndex').first().waitFor();
      await click('Stop run');
    },
  );

  it(
    'is reached from a question, and runs, measures and saves the counterexample',
    { timeout: TEST_MS },
    async () => {
      const { page } = await open({});
      const click = (name: string) => page.getByRole('button', { name, exact: true }).click(SEARCH_WAIT);
      const choose = async (name: string) => {
        await goTo(page, 'Learn');
        await click('Change a rule');
        await click('More');
        await page.getByRole('menuitem', { name }).click();
      };
      await goTo(page, 'Learn');
      await click('Why?');
      await page.getByRole('tab', { name: /adopt the reported value/ }).click();
      await click('Change this rule');
      await page
        .getByRole('heading', { name: 'With your rule, two values are chosen for one slot' })
        .waitFor(SEARCH_WAIT);
      await expect.poll(() => page.getByRole('textbox').inputValue()).toBe('0');

      await click('Run on real nodes');
      await page.getByText('Saved', { exact: true }).waitFor(SEARCH_WAIT);
      await choose('Save the scenario');
      await page.getByText('My scenarios · Saved').waitFor(SEARCH_WAIT);
      await choose('Measure it');
      await page
        .getByText(/adopt = 0/)
        .first()
        .waitFor(SEARCH_WAIT);
    },
  );
});
