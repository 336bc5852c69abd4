import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { getVocabulary } from '../../../../src-main/api/index.ts';
import type { EventDetail, MessageDetail, NodeState, TraceEvent } from '../../../../src-main/api/index.ts';
import { getNextBallot, getBallotProposer } from '../../../../src-main/consensus/paxos/ballots.ts';
import { describeEvent } from '../../../../src-main/trace/wording/describe.ts';
import { toTermTableCell } from '../../../../src-main/trace/model/protocols/protocol-vocabulary.ts';
import { parseEntryTarget } from '../../../../src-main/explain/following/follow-target.ts';
import { formatSegmentLabel } from '../../../../src-main/explain/timeline/segments.ts';
import { formatElectionTitle } from '../../../../src-main/explain/drawing/spans.ts';
import { useClusterControlStore } from '../../../../src-renderer/stores/control.ts';
import { getFilterCompletions, parseFilter } from '../../../../src-renderer/stores/filter-line.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { listEventFields, listInternalEventFields } from '../../../../src-main/explain/wording/events.ts';
import { listMessageFields, explainMessage } from '../../../../src-main/explain/wording/messages.ts';
import { listNodeDetails } from '../../../../src-main/explain/wording/node-facts.ts';
import { getNodeDetailLine, describeNodeStatus } from '../../../../src-main/explain/wording/nodes.ts';
import { node, openWindow, RUN, summary } from '../fake-lab.ts';
import type { FakeLab } from '../fake-lab.ts';

const PAXOS = getVocabulary('paxos');
const KNOWN = { nodes: ['n1', 'n2', 'n3'], protocol: 'paxos' };

function event(payload: object): TraceEvent {
  return { source: 'n1', incarnation: 1, seq: 1, atNs: 0, step: 0, ...payload } as TraceEvent;
}

describe('a ballot', () => {
  it('is written as its round and proposer', () => {
    const ballot = getNextBallot(407, 'n2');
    expect(PAXOS.number(ballot)).toBe(`5.${getBallotProposer(ballot)}`);
    expect(PAXOS.number(ballot)).toBe('5.n2');
    expect(getVocabulary('raft').number(502)).toBe('502');
  });

  it('is written the same way in table cells, where a Raft term stays a number', () => {
    expect([toTermTableCell(PAXOS, 502), toTermTableCell(getVocabulary('raft'), 502)]).toEqual(['5.n2', 502]);
  });

  it('has the colour of its proposer in every round', () => {
    expect(PAXOS.hue(502)).toBe(PAXOS.hue(1_102));
    expect(PAXOS.hue(502)).not.toBe(PAXOS.hue(503));
  });

  it('can be filtered by name or by round', () => {
    expect(parseFilter('ballot:5.n2', KNOWN).filter).toEqual({ terms: [502] });
    expect(parseFilter('ballot:502', KNOWN).filter).toEqual({ terms: [502] });
    expect(parseFilter('ballot:5', KNOWN).filter?.terms).toEqual([
      501, 502, 503, 504, 505, 506, 507, 508, 509,
    ]);
    expect(parseFilter('ballot:five', KNOWN).error).toBe(
      '“five” is not a valid ballot. Use ballot:5.n2, ballot:4.n1,5.n2 or ballot:2-5.',
    );
  });
});

describe('a slot to follow', () => {
  it('can be qualified with a ballot', () => {
    expect(parseEntryTarget('1353@5.n2', PAXOS)).toEqual({ kind: 'entry', index: 1353, term: 502 });
    expect(parseEntryTarget('1353', PAXOS)).toEqual({ kind: 'entry', index: 1353, term: null });
    // A round number without a proposer is ambiguous, because several ballots can have the same round.
    expect(parseEntryTarget('1353@5', PAXOS)).toBeNull();
    expect(parseEntryTarget('1353@5.n2')).toBeNull();
  });
});

describe('the filter line for a Paxos run', () => {
  it('offers ballots instead of terms, and only Paxos messages', () => {
    expect(getFilterCompletions('', 0, KNOWN).map(({ text }) => text)).toEqual([
      'node:',
      'type:',
      'ballot:',
      'fate:',
    ]);
    const types = getFilterCompletions('type:pr', 7, KNOWN).map(({ text }) => text);
    expect(types).toContain('type:Prepare');
    expect(types).not.toContain('type:PreVote');
  });

  it('accepts both the Paxos name and the trace name of an event kind', () => {
    expect(getFilterCompletions('type:prom', 9, KNOWN).map(({ text }) => text)).toEqual([
      'type:Promise',
      'type:promised',
    ]);
    for (const name of ['promised', 'vote'])
      expect(parseFilter(`type:${name}`, KNOWN).filter).toEqual({ types: ['vote'] });
  });
});

describe('an event of a Paxos run', () => {
  it.each([
    [
      {
        kind: 'role',
        from: 'follower',
        to: 'candidate',
        term: 301,
        reason: 'no leader known in ballot 2.n3',
      },
      'n1 prepares ballot 3.n1: no leader known in ballot 2.n3',
    ],
    [
      { kind: 'vote', candidate: 'n3', term: 303, reason: 'above ballot 2.n1' },
      'n1 promises ballot 3.n3 to n3: above ballot 2.n1',
    ],
    [
      { kind: 'accept', first: 4, last: 6, term: 201, ballot: 303 },
      'n1 accepts slots 4–6 in ballot 3.n3 (first proposed in ballot 2.n1)',
    ],
    [{ kind: 'commit', from: 3, to: 4, hash: 1 }, 'n1 knows that slot 4 is chosen, as are all earlier slots'],
    [
      { kind: 'refuse', what: 'Accept', peer: 'n2', reason: 'ballot 2.n2 is below 3.n3' },
      'n1 rejects Accept from n2: ballot 2.n2 is below 3.n3',
    ],
    [{ kind: 'apply', from: 3, to: 4, hash: 1 }, 'n1 applies slots 3–4'],
    [{ kind: 'compact', to: 4, term: 201 }, 'n1 compacts its log: a snapshot replaces the slots up to 4'],
  ])('%o is described as "%s"', (payload, sentence) => {
    expect(describeEvent(event(payload), 'paxos')).toBe(sentence);
  });

  it('uses no Raft terms in its details', () => {
    const started = { term: 202, votedFor: 'n2', lastIndex: 9, applied: 4, log: [], pid: 1 };
    const snapshot = { index: 4, term: 101, hash: 7 };
    const configuration = { voters: ['n1', 'n2'], outgoing: [], learners: [], learnersNext: [] };
    const start = event({ kind: 'node-started', ...started, snapshot, configuration });
    const facts = listEventFields(start, PAXOS);
    expect(facts).toContainEqual({ name: 'promised to', value: 'n2' });
    expect(facts).toContainEqual({ name: 'last slot', value: '9' });
    expect(listInternalEventFields(start, PAXOS)).toContainEqual({
      name: 'snapshot',
      value: 'slot 4, ballot 1.n1, hash 7',
    });
    expect(facts).toContainEqual({ name: 'configuration', value: 'n1 n2' });
    const role = event({ kind: 'role', from: 'follower', to: 'candidate', term: 202, reason: '' });
    expect(listEventFields(role, PAXOS)).toContainEqual({ name: 'to', value: 'preparing' });
  });

  it('lists its ballots in its details', () => {
    expect(
      listEventFields(event({ kind: 'accept', first: 4, last: 4, term: 201, ballot: 303 }), PAXOS),
    ).toEqual([
      { name: 'first', value: '4' },
      { name: 'last', value: '4' },
      { name: 'first proposed in', value: '2.n1' },
      { name: 'ballot', value: '3.n3' },
    ]);
  });
});

describe('a Paxos node', () => {
  const preparing: NodeState = node('n2', {
    role: 'candidate',
    term: 502,
    votedFor: 'n2',
    votes: ['n2', 'n3'],
  });

  it('prepares ballots and counts promises', () => {
    expect(describeNodeStatus(preparing, 1e9, PAXOS)).toBe('preparing ballot 5.n2 for 1.00 s');
    expect(getNodeDetailLine(preparing, 0, 0, PAXOS)).toBe('2 promises');
    const facts = new Map(listNodeDetails(preparing, 0, false, PAXOS));
    expect(facts.get('promised to')).toBe('n2 in ballot 5.n2');
    expect(facts.get('promises so far')).toBe('n2, n3');
    expect([...facts.keys()].join()).not.toMatch(/vote|commit|term/);
  });

  it('has lane labels that name its ballot', () => {
    const lane = {
      node: 'n2',
      fromNs: 0,
      toNs: null,
      status: 'running',
      role: 'candidate',
      term: 502,
    } as const;
    expect(formatSegmentLabel(lane, PAXOS)).toBe('preparing · ballot 5.n2');
    expect(formatSegmentLabel({ ...lane, role: 'follower' }, PAXOS)).toBe('ballot 5.n2');
    expect(
      formatElectionTitle({ leader: 'n2', term: 502 } as Parameters<typeof formatElectionTitle>[0], PAXOS),
    ).toBe('election → n2, ballot 5.n2');
  });
});

describe('a Paxos message', () => {
  const promise: MessageDetail = {
    id: 'n3/1/8',
    from: 'n3',
    to: 'n2',
    type: 'Promise',
    term: 502,
    sentNs: 0,
    arrivedNs: 1,
    deliveredNs: 1,
    fate: 'delivered',
    reason: null,
    bytes: 90,
    entries: 2,
    granted: true,
    body: {
      from: 4,
      entries: { count: 2, first: 4, last: 5, terms: [{ first: 4, last: 5, term: 401 }] },
      chosenTo: 3,
    },
  };

  it('lists the slots that it reports, and cites the paper', () => {
    expect(listMessageFields(promise, 'paxos')).toContainEqual({
      name: 'had accepted',
      value: 'slots 4 to 5',
    });
    const { text, sections } = explainMessage(promise, [], 'paxos');
    expect(text).toContain('n3 promises n2 not to accept anything below ballot 5.n2');
    expect(sections).toContain('2.2');
  });

  it('cites section 2.2 for a rejection', () => {
    expect(explainMessage({ ...promise, type: 'Reject', body: {} }, [], 'paxos').sections).toEqual(['2.2']);
  });

  it('explains why it was rejected, with ballots in readable form', () => {
    const refused: EventDetail = {
      id: 'n2/1/9',
      event: event({
        source: 'n2',
        kind: 'refuse',
        what: 'Accept',
        peer: 'n3',
        reason: 'ballot 4.n3 is below 5.n2',
      }),
      text: '',
    };
    expect(explainMessage({ ...promise, type: 'Accept', term: 403 }, [refused], 'paxos').text).toBe(
      'n2 rejected it: ballot 4.n3 is below 5.n2.',
    );
    // The same event, caused by a Reject, means that n2 only learned of the rejection.
    expect(explainMessage({ ...promise, type: 'Reject' }, [refused], 'paxos').text).not.toContain(
      'n2 rejected it',
    );
  });
});

describe('the window with a Paxos run open', () => {
  let lab: FakeLab;
  beforeEach(async () => {
    ({ lab } = openWindow());
    lab.setRuns(summary({ status: 'live', protocol: 'paxos' }));
    await useRunStore().open(RUN);
  });
  afterEach(() => {
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  it('explains that Paxos has no leadership transfer, and disables every command that the protocol rejects', () => {
    expect(useClusterControlStore().lacks('transfer')).toMatch(/Paxos has no leadership transfer/);
    expect(useClusterControlStore().lacks('campaign')).toBeNull();
    expect(useClusterControlStore().lacks('add-node')).toBe(
      'membership in Paxos is fixed when the cluster starts.',
    );
  });
});
