/** Forks a run by starting a new cluster of real processes whose disks are restored from the trace. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { restoreDisks, type ForkedRunInitialState } from '../../cluster/restore-disks.ts';
import { isProtocolId, getProtocol, type ProtocolOptions } from '../../consensus/protocols.ts';
import { listPlantedBugs, type PlantedBug } from '../../node/planted-bugs.ts';
import { SYSTEMS } from '../../systems/systems.ts';
import { getNamedSystem } from '../../trace/model/coverage/run-system.ts';
import { describeForkedRange } from '../../trace/wording/describe-forked-range.ts';
import { capitalize } from '../../text/words.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { WorkloadRequest } from '../../trace/model/commands/workload.ts';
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
import { toWorkloadField } from '../language/workload.ts';

/** Returns the text of a scenario that runs only the client workload for `forMs`. */
export function createWorkloadOnlyScenario(title: string, workload: WorkloadRequest, forMs: number): string {
  return JSON.stringify({
    format: 'quorum-lab/scenario',
    version: 1,
    title: title.slice(0, 120),
    cluster: { nodes: 1, profile: 'workshop' },
    workload: toWorkloadField(workload),
    steps: [{ after: `${forMs}ms`, end: 'run' }],
  });
}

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

/** Everything needed to start a cluster from the state of a recorded run. */
export interface PreparedFork {
  readonly header: RunHeader;
  readonly options: ProtocolOptions;
  readonly fork: ForkedRunInitialState;
  readonly bug?: PlantedBug;
}

/** Settings for a fork that runs on real processes. */
interface ProcessForkSettings {
  /** Option overrides. Any option may change, because the nodes are started with the new values. */
  readonly options?: OptionOverrides;
  readonly seed?: number;
  /** The text of the scenario to run in the fork. */
  readonly scenario?: string;
}

/**
 * Restores the nodes' disks into the new run's folder. If a node cannot be restored, removes the restored
 * disks and rejects with a message that names the node.
 */
export async function prepareFork(
  forkPoint: ForkPoint,
  continuation: ProcessForkSettings,
  place: (header: RunHeader) => string,
  reaper: ChildProcessReaper,
): Promise<PreparedFork> {
  const { traceFile, info, atNs } = forkPoint;
  const system = getNamedSystem(info);
  if (system !== undefined) {
    const reason = SYSTEMS.find(({ id }) => id === system.id)?.abilities.fork;
    throw new ForkRejectedError(
      `A run of ${system.name} cannot be forked, because ${reason ?? 'the lab cannot restore its disks'}.`,
    );
  }
  if (atNs > info.durationNs) throw pastEndError(forkPoint);
  const { bug = scheduledBug(info), options: recorded } = readRecordedOptions(info.options);
  const { protocol } = info;
  if (!isProtocolId(protocol))
    throw new ForkRejectedError(`The run "${info.title}" uses ${protocol}, which Quorum Lab cannot run.`);
  const rules = getProtocol(protocol).options;
  const voters = info.nodes.length;
  const before = rejectOnRangeError(() => rules.resolve(recorded));
  const options = applyOptionOverrides(before, continuation.options);
  const flaw =
    findOptionsProblem(protocol, options, voters)?.text ?? rules.validateDiskReuse?.(before, options, voters);
  if (flaw !== undefined) throw new ForkRejectedError(`Cannot fork with these options: ${flaw}.`);
  const planted = listPlantedBugs(protocol).find((known) => known === bug);
  const plan = {
    title: getDefaultForkTitle(forkPoint),
    protocol,
    profile: info.profile,
    options,
    nodes: info.nodes.length,
    seed: continuation.seed ?? info.seed,
    ...(continuation.scenario === undefined ? {} : { scenario: continuation.scenario }),
    ...(planted === undefined ? {} : { bug: planted }),
  };
  const header = createRunHeader(plan);
  const folder = path.join(place(header), RUN_FOLDERS.nodes);
  mkdirSync(folder, { recursive: true });
  try {
    const restored = await restoreDisks({ traceFile, atNs, folder }, reaper);
    const notRestored = [...describeForkedRange(info), ...restored.restoration.notRestored];
    const restoration = { ...restored.restoration, notRestored };
    return {
      header: { ...header, nodes: restored.restoration.nodes.map(({ id }) => id) },
      options,
      fork: {
        from: { runId: info.runId, title: info.title, atNs },
        ...restored,
        restoration,
        zones: info.zones,
      },
      ...(planted === undefined ? {} : { bug: planted }),
    };
  } catch (error) {
    tryRemoveFolder(folder);
    throw error;
  }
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
