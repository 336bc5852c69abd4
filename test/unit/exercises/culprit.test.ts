import { describe, expect, it } from 'vitest';
import { FirstRuleBreakingEventFinder } from '../../../src-main/exercises/faulty-event.ts';
import { faultyEventSchema } from '../../../src-main/exercises/faulty-event-schema.ts';
import type { EventPayload, TraceEvent } from '../../../src-main/trace/model/events.ts';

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
  { kind: 'append', first: 1, last: 1, term: 1, hash: 1 },
  { kind: 'truncate', first: 2, last: 3, reason: 'reworded' },
  { kind: 'commit', from: 0, to: 1, hash: 1 },
  { kind: 'snapshot', stage: 'saved', index: 1, term: 1, hash: 1 },
  { ...refusal, reason: 'already voted for n3 in term 2' },
  { ...refusal, reason: 'reworded', reasonCode: 'log-behind' },
  { ...refusal, reason: 'term 1 is behind 2' },
];

describe('a culprit phrase from an older file', () => {
  it.each([
    ['n2 votes for n1 in term 1', 2],
    ['n2 votes for n1 in term 1: log 0@0 not behind 0@0', 2],
    ['n2 appends entry 1 of term 1', 3],
    ['n2 removes entries', 4],
    ['n2 commits entry 1', 5],
    ['n2 saves a snapshot', 6],
    ['n2 refuses RequestVote of n1: log 1@1 behind 2@1', 8],
    ['n2 refuses RequestVote of n1: term 1', 9],
    ['n2 votes for n3', undefined],
  ])('"%s" selects event %s', (phrase, place) => {
    expect(selected(phrase, EVENTS)).toBe(place);
  });
});

describe('a culprit pattern', () => {
  it('selects the first event with that node, kind and fields', () => {
    expect(selected({ node: 'n2', event: 'vote' }, EVENTS)).toBe(1);
    expect(selected({ node: 'n2', event: 'vote', where: { candidate: 'n1', term: 1 } }, EVENTS)).toBe(2);
    expect(selected({ node: 'n2', event: 'refuse', where: { reasonCode: 'log-behind' } }, EVENTS)).toBe(8);
    expect(selected({ node: 'n1', event: 'vote' }, EVENTS)).toBeUndefined();
  });

  it.each([{ reason: 'text' }, { candidat: 'n1' }, { term: 'one' }])('is rejected with %j', (where) => {
    expect(faultyEventSchema.safeParse({ node: 'n2', event: 'vote', where }).success).toBe(false);
  });
});
