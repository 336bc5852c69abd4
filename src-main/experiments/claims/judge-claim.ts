/** Computes a claim's verdict from the results of its experiments. */
import type { ClaimFigure, ClaimReport, ClaimVerdict } from '../model/claim.ts';
import type { TrialResult } from '../trials/trial.ts';
import { partOf, type ClaimFile, type FigureForm } from './claim-file.ts';
import { takeFigures, type PartTrials } from './take-figures.ts';

interface Judged {
  readonly form: FigureForm;
  readonly figures: readonly ClaimFigure[];
}

/**
 * Returns a claim's verdict and measured values.
 *
 * @param trialsOf The trials of each of the claim's experiments, keyed by name.
 */
export function judgeClaim(
  claimed: ClaimFile,
  trialsOf: ReadonlyMap<string, PartTrials>,
): Pick<ClaimReport, 'verdict' | 'when' | 'measured'> {
  const judged = claimed.figures.map((form): Judged => {
    const { name, experiment } = partOf(claimed, form);
    const part = trialsOf.get(name);
    return { form, figures: part === undefined ? [] : takeFigures(form, experiment.points, part) };
  });
  const [failure] = [...trialsOf.values()].flatMap(({ trials }) => trials.flat()).flatMap(failuresOf);
  return { ...verdictOf(judged, failure, claimed), measured: judged.flatMap(({ figures }) => figures) };
}

/**
 * Returns a trial's failures, including unmet scenario expectations. A trial that timed out is a censored
 * value, not a failure.
 */
function failuresOf({ failure, unmet, readings }: TrialResult): readonly string[] {
  const isOpen = Object.values(readings).some((reading) => typeof reading === 'object' && reading !== null);
  return failure === null || isOpen ? unmet : [failure];
}

function verdictOf(
  judged: readonly Judged[],
  failure: string | undefined,
  { claim: { waitsFor }, onlyWhen }: Pick<ClaimFile, 'claim' | 'onlyWhen'>,
): { verdict: ClaimVerdict; when: string | null } {
  const said = (verdict: ClaimVerdict, when: string | null = null) => ({ verdict, when });
  const untold = judged.find(
    ({ form, figures }) =>
      form.is !== undefined && (figures.length === 0 || figures.some(({ met }) => met === null)),
  );
  if (untold !== undefined)
    return said('unknown', failure ?? `no trial produced a value for "${untold.form.text}"`);
  const missed = judged.filter(({ figures }) => figures.some(({ met }) => met === false));
  const broken = missed.find(({ form }) => form.elseOnlyWhen === undefined);
  const wrong = broken?.figures.find(({ met }) => met === false);
  if (wrong !== undefined) return said('does not hold', whatIsWrong(wrong));
  if (failure !== undefined) return said('does not hold', failure);
  if (waitsFor !== null) return said('waits');
  const conditions = missed.flatMap(({ form }) => form.elseOnlyWhen ?? []).concat(onlyWhen ?? []);
  return conditions.length === 0 ? said('holds') : said('holds only when', conditions.join(', and '));
}

function whatIsWrong({ text, at, value, unit, wanted }: ClaimFigure): string {
  const measured = value === null ? 'the trials timed out' : `${shortened(value)} ${unit}`.trim();
  return `${text}${at === '' ? '' : ` (${at})`}: ${measured}, expected ${wanted ?? ''}`;
}

/** Rounds to three significant digits, but keeps all digits before the decimal point. */
function shortened(value: number): number {
  return Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}
