import { describe, expect, it } from 'vitest';
import { createEventDescriber, describeEvent } from '../../../src-main/trace/wording/describe.ts';
import type { EventPayload, TraceEvent } from '../../../src-main/trace/model/events.ts';

const cases: [source: string, payload: EventPayload, sentence: string][] = [
  [
    'n3',
    { kind: 'role', from: 'candidate', to: 'leader', term: 5, reason: 'votes from n2, n3, n4' },
    'n3 becomes leader of term 5: votes from n2, n3, n4',
  ],
  [
    'n3',
    { kind: 'role', from: 'candidate', to: 'candidate', term: 6, reason: 'election timeout' },
    'n3 starts another election, in term 6: election timeout',
  ],
  [
    'n2',
    { kind: 'vote', term: 5, candidate: 'n3', reason: 'log 9@3 not behind 7@3' },
    'n2 votes for n3 in term 5: log 9@3 not behind 7@3',
  ],
  [
    'n3',
    { kind: 'tally', term: 5, voter: 'n2', granted: true, votes: 2, needed: 3 },
    "n3 counts n2's vote in term 5: 2 of 3 needed",
  ],
  [
    'n2',
    { kind: 'refuse', what: 'RequestVote', peer: 'n3', reason: 'log 7@3 behind 9@3' },
    'n2 rejects RequestVote from n3: log 7@3 behind 9@3',
  ],
  ['n1', { kind: 'append', first: 4, last: 6, term: 2, hash: 1 }, 'n1 appends entries 4–6 of term 2'],
  ['n1', { kind: 'commit', from: 4, to: 5, hash: 1 }, 'n1 commits entry 5'],
  [
    'lab',
    { kind: 'process-exited', node: 'n1', of: 1, reason: 'killed', code: null, signal: 'SIGKILL' },
    'n1 is killed by SIGKILL',
  ],
  [
    'lab',
    {
      kind: 'process-exited',
      node: 'n1',
      of: 1,
      reason: 'failed',
      code: 1,
      signal: null,
      error: 'row 3 is damaged',
    },
    'n1 failed (exit code 1): row 3 is damaged',
  ],
  [
    'lab',
    { kind: 'fault-started', fault: 'f1', type: 'loss', targets: ['n1>n2'], parameters: { share: 0.1 } },
    'Fault f1 starts: loss of 10% on n1>n2',
  ],
  [
    'lab',
    { kind: 'fault-started', fault: 'f2', type: 'loss', targets: ['n1>n2'], parameters: {} },
    'Fault f2 starts: loss on n1>n2',
  ],
  [
    'lab',
    { kind: 'fault-started', fault: 'f3', type: 'flood', targets: ['n1>n2'], parameters: { metres: 3 } },
    'Fault f3 starts: flood on n1>n2',
  ],
  ['lab', { kind: 'operator', command: { kind: 'kill', node: 'n1' }, origin: 'window' }, 'You killed n1'],
  [
    'lab',
    { kind: 'operator', command: { kind: 'workload', clients: 8 }, origin: 'scenario', refused: 'no load' },
    'The scenario could not set the workload to 8 clients: no load',
  ],
  [
    'lab',
    { kind: 'operator', command: { kind: 'stepping', on: true }, origin: 'checker' },
    'The checker froze the cluster',
  ],
  [
    'load',
    { kind: 'complete', operation: 'c1/2', outcome: 'unknown', attempts: 3, error: 'timeout' },
    'Operation c1/2 completes: unknown (timeout)',
  ],
  [
    'recorder',
    { kind: 'gap', of: 'n1', ofIncarnation: 2, fromSeq: 5, toSeq: 5 },
    'The trace is missing event 5 of n1, incarnation 2',
  ],
  [
    'recorder',
    { kind: 'forgotten', fromNs: 0, toNs: 61.25e9 },
    'Detailed events of the next 1 min 1 s were discarded',
  ],
  [
    'lab',
    {
      kind: 'verdict',
      keys: 3,
      rules: [
        { rule: 'log-matching', verdict: 'holds', checked: 9, violations: 0 },
        { rule: 'monotonic', verdict: 'violated', checked: 9, violations: 2 },
      ],
    },
    'Result of the live checks: 1 rule holds; violated: monotonic',
  ],
];

describe('describeEvent', () => {
  it.each(cases)('describes %s %o as "%s"', (source, payload, sentence) => {
    const event = { source, incarnation: 1, seq: 1, atNs: 0, step: 0, ...payload } as TraceEvent;
    expect(describeEvent(event, 'raft')).toBe(sentence);
  });
});

it.each([
  [{ kind: 'fault-applied' }, 'Fault f2 takes effect at n2'],
  [{ kind: 'fault-lifted' }, 'Fault f2 is lifted at n2'],
  [{ kind: 'fault-ended' }, 'Fault f2 ends'],
  [
    { kind: 'operator', command: { kind: 'end-fault', fault: 'f2' }, origin: 'window' },
    'You healed fault f2',
  ],
])('names the fault to which %j refers', (fields, text) => {
  const head = {
    source: fields.kind === 'operator' ? 'lab' : 'n2',
    incarnation: 1,
    seq: 1,
    atNs: 0,
    fault: 'f2',
  };
  const describeNext = createEventDescriber('raft');
  describeNext({
    ...head,
    kind: 'fault-started',
    type: 'loss',
    targets: ['n1>n2'],
    parameters: { share: 0.1 },
  });
  expect(describeNext({ ...head, ...fields })).toBe(`${text}: loss of 10% on n1>n2`);
});
