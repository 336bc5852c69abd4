/** The marks of the Cluster view other than the role icons, for its legend and tooltips. */
import { hasServerClocks } from '../../../../src-main/api/index.ts';
import type { Coverage, ProtocolVocabulary } from '../../../../src-main/api/index.ts';
import { formatCount } from '../../../../src-main/explain/wording/format.ts';
import { describeValues, type LogTail } from '../topology/log-tail.ts';

interface ClusterMark {
  /** The short name, and the explanation that follows it. */
  readonly word: string;
  readonly means: string;
  /** The path in a square of 16 units, and the CSS classes that paint it. */
  readonly path: string;
  readonly look: string;
}

const DOT = 'M8 3.5a4.5 4.5 0 1 1 0 9a4.5 4.5 0 1 1 0-9z';
const CELL = 'M2.5 2.5h11v11h-11z';
const LINE = 'M0 8h16';

export const TIMER_EXPLANATION =
  'runs down until a message from the leader resets it. When it is empty, the node starts an election';

/** Returns the tooltip of a node's log. */
export function explainLog(log: LogTail, words: ProtocolVocabulary): string {
  const { lastIndex } = log;
  if (lastIndex === 0) return 'The log is empty.';
  return [
    `The log ends at ${words.entry} ${formatCount(lastIndex)}.`,
    `Each cell is one ${words.entry}, and its number and colour give its ${words.term}.`,
    `A filled cell is ${words.committed}. A dashed cell is not known to be ${words.committed}.`,
    ...describeValues(log, words),
  ].join('\n');
}

/** Returns the marks that a run can show, in groups with a heading. */
export function getClusterMarks(words: ProtocolVocabulary, coverage: Coverage): [string, ClusterMark[]][] {
  const timer: ClusterMark = {
    word: 'election timer',
    means: TIMER_EXPLANATION,
    path: 'M8 2a6 6 0 1 1-6 6',
    look: 'fill-none stroke-follower stroke-3',
  };
  const log: ClusterMark[] = [
    {
      word: `${words.committed} ${words.entry}`,
      means: `the number and colour give its ${words.term}, and a short log also shows its value; # numbers the last ${words.entry}`,
      path: CELL,
      look: 'fill-t2',
    },
    {
      word: `not ${words.committed}`,
      means: 'stored, but beyond what this node knows to be safe to apply',
      path: CELL,
      look: 'fill-none stroke-t2 [stroke-dasharray:3_2]',
    },
  ];
  const cause: ClusterMark = {
    word: 'inferred cause',
    means: 'diagnosed from the server logs. Its label says whether it is logged or only likely',
    path: 'M5 4.5h6a3.5 3.5 0 0 1 0 7H5a3.5 3.5 0 0 1 0-7z',
    look: 'fill-none stroke-fault [stroke-dasharray:3_2]',
  };
  return [
    [
      'In a node',
      [
        ...(words.isLed && coverage.timers !== 'none' ? [timer] : []),
        ...(coverage.logs === 'none' ? [] : log),
        ...(hasServerClocks(coverage) ? [cause] : []),
      ],
    ],
    [
      'Messages (a sample, except in slow motion)',
      [
        {
          word: `${words.values} or heartbeat`,
          means: 'a heartbeat is smaller',
          path: DOT,
          look: 'fill-follower',
        },
        {
          word: 'yes',
          means: 'a reply that grants or acknowledges',
          path: DOT,
          look: 'fill-ok',
        },
        { word: 'no', means: 'a reply that rejects', path: DOT, look: 'fill-fault' },
        { word: `${words.vote} request`, means: '', path: DOT, look: 'fill-candidate' },
        { word: 'client request', means: '', path: DOT, look: 'fill-t1' },
        { word: 'snapshot', means: '', path: DOT, look: 'fill-learner' },
        { word: 'read request', means: '', path: DOT, look: 'fill-accent' },
        { word: 'leadership transfer', means: '', path: DOT, look: 'fill-leader' },
        {
          word: 'held message',
          means: 'waits at the bar in front of its receiver. In a live run, click it to deliver it',
          path: 'M1.5 3.5h13v9h-13zM1.5 3.5L8 9l6.5-5.5',
          look: 'fill-none stroke-t2',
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
      'Links',
      [
        {
          word: 'link',
          means: 'click its middle for both directions, or near a node for the direction to that node',
          path: LINE,
          look: 'stroke-t3 opacity-60',
        },
        ...(words.isLed
          ? [{ word: 'link of a leader', means: '', path: LINE, look: 'stroke-t3 stroke-2' }]
          : []),
        { word: 'one end is down', means: '', path: LINE, look: 'stroke-t3 [stroke-dasharray:2_4]' },
        {
          word: 'fault',
          means: 'its label names the fault. If the directions differ, each has its own line',
          path: LINE,
          look: 'stroke-fault stroke-2 [stroke-dasharray:6_3]',
        },
        { word: 'shaded area', means: 'one side of a partition', path: 'M1 3h14v10H1z', look: 'fill-line' },
      ],
    ],
  ];
}
