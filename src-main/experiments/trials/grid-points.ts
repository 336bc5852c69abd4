/**
 * Expands an experiment's parameter grid into grid points, one per combination of values, each with its own
 * scenario.
 */
import path from 'node:path';
import { parse, stringify } from 'yaml';
import type { z } from 'zod';
import type { ProtocolId, ProtocolOptions } from '../../consensus/protocols.ts';
import { isLeaderlessProtocol, getProtocolName } from '../../trace/model/protocols/protocols.ts';
import { explainMissingMeasure, MEASURES_BY_ID } from '../measures/measures.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { GROUPS_NEED_SIMULATION } from '../../scenarios/language/groups.ts';
import { deepMerge } from '../../scenarios/deep-merge.ts';
import {
  isBuiltInScenarioName,
  readScenario,
  scenarioSchema,
  loadBuiltInScenario,
  type Scenario,
} from '../../scenarios/scenario.ts';
import { readMeasurableSystem, readSystem } from '../../scenarios/system-setup.ts';
import type { RunSystem } from '../../trace/model/coverage/run-system.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { predictSplitVoteRate } from './expected-splits.ts';
import type { ExperimentFields } from './experiment-fields.ts';
import {
  expandGrid,
  countCombinations,
  PlaceholderResolver,
  SINGLE_PLACEHOLDER_PATTERN,
  type ParameterCombination,
  type ParameterGrid,
  type ParameterLabel,
} from './parameters.ts';
import { readPublishedCurves, type PublishedCurve } from './published.ts';
import { findUserDocument } from '../../runtime/user-documents.ts';

const POINTS_MAX = 1_000;

export interface ExperimentGridPoint {
  readonly labels: Readonly<Record<string, ParameterLabel>>;
  /** The value of each parameter. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly scenario: Scenario;
  /** The scenario as a standalone file that `quorum-lab run` accepts. */
  readonly text: string;
  /** The id of the system that runs the trials, such as `lab` or `etcd`. */
  readonly systemId: string;
  /** The installed version of that system, set by `prepareExperiment`. Absent for the lab's own nodes. */
  readonly system?: RunSystem;
  readonly protocol: ProtocolId;
  readonly profile: string;
  /** The options that the nodes start with. */
  readonly options: ProtocolOptions;
  readonly published: PublishedCurve | undefined;
}

/**
 * Builds the grid points and reports errors to `context`.
 *
 * @param folder The folder for resolving relative paths, or null if the file may not refer to other files.
 */
export function buildGridPoints(
  fields: ExperimentFields,
  folder: string | null,
  context: z.RefinementCtx,
): ExperimentGridPoint[] {
  const grid: ParameterGrid = fields.grid ?? {};
  const count = countCombinations(grid);
  if (count > POINTS_MAX) {
    const message = `the grid has ${count} configurations, but the limit is ${POINTS_MAX}`;
    context.addIssue({ code: 'custom', path: ['grid'], message });
    return [];
  }
  const base = baseOf(fields, folder, context);
  const curves = curvesOf(fields, context);
  if (base === undefined) return [];
  const used = new Set<string>();
  const points: ExperimentGridPoint[] = [];
  for (const combination of expandGrid(grid)) {
    const staged = scenarioAt(base, combination, fields, used, context);
    if (staged === undefined) return points;
    const splits = fields.closedForm && predictSplitVoteRate(fields.closedForm, combination.values);
    if (typeof splits === 'string') {
      context.addIssue({ code: 'custom', path: ['closedForm'], message: splits });
      return points;
    }
    const { scenario, text } = staged;
    const { labels, values } = combination;
    points.push({
      labels,
      values,
      scenario,
      text,
      ...getGridPointSetup(scenario),
      published: curves?.get(String(labels[fields.published?.by ?? ''])),
    });
  }
  const idle = Object.keys(grid).find((name) => !used.has(name));
  if (idle !== undefined) {
    const message = `the scenario never uses <${idle}>, so this parameter has no effect`;
    context.addIssue({ code: 'custom', path: ['grid', idle], message });
  }
  checkLeader(fields, points, context);
  return points;
}

/**
 * Reports an error if the primary measure needs a leader but every parameter combination uses a leaderless
 * protocol. If only some combinations are leaderless, their results are left empty, so that protocols can
 * still be compared.
 */
function checkLeader(
  { measures: [first = ''] }: ExperimentFields,
  points: readonly ExperimentGridPoint[],
  context: z.RefinementCtx,
): void {
  const [point] = points;
  if (point === undefined || MEASURES_BY_ID.get(first)?.needsLeader !== true) return;
  if (!points.every(({ protocol }) => isLeaderlessProtocol(protocol))) return;
  const message = `the scenario cannot produce the measure ${first}: ${getProtocolName(point.protocol)} has no leader; use another measure, such as outage`;
  context.addIssue({ code: 'custom', path: ['measures', 0], message });
}

/** Returns a scenario's system, and its profile, protocol and options before they are adapted to that system. */
export function getGridPointSetup(
  scenario: Scenario,
): Pick<ExperimentGridPoint, 'systemId' | 'protocol' | 'profile' | 'options'> {
  const { protocol, profile, options } = resolveClusterSetup(scenario, { system: readSystem(undefined).id });
  return {
    systemId: readMeasurableSystem(scenario.cluster.system).id,
    protocol,
    profile,
    options,
  };
}

interface Base {
  readonly value: unknown;
  /** The path in the experiment file at which to report errors. */
  readonly path: readonly string[];
}

function baseOf(fields: ExperimentFields, folder: string | null, context: z.RefinementCtx): Base | undefined {
  const { scenario, title } = fields;
  const over = (value: unknown): unknown =>
    fields.with === undefined ? value : deepMerge(value, fields.with);
  if (typeof scenario !== 'string') {
    const head = { format: 'quorum-lab/scenario', version: 1, title };
    return { value: over({ ...head, ...scenario }), path: ['scenario'] };
  }
  if (SINGLE_PLACEHOLDER_PATTERN.test(scenario) && fields.with === undefined)
    return { value: scenario, path: ['scenario'] };
  const isName = isBuiltInScenarioName(scenario);
  // The user's scenario can change or be missing when a trial is replayed.
  if (isName ? findUserDocument('scenario', scenario) !== undefined : folder === null) {
    const message = `cannot load the scenario file "${scenario}"; include the scenario inline instead`;
    context.addIssue({ code: 'custom', path: ['scenario'], message });
    return undefined;
  }
  try {
    const { text } = isName
      ? loadBuiltInScenario(scenario)
      : readScenario(path.resolve(folder ?? '', scenario));
    return { value: over(parse(text)), path: fields.with === undefined ? ['scenario'] : ['with'] };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    context.addIssue({ code: 'custom', path: ['scenario'], message: error.message.replace(/\.$/, '') });
    return undefined;
  }
}

/**
 * Builds the scenario for one combination of parameter values. If that fails, reports an error and returns
 * undefined.
 */
function scenarioAt(
  base: Base,
  { labels, typed }: ParameterCombination,
  fields: ExperimentFields,
  used: Set<string>,
  context: z.RefinementCtx,
): { scenario: Scenario; text: string } | undefined {
  const filling = new PlaceholderResolver(typed);
  const filled = filling.fill(base.value);
  for (const name of filling.used) used.add(name);
  const [unknown] = filling.unknown;
  const report = (at: readonly PropertyKey[], message: string): undefined => {
    const path = at.filter((part) => typeof part !== 'symbol');
    context.addIssue({ code: 'custom', path: [...base.path, ...path], message });
  };
  if (unknown !== undefined) return report(unknown.path, unknown.message);
  const where = Object.entries(labels).map(([name, value]) => `${name} ${value}`);
  const there = where.length === 0 ? '' : ` (at ${where.join(', ')})`;
  const read = scenarioSchema.safeParse(filled);
  if (!read.success) {
    const [issue] = read.error.issues;
    const [field] = issue?.code === 'unrecognized_keys' ? issue.keys : [];
    if (field !== undefined)
      return report([...(issue?.path ?? []), field], `unknown field "${field}"${there}`);
    return report(issue?.path ?? [], `${issue?.message ?? 'invalid format'}${there}`);
  }
  const scenario = read.data;
  for (const [at, id] of fields.measures.entries()) {
    const missing = explainMissingMeasure(id, scenario);
    if (missing === undefined) continue;
    const message = `the scenario cannot produce the measure ${id}: ${missing}${there}`;
    context.addIssue({ code: 'custom', path: ['measures', at], message });
    return undefined;
  }
  const { name, abilities } = readMeasurableSystem(scenario.cluster.system);
  if (fields.engine === 'simulation' && abilities.simulation !== undefined) {
    const message = `${name} cannot be simulated; set "engine: process"`;
    context.addIssue({ code: 'custom', path: ['engine'], message });
    return undefined;
  }
  if (!scenario.engines.includes(fields.engine)) {
    const message =
      scenario.cluster.groups === undefined
        ? `the scenario supports only the ${scenario.engines.join(' and ')} engine`
        : GROUPS_NEED_SIMULATION;
    context.addIssue({ code: 'custom', path: ['engine'], message });
  }
  return { scenario, text: stringify(filled) };
}

function curvesOf(
  { published, grid }: ExperimentFields,
  context: z.RefinementCtx,
): ReadonlyMap<string, PublishedCurve> | undefined {
  if (published === undefined) return undefined;
  const report = (field: string, message: string): undefined => {
    context.addIssue({ code: 'custom', path: ['published', field], message });
  };
  if (grid === undefined || !Object.hasOwn(grid, published.by))
    return report('by', `the grid has no parameter "${published.by}"`);
  try {
    return readPublishedCurves(published.curves);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return report('curves', error.message.replace(/\.$/, ''));
  }
}
