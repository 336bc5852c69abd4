import { describe, expect, it } from 'vitest';
import { getVocabulary } from '../../../../src-main/api/index.ts';
import type {
  EntryLifecycle,
  OperationLifecycle,
  LifecycleStep,
  LifecycleStage,
} from '../../../../src-main/api/index.ts';
import {
  summarizeEntryOutcome,
  summarizeOperationOutcome,
} from '../../../../src-main/explain/following/entry-outcome.ts';
import { formatMissingSteps } from '../../../../src-main/explain/following/missing-steps.ts';
import { reporting } from '../../../support/facts.ts';

function moment(where: string, stage: LifecycleStage, atMs: number): LifecycleStep {
  const text = `${where} ${stage} it`;
  return { where, stage, atNs: atMs * 1e6, event: `${where}/1/${atMs}`, message: null, outcome: null, text };
}
function story(moments: LifecycleStep[], never: string[] = [], index = 7): EntryLifecycle {
  return {
    index,
    term: 2,
    otherTerms: [],
    command: 'put lamp on',
    operation: 'c1/7',
    messages: [],
    replies: [],
    moments,
    missing: never.map((node) => ({ node, text: `never replicated to ${node}: it was down` })),
  };
}
const raft = getVocabulary('raft');
const committed = story(
  [
    moment('n1', 'created', 1_000),
    moment('n2', 'appended', 1_004),
    moment('n1', 'committed', 1_014),
    moment('n2', 'committed', 1_050),
  ],
  ['n3'],
);
const removed = story([moment('n1', 'created', 1_000), moment('n1', 'truncated', 4_000)], ['n2', 'n3']);
const held = (of: EntryLifecycle): string =>
  summarizeEntryOutcome(of, raft)
    .nodes.map(({ node, holding }) => `${node} ${holding}`)
    .join(', ');

describe('the outcome of an entry', () => {
  it('says when it was committed and which nodes have it', () => {
    expect(summarizeEntryOutcome(committed, raft)).toMatchObject({
      isCommitted: true,
      tone: 'ok',
      sentence: reporting(['1.01 s', '14.0 ms', 'n1'], /^committed/i),
    });
    expect(held(committed)).toBe('n1 has, n2 has, n3 never');
    expect(summarizeEntryOutcome(committed, getVocabulary('paxos')).sentence).toEqual(
      reporting(['1.01 s', '14.0 ms', 'n1'], /^chosen.*proposed/i),
    );
  });

  it('says which node removed it if no node has it any more', () => {
    expect(summarizeEntryOutcome(removed, raft).sentence).toEqual(reporting(['n1'], /never.*truncated/i));
    expect(held(removed)).toBe('n1 removed, n2 never, n3 never');
    expect(summarizeEntryOutcome(story([moment('n1', 'created', 1_000)]), raft).sentence).toEqual(
      reporting(['1'], /not committed/i),
    );
  });
});

describe('the outcome of a client’s write', () => {
  const fate = (outcome: 'ok' | 'fail' | 'unknown' | 'open', entries: EntryLifecycle[], call = 'put') => {
    const of = {
      operation: { call, outcome, invokedNs: 0, completedNs: 36.1e6 },
      entries,
    } as unknown as OperationLifecycle;
    return summarizeOperationOutcome(
      of,
      entries.map((entry) => summarizeEntryOutcome(entry, raft)),
      raft,
    )?.sentence;
  };

  it('says whether it took effect and whether the client knows', () => {
    expect(fate('ok', [removed, committed])).toEqual(reporting(['36.1 ms'], /took effect/i));
    expect(fate('unknown', [committed])).toEqual(reporting([], /took effect.*never/i));
    expect(fate('unknown', [removed])).toEqual(reporting([], /not take effect/i));
    expect(fate('unknown', [story([moment('n1', 'created', 1_000)])])).toEqual(reporting([], /\bmay\b/i));
    expect(fate('ok', [removed])).toEqual(reporting([], /success.*not committed/i));
    expect(fate('ok', [committed, { ...committed, index: 9 }])).toEqual(
      reporting(['36.1 ms', '7', '9'], /more than once/),
    );
    expect(fate('ok', [], 'get')).toBeUndefined();
  });
});

describe('missing steps', () => {
  it('are merged when several nodes miss the same step', () => {
    const { missing } = story([], ['n1', 'n3', 'n4']);
    expect(formatMissingSteps([{ node: null, text: 'never committed' }, ...missing])).toEqual([
      'never committed',
      reporting(['n1', 'n3', 'n4'], /never replicated.*down/i),
    ]);
  });
});
