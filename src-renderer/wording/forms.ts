/**
 * The symbols that the UI draws. Legends show their short names, and tables in the manual show their full
 * descriptions.
 */
import type { Command, NodeState, ProtocolWords } from '../../src-main/api/index.ts';

interface RoleForm {
  readonly role: string;
  readonly cluster: string;
  readonly lane: string;
}

/** The symbols for each role, and for the statuses that are shown instead of a role. */
export const ROLE_FORMS: Readonly<Record<NodeState['role'] | 'paused' | 'down', RoleForm>> = {
  leader: { role: 'leader', cluster: 'star', lane: 'high bar with a star' },
  candidate: { role: 'candidate', cluster: 'dashed circle', lane: 'hatched bar' },
  'pre-candidate': { role: 'pre-candidate', cluster: 'thin dotted circle', lane: 'thinly hatched bar' },
  follower: { role: 'follower', cluster: 'dot', lane: 'bar half as high' },
  learner: { role: 'learner', cluster: 'dotted square', lane: 'dotted bar' },
  proposer: { role: 'proposer, where nobody leads', cluster: 'triangle', lane: 'its ballots as boxes' },
  paused: { role: 'paused', cluster: 'two bars', lane: 'barred' },
  down: { role: 'dead', cluster: 'cross', lane: 'dotted line after a cross' },
};

interface Form {
  /** The label in the legend. */
  readonly word: string;
  readonly looks: string;
  readonly means: string;
}

/** A symbol that the legend can draw. */
export interface DrawnForm extends Form {
  readonly tone: string;
  readonly path: string;
  /** The command that produces this mark, which not every protocol supports. */
  readonly command?: Command['kind'];
}

/** The symbols for basic Paxos ballots. */
export const BALLOT_FORMS: readonly DrawnForm[] = [
  {
    word: 'ballot; solid: its value is chosen',
    looks: 'box: pale, marked at its foot, solid',
    means:
      'it asked for promises; it proposed as well; its value is chosen, which the box names with who began it',
    tone: 'stroke-t1',
    path: 'M1 2h10v8H1z',
  },
  {
    word: 'outbid, by the ballot that the line comes from',
    looks: 'cross at the end of a box',
    means: 'it was outbid; the line to the cross comes from where the higher ballot began',
    tone: 'stroke-fault',
    path: 'M2 2l8 8m0-8l-8 8',
  },
  {
    word: 'its proposer waits',
    looks: 'dotted line after a cross',
    means: 'its proposer waits, so that another one can finish',
    tone: 'stroke-t3',
    path: 'M0 6h2m2 0h2m2 0h2m1.5-4v8',
  },
];

/** The symbols drawn between and above the timeline lanes. */
export const TIMELINE_FORMS: readonly DrawnForm[] = [
  {
    word: 'message',
    looks: 'arrow',
    means: 'a message, from its sending to its delivery',
    tone: 'stroke-t2',
    path: 'M1 6h10M8 3l3 3-3 3',
  },
  {
    word: 'message that never arrived',
    looks: 'arrow that ends in a cross',
    means: 'a message that never arrived',
    tone: 'stroke-fault',
    path: 'M0 6h5M7 4l4 4m0-4l-4 4',
  },
  {
    word: 'refusal',
    looks: 'dashed arrow',
    means: 'an answer that refuses',
    tone: 'stroke-t2',
    path: 'M0 6h2m2 0h2m2 0h3M9 4l2 2-2 2',
  },
  {
    word: 'fault',
    looks: 'band above the lanes, diamond, struck ring',
    means: 'a fault; one that was over at once; one that was refused',
    tone: 'stroke-fault',
    path: 'M1 4h10v4H1z',
  },
];

/** Returns the symbols drawn on the line under each timeline lane. */
export function laneForms(words: Pick<ProtocolWords, 'commitRises'>): readonly DrawnForm[] {
  return [
    {
      word: words.commitRises,
      looks: 'line under a lane: filled, pale, empty',
      means:
        'more is known to be decided; the node wrote something and heard of no decision, as one does that was cut off; neither',
      tone: 'stroke-t3',
      path: 'M0 6h12',
    },
    {
      word: 'change of members',
      looks: 'diamond on it: hollow, filled',
      means: 'a configuration was adopted; committed',
      tone: 'stroke-accent',
      path: 'M6 1l5 5-5 5-5-5z',
      command: 'add-node',
    },
    {
      word: 'snapshot',
      looks: 'square on it: hollow, filled',
      means: 'a snapshot was saved; installed',
      tone: 'stroke-learner',
      path: 'M2 2h8v8H2z',
    },
    {
      word: 'leadership transferred',
      looks: 'triangle on it',
      means: 'a leader began to hand over, or ended it',
      tone: 'stroke-leader',
      path: 'M2 1l9 5-9 5z',
      command: 'transfer',
    },
    {
      word: 'lease lost',
      looks: 'ring on it',
      means: 'a leader lost its lease',
      tone: 'stroke-fault',
      path: 'M6 2a4 4 0 1 1 0 8a4 4 0 1 1 0-8z',
      command: 'campaign',
    },
  ];
}

/** The cell styles in the slot grid. `mark` is the CSS class that draws each one. */
export const SLOT_FORMS: readonly (Form & { readonly mark: string })[] = [
  {
    word: 'accepted',
    looks: 'pale',
    means: 'the node has accepted a value in this ballot',
    mark: 'mark-accepted',
  },
  { word: 'known chosen', looks: 'solid', means: 'it knows that the value is chosen', mark: 'mark-chosen' },
  {
    word: 'chosen, node unaware',
    looks: 'framed in green',
    means: 'a value is chosen, because an accept quorum holds it, and the node does not know',
    mark: 'mark-unknown',
  },
  {
    word: 'more promised',
    looks: 'marked at its top',
    means: 'the node has promised a higher ballot since, and knows of no chosen value there',
    mark: 'mark-outbid',
  },
  { word: 'nothing', looks: 'dashed', means: 'nothing is there', mark: 'mark-nothing' },
  {
    word: 'applied to here',
    looks: 'underlined',
    means: 'the node has applied all slots up to this one',
    mark: 'mark-applied',
  },
];
