/** Puts the answer into one sentence. */
import type { CauseKind } from '../../formats/model/diagnosis.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList, pluralize } from '../../text/words.ts';
import { formatChangedMs } from '../plan/timer-advice.ts';
import { mean } from '../statistics/quantiles.ts';
import { changesTimers, listLoweringConditions } from './change-advice.ts';
import { checkBounds } from './check-bounds.ts';
import { PREVENTS_ELECTION } from './compare-runs.ts';
import { compareSamples, SMALLEST_DIFFERENCE } from './compare-samples.ts';
import { isKnown, type IncidentModel } from './incident-model.ts';
import { VERDICT_TEXTS, type Comparison, type Judgement } from './judge-change.ts';
import { listReadings, toRow } from './samples.ts';
import type { Variant } from './variant.ts';

/** What to do if no setting helps. */
const REPAIRS: Readonly<Partial<Record<CauseKind, string>>> = {
  'slow-disk': 'fix the disk',
  network: 'fix the network',
  'disruptive-member': 'fix the network',
  overloaded: 'prevent the stall',
  'out-of-memory': 'fix the lack of memory',
  'out-of-space': 'free disk space',
  clock: 'fix the clock',
};
/** With fewer runs, no difference can be significant. */
const RUNS_MIN = 4;

/**
 * @param best The recommended change.
 * @param isComplete False if a change that the system offers has no verdict.
 */
export function writeHeadline(
  comparison: Comparison,
  judgements: readonly Judgement[],
  best: Judgement | undefined,
  isComplete: boolean,
): string {
  const { baseline, modelAgrees } = comparison;
  const first = judgements[0]?.change;
  if (first?.name === 'custom' && first.verdict === 'unsafe') return 'Your change is unsafe';
  if (modelAgrees === false) return 'The model does not match this incident, so the lab recommends nothing';
  const conditions = formatConditions(comparison, best);
  if (best !== undefined)
    return `${best.sample.variant.subject} would have ${describeBenefit(best, comparison)}${conditions}`;
  if (first?.name === 'fix') return 'The fix did not meet its expectations in every run';
  if (baseline.trials.length < RUNS_MIN)
    return 'There are too few runs to tell whether a change would have helped';
  const [uncertain] = judgements
    .filter(({ change, dependsOn }) => change.verdict === 'helps' && dependsOn)
    .sort((a, b) => a.change.value - b.change.value);
  if (uncertain)
    return `${uncertain.sample.variant.subject} may have helped, but that depends on ${uncertain.dependsOn}`;
  if (judgements.some(({ change }) => change.verdictText === VERDICT_TEXTS.overloaded))
    return 'The load was not sustained, so the lab cannot tell whether a change would have helped';
  if (first?.name !== 'custom') return describeNoBenefit(comparison, judgements, isComplete, conditions);
  if (first.verdict === 'helps') return 'Your change would have helped, but it is not recommended';
  if (first.verdictText === VERDICT_TEXTS.open)
    return 'Runs ended before the cluster had recovered, so the lab cannot tell whether your change would have helped';
  if (keepsLeader(first, comparison))
    return `Your change would have prevented the election, but ${first.verdict === 'hurts' ? 'lengthened' : 'not shortened'} the outage${conditions}`;
  return `Your change would have made ${first.verdict === 'hurts' ? 'it worse' : first.verdictText.toLowerCase()}${conditions}`;
}

function keepsLeader({ effects, verdict }: Judgement['change'], { measure }: Comparison): boolean {
  return (
    measure.id === 'unavailable' && ['same', 'hurts'].includes(verdict) && effects.includes(PREVENTS_ELECTION)
  );
}

/** Returns the clause with the guesses that the bounds do not cover. Only a recommendation is checked at the bounds. */
function formatConditions({ model, baseline }: Comparison, best: Judgement | undefined): string {
  const { nodes, electionTimeoutMs, preVote } = baseline.variant.settings;
  const variant = best?.sample.variant;
  const conditions = [
    model.logged?.isCauseInferred === true && 'the diagnosis is right',
    model.logged?.isLeaderAssumed === true && 'the leader had no fault',
    !isKnown(model, 'size') && `the cluster had ${pluralize(nodes, 'node')}`,
    !best &&
      !isKnown(model, 'electionTimeoutMs') &&
      `the timeout was ${formatMilliseconds(electionTimeoutMs.min)}`,
    !isKnown(model, 'preVote') &&
      variant?.settings.preVote !== preVote &&
      `PreVote was ${preVote ? 'on' : 'off'}`,
    variant?.sparesAdded === true && 'the fault had spared the new nodes',
    ...(variant ? listTimerConditions(baseline.variant, variant, model) : []),
  ].filter((one) => one !== false);
  return conditions.length === 0 ? '' : `, if ${formatList(conditions)}`;
}

function listTimerConditions(baseline: Variant, variant: Variant, model: IncidentModel): string[] {
  const mayHaveChanged = model.logged?.timersLogged === 'after' && changesTimers(baseline, variant);
  return [
    ...(mayHaveChanged ? ['the timers were the same before the restart'] : []),
    ...listLoweringConditions(baseline, variant, model),
  ];
}

function describeNoBenefit(
  comparison: Comparison,
  judgements: readonly Judgement[],
  isComplete: boolean,
  conditions: string,
): string {
  const { model, measure, baseline, baselineRow } = comparison;
  if (measure.id === 'unavailable' && Math.max(...baselineRow.values) < SMALLEST_DIFFERENCE.unavailable)
    return `The model has no outage that a setting could shorten${conditions}`;
  if (measure.id === 'write-latency' && baselineRow.value < 2 * SMALLEST_DIFFERENCE[measure.id])
    return `The model has no slow writes that a setting could speed up${conditions}`;
  const mayHelp = ({ change: { verdictText, values } }: Judgement): boolean =>
    verdictText === VERDICT_TEXTS.unclear && mean(values) < 0.9 * mean(baselineRow.values);
  if (judgements.some((one) => one.change.isWithinLimits && mayHelp(one)))
    return 'No change clearly helped, but more runs may show one that does';
  if (!isComplete) return `None of the changes that the lab could try would have helped safely${conditions}`;
  const repair =
    measure.id === 'violations'
      ? baseline.variant.draft['bug'] !== undefined && 'fix the bug'
      : model.cause && REPAIRS[model.cause];
  const ending = `${conditions}${repair ? `; ${repair}` : ''}`;
  const keeper = judgements.find(({ change }) => change.isWithinLimits && keepsLeader(change, comparison));
  if (keeper)
    return `${keeper.sample.variant.subject} would have prevented the election, but not shortened the outage${ending}`;
  const safely = judgements.some((one) => one.change.verdict === 'helps' || mayHelp(one)) ? 'safely ' : '';
  return `None of the usual changes would have ${safely}${measure.id === 'unavailable' ? 'shortened this outage' : 'helped'}${ending}`;
}

function describeBenefit(best: Judgement, comparison: Comparison): string {
  const { measure, baselineRow } = comparison;
  const { value, valueText } = best.change;
  switch (measure.id) {
    case 'expectations':
      return describeFix(best, comparison);
    case 'violations':
      return 'avoided this violation';
    case 'write-latency':
      return baselineRow.value - value >= SMALLEST_DIFFERENCE[measure.id]
        ? `cut the write latency from ${baselineRow.valueText} to ${valueText}`
        : 'made slow writes less likely';
    case 'unavailable':
      return describeShorterOutage(best, comparison);
  }
}

function describeFix({ change, sample }: Judgement, { baseline, baselineRow }: Comparison): string {
  const outcome = compareSamples(
    listReadings(baseline.trials, 'unavailable'),
    listReadings(sample.trials, 'unavailable'),
    'unavailable',
  );
  if (outcome === 'helps' && (change.unavailableMs.p50 ?? 0) >= SMALLEST_DIFFERENCE.unavailable)
    return 'shortened this outage, but not prevented it';
  return outcome === 'hurts' && change.effects.includes(PREVENTS_ELECTION)
    ? `prevented the election, but writes would have stopped for ${formatChangedMs(baselineRow.unavailableMs.p50 ?? 0, change.unavailableMs.p50 ?? 0)}`
    : `${sample.variant.isRemedy ? 'ended' : 'prevented'} this incident`;
}

function describeShorterOutage(
  { change, isMinor }: Judgement,
  { model, measure, baselineRow, bounds }: Comparison,
): string {
  const smallest = SMALLEST_DIFFERENCE.unavailable;
  if (isMinor) return 'sped up only the recovery from this outage';
  if (Math.max(...change.values) < smallest && checkBounds(change.name, bounds, measure).prevents)
    return 'prevented this outage';
  if (change.value < smallest) return 'made this outage less likely';
  if (baselineRow.value - change.value < smallest) return 'made a long outage less likely';
  const isVague = bounds.some(
    ({ baseline }) =>
      compareSamples(baselineRow.values, toRow(baseline, measure).values, measure.id) !== 'same',
  );
  if (isVague || model.isEndless || model.logged?.isOpenEnded) return 'shortened this outage';
  return `cut the modelled outage from ${model.skippedMs > 0 ? 'more than ' : ''}${baselineRow.valueText} to ${change.valueText}`;
}
