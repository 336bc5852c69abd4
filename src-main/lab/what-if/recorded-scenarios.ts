/** Makes the scenarios that repeat a run of the lab, or one of its incidents, in the simulation. */
import { parseProtocolId } from '../../consensus/protocols.ts';
import { NoModelError, type ModelScenario } from '../../experiments/what-if/incident-model.ts';
import { readDraft, toYaml, type ScenarioDraft } from '../../experiments/what-if/scenario-draft.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { generateScenarioFromRun } from '../../scenarios/generate-scenario.ts';
import { readRecordedOptions } from '../../scenarios/header.ts';
import { durationSchema } from '../../scenarios/language/durations.ts';
import { omitDefaultOptions } from '../../scenarios/options.ts';
import { readProfile } from '../../scenarios/profile.ts';
import { scenarioSchema } from '../../scenarios/scenario.ts';
import { getStartOptions } from '../../trace/model/actions/options-at.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { isIdleFault } from '../../trace/model/faults/effects.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { loadScenarioEvents } from '../reruns/recorded-scenario.ts';
import {
  IDLE_FAULTS_ASSUMPTION,
  LATER_FAULTS_ASSUMPTION,
  listLaterQuietFaults,
  omitIdleEvents,
  omitIdleSteps,
} from './idle-faults.ts';
import { excerptRun, type RunExcerpt } from './run-excerpt.ts';

interface RecordedScenarios extends Pick<RunExcerpt, 'getSkippedMs'> {
  /** The run's own scenario, if that describes all that happened. */
  readonly written: ModelScenario | undefined;
  /** The run's commands at their recorded times. */
  readonly timed: ModelScenario | undefined;
  /** The part of the run that the scenarios repeat. */
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

const TIMED =
  'Each fault begins and ends at its recorded time. Before a fault, the node that led then receives the leadership, so that the fault keeps its role, unless an earlier fault still affects that node.';

/**
 * @param unsent The types of message whose faults are left out.
 * @throws NoModelError if neither scenario can be made.
 */
export async function listRecordedScenarios(
  ask: TraceQueryFunction,
  info: TraceInfo,
  only: Incident | undefined,
  incidents: readonly Incident[],
  suitsAnyTimeout: boolean,
  unsent: readonly string[],
): Promise<RecordedScenarios> {
  const later = listLaterQuietFaults(only, incidents);
  const events = omitIdleEvents(await loadScenarioEvents(ask), unsent, later);
  const getStartNs = ({ atNs, faults }: Incident): number =>
    Math.min(atNs, ...faults.map((one) => one.fromNs));
  const next =
    only && incidents.find((one) => one.number > only.number && one.atNs >= (only.toNs ?? Infinity));
  const [{ faults }, { outages }] = [await ask('faults', {}), await ask('outages', {})];
  const range = { fromNs: only ? getStartNs(only) : 0, toNs: next ? getStartNs(next) : Infinity };
  try {
    const protocol = parseProtocolId(info.protocol);
    const { bug, options: recorded } = readRecordedOptions(getStartOptions(info));
    const options = omitDefaultOptions(recorded, readProfile(info.profile, protocol).options);
    const timeoutNs = suitsAnyTimeout ? Infinity : recorded.electionTimeoutMs.max * 1e6;
    const excerpt = excerptRun({ events, faults, outages, durationNs: info.durationNs }, range, timeoutNs);
    const own = readDraft(info.scenario ?? '');
    const stored = scenarioSchema.safeParse(own).success ? addEnd(own, info.durationNs) : undefined;
    const complete = (draft: ScenarioDraft): ScenarioDraft => ({
      ...draft,
      title: info.title,
      engines: stored?.['engines'],
      patience: stored?.['patience'],
      bug,
      cluster: { ...draft.cluster, system: undefined, profile: info.profile, protocol, options },
      expect: [],
    });
    const shortened = { ...info, durationNs: excerpt.durationNs };
    const generated = generateScenarioFromRun({
      info: shortened,
      protocol,
      options,
      events: excerpt.events,
      restoresLeader: true,
    });
    const timed = complete(chooseFirstLeader(allowRefusals(readDraft(generated))));
    const isWhole = only === undefined && info.forkedFrom === null && info.system === undefined;
    const isUntouched = events.every((one) => one.kind !== 'operator' || one.origin !== 'window');
    const written = stored && isWhole && isUntouched ? omitIdleSteps(complete(stored), unsent) : undefined;
    const problem = scenarioSchema.safeParse(timed).error?.issues[0]?.message;
    if (problem !== undefined && written === undefined) throw new Error(`${problem}.`);
    const idle = faults.some((fault) => isIdleFault(fault, unsent)) ? [IDLE_FAULTS_ASSUMPTION] : [];
    if (later.length > 0) idle.push(LATER_FAULTS_ASSUMPTION);
    return {
      ...range,
      getSkippedMs: excerpt.getSkippedMs,
      written: written && {
        text: toYaml(written),
        assumptions: ['The model runs the steps of the scenario.', ...idle],
      },
      timed: problem
        ? undefined
        : { text: toYaml(timed), assumptions: [TIMED, ...excerpt.assumptions, ...idle] },
    };
  } catch (error) {
    throw new NoModelError(`The run cannot be turned into a scenario: ${getErrorMessage(error)}`, {
      cause: error,
    });
  }
}

/** An implied end depends on the election timeout, but runs with different timeouts must be comparable. */
function addEnd(draft: ScenarioDraft, durationNs: number): ScenarioDraft {
  if (draft.steps.at(-1)?.['end'] !== undefined) return draft;
  return { ...draft, steps: [...draft.steps, { at: `${Math.round(durationNs / 1e6)}ms`, end: 'run' }] };
}

/** With another seed or setting, a node may already have the role that a step gives it. */
function allowRefusals(draft: ScenarioDraft): ScenarioDraft {
  const steps = draft.steps.map((step) =>
    'transfer' in step || 'campaign' in step ? { ...step, refused: 'allowed' } : step,
  );
  return { ...draft, steps };
}

/** Lets the first leader win the first election, because a later transfer would count as an outage. */
function chooseFirstLeader(draft: ScenarioDraft): ScenarioDraft {
  const [first, ...rest] = draft.steps;
  const leader = first?.['transfer'] ?? first?.['campaign'];
  if (first === undefined || leader === undefined || 'at' in first) return draft;
  const setup = [{ campaign: leader, if: 'no leader', system: 'lab' }, { wait: 'a leader' }, first];
  // The setup takes longer with some settings, so later times must not count from the start of the run.
  const getMs = (at: number): number => durationSchema.safeParse(rest[at]?.['at']).data ?? 0;
  const relative = rest.map(({ at: _, ...step }, at) => {
    const afterMs = Math.round(getMs(at) - getMs(at - 1));
    return afterMs > 0 ? { after: `${afterMs}ms`, ...step } : step;
  });
  return { ...draft, cluster: { ...draft.cluster, awaitLeader: false }, steps: [...setup, ...relative] };
}
