/** Describes the phases of a Paxos ballot for screen readers. */
import type { AcceptorReplyStatus, BallotPhase } from '../../../src-main/api/index.ts';

const STAGES: readonly (readonly [AcceptorReplyStatus, string])[] = [
  ['counted', 'counted'],
  ['given', 'replied, not yet received'],
  ['refused', 'rejected'],
  ['awaited', 'no reply yet'],
];

/** Describes one phase: `Quorum reached. Counted: n2, n1. No reply yet: n3.` */
export function describeBallotPhase({ needed, answers }: BallotPhase): string {
  const by = (wanted: AcceptorReplyStatus): string[] =>
    answers.filter(({ stage }) => stage === wanted).map(({ node }) => node);
  const lacking = needed - by('counted').length;
  const groups = STAGES.flatMap(([stage, words]) => {
    const nodes = by(stage);
    return nodes.length === 0 ? [] : [`${words}: ${nodes.join(', ')}`];
  });
  const first = lacking <= 0 ? 'quorum reached' : `${lacking} more needed`;
  return `${[first, ...groups].map((part) => part.charAt(0).toUpperCase() + part.slice(1)).join('. ')}.`;
}
