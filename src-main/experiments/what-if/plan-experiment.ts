/** Chooses the scenario of a model, and writes the experiment that runs it with each change. */
import { findIncidentEntry } from '../../scenarios/incidents/incident-entry.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import { canSimulate, findEngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { loadBuiltInScenario } from '../../scenarios/scenario.ts';
import { readMeasurableSystem } from '../../scenarios/system-setup.ts';
import { explainMissingMeasure } from '../measures/measures.ts';
import type { TrialEngine } from '../model/results.ts';
import { parseExperiment, type Experiment } from '../trials/experiment.ts';
import type { UnmetExpectation } from '../trials/rule-checks.ts';
import { runSimulatedTrial } from '../trials/simulated-trial.ts';
import { readQuorums } from '../../trace/model/quorums.ts';
import {
  NEEDS_PROCESSES_REASON,
  NoModelError,
  type IncidentModel,
  type ModelScenario,
} from './incident-model.ts';
import { awaitRecovery, prepareDraft } from './prepare-draft.ts';
import { moveToSystem } from './real-system.ts';
import { recordStepFaults, sumQuorumLossMs, type StepFault } from './record-step-faults.ts';
import { readDraft, toYaml, validateDraft } from './scenario-draft.ts';
import type { Variant } from './variant.ts';
import {
  createBaseline,
  createVariant,
  listVariants,
  type ClusterChange,
  type Variants,
} from './variants.ts';

export interface WhatIfRequest {
  readonly model: IncidentModel;
  /** The user's own change, or `fix` for the fix of a famous incident. By default, the usual changes. */
  readonly change?: ClusterChange | 'fix' | undefined;
  /** The system to run on real processes. By default, the runs are simulated. */
  readonly system?: string | undefined;
  readonly trials?: number | undefined;
  /** Limits the usual changes to those with these names. */
  readonly only?: readonly string[];
}

export interface WhatIfPlan extends Variants {
  /** Its grid points are the baseline and then the changes. */
  readonly experiment: Experiment;
  readonly text: string;
  readonly model: IncidentModel;
  readonly assumptions: readonly string[];
  /** The time in which too few members ran for a quorum. */
  readonly quorumLossMs: number;
}

type RecordedScenario = ModelScenario & { readonly faults: readonly StepFault[] };

/** The default number of runs of each setting. The runs of a fix are slower, because each is recorded and checked. */
export const DEFAULT_TRIALS = {
  changes: { simulation: 40, process: 6 },
  fix: { simulation: 5, process: 2 },
} as const;
/** How long a run may take to recover after its last step, in the longest election timeouts of any setting. */
const RECOVERY_TIMEOUTS = 5;
const RECOVERY_MS_MAX = 300_000;
/** The number of seeds on which a scenario is tried before it is preferred to the next one. */
const PROBES = 2;

/** @throws NoModelError or InvalidChangeError */
export async function planExperiment(asked: WhatIfRequest, signal?: AbortSignal): Promise<WhatIfPlan> {
  const {
    change,
    model: { scenarios },
  } = asked;
  if (change === 'fix') return planFix(asked);
  for (const written of scenarios) {
    const { draft } = prepareDraft(written, asked.model, change);
    const scenario = { ...written, faults: await recordStepFaults(draft, signal) };
    if (!canSimulate(validateDraft(draft))) return planChanges(scenario, asked, change);
    const model = await extendIfRecoverable(scenario, asked.model);
    const isChosen =
      written === scenarios.at(-1) ||
      (await worksWithEveryChange(planChanges(scenario, { model }, change), signal));
    if (isChosen) return planChanges(scenario, { ...asked, model }, change);
  }
  throw new NoModelError('The lab has no scenario for this incident.');
}

/** A run that merely stopped in the middle of a failover must continue, or every slower setting would look the same. */
async function extendIfRecoverable(scenario: RecordedScenario, model: IncidentModel): Promise<IncidentModel> {
  if (!model.isEndless) return model;
  const plan = planChanges(scenario, { model: { ...model, isEndless: false } }, undefined);
  const { unmet } = await runSimulatedTrial(plan.experiment, { point: 0, number: 1 });
  return unmet.some((one) => isMissedRecovery(one, plan, 0)) ? model : plan.model;
}

function isMissedRecovery({ step = 0 }: UnmetExpectation, plan: WhatIfPlan, point: number): boolean {
  const expected = plan.experiment.points[point]?.scenario.steps[step - 1]?.expect;
  return expected?.every(({ commitWithin }) => commitWithin === getRecoveryMs(plan)) === true;
}

function planChanges(
  scenario: RecordedScenario,
  { model, system, trials, only }: WhatIfRequest,
  change: ClusterChange | undefined,
): WhatIfPlan {
  const { draft, assumptions } = prepareDraft(scenario, model, change);
  const engine = system === undefined ? 'simulation' : 'process';
  if (findEngineObstacle(validateDraft(draft), readMeasurableSystem(undefined), engine) !== undefined)
    throw new NoModelError(
      engine === 'simulation'
        ? NEEDS_PROCESSES_REASON
        : 'This scenario runs only in the simulation. Remove --system.',
    );
  const real = readMeasurableSystem(system);
  const variants =
    real.profile === undefined
      ? listVariants(draft, model, change, scenario.faults)
      : moveToSystem(real, draft, model, change, scenario.faults);
  const finish = (one: Variant): Variant =>
    model.isEndless || model.isSlowdown
      ? one
      : { ...one, draft: awaitRecovery(one.draft, getRecoveryMs(variants)) };
  const finished = {
    ...variants,
    baseline: finish(variants.baseline),
    changes: variants.changes.filter(({ name }) => only?.includes(name) ?? true).map(finish),
  };
  return {
    ...writeExperiment(finished, engine, trials ?? DEFAULT_TRIALS.changes[engine], true),
    model,
    assumptions,
    quorumLossMs: sumQuorumLossMs(
      scenario.faults,
      createInitialNodeIds(draft.cluster.nodes),
      readQuorums(variants.baseline.options).commit,
    ),
  };
}

function getRecoveryMs({ baseline, changes }: Variants): number {
  const timeouts = [baseline, ...changes].map(({ settings }) => settings.electionTimeoutMs.max);
  return Math.min(Math.ceil(RECOVERY_TIMEOUTS * Math.max(...timeouts)), RECOVERY_MS_MAX);
}

function planFix({ model, system, trials }: WhatIfRequest): WhatIfPlan {
  const entry = findIncidentEntry(model.famous ?? '')?.entry;
  if (entry === undefined) throw new NoModelError('Only a famous incident has a fix of its own.');
  const [failing, fixed] = [loadBuiltInScenario(entry.name), loadBuiltInScenario(entry.fixedName)];
  const engine = system === undefined && canSimulate(failing.scenario) ? 'simulation' : 'process';
  const label = {
    name: 'fix',
    title: entry.fix.title,
    subject: 'The fix',
    detail: 'the fix',
    price: entry.fix.price,
    isRemedy: entry.fix.edits.some((edit) => 'insert' in edit),
  };
  const variants = {
    baseline: createBaseline(readDraft(failing.text), model),
    changes: [createVariant(label, { draft: readDraft(fixed.text), names: {}, notes: [entry.fix.text] })],
    skipped: [],
    untried: [],
  };
  const planned = writeExperiment(variants, engine, trials ?? DEFAULT_TRIALS.fix[engine], false);
  return { ...planned, model, assumptions: entry.model, quorumLossMs: 0 };
}

function writeExperiment(
  variants: Variants,
  engine: TrialEngine,
  trials: number,
  checkRules: boolean,
): Omit<WhatIfPlan, 'model' | 'assumptions' | 'quorumLossMs'> {
  const { baseline, changes } = variants;
  const scenario = validateDraft(baseline.draft);
  const text = toYaml({
    format: 'quorum-lab/experiment',
    version: 1,
    title: `What if: ${scenario.title}`.slice(0, 120).toWellFormed(),
    engine,
    trials,
    measures: ['unavailable', 'commitLatencyP99', 'leaderChanges'].filter(
      (id) => explainMissingMeasure(id, scenario) === undefined,
    ),
    checkRules,
    quantiles: trials < 10 ? [50] : [50, 90],
    traces: 'none',
    scenario: '<change>',
    grid: { change: Object.fromEntries([baseline, ...changes].map(({ name, draft }) => [name, draft])) },
  });
  return { ...variants, text, experiment: parseExperiment('the experiment', text, null) };
}

/** A step that waits for an election, or expects one, fails or takes longer with a setting that prevents it. */
async function worksWithEveryChange(plan: WhatIfPlan, signal: AbortSignal | undefined): Promise<boolean> {
  const { violatedRules } = plan.model;
  for (const point of plan.experiment.points.keys())
    for (let number = 1; number <= PROBES && !signal?.aborted; number++) {
      const { failure, unmet, safety } = await runSimulatedTrial(plan.experiment, { point, number });
      // A violation usually needs the exact order of the steps, which fixed times would lose.
      if (safety === 'violated' && (point === 0 || violatedRules.length === 0)) return true;
      if (failure !== null || unmet.some((one) => !isMissedRecovery(one, plan, point))) return false;
    }
  return true;
}
