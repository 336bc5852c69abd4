/**
 * Solves exercises on real clusters with the mouse, as a student who has read the hints would.
 * `exercise.slow.test.ts` tests one exercise in more detail.
 */
import type { Page } from 'playwright';
import { it } from 'vitest';
import { isFullSize } from '../full-size.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inWindow } from './harness/every-window.ts';
import { shootThemes } from './harness/pictures.ts';

const WAIT_MS = 40_000;

interface Solving {
  readonly title: string;
  readonly guess: string;
  /** The buttons to click, in order. A `{ says }` item waits for that text to appear in the panel. */
  readonly presses: readonly Press[];
  /** The steps of the bonus task, which follow once the exercise is solved. */
  readonly bonus?: readonly Press[];
}
type Press = string | RegExp | { readonly says: string };

const EXERCISES: readonly Solving[] = [
  {
    title: 'When is a write safe?',
    guess: 'n1 and one more',
    presses: [
      'Write lamp = on',
      { says: 'Next: press “Deliver” at one of the held messages' },
      /^Deliver AppendEntries/,
    ],
  },
  {
    title: 'An election, message by message',
    guess: 'Two',
    presses: [
      /^n1/,
      /^Time out/,
      'Deliver RequestVote from n1 to n2',
      { says: 'Next: press “Deliver” at one of the held messages' },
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
      { says: 'Next: press “Write colour = blue”' },
      'Write colour = blue',
      { says: 'Next: press “Ask n1 what it holds”' },
      'Ask n1 what it holds',
      { says: 'Next: press “Ask through the log”' },
      'Ask through the log',
    ],
    bonus: [
      { says: 'Next: press “Ask n1 by ReadIndex”' },
      'Ask n1 by ReadIndex',
      { says: 'Next: press “Heal the cut”' },
      'Heal the cut',
      { says: 'Next: press “Ask n1 by ReadIndex”' },
      'Ask n1 by ReadIndex',
      { says: 'As a follower it asks the new leader' },
    ],
  },
  {
    title: 'The duel',
    guess: 'They outbid each other again and again',
    presses: [
      'Write red at n1 and green at n2',
      { says: 'Next: press “Let the one who is outbid wait”' },
      'Let the one who is outbid wait',
    ],
  },
  {
    title: 'The disk that lies',
    guess: 'Yes',
    presses: [
      'Write lamp = on',
      { says: 'Next: press “Cut the power everywhere' },
      'Cut the power everywhere, and switch it on',
      { says: 'Next: press “Ask for lamp”' },
      'Ask for lamp',
      { says: '→ on' },
      { says: 'Next: press “Let all three disks lie”' },
      'Let all three disks lie',
      { says: 'Next: press “Write lamp = off”' },
      'Write lamp = off',
      { says: 'Next: press “Cut the power everywhere' },
      'Cut the power everywhere, and switch it on',
      { says: 'Next: press “Ask for lamp”' },
      'Ask for lamp',
    ],
  },
  {
    title: 'The machine that forgot',
    guess: 'It is not let in',
    presses: [
      /^n3/,
      /^Restart/,
      { says: 'Next: replace the disk of n3' },
      'Replace the disk',
      { says: 'Next: make n3 a voter' },
      'Promote',
    ],
  },
];

/**
 * Together, these two cover held messages, node buttons, an exercise's own buttons and a bonus task. The unit
 * tests solve every exercise.
 */
const SAMPLE = ['An election, message by message', 'Ask the old leader'];

inWindow('browser', 'an exercise is solved by mouse:', (open) => {
  it.each(EXERCISES.filter(({ title }) => isFullSize || SAMPLE.includes(title)))(
    '$title',
    async ({ title, guess, presses, bonus = [] }) => {
      const window = await open();
      const { page } = window;
      await press(page, 'Exercises');
      await press(page, `Begin ${title}`);
      await press(page, guess);
      const panel = page.getByRole('region', { name: 'Exercise', exact: true });
      const pressAll = async (all: readonly Press[]): Promise<void> => {
        for (const next of all) {
          if (typeof next === 'object' && 'says' in next)
            await panel.getByText(next.says).waitFor({ timeout: WAIT_MS });
          else await press(page, next);
        }
      };
      await pressAll(presses);
      await page.getByTestId('exercise-solved').waitFor({ timeout: WAIT_MS });
      if (bonus.length === 0) return;
      await press(page, 'Bonus task');
      await pressAll(bonus);
      await expectAccessible(page);
      await shootThemes(window, 'exercise-bonus');
    },
  );
});

async function press(page: Page, name: string | RegExp): Promise<void> {
  const exact = typeof name === 'string';
  await page.getByRole('button', { name, exact }).first().click({ timeout: WAIT_MS });
}
