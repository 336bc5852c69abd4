/**
 * Computes whether a claim (a testable statement about Raft or Paxos) holds, from the results of its
 * experiments.
 */
import { appendUnit } from '../../text/amounts.ts';
import type { ClaimMetric, ClaimReport, ClaimVerdict } from '../model/claim.ts';
import { describeUnmet } from '../trials/rule-checks.ts';
import type { TrialResult } from '../trials/trial.ts';
import { findExperimentForMetric, type ClaimFile, type MetricDefinition } from './claim-file.ts';
import { computeClaimMetrics, type ExperimentTrialResults } from './claim-metrics.ts';

interface MetricResults {
  readonly form: MetricDefinition;
  readonly figures: readonly ClaimMetric[];
}

/**
 * Returns a claim's verdict and measured values.
 *
 * @param trialsOf The trials of each of the claim's experiments, keyed by name.
 */
export function evaluateClaim(
  claimed: ClaimFile,
  trialsOf: ReadonlyMap<string, ExperimentTrialResults>,
): Pick<ClaimReport, 'verdict' | 'when' | 'measured'> {
  const judged = claimed.figures.map((form): MetricResults => {
    const { name, experiment } = findExperimentForMetric(claimed, form);
    const part = trialsOf.get(name);
    return { form, figures: part === undefined ? [] : computeClaimMetrics(form, experiment.points, part) };
  });
  const [failure] = [...trialsOf.values()].flatMap(({ trials }) => trials.flat()).flatMap(failuresOf);
  return { ...verdictOf(judged, failure, claimed), measured: judged.flatMap(({ figures }) => figures) };
}

/**
 * Returns a trial's failures, including unmet scenario expectations. A timeout is not a failure: it gives a
 * lower bound for the measured value.
 */
function failuresOf({ failure, unmet, readings }: TrialResult): readonly string[] {
  const isOpen = Object.values(readings).some((reading) => typeof reading === 'object' && reading !== null);
  return failure === null || isOpen ? unmet.map(describeUnmet) : [failure];
}

function verdictOf(
  judged: readonly MetricResults[],
  failure: string | undefined,
  { claim: { waitsFor }, onlyWhen }: Pick<ClaimFile, 'claim' | 'onlyWhen'>,
): { verdict: ClaimVerdict; when: string | null } {
  const result = (verdict: ClaimVerdict, when: string | null = null) => ({ verdict, when });
  const unmeasured = judged.find(
    ({ form, figures }) =>
      form.is !== undefined && (figures.length === 0 || figures.some(({ met }) => met === null)),
  );
  if (unmeasured !== undefined)
    return result('unknown', failure ?? `no trial produced a value for "${unmeasured.form.text}"`);
  const missed = judged.filter(({ figures }) => figures.some(({ met }) => met === false));
  const broken = missed.find(({ form }) => form.elseOnlyWhen === undefined);
  const wrong = broken?.figures.find(({ met }) => met === false);
  if (wrong !== undefined) return result('does not hold', describeMiss(wrong));
  if (failure !== undefined) return result('does not hold', failure);
  if (waitsFor !== null) return result('waits');
  const conditions = missed.flatMap(({ form }) => form.elseOnlyWhen ?? []).concat(onlyWhen ?? []);
  return conditions.length === 0 ? result('holds') : result('holds only when', conditions.join(', and '));
}

function describeMiss({ text, at, value, unit, wanted }: ClaimMetric): string {
  const measured = value === null ? 'the trials timed out' : appendUnit(shortened(value), unit);
  return `${text}${at === '' ? '' : ` (${at})`}: ${measured}, expected ${wanted ?? ''}`;
}

/** Rounds to three significant digits, but keeps all digits before the decimal point. */
function shortened(value: number): number {
  return Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}
