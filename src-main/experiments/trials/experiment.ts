/**
 * Loads experiment files. An experiment runs a scenario for every combination of parameter values, and
 * specifies what to measure and how many trials to run.
 */
import path from 'node:path';
import type { z } from 'zod';
import { assertPlatformSupportsScenario } from '../../scenarios/cluster-setup.ts';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';
import { getResourceFolder, listResourceNames } from '../../runtime/resources.ts';
import { findEngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { nameParameter } from '../model/grid-point-names.ts';
import { getMinSampleSize } from '../statistics/quantiles.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { GROUPS_NEED_SIMULATION } from '../../scenarios/language/groups.ts';
import { FileError, readText } from '../../scenarios/text-file.ts';
import { readYaml, readYamlFile } from '../../scenarios/yaml-file.ts';
import {
  DEFAULT_QUANTILES,
  experimentFieldsSchema,
  type ExperimentFields,
  type OverriddenFields,
} from './experiment-fields.ts';
import { buildGridPoints, type ExperimentGridPoint, type GridPointOutline } from './grid-points.ts';
import { suggestOrList, suggestName } from '../../text/nearest-name.ts';

/** The settings and grid points of an experiment. They are enough to report stored trials, but not to run one. */
export interface ExperimentOutline<Point extends GridPointOutline = GridPointOutline> extends Omit<
  ExperimentFields,
  'scenario' | 'with' | 'grid' | 'published' | 'format'
> {
  readonly points: readonly Point[];
  /** The grid points (parameter combinations) that are selected to run, as indexes into `points`. */
  readonly chosen: readonly number[];
}

export type Experiment = ExperimentOutline<ExperimentGridPoint>;

/**
 * Returns the schema that parses an experiment and expands its grid.
 *
 * @param folder The folder for resolving relative paths, or null if the file may not refer to other files.
 */
export function createExperimentSchema(
  folder: string | null,
  overridden: OverriddenFields = {},
): z.ZodType<Experiment> {
  return experimentFieldsSchema.transform((fields, context): Experiment => {
    const points = buildGridPoints(fields, folder, overridden, context);
    if (overridden.trials !== true) checkQuantiles(fields, context);
    checkNames(fields, context);
    return createExperimentFromGrid(fields, points);
  });
}

/** Builds an experiment from the fields of its file and its grid points (one per parameter combination). */
export function createExperimentFromGrid<Point extends GridPointOutline>(
  fields: ExperimentFields,
  points: readonly Point[],
): ExperimentOutline<Point> {
  const { scenario: _scenario, with: _with, grid: _grid, published: _published, format: _, ...rest } = fields;
  return chooseFor(fields.engine, { ...rest, points, chosen: [...points.keys()] });
}

/** Reads an experiment file. Throws {@link FileError} with the file, line and column. */
export function readExperiment(file: string): { experiment: Experiment; text: string } {
  const { value, text } = readYamlFile(file, createExperimentSchema(path.dirname(path.resolve(file))));
  return { experiment: value, text };
}

/**
 * Parses experiment text. Relative paths are resolved against `folder`, which defaults to the folder of
 * `file`. Throws {@link FileError}.
 */
export function parseExperiment(
  file: string,
  text: string,
  folder: string | null = path.dirname(path.resolve(file)),
  overridden?: OverriddenFields,
): Experiment {
  return readYaml(file, text, createExperimentSchema(folder, overridden)).value;
}

export function getBuiltInExperimentsFolder(): string {
  return path.join(getResourceFolder(), 'experiments');
}

/** Returns the names of the built-in experiments, sorted. */
export function listBuiltInExperiments(): string[] {
  return listResourceNames('experiments');
}

/** Returns the path of a built-in experiment. Throws {@link FileError} if the name is unknown. */
export function getBuiltInExperimentPath(name: string): string {
  const known = listBuiltInExperiments();
  if (known.includes(name)) return path.join(getBuiltInExperimentsFolder(), `${name}.yaml`);
  throw new FileError(`Unknown experiment "${name}". ${suggestOrList(name, known, 'experiments')}`);
}

/** Returns the name of the built-in experiment that has exactly this text, or null. */
export function findBuiltInExperiment(text: string): string | null {
  return listBuiltInExperiments().find((name) => readText(getBuiltInExperimentPath(name)) === text) ?? null;
}

/** Returns the number of trials that a quantile needs. A single trial reports its own value as the median. */
function countTrialsForQuantile(percent: number): number {
  return percent === 50 ? 1 : getMinSampleSize(percent / 100);
}

/** Returns the quantiles that can be estimated from this number of trials. */
export function listSupportedQuantiles(
  trials: number,
  { quantiles }: Pick<Experiment, 'quantiles'>,
): number[] {
  return quantiles.filter((percent) => countTrialsForQuantile(percent) <= trials);
}

/** Returns an error message if there are too few trials for a requested quantile, and undefined otherwise. */
export function validateTrialCount(
  trials: number,
  { quantiles }: Pick<Experiment, 'quantiles'>,
): string | undefined {
  const asked = quantiles.find((quantile) => countTrialsForQuantile(quantile) > trials);
  if (asked === undefined) return undefined;
  const needed = countTrialsForQuantile(asked);
  return `${trials === 1 ? '1 trial is' : `${trials} trials are`} too few for the quantile p${asked}, which needs at least ${needed}; run more trials or choose other quantiles`;
}

export function getMaxTrialCount({ trials }: Pick<Experiment, 'trials'>): number {
  return typeof trials === 'number' ? trials : trials.atMost;
}

/**
 * Returns the minimum number of trials to run before checking whether the results are precise enough to stop.
 * It is always enough to estimate the requested quantiles.
 */
export function getMinTrialCount({ trials, quantiles }: Pick<Experiment, 'trials' | 'quantiles'>): number {
  if (typeof trials === 'number') return trials;
  return Math.max(trials.atLeast, ...quantiles.map(countTrialsForQuantile));
}

/** True if the quantiles are the default ones. The results then leave out those that need more trials. */
export function hasDefaultQuantiles({ quantiles }: Pick<Experiment, 'quantiles'>): boolean {
  return quantiles.join() === DEFAULT_QUANTILES.join();
}

function checkNames({ names, grid = {}, measures }: ExperimentFields, context: z.RefinementCtx): void {
  const parameters = Object.keys(grid);
  const known: string[] = [...parameters, ...measures];
  for (const [id, name] of Object.entries(names)) {
    const path = ['names', id];
    if (!known.includes(id))
      context.addIssue({
        code: 'custom',
        path,
        message: `"${id}" is no parameter or measure of this file; use one of ${known.join(', ')}`,
      });
    else if (
      parameters.includes(id) &&
      parameters.some((other) => other !== id && nameParameter(other, names) === name)
    )
      context.addIssue({
        code: 'custom',
        path,
        message: `another parameter is also called "${name}"; choose different names`,
      });
  }
}

function checkQuantiles(fields: ExperimentFields, context: z.RefinementCtx): void {
  if (hasDefaultQuantiles(fields)) return;
  const message = validateTrialCount(getMaxTrialCount(fields), fields);
  if (message !== undefined) context.addIssue({ code: 'custom', path: ['trials'], message });
}

/** True if the scenario and the system of every grid point can run on this engine. */
export function supportsEngine({ points }: Experiment, engine: ScenarioEngine): boolean {
  return points.every(({ scenario, systemId }) => {
    const obstacle = findEngineObstacle(scenario, readSystem(systemId), engine);
    // A bug rules out only its own grid points, which the user may leave out.
    return obstacle === undefined || obstacle === 'bug';
  });
}

/**
 * Switches the experiment to another engine. Throws {@link FileError} if its scenario or system does not
 * support that engine.
 */
export function switchExperimentEngine(experiment: Experiment, engine: ScenarioEngine): Experiment {
  for (const { scenario, systemId } of experiment.points) {
    const system = readSystem(systemId);
    const obstacle = findEngineObstacle(scenario, system, engine);
    if (obstacle === 'system')
      throw new FileError(
        `${system.name} cannot be simulated: ${system.abilities.simulation}. Remove --engine simulation, or use --system lab.`,
      );
    if (obstacle === 'engines')
      throw new FileError(
        `"${experiment.title}" cannot run on the ${engine} engine: ${scenario.cluster.groups === undefined ? `its scenario supports only ${scenario.engines.join(' and ')}` : GROUPS_NEED_SIMULATION}.`,
      );
  }
  return chooseFor(engine, { ...experiment, engine, chosen: [...experiment.points.keys()] });
}

/**
 * Checks that the experiment's trials can run on its engine.
 *
 * @throws FileError if a selected grid point would run on real processes and needs the
 *   simulation, or would be simulated without its planted bug.
 */
export function assertEngineSupportsTrials(experiment: Experiment): void {
  const { title, engine, chosen } = experiment;
  for (const at of chosen) {
    const { scenario, systemId } = pointAt(experiment, at);
    if (engine === 'process') assertPlatformSupportsScenario({ ...scenario, title });
    else if (findEngineObstacle(scenario, readSystem(systemId), engine) === 'bug')
      throw new FileError(
        `"${title}" cannot be simulated: the bug ${scenario.bug} needs real disks. Set "engine: process".`,
      );
  }
}

function chooseFor<Point extends GridPointOutline>(
  engine: ScenarioEngine,
  experiment: ExperimentOutline<Point>,
): ExperimentOutline<Point> {
  if (engine === 'simulation') return experiment;
  const chosen = experiment.chosen.filter((at) => !isOnlySimulated(experiment, pointAt(experiment, at)));
  return { ...experiment, chosen };
}

/** True if the file leaves this grid point out on real processes. */
export function isOnlySimulated(
  { onlySimulated }: Pick<ExperimentOutline, 'onlySimulated'>,
  { labels }: Pick<GridPointOutline, 'labels'>,
): boolean {
  return Object.entries(onlySimulated).some(([name, values]) =>
    values.some((value) => value === labels[name]),
  );
}

function pointAt<Point extends GridPointOutline>({ points }: ExperimentOutline<Point>, at: number): Point {
  const point = points[at];
  if (point === undefined) throw new RangeError(`there is no point ${at}`);
  return point;
}

/**
 * Keeps only the grid points (parameter combinations) in which the named parameter has one of the given
 * values. Throws {@link FileError} if there are none.
 */
export function filterGridPoints<Point extends GridPointOutline>(
  experiment: ExperimentOutline<Point>,
  name: string,
  values: readonly string[],
): ExperimentOutline<Point> {
  const known = [...new Set(experiment.points.map(({ labels }) => String(labels[name] ?? '')))];
  const unknown = values.find((value) => !known.includes(value));
  if (unknown !== undefined)
    throw new FileError(
      known.every((value) => value === '')
        ? `"${experiment.title}" has no parameter "${name}".${suggestName(name, Object.keys(experiment.points[0]?.labels ?? {}))}`
        : `The parameter ${name} has no value ${unknown}. Available values: ${known.join(', ')}.`,
    );
  const chosen = experiment.chosen.filter((at) =>
    values.includes(String(pointAt(experiment, at).labels[name])),
  );
  if (chosen.length === 0)
    throw new FileError(
      `"${experiment.title}" has no matching configuration for the ${experiment.engine} engine.`,
    );
  return { ...experiment, chosen };
}
