/** Forks a run by starting a new cluster of real processes whose disks are restored from the trace. */
import path from 'node:path';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { restoreDisks, type ForkedRunInitialState } from '../../cluster/restore-disks.ts';
import { isProtocolId, getProtocol, type ProtocolOptions } from '../../consensus/protocols.ts';
import { listPlantedBugs, type PlantedBug } from '../../node/planted-bugs.ts';
import type { RestoredClusterState } from '../../node/restore/restore-messages.ts';
import type { ScenarioStep } from '../language/step.ts';
import { SYSTEMS } from '../../systems/systems.ts';
import { getNamedSystem } from '../../trace/model/coverage/run-system.ts';
import { describeForkedRange } from '../../trace/wording/describe-forked-range.ts';
import { capitalize } from '../../text/words.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { getOptionsAt, getStartOptions } from '../../trace/model/actions/options-at.ts';
import { describeMissingActions } from '../../trace/wording/describe-unrepeated.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { readRecordedOptions, createRunHeader } from '../header.ts';
import { findOptionsProblem, applyOptionOverrides } from '../options.ts';
import type { OptionOverrides } from '../options-schema.ts';
import { RUN_FOLDERS } from '../../trace/run-files.ts';
import {
  ForkRejectedError,
  getDefaultForkTitle,
  pastEndError,
  rejectOnRangeError,
  type ForkPoint,
} from './fork-point.ts';
import { readReplaySource } from './fork-by-replay.ts';
import { getOperationTimeoutMs } from '../run-scenario.ts';
import type { ForkContinuation } from './continue-fork.ts';
import { readOriginalScenario } from './fork-steps.ts';
import { planKeptFaults } from './plan-kept-faults.ts';
import { endRepetition, planExpiries, planRepetition } from './plan-repetition.ts';
import { validateRuleChanges } from '../../consensus/changed-rules/changed-rules.ts';
import { createFolder } from '../../runtime/data-folder.ts';

/**
 * Returns the planted bug of a run that was simulated from a schedule. Such a run stores the bug in its
 * schedule, not in its options.
 */
function scheduledBug(info: TraceInfo): string | undefined {
  try {
    const replay = readReplaySource(info);
    return replay?.kind === 'schedule' ? (replay.schedule.bug ?? undefined) : undefined;
  } catch (error) {
    // Not an error here: a run that cannot be replayed can still be forked by restoring its disks.
    if (error instanceof ForkRejectedError) return undefined;
    throw error;
  }
}

const RULES_ARE_FIXED =
  'the disks were written under the rules of the original run, so a fork can change only the rule timeout. Start a new run with the other rule';

/** Everything needed to start a cluster from the state of a recorded run. */
export interface PreparedFork {
  readonly header: RunHeader;
  readonly options: ProtocolOptions;
  readonly fork: ForkedRunInitialState;
  readonly continuation: ForkContinuation;
  /** Says which later actions of the original no fork can repeat. */
  readonly notRepeatable: readonly string[];
  readonly bug?: PlantedBug;
}

/** Settings for a fork that runs on real processes. */
interface ProcessForkSettings {
  /** Option overrides. The nodes start with the new values, so even those that are fixed during a run may change, except rules. */
  readonly options?: OptionOverrides;
  readonly seed?: number;
  /** The text of the scenario to run in the fork. */
  readonly scenario?: string;
  /** False to leave out the later faults and commands of the original. */
  readonly repeats?: boolean;
  /** How long the fork continues before any scenario begins. Later actions are left out. */
  readonly forMs?: number | undefined;
  /** Replaces the number of clients at the fork point. */
  readonly clients?: number | undefined;
}

/**
 * Restores the nodes' disks into the new run's folder. If a node cannot be restored, removes the restored
 * disks and rejects with a message that names the node.
 */
export async function prepareFork(
  forkPoint: ForkPoint,
  settings: ProcessForkSettings,
  place: (header: RunHeader) => string,
  reaper: ChildProcessReaper,
): Promise<PreparedFork> {
  const { traceFile, info, atNs, actions } = forkPoint;
  const system = getNamedSystem(info);
  if (system !== undefined) {
    const reason = SYSTEMS.find(({ id }) => id === system.id)?.abilities.fork;
    throw new ForkRejectedError(
      `A run of ${system.name} cannot be forked, because ${reason ?? 'the lab cannot restore its disks'}.`,
    );
  }
  if (atNs > info.durationNs) throw pastEndError(forkPoint);
  const { bug = scheduledBug(info), options: recorded } = readRecordedOptions(
    getOptionsAt(info, actions.commands, atNs),
  );
  const { protocol } = info;
  if (!isProtocolId(protocol))
    throw new ForkRejectedError(`The run "${info.title}" uses ${protocol}, which Quorum Lab cannot run.`);
  const rules = getProtocol(protocol).options;
  const voters = info.nodes.length;
  const before = rejectOnRangeError(() => rules.resolve(recorded));
  const options = applyOptionOverrides(before, settings.options);
  const flaw =
    findOptionsProblem(protocol, options, voters)?.text ??
    (validateRuleChanges(before.rules, options.rules) && RULES_ARE_FIXED) ??
    rules.validateDiskReuse?.(before, options, voters);
  if (flaw !== undefined) throw new ForkRejectedError(`Cannot fork with these options: ${flaw}.`);
  const planted = listPlantedBugs(protocol).find((known) => known === bug);
  const plan = {
    title: getDefaultForkTitle(forkPoint),
    protocol,
    profile: info.profile,
    options,
    nodes: info.nodes.length,
    seed: settings.seed ?? info.seed,
    ...(settings.scenario === undefined ? {} : { scenario: settings.scenario }),
    ...(planted === undefined ? {} : { bug: planted }),
  };
  const header = createRunHeader(plan);
  const folder = path.join(place(header), RUN_FOLDERS.nodes);
  createFolder(folder);
  try {
    const restored = await restoreDisks({ traceFile, atNs, folder }, reaper);
    const notRestored = [...describeForkedRange(info), ...restored.restoration.notRestored];
    const restoration = { ...restored.restoration, notRestored };
    const scenario = readOriginalScenario(info);
    const { faults, ...continued } = planContinuation(
      forkPoint,
      restoration,
      scenario?.steps ?? [],
      settings,
    );
    const startOptions = rules.resolve(readRecordedOptions(getStartOptions(info)).options);
    return {
      ...continued,
      header: { ...header, nodes: restored.restoration.nodes.map(({ id }) => id) },
      options,
      fork: {
        from: { runId: info.runId, title: info.title, atNs },
        ...restored,
        restoration,
        faults,
        operationTimeoutMs: getOperationTimeoutMs(startOptions, scenario),
        zones: info.zones,
      },
      ...(planted === undefined ? {} : { bug: planted }),
    };
  } catch (error) {
    tryRemoveFolder(folder);
    throw error;
  }
}

function planContinuation(
  { info, atNs, actions, wasServing }: ForkPoint,
  restoration: RestoredClusterState,
  steps: readonly ScenarioStep[],
  { repeats = true, forMs, clients = restoration.workload.clients }: ProcessForkSettings,
): Pick<PreparedFork, 'continuation' | 'notRepeatable'> & Pick<ForkedRunInitialState, 'faults'> {
  const { repetition, impossible } = planRepetition(actions, atNs, steps);
  const { beforeStart, afterStart } = planKeptFaults(repetition.active, actions, atNs, restoration);
  const workload = clients > 0 ? [{ kind: 'workload', ...restoration.workload, clients } as const] : [];
  const later = repeats ? repetition : { ...repetition, actions: [] };
  return {
    faults: beforeStart,
    continuation: {
      wasServing,
      opening: [...afterStart, ...workload],
      expiries: planExpiries(actions, atNs),
      repetition: forMs === undefined ? later : endRepetition(later, forMs),
    },
    notRepeatable: repeats ? describeMissingActions('cannot', impossible, getVocabulary(info.protocol)) : [],
  };
}

/** Returns a sentence that compares the committed entries of the fork with those of the original run. */
export function describeCommittedEntries(
  { header, fork }: Pick<PreparedFork, 'header' | 'fork'>,
  same: readonly string[],
): string {
  const words = getVocabulary(header.protocol);
  const { committed } = fork.restoration;
  if (committed === null) return `Nothing had been ${words.committed} at that time.`;
  const { index } = committed;
  const [be, entries] =
    index === 1
      ? ['is', `${capitalize(words.entry)} 1`]
      : ['are', `${capitalize(words.entries)} 1 to ${index}`];
  if (same.length === 0)
    return `${entries} ${index === 1 ? 'was' : 'were'} ${words.committed}, but none of the nodes that started has a log that long.`;
  return `${entries}, ${words.committed} in the original run, ${be} identical on ${same.join(', ')}.`;
}
