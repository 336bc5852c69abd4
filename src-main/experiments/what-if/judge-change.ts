/** Gives one change its verdict, its price and its notes. */
import { RULE_DEFINITIONS, RULE_IDS } from '../../checks/model/rule-book.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList } from '../../text/words.ts';
import type { WhatIfChange, WhatIfMeasure, WhatIfRow } from '../model/what-if.ts';
import { listViolatedRules } from '../trials/rule-checks.ts';
import { describePrice, findExceededLimit, formatChangeFlags, listPreconditions } from './change-advice.ts';
import { compareSamples } from './compare-samples.ts';
import type { IncidentModel } from './incident-model.ts';
import { listReadings, toRow, type Sample } from './samples.ts';

export interface Comparison {
  readonly model: IncidentModel;
  readonly measure: WhatIfMeasure;
  readonly baseline: Sample;
  readonly baselineRow: WhatIfRow;
  readonly modelAgrees: boolean | null;
}

export const VERDICT_TEXTS = {
  helps: 'Helps',
  same: 'No difference',
  unclear: 'No clear difference',
  hurts: 'Hurts',
  unsafe: 'Unsafe',
} as const;
/** The share of the runs that must have a value. The others may be the worst ones. */
const MEASURED_SHARE_MIN = 0.8;

/** Returns a sentence about the runs that have no value, and whether the rest are too few for a verdict. */
export function describeMissingRuns(
  { trials }: Sample,
  { values }: WhatIfRow,
): { text: string; areTooMany: boolean } | undefined {
  if (values.length === trials.length) return undefined;
  const why = trials.find(({ failure }) => failure !== null)?.failure ?? 'They had no leader or no write.';
  return {
    text: `${trials.length - values.length} of ${trials.length} runs could not repeat the incident. ${why}`,
    areTooMany: values.length < MEASURED_SHARE_MIN * trials.length,
  };
}

/** Returns a sentence in place of the verdict if too few runs have a value. */
export function judgeChange(sample: Sample, comparison: Comparison): WhatIfChange | string {
  const { model, measure, baseline, baselineRow, modelAgrees } = comparison;
  const { variant, trials } = sample;
  const row = toRow(sample, measure);
  const broken = listNewlyBrokenRules(sample, comparison);
  const unsafe = trials.filter((trial) => listViolatedRules(trial).some((rule) => broken.includes(rule)));
  const missing = describeMissingRuns(sample, row);
  if (missing?.areTooMany && unsafe.length === 0) return missing.text;
  const isFix = measure.id === 'expectations';
  const outcome =
    unsafe.length > 0
      ? 'unsafe'
      : isFix
        ? judgeFix(baselineRow, row)
        : compareSamples(baselineRow.values, row.values, measure.id);
  const helps = outcome === 'helps';
  const objection = isFix ? undefined : findObjection(sample, row, comparison);
  const isAdvisable = helps && objection === undefined && modelAgrees !== false;
  const unchecked = trials.filter(({ safety }) => safety === 'unknown').length;
  const notes = [
    unsafe.length > 0 && `${unsafe.length} of ${trials.length} runs violated ${formatRuleNames(broken)}.`,
    helps && objection !== undefined && `Not recommended. ${objection}`,
    outcome === 'unclear' &&
      'The runs are too few, or vary too much, to tell whether this difference is chance.',
    ...variant.notes,
    'blockingDisk' in variant.options &&
      variant.options.blockingDisk &&
      variant.options.diskStallTimeoutMs > 0 &&
      'With blockingDisk, a leader cannot check diskStallTimeoutMs during a long write.',
    ...(isAdvisable && !isFix ? listPreconditions(baseline.variant, variant, model) : []),
    missing?.text,
    unchecked > 0 && `In ${unchecked} of ${trials.length} runs, not every rule could be checked.`,
  ];
  return {
    ...row,
    typicalSeed: unsafe[0]?.seed ?? row.typicalSeed,
    verdict: outcome === 'unclear' ? 'same' : outcome,
    verdictText: VERDICT_TEXTS[outcome],
    price: helps ? (variant.price ?? describePrice(baseline.variant, variant, model)) : null,
    notes: notes.filter((one) => typeof one === 'string'),
    isWithinLimits: objection === undefined,
    flags: isAdvisable ? formatChangeFlags(baseline.variant, variant, model) : null,
  };
}

function judgeFix(baseline: WhatIfRow, fixed: WhatIfRow): 'helps' | 'same' | 'unclear' {
  if (fixed.value >= baseline.value) return 'same';
  return fixed.value === 0 ? 'helps' : 'unclear';
}

function listNewlyBrokenRules({ trials }: Sample, { baseline, model }: Comparison): string[] {
  const before = new Set([...model.violatedRules, ...baseline.trials.flatMap(listViolatedRules)]);
  const mark = (some: Sample['trials'], rule: string): number[] =>
    some.map((trial) => Number(listViolatedRules(trial).includes(rule)));
  // One violation causes others at random, so a further rule counts only if the change explains it.
  return [...new Set(trials.flatMap(listViolatedRules))].filter(
    (rule) =>
      !before.has(rule) &&
      (before.size === 0 ||
        compareSamples(mark(baseline.trials, rule), mark(trials, rule), 'violations') === 'hurts'),
  );
}

/** Returns why a change must not be recommended, even if it helps. */
function findObjection(
  { variant, trials }: Sample,
  row: WhatIfRow,
  { model, measure, baseline }: Comparison,
): string | undefined {
  if (measure.id === 'violations') {
    if (row.value > 0) return 'Some runs still break a rule.';
    if (variant.draft['bug'] !== undefined) return 'The bug remains, and other faults can still trigger it.';
    if (!['custom', 'more-members'].includes(variant.name))
      return 'It only changes the timing, and safety must not depend on timing.';
  }
  const [before, after] = [listReadings(baseline.trials, 'unavailable'), listReadings(trials, 'unavailable')];
  const limit = findExceededLimit(baseline.variant, variant, model);
  return limit === undefined &&
    measure.id === 'write-latency' &&
    compareSamples(before, after, 'unavailable') === 'hurts'
    ? `It causes an outage of ${formatMilliseconds(row.unavailableMs.p50 ?? 0)}.`
    : limit;
}

export function formatRuleNames(rules: readonly string[]): string {
  const names = new Map<string, string>(RULE_IDS.map((id) => [id, RULE_DEFINITIONS[id].name]));
  return formatList(rules.map((rule) => (names.has(rule) ? `“${names.get(rule)}”` : rule)));
}
