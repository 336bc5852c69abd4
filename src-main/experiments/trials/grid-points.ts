/**
 * Expands an experiment's parameter grid into grid points, one per combination of values, each with its own
 * scenario.
 */
import path from 'node:path';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { isStandardExpression } from '../../consensus/changed-rules/catalog.ts';
import { validateRules } from '../../consensus/changed-rules/changed-rules.ts';
import type { ProtocolId, ProtocolOptions } from '../../consensus/protocols.ts';
import { findEngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { isLeaderlessProtocol, getProtocolName } from '../../trace/model/protocols/protocols.ts';
import { explainMissingMeasure, MEASURES_BY_ID } from '../measures/measures.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { GROUPS_NEED_SIMULATION } from '../../scenarios/language/groups.ts';
import { deepMerge } from '../../scenarios/deep-merge.ts';
import {
  isBuiltInScenarioName,
  listScenarioNames,
  readScenario,
  scenarioSchema,
  loadBuiltInScenario,
  type Scenario,
} from '../../scenarios/scenario.ts';
import { readMeasurableSystem, readSystem } from '../../scenarios/system-setup.ts';
import type { RunSystem } from '../../trace/model/coverage/run-system.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { readYamlFile } from '../../scenarios/yaml-file.ts';
import { predictSplitVoteRate } from './expected-splits.ts';
import type { ExperimentFields, OverriddenFields } from './experiment-fields.ts';
import {
  expandGrid,
  countCombinations,
  PlaceholderResolver,
  SINGLE_PLACEHOLDER_PATTERN,
  type ParameterCombination,
  type ParameterGrid,
  type ParameterLabel,
} from './parameters.ts';
import { findUserDocument } from '../../runtime/user-documents.ts';
import { listPublishedCurveSets, readPublishedCurves, type PublishedCurve } from './published.ts';
import { listRuleFields } from './scenario-texts.ts';
import { describeUnknownWord, reportFlaw, type FieldFlaw, type Flaw } from '../../scenarios/problems/flaw.ts';
import { parseOrFindFlaw, readPath } from '../../scenarios/problems/schema-flaw.ts';

const POINTS_MAX = 1_000;
/** A longer expression does not fit into a sentence, a table or a legend. */
const RULE_LABEL_CHARS_MAX = 24;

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

/** The part of a grid point that does not depend on today's profiles. */
export type GridPointOutline = Pick<
  ExperimentGridPoint,
  'labels' | 'values' | 'text' | 'system' | 'published'
>;

/**
 * Builds the grid points and reports errors to `context`.
 *
 * @param folder The folder for resolving relative paths, or null if the file may not refer to other files.
 */
export function buildGridPoints(
  fields: ExperimentFields,
  folder: string | null,
  overridden: OverriddenFields,
  context: z.RefinementCtx,
): ExperimentGridPoint[] {
  const grid: ParameterGrid = fields.grid ?? {};
  const count = countCombinations(grid);
  if (count > POINTS_MAX) {
    const message = `the grid has ${count} configurations, but the limit is ${POINTS_MAX}`;
    context.addIssue({ code: 'custom', path: ['grid'], message });
    return [];
  }
  const base = baseOf(fields, (scenario) => loadScenarioText(scenario, folder, context));
  const curves = curvesOf(fields, context);
  if (base === undefined) return [];
  const used = new Set<string>();
  const points: ExperimentGridPoint[] = [];
  for (const combination of expandGrid(grid)) {
    const staged = scenarioAt(base, combination, fields, used, context);
    if (staged === undefined) return points;
    const splits = fields.closedForm && predictSplitVoteRate(fields.closedForm, combination.values);
    if (typeof splits === 'object') {
      reportFlaw(context, { ...splits, path: ['closedForm', ...splits.path] });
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
  checkMeasures(fields, points, overridden.omittedMeasures ?? [], context);
  checkLeader(fields, points, context);
  if (overridden.engine !== true) checkEngine(fields, points, context);
  return Object.keys(grid)
    .filter((name) => Array.isArray(grid[name]) && !Object.hasOwn(fields.onlySimulated, name))
    .reduce(numberLongRules, points);
}

/**
 * If a listed parameter has a long rule among its values, labels them `standard`, `#2` and so on, by their position in
 * the list. The results quote each changed rule beside its label.
 */
function numberLongRules(points: ExperimentGridPoint[], parameter: string): ExperimentGridPoint[] {
  const readLabel = ({ labels }: ExperimentGridPoint): string => String(labels[parameter]);
  const findRule = (point: ExperimentGridPoint) =>
    listRuleFields(point.scenario).find(({ expression }) => expression === readLabel(point));
  if (!points.some((point) => readLabel(point).length > RULE_LABEL_CHARS_MAX && findRule(point)))
    return points;
  const values = [...new Set(points.map(readLabel))];
  const standard = points
    .map(findRule)
    .find((rule) => rule && isStandardExpression(rule.name, rule.expression))?.expression;
  return points.map((point) => {
    const label = readLabel(point) === standard ? 'standard' : `#${values.indexOf(readLabel(point)) + 1}`;
    return { ...point, labels: { ...point.labels, [parameter]: label } };
  });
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

/** Reports an error if no grid point can give a measure. If some can, the others are control rows. */
function checkMeasures(
  { measures }: ExperimentFields,
  points: readonly ExperimentGridPoint[],
  omitted: readonly string[],
  context: z.RefinementCtx,
): void {
  for (const [at, id] of measures.entries()) {
    const reasons = points.map(({ scenario }) => explainMissingMeasure(id, scenario));
    if (reasons.length === 0 || reasons.includes(undefined) || omitted.includes(id)) continue;
    const message = `the scenario cannot produce the measure ${id}: ${reasons[0]}`;
    context.addIssue({ code: 'custom', path: ['measures', at], message });
  }
}

function checkEngine(
  { engine }: ExperimentFields,
  points: readonly ExperimentGridPoint[],
  context: z.RefinementCtx,
): void {
  const report = (message: string): void => context.addIssue({ code: 'custom', path: ['engine'], message });
  for (const { scenario, systemId } of points) {
    const system = readSystem(systemId);
    const obstacle = findEngineObstacle(scenario, system, engine);
    if (obstacle === 'system') return report(`${system.name} cannot be simulated; set "engine: process"`);
    if (obstacle === 'engines')
      return report(
        scenario.cluster.groups === undefined
          ? `the scenario supports only the ${scenario.engines.join(' and ')} engine`
          : GROUPS_NEED_SIMULATION,
      );
  }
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

/**
 * Returns the scenario text of each grid point, without validating it. Throws {@link FileError} if the scenario cannot
 * be loaded.
 */
export function expandScenarioTexts(fields: ExperimentFields, folder: string): string[] {
  const base = baseOf(fields, (name) =>
    isBuiltInScenarioName(name)
      ? loadBuiltInScenario(name).text
      : readYamlFile(path.resolve(folder, name), z.unknown()).text,
  );
  return expandGrid(fields.grid ?? {}).map(({ typed }) =>
    stringify(new PlaceholderResolver(typed).fill(base?.value)),
  );
}

/** @param load Returns the text of a scenario by its name or path. */
function baseOf(fields: ExperimentFields, load: (scenario: string) => string | undefined): Base | undefined {
  const { scenario, title } = fields;
  const over = (value: unknown): unknown =>
    fields.with === undefined ? value : deepMerge(value, fields.with);
  if (typeof scenario !== 'string') {
    const head = { format: 'quorum-lab/scenario', version: 1, title };
    return { value: over({ ...head, ...scenario }), path: ['scenario'] };
  }
  if (SINGLE_PLACEHOLDER_PATTERN.test(scenario) && fields.with === undefined)
    return { value: scenario, path: ['scenario'] };
  const text = load(scenario);
  if (text === undefined) return undefined;
  return { value: over(parse(text)), path: fields.with === undefined ? ['scenario'] : ['with'] };
}

/** Returns the text of a valid scenario, or reports an error and returns undefined. */
function loadScenarioText(
  scenario: string,
  folder: string | null,
  context: z.RefinementCtx,
): string | undefined {
  const isName = isBuiltInScenarioName(scenario);
  // The user's scenario can change or be missing when a trial is replayed.
  if (isName ? findUserDocument('scenario', scenario) !== undefined : folder === null) {
    const message = `cannot load the scenario file "${scenario}"; include the scenario inline instead`;
    context.addIssue({ code: 'custom', path: ['scenario'], message });
    return undefined;
  }
  try {
    return (isName ? loadBuiltInScenario(scenario) : readScenario(path.resolve(folder ?? '', scenario))).text;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const flaw = isName
      ? describeUnknownWord('scenario', scenario, listScenarioNames())
      : { message: `cannot load the scenario file "${scenario}"`, details: error.message };
    reportFlaw(context, { ...flaw, path: ['scenario'] });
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
  const locate = (flaw: FieldFlaw): PropertyKey[] | undefined =>
    findInGrid(base.value, flaw, fields.grid ?? {}, labels);
  const report = (
    flaw: FieldFlaw,
    inGrid = flaw.word === undefined ? undefined : locate(flaw),
  ): undefined => {
    const isOverride = flaw.path.length > 0 && readPath(fields.with, flaw.path) !== undefined;
    reportFlaw(context, { ...flaw, path: inGrid ?? [...(isOverride ? ['with'] : base.path), ...flaw.path] });
  };
  if (unknown !== undefined)
    return void reportFlaw(context, { ...unknown, path: [...base.path, ...unknown.path] });
  const where = Object.entries(labels).map(([name, value]) => `${name} ${value}`);
  const there = where.length === 0 ? '' : ` (at ${where.join(', ')})`;
  // The schema would not check the rules in nested steps, and does not know which value of the grid is wrong.
  for (const { path, name, expression } of listRuleFields(filled)) {
    const message = validateRules({ [name]: expression }, [name]);
    if (message === undefined) continue;
    const inGrid = locate({ path, message });
    return report({ path, message: inGrid ? message : message + there }, inGrid);
  }
  const read = parseOrFindFlaw(scenarioSchema, filled);
  if (read.flaw !== undefined) return report({ ...read.flaw, message: read.flaw.message + there });
  return { scenario: read.data, text: stringify(filled) };
}

/** Returns the path in the grid of a wrong value, if a placeholder put that value into the scenario. */
function findInGrid(
  template: unknown,
  { path, isKey, word }: FieldFlaw,
  grid: ParameterGrid,
  labels: ParameterCombination['labels'],
): PropertyKey[] | undefined {
  for (let depth = 0; depth <= path.length - (isKey === true ? 1 : 0); depth++) {
    const value = readPath(template, path.slice(0, depth));
    if (typeof value !== 'string' || !SINGLE_PLACEHOLDER_PATTERN.test(value)) continue;
    const [name = '', ...inner] = value.slice(1, -1).split('.');
    const given = grid[name];
    if (!Array.isArray(given)) return ['grid', name, String(labels[name]), ...inner, ...path.slice(depth)];
    // Without a wrong word to mark, only the index tells the values apart.
    const at = expandGrid({ [name]: given }).findIndex((one) => one.labels[name] === labels[name]);
    return word === undefined ? ['grid', name, at] : ['grid', name];
  }
  return undefined;
}

function curvesOf(
  { published, grid }: ExperimentFields,
  context: z.RefinementCtx,
): ReadonlyMap<string, PublishedCurve> | undefined {
  if (published === undefined) return undefined;
  const report = (field: string, flaw: Flaw): undefined => {
    reportFlaw(context, { ...flaw, path: ['published', field] });
  };
  if (grid === undefined || !Object.hasOwn(grid, published.by))
    return report('by', describeUnknownWord('parameter', published.by, Object.keys(grid ?? {})));
  const known = listPublishedCurveSets();
  if (known.includes(published.curves)) return readPublishedCurves(published.curves);
  return report('curves', describeUnknownWord('publication', published.curves, known));
}
