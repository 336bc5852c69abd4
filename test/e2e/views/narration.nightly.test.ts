/** Tests that the sentence above a live cluster follows what happens, and leaves the picture in its place. */
import { expect, it } from 'vitest';
import { listLinksBetweenGroups } from '../../../src-main/trace/model/faults/links.ts';
import { enterInConsole } from '../harness/cluster-view.ts';
import { inWindow } from '../harness/every-window.ts';
import { FaultWindow } from '../harness/fault-window.ts';
import { takeScreenshot } from '../harness/pictures.ts';

const WAIT = { timeout: 40_000 };

inWindow('desktop', 'the sentence above a live cluster', (open) => {
  it('narrates a write to each side of a partition, and the replay of the election', async () => {
    const window = await open();
    const { page } = window;
    const lab = new FaultWindow(window);
    const sentence = page.getByTestId('cluster-sentence');
    const findPictureTop = async () => (await page.getByTestId('topology').boundingBox())?.y;
    await window.resize(1024, 700);
    await lab.start();
    const top = await findPictureTop();
    async function expectSentence(name: string, text: string | RegExp): Promise<void> {
      await expect.poll(() => sentence.innerText(), WAIT).toMatch(text);
      await takeScreenshot(window, `narration-${name}`, 1);
      await expect.poll(findPictureTop).toBe(top);
    }

    const old = await lab.leader();
    await expectSentence('first', new RegExp(`^${old} timed out and became the leader .*Click a node`, 's'));
    await lab.box(old).click();
    await page.keyboard.press('Escape');
    await expect.poll(() => sentence.innerText()).not.toContain('Click a node');

    const [near = '', ...far] = await lab.followers(old);
    const links = listLinksBetweenGroups([[old, near], far], []);
    await lab.execute({ kind: 'inject', fault: { type: 'partition', links } });
    await expectSentence('elected', /took over after .* had timed out and won term \d+ with votes from/);
    const next = await lab.leader();
    await enterInConsole(page, `put lamp green --to ${next}`);
    await expectSentence('green', `${next} committed lamp=green on three of five nodes.`);
    await enterInConsole(page, `put lamp red --to ${old}`);
    await expectSentence('red', `${old} cannot commit it without a quorum.`);
    await lab.healOne(/Heal/);
    await expectSentence(
      'healed',
      /stepped down.* removed lamp=red, which was not committed\..* caught up\./,
    );

    await sentence.getByRole('button', { name: 'Replay the election' }).click();
    await expect
      .poll(() => sentence.innerText(), WAIT)
      .toMatch(/asked for votes in term \d+\. n\d.* voted for it\./);
    await takeScreenshot(window, 'narration-replay', 1);
    await sentence.getByRole('button', { name: 'Back to live' }).click();
    await expect.poll(() => sentence.innerText(), WAIT).toContain('removed lamp=red');
  }, 240_000);
});
