import { expect, it } from 'vitest';
import { createQuestion } from '../../../../src-main/experiments/questions/create-question.ts';
import {
  editDraft,
  toQuestion,
  type QuestionDraft,
  type QuestionEdit,
} from '../../../../src-main/experiments/questions/question-draft.ts';
import type { Question } from '../../../../src-main/experiments/questions/question.ts';

/** Stores the draft after each edit, as a reload would. */
function enter(...edits: QuestionEdit[]): Question {
  let draft: QuestionDraft = { measure: 'writeLatency', parameter: 'protocol' };
  for (const edit of edits) draft = JSON.parse(JSON.stringify(editDraft(draft, edit))) as QuestionDraft;
  return toQuestion(draft);
}

it('keeps the cluster across a change of parameter and of measure', () => {
  const typed = [{ setup: { nodes: 5 } }, { setup: { roundTripMs: 60 } }, { setup: { trials: 7 } }];
  for (const edit of [{ parameter: 'fsync' }, { measure: 'election' }] as const)
    expect(enter(...typed, edit).setup).toMatchObject({ nodes: 5, roundTripMs: 60, trials: 7 });
});

it('keeps the values with their parameter', () => {
  const typed: QuestionEdit[] = [{ parameter: 'delay' }, { values: '3, 7 ms' }];
  expect(enter(...typed, { measure: 'throughput' }).values).toBe('3, 7 ms');
  expect(enter(...typed, { parameter: 'loss' })).toEqual(createQuestion('writeLatency', 'loss'));
  expect(enter(...typed, { parameter: 'loss' }, { parameter: 'delay' }).values).toBe('3, 7 ms');
});

it('uses the default while a named value is not offered', () => {
  const typed: QuestionEdit[] = [{ values: 'raft, basic-paxos' }, { measure: 'election' }];
  expect(enter(...typed)).toMatchObject({ parameter: 'protocol', values: 'raft, paxos' });
  expect(enter(...typed, { measure: 'writeLatency' }).values).toBe('raft, basic-paxos');
});

it('never gives the size of one fault to a fault of another quantity', () => {
  const typed: QuestionEdit[] = [
    { measure: 'unavailable' },
    { parameter: 'nodes' },
    { event: 'paused' },
    { size: '777 ms' },
  ];
  expect(enter(...typed, { measure: 'leaderChanges' }).size).toBe('777 ms');
  expect(enter(...typed, { event: 'slowDisk' }).size).not.toBe('777 ms');
  expect(enter(...typed, { event: 'slowDisk' }, { event: 'paused' }).size).toBe('777 ms');
});
