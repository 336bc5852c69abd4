/**
 * The claim file format: a common statement about Paxos and Raft, the experiments that
 * test it, and the results required for it to hold.
 */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { stringify } from 'yaml';
import { z } from 'zod';
import { canSimulate } from '../../scenarios/planning/engine-obstacle.ts';
import { MEASURES_BY_ID } from '../measures/measures.ts';
import type { Claim, RealSystemReport } from '../model/claim.ts';
import {
  getBuiltInExperimentsFolder,
  createExperimentSchema,
  type Experiment,
} from '../trials/experiment.ts';
import { experimentFieldsSchema, measureNameSchema } from '../trials/experiment-fields.ts';
import {
  PlaceholderResolver,
  SINGLE_PLACEHOLDER_PATTERN,
  type ParameterLabel,
} from '../trials/parameters.ts';
import { SYSTEMS } from '../../systems/systems.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { readYamlFile } from '../../scenarios/yaml-file.ts';

const amount = z.union([z.number(), z.string().regex(SINGLE_PLACEHOLDER_PATTERN)], {
  error: 'expected a number, or an experiment parameter such as <tolerated>',
});
const bounds = z
  .strictObject({ atLeast: amount.optional(), atMost: amount.optional() })
  .refine(({ atLeast, atMost }) => atLeast !== undefined || atMost !== undefined, {
    error: 'specify atLeast, atMost or both',
  });
const points = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]));

const claimMetricSchema = z
  .strictObject({
    text: z.string().trim().min(1).max(120),
    /** The name of the experiment to use. Defaults to the claim's first experiment. */
    of: z.string().optional(),
    measure: measureNameSchema,
    /** The statistic to compute over the trials of each grid point (parameter combination). */
    take: z.enum(['median', 'p10', 'p90', 'max', 'min', 'mean']).default('median'),
    /**
     * Reports the percentage of trials whose value is within these bounds, instead of the statistic chosen by
     * the `take` field.
     */
    shareWithin: bounds.optional(),
    /** Defaults to the measure's unit. */
    unit: z.string().max(30).optional(),
    /** Restricts the metric to the grid points (parameter combinations) that have these parameter values. */
    at: points.optional(),
    /**
     * Reports the metric as a ratio to a baseline. The baseline is the grid point (parameter combination)
     * that has these parameter values.
     */
    timesThat: points.optional(),
    /**
     * Reports how the metric scales with a parameter, as the exponent k for which the metric grows like
     * (`parameter` - `less`)^k.
     */
    exponentOver: z.strictObject({ parameter: z.string(), less: z.number().default(0) }).optional(),
    /**
     * The value or range that the metric must have for the claim to hold. If absent, the metric is reported
     * but not checked.
     */
    is: z.union([amount, bounds]).optional(),
    /**
     * If the metric is outside its required range, the claim gets the verdict "holds only when", followed by
     * this text, instead of failing.
     */
    elseOnlyWhen: z.string().max(300).optional(),
  })
  .refine(({ is, elseOnlyWhen }) => elseOnlyWhen === undefined || is !== undefined, {
    path: ['elseOnlyWhen'],
    error: '"elseOnlyWhen" requires "is"',
  });
export type MetricDefinition = z.infer<typeof claimMetricSchema>;

const partFields = experimentFieldsSchema
  .omit({ format: true, version: true, title: true, published: true, closedForm: true })
  .extend({ quantiles: experimentFieldsSchema.shape.quantiles.unwrap().default([50]) });

const text = z.string().trim().min(1).max(2_000);
export const claimFileSchema = z.strictObject({
  format: z.literal('quorum-lab/claim', 'a claim must start with "format: quorum-lab/claim"'),
  version: z.literal(1, 'this version of Quorum Lab supports only version 1 claims'),
  title: z.string().trim().min(1).max(80),
  says: text,
  where: text,
  how: text,
  waitsFor: text.optional(),
  /** A condition that the experiments do not test, but that the claim depends on. */
  onlyWhen: text.optional(),
  comment: text.optional(),
  /** The system that the claim is about, and the largest number of trials per grid point on its real program. */
  system: z
    .strictObject({
      id: z.string(),
      trials: z.int().min(1).max(1_000),
      /** Top-level scenario fields that are overridden on the real program only. */
      with: experimentFieldsSchema.shape.with,
      /** A note that is shown with the results of the real program. */
      comment: text.optional(),
    })
    .optional(),
  /** The experiments by name, in the format of experiment files. */
  experiments: z
    .record(z.string().regex(/^[a-z][a-z0-9-]*$/, 'expected a name such as "slow-follower"'), partFields)
    .refine((parts) => Object.keys(parts).length > 0, 'at least one experiment is required'),
  figures: z.array(claimMetricSchema).min(1, 'at least one figure is required'),
});

export interface NamedClaimExperiment {
  readonly name: string;
  readonly experiment: Experiment;
  /** The experiment as the text of a standalone experiment file. */
  readonly text: string;
}

/** The experiments of a claim that will run on a real system. */
export interface RealSystemPlan extends Omit<RealSystemReport, 'measured'> {
  readonly parts: readonly NamedClaimExperiment[];
}

export interface ClaimFile {
  readonly system?: z.infer<typeof claimFileSchema>['system'];
  /** Set by `planRealSystems`. */
  readonly real?: RealSystemPlan;
  readonly claim: Claim;
  readonly comment: string | null;
  readonly onlyWhen: string | null;
  readonly parts: readonly NamedClaimExperiment[];
  readonly figures: readonly MetricDefinition[];
}

/** Reads a claim file. Throws {@link FileError} with the file, line and column. */
export function readClaimFile(file: string): ClaimFile {
  const id = path.basename(file, '.yaml');
  const schema = claimFileSchema.transform((fields, context): ClaimFile => {
    const { title, says, where, how, waitsFor = null, onlyWhen = null, comment = null, figures } = fields;
    const parts = Object.entries(fields.experiments).flatMap(([name, part]) => {
      const head = { format: 'quorum-lab/experiment', version: 1, title: `${title}: ${name}` };
      // A claim is judged only by what it requires, and states safety in its scenario's expectations.
      const document = { ...head, checkRules: false, ...part };
      const read = createExperimentSchema(path.dirname(file)).safeParse(document);
      if (read.success) return [{ name, experiment: read.data, text: stringify(document) }];
      for (const { path: at, message } of read.error.issues)
        context.addIssue({ code: 'custom', path: ['experiments', name, ...at], message });
      return [];
    });
    const claimed = { claim: { id, title, says, where, how, waitsFor }, comment, onlyWhen, parts, figures };
    if (parts.length === Object.keys(fields.experiments).length) checkFigures(claimed, context);
    const { system } = fields;
    if (system !== undefined && !SYSTEMS.some((one) => one.id === system.id && one.find !== undefined))
      context.addIssue({ code: 'custom', path: ['system', 'id'], message: `unknown system "${system.id}"` });
    return { ...claimed, system };
  });
  return readYamlFile(file, schema).value;
}

export function getBuiltInClaimsFolder(): string {
  return path.join(getBuiltInExperimentsFolder(), 'claims');
}

/** Returns all built-in claims, sorted by name. */
export function readBuiltInClaims(): ClaimFile[] {
  return readdirSync(getBuiltInClaimsFolder())
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => path.basename(file, '.yaml'))
    .sort()
    .map((name) => readClaimFile(path.join(getBuiltInClaimsFolder(), `${name}.yaml`)));
}

/** True if any of the claim's experiments cannot be simulated. */
export function requiresRealProcesses({ parts }: Pick<ClaimFile, 'parts'>): boolean {
  return parts.some(({ experiment }) => experiment.points.some(({ scenario }) => !canSimulate(scenario)));
}

export function findExperimentForMetric(
  { parts, claim }: ClaimFile,
  { of }: Pick<MetricDefinition, 'of'>,
): NamedClaimExperiment {
  const part = of === undefined ? parts[0] : parts.find(({ name }) => name === of);
  if (part !== undefined) return part;
  throw new FileError(`The claim ${claim.id} has no experiment "${of ?? ''}".`);
}

/** Validates that each metric refers to an existing experiment, measure and grid point. */
function checkFigures(claimed: ClaimFile, context: z.RefinementCtx): void {
  for (const [at, figure] of claimed.figures.entries()) {
    const report = (field: string, message: string): void =>
      context.addIssue({ code: 'custom', path: ['figures', at, field], message });
    const part = claimed.parts.find(({ name }) => name === (figure.of ?? name));
    if (part === undefined) {
      report('of', `there is no experiment "${figure.of ?? ''}"`);
      continue;
    }
    const { measures, points: all } = part.experiment;
    if (!measures.includes(figure.measure))
      report('measure', `the experiment ${part.name} does not measure ${figure.measure}`);
    for (const field of ['at', 'timesThat'] as const) {
      const wanted = figure[field];
      if (wanted !== undefined && !all.some(({ labels }) => matchesParameterLabels(labels, wanted)))
        report(field, `the experiment ${part.name} has no configuration with these values`);
    }
    const { exponentOver } = figure;
    if (
      exponentOver !== undefined &&
      !all.some(({ labels }) => Object.hasOwn(labels, exponentOver.parameter))
    )
      report('exponentOver', `the experiment ${part.name} has no parameter "${exponentOver.parameter}"`);
    for (const field of ['is', 'shareWithin'] as const) {
      const bounds = all.map(({ values }) => getRequiredMetricRange({ is: figure[field] }, values));
      const wrong = bounds.find((one) => typeof one === 'string');
      if (wrong !== undefined) report(field, wrong);
    }
  }
}

export function matchesParameterLabels(
  labels: Readonly<Record<string, ParameterLabel>>,
  wanted: Readonly<Record<string, ParameterLabel>>,
): boolean {
  return Object.entries(wanted).every(([name, value]) => String(labels[name]) === String(value));
}

export interface RequiredMetricRange {
  readonly atLeast: number;
  readonly atMost: number;
}

/**
 * Returns the range that a claim requires of a metric, after substituting the given parameter values into its
 * bounds. Returns null if the claim requires no range, or an error message if a parameter is invalid.
 */
export function getRequiredMetricRange(
  { is }: Pick<MetricDefinition, 'is'>,
  values: Readonly<Record<string, unknown>>,
): RequiredMetricRange | null | string {
  if (is === undefined) return null;
  const filling = new PlaceholderResolver(values);
  const { atLeast = -Infinity, atMost = Infinity } =
    typeof is === 'object' ? is : { atLeast: is, atMost: is };
  const [low, high] = [filling.fill(atLeast), filling.fill(atMost)];
  if (filling.unknown[0] !== undefined) return filling.unknown[0].message;
  if (typeof low === 'number' && typeof high === 'number') return { atLeast: low, atMost: high };
  return 'this parameter is not a number';
}

/** Returns the unit to display for a claim's metric. */
export function getMetricUnit({
  unit,
  measure,
  shareWithin,
  timesThat,
  exponentOver,
}: MetricDefinition): string {
  if (shareWithin !== undefined) return '%';
  if (timesThat !== undefined) return 'times';
  if (exponentOver !== undefined) return '';
  const own = MEASURES_BY_ID.get(measure)?.unit ?? '';
  return unit ?? (own === 'count' ? '' : own);
}
