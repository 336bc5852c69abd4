import { describe, expect, it } from 'vitest';
import type { EventDetail, MessageDetail, TraceEvent } from '../../../../src-main/api/index.ts';
import { listEventFields, getMessageIdOfEvent } from '../../../../src-main/explain/wording/events.ts';
import {
  listMessageFields,
  getMessageEntryRanges,
  explainMessage,
} from '../../../../src-main/explain/wording/messages.ts';
import { message } from './timeline-rows.ts';

const head = { source: 'n2', incarnation: 1, seq: 7, atNs: 1_000, step: 3 } as const;

function detail(event: TraceEvent): EventDetail {
  return { id: `${event.source}/${event.incarnation}/${event.seq}`, event, text: '' };
}
function requestVote(given: Partial<MessageDetail> = {}): MessageDetail {
  return {
    ...message({ from: 'n3', to: 'n2', term: 5 }),
    body: { lastLogIndex: 1353, lastLogTerm: 3 },
    ...given,
  };
}

describe('the explanation of a message', () => {
  it('gives the reason for a granted vote, and cites the relevant sections', () => {
    const vote = detail({
      ...head,
      kind: 'vote',
      term: 5,
      candidate: 'n3',
      reason: 'log 1353@3 not behind 1352@3',
    });
    const why = explainMessage(requestVote(), [vote]);
    expect(why.title).toBe('Why it was granted');
    expect(why.text).toContain('in term 5: log 1353@3 not behind 1352@3.');
    expect(why.sections).toEqual(['5.2', '5.4.1']);
  });

  it('gives the reason for a denied vote, and ignores events of other nodes', () => {
    const elsewhere = detail({ ...head, source: 'n4', kind: 'vote', term: 5, candidate: 'n3', reason: 'x' });
    const refusal = detail({
      ...head,
      kind: 'refuse',
      what: 'RequestVote',
      peer: 'n3',
      reason: 'already voted for n5 in term 5',
    });
    const why = explainMessage(requestVote(), [elsewhere, refusal]);
    expect(why.title).toBe('Why it was denied');
    expect(why.text).toContain('already voted for n5 in term 5');
  });

  it('gives the reason why a message was lost', () => {
    const why = explainMessage(requestVote({ fate: 'lost', reason: 'n2 was killed' }), []);
    expect(why.title).toBe('Why it was lost');
    expect(why.text).toContain('n2 was killed');
  });

  it('shows positions as index and term', () => {
    expect(listMessageFields(requestVote())).toEqual([{ name: 'last log entry', value: '1353 @ term 3' }]);
    expect(listMessageFields(requestVote({ body: { lastLogIndex: 0, lastLogTerm: 0 } }))[0]?.value).toBe(
      'empty',
    );
  });

  it('lists the carried entries in ranges of one term, as the trace stores them', () => {
    const terms = [
      { first: 5, last: 5, term: 1 },
      { first: 6, last: 7, term: 2 },
    ];
    const append: MessageDetail = {
      ...message({ type: 'AppendEntries', entries: 3 }),
      body: {
        prevLogIndex: 4,
        prevLogTerm: 1,
        leaderCommit: 4,
        entries: { count: 3, first: 5, last: 7, terms },
      },
    };
    expect(getMessageEntryRanges(append)).toEqual(terms);
    expect(explainMessage(append, []).text).toContain('entries 5 to 7');
    expect(getMessageEntryRanges(requestVote())).toEqual([]);
  });
});

describe('the details of an event', () => {
  it('name its fields, with their units', () => {
    const facts = listEventFields({
      ...head,
      kind: 'persist-completed',
      ids: [4],
      tookNs: 160_000,
      lastIndex: 9,
      term: 2,
      votedFor: null,
    });
    expect(facts).toContainEqual({ name: 'took', value: '160 µs' });
    expect(facts).toContainEqual({ name: 'last index', value: '9' });
    expect(facts).toContainEqual({ name: 'voted for', value: 'none' });
  });

  it('link a send or a delivery to its message', () => {
    const send = detail({
      ...head,
      kind: 'send',
      to: 'n3',
      type: 'RequestVote',
      term: 5,
      bytes: 9,
      body: {},
    });
    expect(getMessageIdOfEvent(send)).toBe('n2/1/7');
    const deliver = detail({
      ...head,
      kind: 'deliver',
      message: 'n3/1/4',
      from: 'n3',
      type: 'RequestVote',
      term: 5,
    });
    expect(getMessageIdOfEvent(deliver)).toBe('n3/1/4');
    expect(getMessageIdOfEvent(detail({ ...head, kind: 'apply', from: 1, to: 2, hash: 201 }))).toBeNull();
  });
});
