/** Compares the model of an incident with what the input shows. */
import { median } from '../../runtime/quantile.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { WhatIfMeasure, WhatIfRow } from '../model/what-if.ts';
import { SMALLEST_DIFFERENCE } from './compare-samples.ts';
import type { IncidentModel } from './incident-model.ts';
import { listReadings, type Sample } from './samples.ts';

interface ModelCheck {
  /** Null if the input has nothing to compare the model with. */
  readonly agrees: boolean | null;
  readonly text: string;
}

const FACTOR_MAX = 2;

export function checkModel(
  model: IncidentModel,
  measure: WhatIfMeasure,
  { trials }: Sample,
  row: WhatIfRow,
): ModelCheck {
  const { value, valueText } = row;
  switch (measure.id) {
    case 'expectations':
      return {
        agrees: value > 0 ? null : false,
        text: `The incident occurs in ${valueText} runs of a model, which adds assumptions to the published accounts.`,
      };
    case 'violations':
      return {
        agrees: model.source === 'scenario' || model.violatedRules.length === 0 ? null : value > 0,
        text: `The model breaks a rule in ${valueText} runs.`,
      };
    case 'write-latency': {
      const latency = `In the model, the slowest 1% of the writes take ${formatMilliseconds(value)} or more.`;
      // On real servers, the transfer to the first leader counts as an election.
      const elections = median(listReadings(trials, 'leaderChanges')) ?? 0;
      const losesLeader = elections > 0 && (row.unavailableMs.p50 ?? 0) >= SMALLEST_DIFFERENCE.unavailable;
      if (model.source === 'scenario') return { agrees: null, text: latency };
      return losesLeader && trials[0]?.noise === null
        ? { agrees: false, text: `The model loses its leader, but ${describeSource(model)} no election.` }
        : { agrees: null, text: `${latency} That was not compared with the real writes.` };
    }
    case 'unavailable':
      return checkOutage(model, row);
  }
}

function checkOutage(model: IncidentModel, { value, valueText }: WhatIfRow): ModelCheck {
  const { observed, skippedMs, source, isEndless } = model;
  const subject =
    source === 'scenario' ? 'The scenario' : `The model of this ${model.incident ? 'incident' : 'run'}`;
  const gives = `${subject} gives ${valueText} of outage${isEndless ? ' before it stops' : ''}`;
  if (source === 'scenario')
    return { agrees: null, text: `${gives}. There is no real incident to compare that with.` };
  if (observed === null)
    return {
      agrees: null,
      text: `${gives}. That is unconfirmed, because ${describeSource(model)} no duration.`,
    };
  const { ms, isLowerBound } = observed;
  const exceeds = (a: number, b: number): boolean =>
    a > FACTOR_MAX * b && a - b > SMALLEST_DIFFERENCE.unavailable;
  const isLonger = exceeds(value, ms - skippedMs);
  const agrees = !exceeds(ms - skippedMs, value) && (isLowerBound || !isLonger);
  const shown = isLowerBound ? `at least ${formatMilliseconds(ms, 'down')}` : formatMilliseconds(ms);
  const isFitted = agrees && model.logged?.isFitted === true;
  const sentences = [
    `${gives}, ${agrees ? 'and' : 'but'} ${describeSource(model)} ${shown}.`,
    skippedMs > 0 &&
      `The model skips ${formatMilliseconds(skippedMs)} of that, in which no fault began or ended.`,
    !agrees && 'They differ by more than a factor of two, so the verdicts may not apply.',
    isFitted
      ? 'That does not confirm the model, because the outage was used to time its faults.'
      : agrees && isLonger && 'That bound is too low to confirm the model.',
  ];
  return { agrees: isFitted ? null : agrees, text: sentences.filter(Boolean).join(' ') };
}

function describeSource({ source }: IncidentModel): string {
  return source === 'logs' ? 'the logs show' : 'the trace shows';
}
