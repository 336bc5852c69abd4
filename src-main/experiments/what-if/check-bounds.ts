/** Decides whether the benefit of a change depends on an input that the logs do not show. */
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList } from '../../text/words.ts';
import type { WhatIfMeasure, WhatIfRow } from '../model/what-if.ts';
import { listViolatedRules } from '../trials/rule-checks.ts';
import { compareRuns } from './compare-runs.ts';
import { SMALLEST_DIFFERENCE } from './compare-samples.ts';
import { isKnown, type IncidentModel } from './incident-model.ts';
import { describeMissingRuns, toRow, type Sample } from './samples.ts';

/** The runs with all lower or all upper bounds. */
export interface BoundRuns {
  readonly name: 'lower' | 'upper';
  readonly baseline: Sample;
  readonly changes: readonly Sample[];
  readonly quorumLossMs: number;
}

interface BoundCheck {
  readonly holds: boolean;
  /** True if the change leaves no outage at any bound. */
  readonly prevents: boolean;
  readonly text: string;
}

export function checkBounds(
  change: string,
  bounds: readonly BoundRuns[],
  measure: WhatIfMeasure,
): BoundCheck {
  const checks = bounds.map(({ name, baseline, changes, quorumLossMs }): BoundCheck => {
    const sample = changes.find(({ variant }) => variant.name === change);
    const fail = (problem: string): BoundCheck => ({
      holds: false,
      prevents: false,
      text: `With all ${name} bounds, ${problem}.`,
    });
    if (sample === undefined) return fail('there is nothing to change');
    const [before, after] = [toRow(baseline, measure), toRow(sample, measure)];
    if (sample.trials.some((trial) => listViolatedRules(trial).length > 0)) return fail('a run broke a rule');
    if (describeMissingRuns(baseline, before)?.areTooMany || describeMissingRuns(sample, after)?.areTooMany)
      return fail('too many runs failed');
    const { outcome } = compareRuns(baseline, sample, measure, quorumLossMs);
    const format = ({ value, isLowerBound }: WhatIfRow): string =>
      `${isLowerBound ? 'at least ' : ''}${formatMilliseconds(value)}`;
    const smallest = SMALLEST_DIFFERENCE[measure.id];
    return {
      // Bounds with which the incident does not occur cannot be the true values.
      holds: outcome === 'helps' || (before.value < smallest && outcome !== 'hurts'),
      prevents: Math.max(...after.values) < smallest,
      text: `With all ${name} bounds, the median is ${format(after)} with the change and ${format(before)} without it.`,
    };
  });
  return {
    holds: checks.every(({ holds }) => holds),
    prevents: checks.every(({ prevents }) => prevents),
    text: checks.map(({ text }) => text).join(' '),
  };
}

/** Names the inputs that differ between the bounds, as the object of "depends on". */
export function describeUnknowns(model: IncidentModel): string {
  const servers =
    model.logged?.inputs.faultsMs.filter(({ min, max }) => min !== max).map(({ server }) => server) ?? [];
  const unknowns = [
    !isKnown(model, 'electionTimeoutMs') && 'the timers',
    !isKnown(model, 'preVote') && 'whether PreVote was on',
    servers.length > 0 && `how long the fault of ${formatList([...new Set(servers)])} lasted`,
  ];
  return formatList(unknowns.filter((one) => one !== false));
}
