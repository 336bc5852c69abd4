/**
 * Solves exercises on real clusters with the mouse, as a student who has read the hints would.
 * `exercise.slow.test.ts` tests one exercise in more detail.
 */
import type { Page } from 'playwright';
import { it } from 'vitest';
import { isFullSize } from '../support/full-size.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inWindow } from './harness/every-window.ts';
import { openChapters } from './harness/navigation.ts';
import { takeThemeScreenshots } from './harness/pictures.ts';

const WAIT_MS = 40_000;

interface Solving {
  readonly title: string;
  readonly guess: string;
  /** The buttons to click, in order. A `{ says }` item waits for that text to appear in the panel. */
  readonly presses: readonly Press[];
  /** The steps of the bonus task, which follow once the exercise is solved. */
  readonly bonus?: readonly Press[];
}
/** A `{ due }` item clicks an exercise's button once the lesson highlights it. */
type Press = string | RegExp | { readonly says: string } | { readonly due: string };

const EXERCISES: readonly Solving[] = [
  {
    title: 'When is a write safe?',
    guess: 'n1 and one other node',
    presses: ['Write lamp = on', { says: 'Click a held message' }, /^Deliver AppendEntries/],
  },
  {
    title: 'An election, message by message',
    guess: 'Two',
    presses: [
      /^n1/,
      /^Time out/,
      'Deliver RequestVote from n1 to n2',
      { says: 'Click a held message' },
      'Deliver RequestVote from n1 to n3',
      'Deliver RequestVoteReply from n2 to n1',
      'Deliver RequestVoteReply from n3 to n1',
    ],
  },
  {
    title: 'Ask the old leader',
    guess: 'red',
    presses: [
      /^n1/,
      /^Isolate/,
      { due: 'Write colour = blue' },
      { due: 'Read locally from n1' },
      { due: 'Read through the log' },
    ],
    bonus: [
      { due: 'Read from n1 with ReadIndex' },
      { due: 'Heal the partition' },
      { due: 'Read from n1 with ReadIndex' },
      { says: 'As a follower, it asks the new leader' },
    ],
  },
  {
    title: 'The proposer dies halfway',
    guess: 'x = red, although its proposer is dead',
    presses: [
      'Write x = red at n1',
      'Deliver Accept from n1 to n2',
      /^n1/,
      /^Kill/,
      { due: 'Write y = blue at n4' },
      { due: 'Read x at n4' },
    ],
  },
  {
    title: 'Which value must be proposed?',
    guess: 'Green, because its ballot is higher',
    presses: [
      'Write x = blue at n3',
      { says: 'Click a held message' },
      'Deliver Promise from n2 to n3',
      'Deliver Promise from n4 to n3',
      'n3 proposes it for slot 2',
      { says: 'Click a held message' },
      'Deliver Promise from n2 to n3',
      'Deliver Promise from n4 to n3',
    ],
  },
  {
    title: 'Duelling proposers',
    guess: 'They preempt each other again and again',
    presses: ['Write red at n1 and green at n2', { due: 'Turn on random backoff' }],
  },
  {
    title: 'The disk that lies',
    guess: 'Yes',
    presses: [
      'Write lamp = on',
      { due: 'Power off all nodes, then restart them' },
      { due: 'Read lamp' },
      { says: '→ on' },
      { due: 'Make all three disks lie' },
      { due: 'Write lamp = off' },
      { due: 'Power off all nodes, then restart them' },
      { due: 'Read lamp' },
    ],
  },
  {
    title: 'The machine that forgot',
    guess: 'It is not allowed to join',
    presses: [
      /^n3/,
      /^Restart/,
      { says: 'Click n3, then choose Replace the disk' },
      /^n3/,
      'Replace the disk',
      { says: 'Click n3, then choose Promote' },
      /^n3/,
      'Promote',
    ],
  },
  {
    title: 'Pick the right survivor',
    guess: 'n2, because it has committed more entries',
    presses: [
      /^n2/,
      'Force a new cluster',
      { due: 'Read balance' },
      { says: 'No acknowledged write was lost' },
      /^Add a node/,
    ],
  },
];

/**
 * The exercises in the regular suite. Together they cover held messages, node buttons, exercise-specific
 * buttons and a bonus task. The unit tests solve every exercise.
 */
const SAMPLE = ['An election, message by message', 'Ask the old leader'];

inWindow('browser', 'solving an exercise with the mouse', (open) => {
  it.each(EXERCISES.filter(({ title }) => isFullSize || SAMPLE.includes(title)))(
    '$title',
    async ({ title, guess, presses, bonus = [] }) => {
      const window = await open();
      const { page } = window;
      await press(page, 'Learn');
      await openChapters(page);
      await press(page, `Begin ${title}`);
      await press(page, guess);
      const panel = page.getByRole('region', { name: 'Exercise', exact: true });
      const pressAll = async (all: readonly Press[]): Promise<void> => {
        for (const next of all) {
          if (typeof next === 'object' && 'says' in next)
            await panel.getByText(next.says).waitFor({ timeout: WAIT_MS });
          else if (typeof next === 'object' && 'due' in next)
            await panel.locator('.button-primary', { hasText: next.due }).click({ timeout: WAIT_MS });
          else await press(page, next);
        }
      };
      await pressAll(presses);
      await page.getByTestId('exercise-solved').waitFor({ timeout: WAIT_MS });
      if (bonus.length === 0) return;
      await press(page, 'Bonus task');
      await pressAll(bonus);
      await expectAccessible(page);
      await takeThemeScreenshots(window, 'exercise-bonus');
    },
  );

  it('offers to start again after a dropped message has made a step impossible', async () => {
    const window = await open();
    const { page } = window;
    const panel = page.getByRole('region', { name: 'Exercise', exact: true });
    await press(page, 'Learn');
    await openChapters(page);
    await press(page, 'Begin Which value must be proposed?');
    await press(page, 'Green, because its ballot is higher');
    await press(page, 'Write x = blue at n3');
    await panel.getByText('2 messages are held').waitFor({ timeout: WAIT_MS });
    await press(page, 'Deliver Promise from n4 to n3');
    await panel.getByText('1 message is held').waitFor({ timeout: WAIT_MS });
    await press(page, /^Drop/);
    await panel.getByText('This step can no longer be finished').waitFor({ timeout: WAIT_MS });
    await takeThemeScreenshots(window, 'exercise-dead-end');
    await panel.locator('.button-primary', { hasText: 'Start again' }).click();
    await panel.getByText('There is no penalty for a wrong guess').waitFor({ timeout: WAIT_MS });
  });
});

async function press(page: Page, name: string | RegExp): Promise<void> {
  const exact = typeof name === 'string';
  await page.getByRole('button', { name, exact }).first().click({ timeout: WAIT_MS });
}
