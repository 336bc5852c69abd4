import { expect, it } from 'vitest';
import { describeBallotPhase } from '../../../../src-renderer/features/inspector/describe-ballot-phase.ts';

it('reports whether a ballot phase has a quorum, and the state of each node’s reply', () => {
  const answers = [
    { node: 'n3', stage: 'counted' },
    { node: 'n1', stage: 'given' },
    { node: 'n2', stage: 'refused' },
    { node: 'n4', stage: 'awaited' },
    { node: 'n5', stage: 'awaited' },
  ] as const;
  expect(describeBallotPhase({ needed: 3, answers: [...answers] })).toBe(
    '2 more needed. Counted: n3. Replied, not yet received: n1. Rejected: n2. No reply yet: n4, n5.',
  );
  expect(describeBallotPhase({ needed: 1, answers: answers.slice(0, 1) })).toBe(
    'Quorum reached. Counted: n3.',
  );
});
