/** Opens a file that the form of release 4c86a97e wrote, and its results, which were stopped after 9 of 60 trials. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { createQuestion } from '../../../../src-main/experiments/questions/create-question.ts';
import { writeQuestionFile } from '../../../../src-main/experiments/questions/write-question-file.ts';
import { queryHandlers } from '../../../../src-main/experiments/results/query-handlers.ts';
import { runExperimentRequest } from '../../../../src-main/experiments/results/run.ts';
import { RELEASES_FOLDER } from '../../../released/stored-releases.ts';

const root = mkdtempSync(path.join(tmpdir(), 'released-question-'));
afterAll(() => rmSync(root, { recursive: true }));

it('keeps an earlier file beside a new question of the same name, and opens but does not resume its results', async () => {
  cpSync(path.join(RELEASES_FOLDER, '4c86a97e/question'), root, { recursive: true });
  const file = path.join(root, 'failover-by-nodes.yaml');
  const text = readFileSync(file, 'utf8');
  const stored = await queryHandlers.keep(root, writeQuestionFile(createQuestion('failover', 'nodes')));
  expect([stored.name, readFileSync(file, 'utf8')]).toEqual(['failover-by-nodes-2', text]);
  expect(await queryHandlers.keep(root, { file: 'failover by nodes.yaml', text })).toMatchObject({
    name: 'failover-by-nodes',
    trials: 30,
  });

  const id = 'failover-by-nodes/stopped';
  expect(await queryHandlers.results(root)).toMatchObject([{ id, state: 'interrupted', done: 9 }]);
  const { signal } = new AbortController();
  await expect(
    runExperimentRequest({ root, order: { id }, signal, begun: () => {}, progress: () => {} }),
  ).rejects.toThrow('cannot be mixed with new trials');
  expect(await queryHandlers.outcome(root, { id })).toMatchObject({ done: 9 });
});
