/** `npm run campaign -- stages` covers every stage, variant and planted mistake. */
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { runCli } from '../harness/run-cli.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';
import { MISTAKES } from './node-options.ts';
import { runStageTrial, writeRaftNode } from './stage-trial.ts';

const folder = new ScenarioFolder();
const node = writeRaftNode(folder.path);
afterAll(() => folder.remove());

describe('the stages for programs', () => {
  it.each(['one-vote', 'conflicts', 'remembers', 'old-entry'])(
    'lets a correct Raft pass the stage %s',
    async (stage) => {
      expect(await runStageTrial({ stage }, node, folder.trace(stage))).toMatchObject({ said: 'passed' });
    },
  );

  it('lets a correct Raft pass the stage storm without SIGSTOP, and says that it drew no pauses', async () => {
    vi.stubEnv('QUORUM_LAB_NO_SIGSTOP', '1');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { stdout } = await runCli('test', '--stage', 'storm', '--bin', process.execPath, node);
    expect(stdout).toMatch(/PASSED.*ran without its pauses/s);
  });

  it.each([
    'no-prev-term-check',
    'commits-old-term',
    'checks-term-of-last-entry',
    'answers-before-commit',
    'fails-pending-writes',
  ] as const)('names the mistake %s', async (mistake) => {
    const { stage, says } = MISTAKES[mistake];
    const { said } = await runStageTrial({ stage, mistake }, node, folder.trace(mistake));
    expect(said).toMatch(says);
  });
});
