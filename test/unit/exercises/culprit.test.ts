import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { explainUnavailableExercise } from '../../../src-main/exercises/availability.ts';
import { parseCourse } from '../../../src-main/exercises/course.ts';
import { selectPlantedBug } from '../../../src-main/exercises/exercise.ts';
import { FirstRuleBreakingEventFinder } from '../../../src-main/exercises/faulty-event.ts';
import { faultyEventSchema } from '../../../src-main/exercises/faulty-event-schema.ts';
import { validateDocument } from '../../../src-main/lab/documents/validate-document.ts';
import type { EventPayload, TraceEvent } from '../../../src-main/trace/model/events.ts';
import { readStoredExercises } from '../../released/exercise-copies.ts';

/**
 * Returns the 1-based position, among n2's events, of the event that the `culprit` pattern identifies as
 * faulty.
 */
function selected(culprit: unknown, payloads: readonly EventPayload[]): number | undefined {
  const bug = {
    bug: 'vote-not-durable',
    culprit: faultyEventSchema.parse(culprit),
    hint: '',
    explain: '',
  } as const;
  const search = new FirstRuleBreakingEventFinder({ bugs: [bug] });
  for (const [at, payload] of payloads.entries())
    search.take({
      source: 'n2',
      incarnation: 1,
      seq: at + 1,
      atNs: at + 1,
      step: 1,
      ...payload,
    } as TraceEvent);
  return search.of(1)?.atNs;
}

const refusal = { kind: 'refuse', what: 'RequestVote', peer: 'n1' } as const;
const EVENTS: readonly EventPayload[] = [
  { kind: 'vote', term: 1, candidate: 'n2', reason: 'reworded' },
  { kind: 'vote', term: 1, candidate: 'n1', reason: 'reworded' },
  { ...refusal, reason: 'already voted for n3 in term 2' },
  { ...refusal, reason: 'reworded', reasonCode: 'log-behind' },
];

describe('a culprit pattern', () => {
  it('selects the first event with that node, kind and fields', () => {
    expect(selected({ node: 'n2', event: 'vote' }, EVENTS)).toBe(1);
    expect(selected({ node: 'n2', event: 'vote', where: { candidate: 'n1', term: 1 } }, EVENTS)).toBe(2);
    expect(selected({ node: 'n2', event: 'refuse', where: { reasonCode: 'log-behind' } }, EVENTS)).toBe(4);
    expect(selected({ node: 'n1', event: 'vote' }, EVENTS)).toBeUndefined();
  });

  it.each([{ reason: 'text' }, { candidat: 'n1' }, { term: 'one' }])('is rejected with %j', (where) => {
    expect(faultyEventSchema.safeParse({ node: 'n2', event: 'vote', where }).success).toBe(false);
  });
});

describe('a culprit that is a sentence of the author’s own', () => {
  const SENTENCE = 'n2 removes entries 2';
  const text = (readStoredExercises('543dbc1b')['planted-bug.yaml'] ?? '').replace(
    'n2 removes entries',
    SENTENCE,
  );
  const errorIn = (file: string): RegExp => {
    const line = file.split('\n').findIndex((one) => one.includes(SENTENCE)) + 1;
    return new RegExp(
      `^mine.yaml:${line}:\\d+: culprit cannot be a sentence; write .*\\{ node: n2, event: vote`,
    );
  };

  it('is marked in the editor, and is an error that names its line', () => {
    const { problem } = validateDocument('exercise', text);
    expect(text.slice(problem?.from, problem?.to)).toBe(SENTENCE);
    expect(() => parseCourse('mine.yaml', text)).toThrow(errorIn(text));
  });

  it.each([
    ['inline', { exercises: ['split-vote', parse(text)] }],
    ['in its files', { exercises: ['split-vote', 'mine'], files: { mine: parse(text) } }],
  ])('leaves a pack that has it %s open, with only that exercise unavailable', async (_, fields) => {
    const pack = stringify({ format: 'quorum-lab/pack', version: 1, title: 'Pack', ...fields });
    const { exercises } = parseCourse('mine.yaml', pack);
    expect(await Promise.all(exercises.map(explainUnavailableExercise))).toEqual([
      null,
      expect.stringMatching(errorIn(pack)),
    ]);
    expect(() => selectPlantedBug(exercises[1]!, 0)).toThrow(errorIn(pack));
  });
});
