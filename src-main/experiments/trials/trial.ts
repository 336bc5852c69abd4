import { planScenarioRun, type ScenarioRunPlan } from '../../scenarios/planning/plan-scenario-run.ts';
import { getUndefinedMarker } from '../measures/explain-absent-value.ts';
import { fitsGroups } from '../measures/measures.ts';
import type { MeasuredValue } from '../measures/measured-value.ts';
import type { SafetyVerdict, ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { appliesToRun, isWholeRunExpectation } from '../../scenarios/language/expectation.ts';
import type { StepsOutcome } from '../../scenarios/performing/run-steps.ts';
import type { Experiment } from './experiment.ts';
import type { ExperimentGridPoint } from './grid-points.ts';
import type { MachineTimingNoise } from './noise.ts';
import type { UnmetExpectation } from './rule-checks.ts';

/** Identifies one trial of one grid point (parameter combination) of an experiment. */
export interface TrialKey {
  /** The index of the grid point, starting at 0. */
  readonly point: number;
  /** The trial number, starting at 1. */
  readonly number: number;
}

export interface TrialResult extends TrialKey {
  readonly seed: number;
  /** The measured values, keyed by measure id. */
  readonly readings: Readonly<Record<string, MeasuredValue>>;
  /** Describes the step that failed and why. Null if no step failed. */
  readonly failure: string | null;
  readonly unmet: readonly UnmetExpectation[];
  /** Absent in older results, whose trials ran without their planted bug and were never checked. */
  readonly safety?: SafetyVerdict | 'unchecked';
  /** Machine noise during the trial. Null in virtual time. */
  readonly noise: MachineTimingNoise | null;
  /** How long the steps of a simulated trial took in virtual time. Absent in older results. */
  readonly simulatedMs?: number | undefined;
  /** The path of the trace, relative to the results folder. Null if none was kept. */
  readonly trace: string | null;
  /** The index of the shard that ran the trial, and its machine as JSON. Set only while merging shards. */
  readonly origin?: { readonly shard: number; readonly machine: string } | undefined;
}

/** True if a step failed. A wait that timed out is no failure if it left a lower bound, and the primary measure has a value. */
export function hasFailedStep({ failure, readings }: TrialResult, primary: string): boolean {
  if (failure === null) return false;
  const hasBound = Object.values(readings).some((reading) => typeof (reading ?? 0) === 'object');
  return !hasBound || (readings[primary] ?? null) === null;
}

/** Returns a trial's seed. It depends on the trial number, but not on the parameter values. */
export function getTrialSeed(experimentSeed: number, { number }: TrialKey): number {
  return experimentSeed + number - 1;
}

/** Returns the path of a trial's trace, relative to the results folder. */
export function getTrialTracePath({ point, number }: TrialKey): string {
  return `traces/point-${point + 1}-trial-${number}.qlab`;
}

/** Parses a trace's file name into its trial key. Returns undefined for other files. */
export function parseTrialTracePath(file: string): TrialKey | undefined {
  const [, point, number] = /point-(\d+)-trial-(\d+)\.qlab$/.exec(file) ?? [];
  return number === undefined ? undefined : { point: Number(point) - 1, number: Number(number) };
}

/** Returns a trial's grid point. Throws if it does not exist. */
export function getTrialGridPoint({ points, title }: Experiment, { point }: TrialKey): ExperimentGridPoint {
  const found = points[point];
  if (found === undefined)
    throw new RangeError(`"${title}" has no configuration ${point + 1}; it has only ${points.length}`);
  return found;
}

/** Returns the measures that are defined for the grid point's number of Raft groups. */
export function listFittingMeasures({ measures }: Experiment, { scenario }: ExperimentGridPoint): string[] {
  return measures.filter((id) => fitsGroups(id, scenario));
}

/** True if the scenario has an expectation about the whole run, which needs each trial's trace and disks. */
export function needsEvaluation(point: ExperimentGridPoint): boolean {
  return point.scenario.expect.some((one) => isWholeRunExpectation(one) && appliesToRun(one, point));
}

/** True if the grid point's trials check the safety rules. Many Raft groups need a trace for that, so they must ask for it. */
export function checksRules({ checkRules }: Experiment, { scenario }: ExperimentGridPoint): boolean {
  return checkRules ?? scenario.cluster.groups === undefined;
}

/** Returns what a trial with a trace runs, on either engine. */
export function planTrial(experiment: Experiment, key: TrialKey): ScenarioRunPlan {
  const setup = getTrialGridPoint(experiment, key);
  const { scenario, text, system, labels } = setup;
  const where = Object.entries(labels).map(([name, label]) => `${name} ${label}`);
  const title = [experiment.title, ...where, `trial ${key.number}`].join(', ').slice(0, 120);
  return planScenarioRun(scenario, {
    title,
    text,
    seed: getTrialSeed(experiment.seed, key),
    setup,
    system,
  });
}

/** Converts the outcome of a run, evaluated or not, to the result of a trial without noise or a kept trace. */
export function toTrialResult(
  experiment: Experiment,
  key: TrialKey,
  outcome: StepsOutcome | ScenarioResult,
  readings: TrialResult['readings'],
): TrialResult {
  const { expectations, safety } =
    'met' in outcome ? { expectations: outcome.met, safety: undefined } : outcome;
  const { scenario } = getTrialGridPoint(experiment, key);
  const unfit: Record<string, MeasuredValue> = {};
  for (const id of experiment.measures)
    if (!fitsGroups(id, scenario)) Object.assign(unfit, { [id]: null, [getUndefinedMarker(id)]: 1 });
  return {
    ...key,
    seed: getTrialSeed(experiment.seed, key),
    readings: { ...readings, ...unfit },
    failure: outcome.failure,
    unmet: expectations.filter(({ met }) => !met),
    safety: safety ?? 'unchecked',
    noise: null,
    trace: null,
  };
}
