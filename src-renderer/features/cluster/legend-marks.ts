/** The marks of the Cluster view other than the role icons, for its legends. */
import type { Coverage, ProtocolVocabulary } from '../../../src-main/api/index.ts';

export interface ClusterMark {
  /** The short name, and the explanation that follows it in the full legend. */
  readonly word: string;
  readonly means: string;
  /** The path in a square of 16 units, and the CSS classes that paint it. */
  readonly path: string;
  readonly look: string;
  /** True if the mark also appears in the row below the picture. */
  readonly isEssential?: true;
}

const DOT = 'M8 3.5a4.5 4.5 0 1 1 0 9a4.5 4.5 0 1 1 0-9z';
const CELL = 'M2.5 2.5h11v11h-11z';
const LINE = 'M0 8h16';

/** Returns the marks that a run can show, in groups with a heading. */
export function getClusterMarks(words: ProtocolVocabulary, coverage: Coverage): [string, ClusterMark[]][] {
  const timer: ClusterMark = {
    word: 'election timer',
    means:
      'runs down until a message from the leader resets it. When it is empty, the node starts an election',
    path: 'M8 2a6 6 0 1 1-6 6',
    look: 'fill-none stroke-follower stroke-3',
    isEssential: true,
  };
  const votes: ClusterMark = {
    word: words.votes,
    means: `one circle for each ${words.vote} that a candidate needs, filled once it has that ${words.vote}`,
    path: 'M4 5a3 3 0 1 1 0 6a3 3 0 1 1 0-6zM12 5a3 3 0 1 1 0 6a3 3 0 1 1 0-6z',
    look: 'fill-candidate',
  };
  const log: ClusterMark[] = [
    {
      word: `${words.committed} ${words.entry}`,
      means: `the number and colour give its ${words.term}; # numbers the last ${words.entry}`,
      path: CELL,
      look: 'fill-t2',
      isEssential: true,
    },
    {
      word: `not ${words.committed}`,
      means: 'stored, but beyond what this node knows to be safe to apply',
      path: CELL,
      look: 'fill-none stroke-t2 [stroke-dasharray:3_2]',
      isEssential: true,
    },
  ];
  return [
    [
      'In a node',
      [
        ...(words.isLed && coverage.timers !== 'none' ? [timer] : []),
        ...(words.isLed ? [votes] : []),
        ...(coverage.logs === 'none' ? [] : log),
        {
          word: 'number beside a box',
          means: 'the key that selects the node',
          path: 'M6 5l2-2v10',
          look: 'fill-none stroke-t3',
        },
      ],
    ],
    [
      'Messages',
      [
        { word: `${words.vote} request`, means: '', path: DOT, look: 'fill-candidate', isEssential: true },
        {
          word: `${words.values} or heartbeat`,
          means: 'a heartbeat is a smaller dot',
          path: DOT,
          look: 'fill-follower',
          isEssential: true,
        },
        {
          word: 'yes',
          means: 'a reply that grants or acknowledges',
          path: DOT,
          look: 'fill-ok',
          isEssential: true,
        },
        { word: 'no', means: 'a reply that rejects', path: DOT, look: 'fill-fault', isEssential: true },
        { word: 'snapshot', means: '', path: DOT, look: 'fill-learner' },
        { word: 'read request', means: '', path: DOT, look: 'fill-accent' },
        { word: 'leadership transfer', means: '', path: DOT, look: 'fill-leader' },
        {
          word: 'held message',
          means: 'waits in front of its receiver',
          path: 'M4 4h8v8H4z',
          look: 'fill-none stroke-fault',
        },
        {
          word: 'cross',
          means: 'a lost message, or a blocked link',
          path: 'M4 4l8 8m0-8l-8 8',
          look: 'stroke-fault stroke-2',
        },
      ],
    ],
    [
      'Links (one line per direction)',
      [
        {
          word: 'in use',
          means: 'a label such as 20/s gives its messages per second',
          path: LINE,
          look: 'stroke-t2 stroke-2',
        },
        { word: 'idle', means: '', path: LINE, look: 'stroke-t3 opacity-60' },
        { word: 'one end is down', means: '', path: LINE, look: 'stroke-t3 [stroke-dasharray:2_4]' },
        {
          word: 'fault',
          means: 'its label names the fault',
          path: LINE,
          look: 'stroke-fault stroke-2 [stroke-dasharray:6_3]',
        },
        { word: 'shaded area', means: 'one side of a partition', path: 'M1 3h14v10H1z', look: 'fill-line' },
      ],
    ],
  ];
}
