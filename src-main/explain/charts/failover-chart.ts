/** Describes the chart that has one bar for each failover, divided into the wait, the rounds and the first commit. */
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionRound } from '../../trace/model/rounds/election-rounds.ts';
import type { ColourName, DesignTokens } from '../drawing/tokens.ts';
import { formatFailoverTime } from '../elections/failovers.ts';
import type { LoadedFailover } from '../elections/load-failovers.ts';
import { pluralize } from '../wording/format.ts';
import type { ChartDescription } from './chart-description.ts';

/** The colour of each part of a bar. `campaign` is time in rounds whose outcome is not known. */
export const PART_COLOURS = {
  detection: 'follower',
  'failed rounds': 'candidate',
  campaign: 'down',
  'successful rounds': 'ok',
  commit: 'learner',
} as const satisfies Record<string, ColourName>;
type Part = keyof typeof PART_COLOURS;

interface BarSegment {
  readonly part: Part;
  readonly label: string;
  readonly ms: number;
}

export interface FailoverBar {
  readonly startedNs: Nanoseconds;
  readonly start: string;
  /** How the leader was lost, such as `n2 was killed`. */
  readonly label: string;
  readonly time: string;
  readonly isExact: boolean;
  /** Empty if the duration is unknown. */
  readonly segments: readonly BarSegment[];
}

/** More rounds than this would be too narrow to tell apart. */
const ROUND_SEGMENTS_MAX = 24;

export function describeFailoverBar(
  failover: LoadedFailover,
  words: ProtocolVocabulary,
  when: (atNs: Nanoseconds) => string,
): FailoverBar {
  const { startedNs, isFirst, loss, rounds, certainty } = failover;
  return {
    startedNs,
    start: when(startedNs),
    label: isFirst ? 'First election' : (loss?.label ?? `${rounds?.previousLeader ?? 'The leader'} was lost`),
    time: formatFailoverTime(failover),
    isExact: certainty === 'exact',
    segments: certainty === 'unknown' ? [] : listSegments(failover, words).filter(({ ms }) => ms > 0),
  };
}

function listSegments({ rounds }: LoadedFailover, words: ProtocolVocabulary): BarSegment[] {
  if (rounds === null) return [];
  const each = rounds.rounds.filter(({ ms }) => ms > 0).map((round) => toSegment(round, words));
  return [
    { part: 'detection', label: 'detection', ms: rounds.waitMs },
    ...(each.length > ROUND_SEGMENTS_MAX ? mergeByPart(each) : each),
    { part: 'campaign', label: 'campaign', ms: rounds.unknownMs },
    { part: 'commit', label: words.firstCommit, ms: rounds.election?.firstCommitMs ?? 0 },
  ];
}

function toSegment({ term, pre, outcome, ms }: ElectionRound, words: ProtocolVocabulary): BarSegment {
  const label = pre ? 'PreVote' : words.named(term);
  if (outcome === 'pending' || outcome === 'unknown') return { part: 'campaign', label, ms };
  return { part: outcome === 'won' ? 'successful rounds' : 'failed rounds', label, ms };
}

const PARTS = Object.keys(PART_COLOURS) as Part[];
const select = (segments: readonly BarSegment[], part: Part) => segments.filter((one) => one.part === part);

export function sumSegmentsMs(segments: readonly BarSegment[]): number {
  return segments.reduce((sum, { ms }) => sum + ms, 0);
}

function mergeByPart(rounds: readonly BarSegment[]): BarSegment[] {
  return PARTS.map((part) => {
    const merged = select(rounds, part);
    const noun = part === 'failed rounds' ? 'failed round' : 'round';
    return { part, label: pluralize(merged.length, noun), ms: sumSegmentsMs(merged) };
  });
}

/** Returns the bars as a figure. A figure has no room for the text of each bar, so its note has the causes and bounds. */
export function describeFailoverChart(
  { title, note }: { readonly title: string; readonly note: string },
  bars: readonly FailoverBar[],
  words: ProtocolVocabulary,
  { colour }: DesignTokens,
): ChartDescription {
  const causes = bars.map(({ start, label }) => `${start}: ${label}.`);
  const bounds = bars
    .filter(({ isExact }) => !isExact)
    .map(({ start, time }) => `Duration at ${start}: ${time}.`);
  return {
    kind: 'stacks',
    title,
    xLabel: 'Start of the election',
    yLabel: 'Duration (ms)',
    note: [note, ...causes, ...bounds].join(' ').trim(),
    categories: bars.map(({ start }) => start),
    series: PARTS.flatMap((part) => {
      const name = part === 'commit' ? words.firstCommit : part;
      const points = bars.map(({ segments }, x) => ({ x, y: sumSegmentsMs(select(segments, part)) || NaN }));
      return points.some(({ y }) => y > 0)
        ? [{ name, label: name, colour: colour[PART_COLOURS[part]], points }]
        : [];
    }),
  };
}
