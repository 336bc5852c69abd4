/** Collects the trials of an experiment, and returns what each measure shows. The terminal and the window both use it. */
import { formatRuleNames } from '../../checks/model/rule-names.ts';
import { SIMULATION_LIMITS } from '../../trace/wording/simulation-limits.ts';
import { findLimits, type LimitedPoint } from '../limits/find-limits.ts';
import { planRealRun, type TimedPoint } from '../limits/plan-real-run.ts';
import { readScenarioFacts } from '../limits/scenario-facts.ts';
import { FAILOVER_TIMES } from '../measures/elections.ts';
import { describeSafety } from '../model/caveats.ts';
import { renameLabels } from '../model/grid-point-names.ts';
import type { RealRun } from '../model/real-run.ts';
import type { MeasureTitleAndUnit, StatedLimit, TrialChecks } from '../model/results.ts';
import { mean } from '../statistics/quantiles.ts';
import { isOnlySimulated, type ExperimentOutline } from '../trials/experiment.ts';
import { canRunTrialsOnSystem } from '../trials/trial-systems.ts';
import type { GridPointOutline } from '../trials/grid-points.ts';
import { listViolatedRules } from '../trials/rule-checks.ts';
import { readScenarioNames, readScenarioRules } from '../trials/scenario-texts.ts';
import { countChecks } from '../trials/summary.ts';
import type { TrialResult } from '../trials/trial.ts';
import { readRow, type Row } from './rows.ts';
import { writeClientNotes, writeConclusion } from './write-conclusion.ts';

export interface MeasureConclusion {
  /** The first one is a violation of safety, or else the main finding. */
  readonly sentences: readonly string[];
  readonly clientNotes: readonly string[];
  readonly limits: readonly StatedLimit[];
  readonly realRun: RealRun | null;
}

interface ConcludedPoint extends TimedPoint, Pick<Row, 'labels'> {
  readonly isOnlySimulated: boolean;
  readonly hasGroups: boolean;
  readonly checks: TrialChecks;
  readonly violatedRules: readonly string[];
  readonly outline: GridPointOutline;
  readonly rows: ReadonlyMap<string, Row>;
}

export class ConclusionBuilder {
  readonly #experiment: ExperimentOutline;
  readonly #measures: readonly MeasureTitleAndUnit[];
  readonly #points: ConcludedPoint[] = [];

  /** @param measures The first one is the primary measure. */
  constructor(experiment: ExperimentOutline, measures: readonly MeasureTitleAndUnit[]) {
    this.#experiment = experiment;
    this.#measures = measures;
  }

  add(point: GridPointOutline, trials: readonly TrialResult[]): void {
    const labels = renameLabels(point.labels, this.#experiment.names);
    const rules = readScenarioRules(point.text);
    this.#points.push({
      labels,
      isOnlySimulated: isOnlySimulated(this.#experiment, point),
      hasGroups: readScenarioNames(point.text).cluster.groups !== undefined,
      checks: countChecks(trials),
      violatedRules: [...new Set(trials.flatMap(listViolatedRules))],
      outline: point,
      facts: readScenarioFacts(point.text),
      trials: trials.length,
      simulatedMs: mean(trials.flatMap(({ simulatedMs }) => simulatedMs ?? [])),
      rows: new Map(this.#measures.map(({ id }) => [id, { ...readRow(labels, trials, id), ...rules }])),
    });
  }

  /** Returns one row for each grid point, in the order in which they were added. */
  listRows({ id }: MeasureTitleAndUnit): Row[] {
    return this.#points.flatMap(({ rows }) => rows.get(id) ?? []);
  }

  /** Says how many trials were checked for safety, and which rules they violated. */
  describeSafety(): string {
    const points = this.#points;
    const verdict = describeSafety(
      points.map(({ checks, trials }) => ({ ...checks, trials, failed: 0 })),
      formatRuleNames(points.flatMap(({ violatedRules }) => violatedRules)),
    );
    const skipsGroups =
      this.#experiment.checkRules === undefined &&
      points.some(({ hasGroups, checks }) => hasGroups && checks.checked === 0);
    return skipsGroups
      ? `${verdict} Many Raft groups are checked only with "checkRules: true", which records every trial.`
      : verdict;
  }

  conclude(measure: MeasureTitleAndUnit, isComplete: boolean): MeasureConclusion {
    const { engine } = this.#experiment;
    const [primary, ...secondary] = this.#measures;
    const rows = this.listRows(measure);
    const points = this.#points.map((point, at) => ({
      ...point,
      median: rows[at]?.median ?? null,
      isOverloaded: rows[at]?.overload !== undefined,
    }));
    const limits = findLimits(points, measure).filter(
      ({ id }) => engine === 'simulation' || SIMULATION_LIMITS[id].isOfLab,
    );
    const others = measure.id === primary?.id ? secondary : [];
    const real = points.filter((point) => !point.isOnlySimulated);
    const violation = points.some(({ checks }) => checks.violated > 0) ? [this.describeSafety()] : [];
    const canRunOn = (system: string): boolean =>
      canRunTrialsOnSystem(
        real.map(({ outline }) => outline),
        this.#measures.map(({ id }) => id),
        system,
      );
    return {
      sentences: violation.concat(
        writeConclusion(rows, measure, isComplete, {
          engine,
          limits,
          shortestTimeout: FAILOVER_TIMES.has(measure.id) ? findShortestTimeout(points) : undefined,
          others: others.map((other) => ({ measure: other, rows: this.listRows(other) })),
        }),
      ),
      clientNotes: writeClientNotes(rows, measure, engine),
      limits: limits.map(({ id }) => ({ id, text: SIMULATION_LIMITS[id].text })),
      realRun: engine === 'simulation' && isComplete ? planRealRun(real, limits, canRunOn) : null,
    };
  }
}

function findShortestTimeout(points: readonly LimitedPoint[]): number | undefined {
  const timeouts = new Set(points.flatMap(({ facts }) => facts.timeoutMs ?? []));
  const shortestMs = Math.min(...timeouts);
  const [fastest] = points
    .filter(({ facts }) => facts.timeoutMs === shortestMs)
    .sort((one, other) => (one.median ?? Number.MAX_VALUE) - (other.median ?? Number.MAX_VALUE));
  return timeouts.size > 1 && fastest ? points.indexOf(fastest) : undefined;
}
