/** Puts the answer into one sentence. */
import type { CauseKind } from '../../formats/model/diagnosis.ts';
import type { WhatIfChange } from '../model/what-if.ts';
import { mean } from '../statistics/quantiles.ts';
import { SMALLEST_DIFFERENCE } from './compare-samples.ts';
import { VERDICT_TEXTS, type Comparison } from './judge-change.ts';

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
 * @param best The recommended change, with its name as the subject of a sentence.
 * @param isComplete False if a change that the system offers has no verdict.
 */
export function writeHeadline(
  comparison: Comparison,
  changes: readonly WhatIfChange[],
  best: (WhatIfChange & { readonly subject: string }) | undefined,
  isComplete: boolean,
): string {
  const { model, measure, baseline, baselineRow, modelAgrees } = comparison;
  const [first] = changes;
  if (first?.name === 'custom' && first.verdict === 'unsafe') return 'Your change is unsafe';
  if (modelAgrees === false) return 'The model does not match this incident, so the lab recommends nothing';
  if (best !== undefined) return `${best.subject} would have ${describeBenefit(best, comparison)}`;
  if (first?.name === 'fix') return 'The fix did not meet its expectations in every run';
  if (baseline.trials.length < RUNS_MIN)
    return 'There are too few runs to tell whether a change would have helped';
  if (first?.name === 'custom') {
    if (first.verdict === 'helps') return 'Your change would have helped, but it is not recommended';
    return first.verdict === 'hurts'
      ? 'Your change would have made it worse'
      : `Your change would have made ${first.verdictText.toLowerCase()}`;
  }
  if (measure.id === 'unavailable' && Math.max(...baselineRow.values) < SMALLEST_DIFFERENCE.unavailable)
    return 'The model has no outage that a setting could shorten';
  if (measure.id === 'write-latency' && baselineRow.value < 2 * SMALLEST_DIFFERENCE[measure.id])
    return 'The model has no slow writes that a setting could speed up';
  const mayHelp = ({ verdictText, values, isWithinLimits }: WhatIfChange): boolean =>
    verdictText === VERDICT_TEXTS.unclear && isWithinLimits && mean(values) < mean(baselineRow.values);
  if (changes.some(mayHelp)) return 'No change clearly helped, but more runs may show one that does';
  if (!isComplete) return 'None of the changes that the lab could try would have helped';
  const repair =
    measure.id === 'violations'
      ? baseline.variant.draft['bug'] !== undefined && 'fix the bug'
      : model.cause && REPAIRS[model.cause];
  const kind = changes.some(({ verdict }) => verdict === 'helps') ? 'safe' : 'usual';
  return `No ${kind} setting would have helped${repair ? `; ${repair}` : ''}`;
}

function describeBenefit(best: WhatIfChange, { measure, baselineRow }: Comparison): string {
  const smallest = SMALLEST_DIFFERENCE[measure.id];
  const change = `from ${baselineRow.valueText} to ${best.valueText}`;
  const isMedianLower = baselineRow.value - best.value >= smallest;
  switch (measure.id) {
    case 'expectations':
      return 'prevented this incident';
    case 'violations':
      return 'avoided this violation';
    case 'write-latency':
      return isMedianLower ? `cut the write latency ${change}` : 'made slow writes less likely';
    case 'unavailable':
      if (Math.max(...best.values) < smallest) return 'prevented this outage';
      return isMedianLower && best.value >= smallest
        ? `cut the modelled outage ${change}`
        : `made ${best.value < smallest ? 'this' : 'a long'} outage less likely`;
  }
}
