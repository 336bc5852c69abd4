/** Gives one change its verdict, its price and its notes. */
import { formatRuleNames } from '../../checks/model/rule-names.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { NOT_RECOMMENDED, type WhatIfChange, type WhatIfMeasure, type WhatIfRow } from '../model/what-if.ts';
import { listViolatedRules } from '../trials/rule-checks.ts';
import {
  changesTimers,
  createChangeSetting,
  describePlannedTimeout,
  findIntolerableStall,
  findPlannerObjection,
  getToleratedStallMs,
  listPreconditions,
} from './change-advice.ts';
import { describePrice } from './change-price.ts';
import { checkBounds, describeUnknowns, type BoundRuns } from './check-bounds.ts';
import { compareRuns, describeElections } from './compare-runs.ts';
import { compareSamples } from './compare-samples.ts';
import { describeOverload } from './describe-load.ts';
import { isKnown, type IncidentModel } from './incident-model.ts';
import { describeMissingRuns, listReadings, toRow, type Sample } from './samples.ts';
import { ENDS_IN_OUTAGE } from '../model/results.ts';

export interface Comparison {
  readonly model: IncidentModel;
  readonly measure: WhatIfMeasure;
  readonly baseline: Sample;
  readonly baselineRow: WhatIfRow;
  readonly modelAgrees: boolean | null;
  readonly quorumLossMs: number;
  readonly bounds: readonly BoundRuns[];
}

export interface Judgement {
  readonly change: WhatIfChange;
  readonly sample: Sample;
  /** True if the verdict is that of the recovery, which is only a small part of the outage. */
  readonly isMinor: boolean;
  /** Set if only a guess keeps the change from being recommended. It is the object of "depends on". */
  readonly dependsOn: string | undefined;
}

interface Objection {
  readonly text: string;
  readonly dependsOn?: string;
}

export const VERDICT_TEXTS = {
  helps: 'Helps',
  same: 'No difference',
  unclear: 'No clear difference',
  open: 'Not compared: runs did not recover',
  overloaded: 'Not compared: load not sustained',
  hurts: 'Hurts',
  unsafe: 'Unsafe',
} as const;

/** Returns a sentence in place of the verdict if too few runs have a value. */
export function judgeChange(sample: Sample, comparison: Comparison): Judgement | string {
  const { model, measure, baseline, baselineRow, quorumLossMs } = comparison;
  const { variant, trials } = sample;
  const row = toRow(sample, measure);
  const broken = listNewlyBrokenRules(sample, comparison);
  const unsafe = trials.filter((trial) => listViolatedRules(trial).some((rule) => broken.includes(rule)));
  const missing = describeMissingRuns(sample, row);
  if (missing?.areTooMany && unsafe.length === 0) return missing.text;
  const isFix = measure.id === 'expectations';
  const { isMinor, effects, ...compared } = compareRuns(baseline, sample, measure, quorumLossMs);
  const outcome = unsafe.length > 0 ? 'unsafe' : isFix ? judgeFix(baselineRow, row) : compared.outcome;
  const helps = outcome === 'helps';
  const objection = isFix ? undefined : findObjection(sample, row, comparison, { helps, isMinor });
  const advice = helps ? advise(sample, objection, comparison) : { notes: [], flags: null };
  const notes = [
    unsafe.length > 0 && `${unsafe.length} of ${trials.length} runs violated ${formatRuleNames(broken)}.`,
    (helps || (outcome === 'unclear' && row.value < baselineRow.value)) &&
      objection !== undefined &&
      `${NOT_RECOMMENDED} ${objection.text}`,
    outcome === 'unclear' && 'The runs are too few, or vary too much, to tell whether a typical run differs.',
    isMinor && 'For most of the outage, too few nodes ran for a quorum. The verdict is about the rest.',
    row.isLowerBound && !baselineRow.isLowerBound && describeOverload(sample),
    ...listSampleNotes(sample),
    missing?.text,
    describePlannedTimeout(baseline.variant, variant, model),
    ...advice.notes,
  ];
  const change: WhatIfChange = {
    ...row,
    typicalSeed: unsafe[0]?.seed ?? row.typicalSeed,
    verdict: outcome === 'unclear' || outcome === 'open' || outcome === 'overloaded' ? 'same' : outcome,
    verdictText: VERDICT_TEXTS[outcome],
    effects: [
      ...describeOpenOutages(sample),
      ...(model.isEndless ? [] : describeElections(baseline, sample)),
      ...effects,
    ],
    price: helps ? (variant.price ?? describePrice(baseline.variant, variant, model)) : null,
    notes: notes.filter((one) => typeof one === 'string'),
    isWithinLimits: objection === undefined,
    flags: advice.flags,
  };
  return { change, sample, isMinor, dependsOn: objection?.dependsOn };
}

function describeOpenOutages({ trials }: Sample): string[] {
  const open = listReadings(trials, ENDS_IN_OUTAGE).length;
  return open === 0 ? [] : [`${open} of ${trials.length} runs ended during an outage`];
}

function listSampleNotes({ variant: { notes, options }, trials }: Sample): (string | false)[] {
  const unchecked = trials.filter(({ safety }) => safety === 'unknown').length;
  return [
    ...notes,
    'blockingDisk' in options &&
      options.blockingDisk &&
      options.diskStallTimeoutMs > 0 &&
      'With blockingDisk, a leader cannot check diskStallTimeoutMs during a long write.',
    unchecked > 0 && `In ${unchecked} of ${trials.length} runs, not every rule could be checked.`,
  ];
}

/** Says how to apply a change that helps, if it can be recommended. */
function advise(
  { variant }: Sample,
  objection: Objection | undefined,
  { model, modelAgrees, baseline, bounds, measure }: Comparison,
): Pick<WhatIfChange, 'notes' | 'flags'> {
  if (objection !== undefined || modelAgrees === false) return { notes: [], flags: null };
  const setting = createChangeSetting(baseline.variant, variant, model);
  const notes = [
    bounds.length > 0 &&
      `The model has to estimate ${describeUnknowns(model)}. ${checkBounds(variant.name, bounds, measure).text}`,
    ...listPreconditions(baseline.variant, variant, model),
    setting?.instructions,
  ];
  return { notes: notes.filter((one) => typeof one === 'string'), flags: setting?.text ?? null };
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
  sample: Sample,
  row: WhatIfRow,
  comparison: Comparison,
  { helps, isMinor }: { helps: boolean; isMinor: boolean },
): Objection | undefined {
  const { model, measure, baseline, bounds } = comparison;
  const { variant } = sample;
  const toleratedMs = getToleratedStallMs(variant.settings, model.system);
  const harm =
    findHarm(sample, row, comparison) ?? findIntolerableStall(baseline.variant, toleratedMs, model);
  if (harm !== undefined) return { text: harm };
  if (changesTimers(baseline.variant, variant)) {
    const laterMs = model.logged?.laterTimeoutMs;
    if (isMinor) return { text: 'It changes too little of this outage to justify other timers.' };
    if (laterMs)
      return {
        text: `A node last started with an election timeout of ${formatMilliseconds(laterMs)}, so the model does not have its current timers.`,
      };
    if (!isKnown(model, 'electionTimeoutMs'))
      return { text: 'The logs do not state the current timers.', dependsOn: 'your timers' };
  }
  const limit = findPlannerObjection(baseline.variant, variant, model);
  if (limit !== undefined) return { text: limit };
  const { holds, text } = checkBounds(variant.name, helps ? bounds : [], measure);
  const dependsOn = describeUnknowns(model);
  return holds ? undefined : { text: `Whether it clearly helps depends on ${dependsOn}. ${text}`, dependsOn };
}

function findHarm(
  { variant, trials }: Sample,
  row: WhatIfRow,
  { measure, baseline }: Comparison,
): string | undefined {
  if (measure.id === 'violations') {
    if (row.value > 0) return 'Some runs still break a rule.';
    if (variant.draft['bug'] !== undefined) return 'The bug remains, and other faults can still trigger it.';
    if (!['custom', 'more-members'].includes(variant.name))
      return 'It only changes the timing, and safety must not depend on timing.';
  }
  const [before, after] = [listReadings(baseline.trials, 'unavailable'), listReadings(trials, 'unavailable')];
  return measure.id === 'write-latency' && compareSamples(before, after, 'unavailable') === 'hurts'
    ? `It causes an outage of ${formatMilliseconds(row.unavailableMs.p50 ?? 0)}.`
    : undefined;
}
