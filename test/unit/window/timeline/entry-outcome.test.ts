import { describe, expect, it } from 'vitest';
import { getVocabulary } from '../../../../src-main/api/index.ts';
import type { EntryLifecycle, Fate, LifecycleStep, LifecycleStage } from '../../../../src-main/api/index.ts';
import { summarizeEntryOutcome } from '../../../../src-main/explain/following/entry-outcome.ts';
import { formatMissingSteps } from '../../../../src-main/explain/following/missing-steps.ts';
import { reporting } from '../../../support/facts.ts';

function moment(where: string, stage: LifecycleStage, atMs: number): LifecycleStep {
  const text = `${where} ${stage} it`;
  return { where, stage, atNs: atMs * 1e6, event: `${where}/1/${atMs}`, message: null, outcome: null, text };
}
function story(moments: LifecycleStep[], never: string[] = [], fate: Fate = 'pending'): EntryLifecycle {
  return {
    index: 7,
    fate,
    committedNs: moments.find(({ stage }) => stage === 'committed')?.atNs ?? null,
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
  'committed',
);
const removed = story(
  [moment('n1', 'created', 1_000), moment('n1', 'truncated', 4_000)],
  ['n2', 'n3'],
  'removed',
);
const held = (of: EntryLifecycle): string =>
  summarizeEntryOutcome(of, raft)
    .nodes.map(({ node, holding }) => `${node} ${holding}`)
    .join(', ');

describe('the outcome of an entry', () => {
  it('says when it was committed and which nodes have it', () => {
    expect(summarizeEntryOutcome(committed, raft)).toMatchObject({
      tone: 'ok',
      sentence: reporting(['1.01 s', '14.0 ms', 'n1'], /^committed/i),
    });
    expect(held(committed)).toBe('n1 has, n2 has, n3 never');
    expect(summarizeEntryOutcome(committed, getVocabulary('paxos')).sentence).toEqual(
      reporting(['1.01 s', '14.0 ms', 'n1'], /^chosen.*proposed/i),
    );
  });

  it('says which node removed it if no node has it any more', () => {
    expect(summarizeEntryOutcome(removed, raft).sentence).toEqual(
      reporting(['n1'], /not committed.*truncated/i),
    );
    expect(held(removed)).toBe('n1 removed, n2 never, n3 never');
    expect(summarizeEntryOutcome(story([moment('n1', 'created', 1_000)]), raft).sentence).toEqual(
      reporting(['1'], /not committed/i),
    );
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
