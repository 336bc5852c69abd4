/** `npm run campaign -- stages` covers every stage, variant and planted mistake. */
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { TEST_SEED } from '../../support/seed.ts';
import { runCli } from '../harness/run-cli.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';
import { MISTAKES, NUMBERINGS } from './node-options.ts';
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

  // These stages wait for a commit index, and then compare it with a vote request.
  it.each(NUMBERINGS.map((numbering, at) => [at % 2 === 0 ? 'inherits' : 'figure-8', numbering] as const))(
    'lets a correct Raft pass the stage %s with the numbering %s',
    async (stage, numbering) => {
      const outcome = await runStageTrial({ stage, variants: [numbering] }, node, folder.trace(numbering));
      expect(outcome).toMatchObject({ said: 'passed' });
    },
  );

  it.each([
    ['commits-old-term', 'length-in-votes'],
    ['match-index-from-own-log', 'length-in-votes-and-commits'],
    ['compares-only-last-term', 'from-0-never-negative-in-votes'],
    ['refusal-restarts-timer', 'length-in-votes'],
    ['needs-term-and-length', 'from-0'],
    ['forwards-to-itself', 'placeholder-at-1'],
  ] as const)('names only the mistake %s with the numbering %s', async (mistake, numbering) => {
    const { stage, says } = MISTAKES[mistake];
    const trial = { stage, mistake, variants: [numbering] };
    const outcome = await runStageTrial(trial, node, folder.trace(`${mistake}-${numbering}`));
    expect(outcome).toEqual({ isExpected: true, said: expect.stringMatching(says) });
  });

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
    'heartbeat-clears-vote',
    'no-timer-after-leading',
    'hangs-after-restart',
  ] as const)('names the mistake %s', async (mistake) => {
    const { stage, says } = MISTAKES[mistake];
    const outcome = await runStageTrial({ stage, mistake }, node, folder.trace(mistake));
    expect(outcome).toEqual({ isExpected: true, said: expect.stringMatching(says) });
  });

  it('fails a new leader that answers nobody, and shows its exception among its logged messages', async () => {
    const flags = ['--stage', 'inherits', '--seed', String(TEST_SEED), '--trace', folder.trace('throws')];
    const { stdout } = await runCli('test', ...flags, '--bin', process.execPath, node, 'new-leader-throws');
    expect(stdout).toMatch(/^Stage inherits: FAILED.*\n.*The write .* did not succeed within 30 s/);
    expect(stdout).toMatch(/TypeError: no entry to commit\n.* at becomeLeader[^]*lines omitted\n.*received/);
  });
});
