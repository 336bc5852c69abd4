/** Chooses what an experiment found about one measure: a combination, a step, a count of trials, or medians. */
import { formatList, uncapitalize } from '../../text/words.ts';
import { SIMULATION_LIMITS } from '../../trace/wording/simulation-limits.ts';
import type { AppliedLimit } from '../limits/find-limits.ts';
import { describeCondition, describeGridPoint } from '../model/grid-point-names.ts';
import type { TrialEvent } from '../model/trial-events.ts';
import { describeCombination } from './describe-combination.ts';
import { describeTail } from './describe-disagreements.ts';
import { describeEffects } from './describe-effects.ts';
import { describeEventRows } from './describe-events.ts';
import { beginWith } from './describe-places.ts';
import { describeSteps } from './describe-steps.ts';
import type { Sweep } from './find-effects.ts';
import type { MeasureWording } from './measure-wording.ts';
import { hasMedian, type KnownRow, type Row } from './rows.ts';

/** If the medians are further apart than this factor, "no difference" is more likely to mean "too few trials". */
const SIMILAR_RATIO_MAX = 1.2;

export interface Finding {
  /** The first one is the answer. */
  readonly sentences: readonly string[];
  /** Describes the slowest trials, if they change the picture. */
  readonly tail: string;
  /** False if the sentences only say that the rows are alike. */
  readonly isEffect: boolean;
}

/** @param sweeps Empty until the experiment is complete. */
export function describeFinding(
  rows: readonly Row[],
  sweeps: readonly Sweep[],
  words: MeasureWording,
  { isComplete, limits }: { isComplete: boolean; limits: readonly AppliedLimit[] },
): Finding {
  const known = rows.filter(hasMedian);
  const isPartial = known.length < rows.length;
  const attribute = ([first = '', ...more]: readonly string[]): string[] => [
    limits.some(({ id }) => !SIMULATION_LIMITS[id].isOfLab) ? attributeToSimulation(first) : first,
    ...more,
  ];
  const combination = isPartial ? undefined : describeCombination(known, sweeps, words);
  const thresholds = combination === undefined ? describeSteps(sweeps, words) : [combination];
  if (thresholds.length > 0) return { sentences: attribute(thresholds), tail: '', isEffect: true };
  const differ = sweeps.some(({ effect }) => effect !== null);
  const effects = describeEffects(sweeps, words, isPartial, limits);
  const event = differ && differInSize(known, words) ? undefined : words.findCountedEvent(known);
  // Without a difference, `effects` can only name a limit that may hide one.
  if (event && (differ || effects.length === 0)) {
    // The conclusion has already said that rows without a median had the event.
    const isRest = !differ && rows.some((row) => !hasMedian(row) && row.affected > 0);
    const counts = describeCounts(known, words, event, { differ, isComplete, isRest });
    return { sentences: attribute(counts), tail: '', isEffect: differ };
  }
  const isEffect = effects.length > 0;
  const medians = isEffect ? effects : [describeMedians(known, words, sweeps, { isComplete, isPartial })];
  return { sentences: attribute(medians), tail: describeTail(sweeps, words), isEffect };
}

/** True if an event happened in every trial of many rows, and in no other trial. Then only its size is worth listing. */
function differInSize(rows: readonly KnownRow[], words: MeasureWording): boolean {
  const hit = rows.filter(({ affected }) => affected > 0);
  return (
    !words.event?.isAlwaysCounted &&
    hit.length > 2 &&
    hit.every(({ affected, trials, median }) => affected === trials && words.isTelling(median))
  );
}

/** Marks a finding as one about the model, unless it already begins with a reservation. */
function attributeToSimulation(finding: string): string {
  return /^(?:The simulation|The lab|Too few)/.test(finding)
    ? finding
    : `In the simulation, ${uncapitalize(finding)}`;
}

function describeCounts(
  rows: readonly KnownRow[],
  words: MeasureWording,
  event: TrialEvent,
  { differ, isComplete, isRest }: { differ: boolean; isComplete: boolean; isRest: boolean },
): string[] {
  const conditions = [!isComplete && 'so far', isRest && 'otherwise'].filter(Boolean);
  const counts = beginWith(conditions.join(', '), describeEventRows(rows, words, event, differ));
  const mayMislead = isComplete && !differ && new Set(rows.map(({ affected }) => affected)).size > 1;
  return mayMislead
    ? [counts, 'Chance alone can explain the differences between the configurations.']
    : [counts];
}

function describeMedians(
  rows: readonly KnownRow[],
  words: MeasureWording,
  sweeps: readonly Sweep[],
  { isComplete, isPartial }: { isComplete: boolean; isPartial: boolean },
): string {
  const rising = rows.toSorted((one, other) => one.median - other.median);
  const [low, high] = [rising[0], rising.at(-1)];
  const statistic = rows.length > 0 && rows.every(({ trials }) => trials === 1) ? '' : 'median ';
  const subject = `${isComplete ? 'The' : 'So far, the'} ${statistic}${words.noun}`;
  if (low === undefined || high === undefined) return `${subject} is unknown.`;
  const quote = (row: KnownRow): string => `${words.format(row.median)} ${describeCondition(row)}`.trim();
  if (low === high) return `${subject} was ${quote(low)}.`;
  const range =
    words.format(low.median) === words.format(high.median)
      ? `was ${words.format(low.median)} in each configuration${isPartial ? ' that is compared' : ''}`
      : `ranged from ${quote(low)} to ${quote(high)}`;
  if (sweeps.length === 0) return `${subject} ${range}.`;
  const needed = Math.min(...sweeps.map(({ trialsNeeded = 0 }) => trialsNeeded));
  if (needed > 0)
    return `Too few trials ran to find any difference, which needs at least ${needed} per configuration. ${subject} ${range}.`;
  const names =
    rows.length === 2
      ? formatList(rows.map(describeGridPoint))
      : `the ${isPartial ? 'other ' : ''}${rows.length} configurations`;
  const medians = words.formatRange([low.median, high.median]);
  const doubt =
    high.median > SIMILAR_RATIO_MAX * low.median
      ? ' There are too few results to distinguish that spread from chance.'
      : '';
  return `No difference was found between ${names}: the median ${words.noun} was ${medians}.${doubt}`;
}
