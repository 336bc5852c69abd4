/**
 * The symbols that the UI draws. Legends show their short names, with the full descriptions as tooltips.
 */
import type { Command, NodeState, ProtocolVocabulary } from '../../src-main/api/index.ts';

interface RoleSymbol {
  readonly role: string;
  readonly cluster: string;
  readonly lane: string;
}

/** The symbols for each role, and for the statuses that are shown instead of a role. */
export const ROLE_SYMBOLS: Readonly<Record<NodeState['role'] | 'paused' | 'down', RoleSymbol>> = {
  leader: { role: 'leader', cluster: 'star', lane: 'tall bar with a star' },
  candidate: { role: 'candidate', cluster: 'dashed circle', lane: 'hatched bar' },
  'pre-candidate': { role: 'pre-candidate', cluster: 'thin dotted circle', lane: 'lightly hatched bar' },
  follower: { role: 'follower', cluster: 'dot', lane: 'half-height bar' },
  learner: { role: 'learner', cluster: 'dotted square', lane: 'dotted bar' },
  proposer: { role: 'proposer or acceptor (basic Paxos)', cluster: 'triangle', lane: 'one box per ballot' },
  paused: { role: 'paused', cluster: 'two bars', lane: 'striped bar' },
  down: { role: 'down', cluster: 'cross', lane: 'dotted line after a cross' },
};

interface LegendItem {
  /** The label in the legend. */
  readonly word: string;
  readonly means: string;
}

/** A symbol that the legend can draw. */
interface LegendSymbol extends LegendItem {
  readonly tone: string;
  readonly path: string;
  /**
   * The command that produces this symbol. The legend omits the symbol for protocols that do not support the
   * command.
   */
  readonly command?: Command['kind'];
}

/** The symbols for basic Paxos ballots. */
export const BALLOT_SYMBOLS: readonly LegendSymbol[] = [
  {
    word: 'ballot (solid once its value is chosen)',
    means:
      'pale: the proposer requested promises; marked: it also proposed a value; solid: the value is chosen, and the box names the value and its original proposer',
    tone: 'stroke-t1',
    path: 'M1 2h10v8H1z',
  },
  {
    word: 'preempted by the ballot where the line starts',
    means:
      'the ballot was preempted by a higher ballot; a line connects the cross to the start of that higher ballot',
    tone: 'stroke-fault',
    path: 'M2 2l8 8m0-8l-8 8',
  },
  {
    word: 'proposer backs off',
    means: 'the proposer backs off so that another one can finish',
    tone: 'stroke-t3',
    path: 'M0 6h2m2 0h2m2 0h2m1.5-4v8',
  },
];

/** The symbols drawn between and above the timeline lanes. */
export const TIMELINE_SYMBOLS: readonly LegendSymbol[] = [
  {
    word: 'message',
    means: 'a message, from when it was sent to when it was delivered',
    tone: 'stroke-t2',
    path: 'M1 6h10M8 3l3 3-3 3',
  },
  {
    word: 'message that never arrived',
    means: 'a message that never arrived',
    tone: 'stroke-fault',
    path: 'M0 6h5M7 4l4 4m0-4l-4 4',
  },
  {
    word: 'rejection',
    means: 'a reply that rejects a request',
    tone: 'stroke-t2',
    path: 'M0 6h2m2 0h2m2 0h3M9 4l2 2-2 2',
  },
  {
    word: 'fault',
    means:
      'a band is a fault, a diamond is an instantaneous fault, and a crossed-out ring is a fault that was rejected',
    tone: 'stroke-fault',
    path: 'M1 4h10v4H1z',
  },
];

/** Returns the symbols drawn on the line under each timeline lane. */
export function getLaneLegendSymbols(
  words: Pick<ProtocolVocabulary, 'commitRises'>,
): readonly LegendSymbol[] {
  return [
    {
      word: words.commitRises,
      means:
        'solid: the node learned of newly chosen values; pale: it wrote to its log but learned of no chosen value, as when it is isolated; empty: neither happened',
      tone: 'stroke-t3',
      path: 'M0 6h12',
    },
    {
      word: 'membership change',
      means:
        'hollow: the node appended a new configuration to its log; filled: the configuration was committed',
      tone: 'stroke-accent',
      path: 'M6 1l5 5-5 5-5-5z',
      command: 'add-node',
    },
    {
      word: 'snapshot',
      means: 'hollow: the node saved a snapshot; filled: it installed a snapshot from another node',
      tone: 'stroke-learner',
      path: 'M2 2h8v8H2z',
    },
    {
      word: 'leadership transferred',
      means: 'a leadership transfer started or ended',
      tone: 'stroke-leader',
      path: 'M2 1l9 5-9 5z',
      command: 'transfer',
    },
    {
      word: 'lease lost',
      means: 'a leader lost its lease',
      tone: 'stroke-fault',
      path: 'M6 2a4 4 0 1 1 0 8a4 4 0 1 1 0-8z',
      command: 'campaign',
    },
  ];
}

export const SLOW_SYNC_SYMBOL: LegendSymbol = {
  word: 'slow sync',
  means: 'an fsync of 20 ms or more, or one that a node logged as slow, from its start to its end',
  tone: 'stroke-fault stroke-5',
  path: 'M0 6h12',
};

/** The symbol that only a run from server logs can have. */
export const LOG_CAUSE_SYMBOL: LegendSymbol = {
  word: 'inferred cause',
  means:
    'a cause that was diagnosed from the server logs; its label says whether it is logged or only likely',
  tone: 'stroke-fault [stroke-dasharray:2_1.5]',
  path: 'M1 3h10v6H1z',
};

/** The lane symbol that only a run with many ranges can have. */
export const SLEEP_SYMBOL: LegendSymbol = {
  word: 'sleep',
  means: 'hollow, pointing down: the replica went to sleep; filled, pointing up: it woke',
  tone: 'stroke-t1',
  path: 'M1 2h10l-5 9z',
};

/** The cell styles in the grid of Paxos log slots. `mark` is the CSS class that draws each one. */
export const SLOT_SYMBOLS: readonly (LegendItem & { readonly mark: string })[] = [
  {
    word: 'accepted',
    means: 'the node has accepted a value in this ballot',
    mark: 'mark-accepted',
  },
  {
    word: 'known to be chosen',
    means: 'the node knows that the value is chosen',
    mark: 'mark-chosen',
  },
  {
    word: 'chosen, but the node does not know yet',
    means: 'the value is chosen, because an accept quorum holds it, but the node does not know that yet',
    mark: 'mark-unknown',
  },
  {
    word: 'higher promise',
    means: 'the node has since promised a higher ballot, and does not know of a chosen value in this slot',
    mark: 'mark-outbid',
  },
  { word: 'empty', means: 'the node has no value in this slot', mark: 'mark-nothing' },
  {
    word: 'applied up to here',
    means: 'the node has applied all slots up to this one',
    mark: 'mark-applied',
  },
];

/** The symbols that only the lanes of a user's own program have. */
export const PROGRAM_SYMBOLS: readonly LegendSymbol[] = [
  {
    word: 'standard error',
    means: 'the program wrote one or more lines to standard error',
    tone: 'stroke-t1',
    path: 'M3 3v6M6 3v6M10 3v6',
  },
  {
    word: 'program error or notice',
    means: 'filled: the program broke the protocol or crashed; hollow: a notice about the program',
    tone: 'stroke-fault',
    path: 'M2 6a4 4 0 1 0 8 0a4 4 0 1 0-8 0',
  },
];
