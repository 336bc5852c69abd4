/**
 * The only UI test in the short check. `keyboard-journey.slow.test.ts` runs the same workflow with the
 * keyboard.
 */
import { expect, it } from 'vitest';
import { expectAccessible } from './harness/accessible.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { followMainWorkflow } from './harness/main-workflow.ts';
import { ACTIONS_MAX } from './harness/person.ts';

inAnyWindow('the main workflow', (open) => {
  it('starts a cluster in one click, kills its leader in two, replays the election in one, and reopens the run', async () => {
    const { page } = await open({ animated: true });
    expect(await followMainWorkflow(page)).toBeLessThanOrEqual(ACTIONS_MAX);
    await expectAccessible(page);
  });
});
