/** Turns the trials of all settings into the answer. */
import { formatRuleNames } from '../../checks/model/rule-names.ts';
import { findIncidentEntry } from '../../scenarios/incidents/incident-entry.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import { SIMULATION_LIMITS } from '../../trace/wording/simulation-limits.ts';
import { modelErrors } from '../calibration/model-errors.ts';
import { findLimits } from '../limits/find-limits.ts';
import { readScenarioFacts } from '../limits/scenario-facts.ts';
import type { WhatIfChange, WhatIfMeasure, WhatIfResult } from '../model/what-if.ts';
import { describeModelError } from '../plan/notes.ts';
import { getRealSystem } from '../plan/timers.ts';
import { listViolatedRules } from '../trials/rule-checks.ts';
import type { TrialResult } from '../trials/trial.ts';
import type { BoundRuns } from './check-bounds.ts';
import { checkModel } from './check-model.ts';
import { compareSamples, getSignificanceLevel, SMALLEST_DIFFERENCE } from './compare-samples.ts';
import { describeBaselineLoad } from './describe-load.ts';
import { NoModelError, type IncidentModel } from './incident-model.ts';
import { judgeChange, type Judgement } from './judge-change.ts';
import type { WhatIfPlan, WhatIfRequest } from './plan-experiment.ts';
import { describeMissingRuns, listReadings, MEASURES, toRow, type Sample } from './samples.ts';
import { toPlanSystem } from './system-settings.ts';
import { writeHeadline } from './write-headline.ts';

const VERDICT_ORDER = ['helps', 'same', 'hurts', 'unsafe'];

/**
 * @param trials The trials of each grid point of the plan.
 * @param bounds The runs of the advisable changes at the bounds of the model. Without them, the answer is provisional.
 * @throws NoModelError if the incident, or every change, failed to run.
 */
export function buildResult(
  { change }: WhatIfRequest,
  plan: WhatIfPlan,
  [baselineTrials = [], ...trials]: readonly (readonly TrialResult[])[],
  bounds: readonly BoundRuns[] = [],
): WhatIfResult {
  const { model, quorumLossMs } = plan;
  const baseline = { variant: plan.baseline, trials: baselineTrials };
  const measure = change === 'fix' ? MEASURES.expectations : chooseMeasure(model, baseline);
  const baselineRow = toRow(baseline, measure);
  const missing = describeMissingRuns(baseline, baselineRow);
  if (missing?.areTooMany) throw new NoModelError(missing.text);
  const check = checkModel(model, measure, baseline, baselineRow);
  const comparison = {
    model,
    measure,
    baseline,
    baselineRow,
    modelAgrees: check.agrees,
    quorumLossMs,
    bounds,
  };

  const judgements: Judgement[] = [];
  const unjudged: WhatIfResult['skipped'][number][] = [...plan.untried];
  for (const [at, variant] of plan.changes.entries()) {
    const judged = judgeChange({ variant, trials: trials[at] ?? [] }, comparison);
    if (typeof judged === 'string')
      unjudged.push({ name: variant.name, title: variant.title, reason: judged });
    else judgements.push(judged);
  }
  const changes = judgements.map((one) => one.change);
  const skipped = [...unjudged, ...plan.skipped];
  if (changes.length === 0)
    throw new NoModelError(skipped.map(({ title, reason }) => `${title}: ${reason}`).join(' '));
  const best = check.agrees === false ? undefined : chooseBest(changes, measure);
  const rank = (one: WhatIfChange): number => (one === best ? -1 : VERDICT_ORDER.indexOf(one.verdict));
  const violated = [...new Set(baselineTrials.flatMap(listViolatedRules))];
  const { engine, points } = plan.experiment;
  const system = points[0]?.system;
  const runs = baselineTrials.length;
  const summary = [
    model.description,
    check.text,
    ...(measure.id === 'write-latency' ? describeBaselineLoad(baseline) : []),
    ...listCaveats(model, change),
    ...listLimits(plan, measure),
    measure.unit === 'ms' &&
      violated.length > 0 &&
      `Even without a change, some runs of the model violate ${formatRuleNames(violated)}.`,
    missing?.text,
    unjudged.length > 0 && `The lab could not try: ${unjudged.map(({ title }) => title).join(', ')}.`,
  ];
  return {
    incident: model.incident,
    ...(model.incidentCount !== undefined && { incidentCount: model.incidentCount }),
    famous: change === 'fix' ? model.famous : null,
    isCustom: typeof change === 'object',
    headline: writeHeadline(
      comparison,
      judgements,
      judgements.find((one) => one.change === best),
      unjudged.length === 0,
    ),
    summary: summary.filter((one): one is string => Boolean(one)),
    recommended: best?.name ?? null,
    measure,
    observed: measure.id === 'unavailable' ? model.observed : null,
    modelAgrees: check.agrees,
    baseline: baselineRow,
    changes: changes.toSorted((a, b) => rank(a) - rank(b) || a.value - b.value),
    skipped,
    engine,
    trials: runs,
    method:
      engine === 'simulation'
        ? `${runs} simulated runs each`
        : `${runs} runs each on ${system ? `${system.id} ${system.version}` : 'real processes'}`,
    assumptions: [
      ...plan.assumptions,
      describeRule(measure, runs),
      ...(engine === 'simulation' ? describeAccuracy(model) : []),
    ],
    inputs: model.logged?.inputs ?? null,
    timers: model.logged?.timers,
    settings: plan.baseline.settings,
    members: createInitialNodeIds(plan.baseline.settings.nodes).map((node) => model.names[node] ?? node),
  };
}

function listCaveats({ logged, famous }: IncidentModel, change: WhatIfRequest['change']): readonly string[] {
  const fix = change === undefined && famous !== null ? findIncidentEntry(famous)?.entry.fix : undefined;
  if (fix === undefined) return logged?.caveats ?? [];
  return [
    `This incident has a fix of its own, “${fix.title}”. That fix is judged by whether the same failure recurs, so its verdict can differ from those below.`,
  ];
}

/** Returns the limits of the simulation that come from the incident's own faults. */
function listLimits({ experiment }: WhatIfPlan, { id, unit }: WhatIfMeasure): string[] {
  const [baseline] = experiment.points;
  if (baseline === undefined || unit !== 'ms') return [];
  const point = { labels: {}, facts: readScenarioFacts(baseline.text), median: null, isOverloaded: false };
  return findLimits([point], { id: id === 'write-latency' ? 'commitLatencyP99' : id, title: '', unit })
    .filter((limit) => limit.id === 'packet-loss')
    .map((limit) => SIMULATION_LIMITS[limit.id].text);
}

function chooseMeasure(
  { violatedRules, source, isSlowdown }: IncidentModel,
  { trials }: Sample,
): WhatIfMeasure {
  const violates = source === 'scenario' && trials.some((trial) => listViolatedRules(trial).length > 0);
  if (violatedRules.length > 0 || violates) return MEASURES.violations;
  const hasWrites = listReadings(trials, 'commitLatencyP99').length > 0;
  return isSlowdown && hasWrites ? MEASURES['write-latency'] : MEASURES.unavailable;
}

/** Returns the cheapest advisable change that no other one beats. */
function chooseBest(changes: readonly WhatIfChange[], { id }: WhatIfMeasure): WhatIfChange | undefined {
  const helpful = changes.filter(({ verdict, isWithinLimits }) => verdict === 'helps' && isWithinLimits);
  const isBeaten = (one: WhatIfChange): boolean =>
    helpful.some((other) => compareSamples(one.values, other.values, id) === 'helps');
  return helpful.find((one) => !isBeaten(one)) ?? helpful[0];
}

function describeRule({ id, unit }: WhatIfMeasure, runs: number): string {
  if (id === 'expectations')
    return 'The incident and its fix each have their own expectations. The fix helps if it meets them in every run.';
  const size = unit === 'ms' ? `, and is at least 10% and ${SMALLEST_DIFFERENCE[id]} ms` : '';
  const window =
    id === 'write-latency' ? ' The latency is measured from the start of the model’s last fault.' : '';
  return `A difference counts if it is significant at the ${100 * getSignificanceLevel(runs)}% level${size}.${window}`;
}

function describeAccuracy({ system }: IncidentModel): string[] {
  const known = toPlanSystem(system);
  if (known !== undefined) return [describeModelError(known, modelErrors(getRealSystem(known))).summary];
  return system === null ? [] : ['The simulation has not been compared with this system.'];
}
