/** Resolves the protocol and options that a scenario's cluster starts with. */
import { PROTOCOLS, type ProtocolId, type ProtocolOptions } from '../consensus/protocols.ts';
import { listPlantedBugs } from '../node/planted-bugs.ts';
import { isLeaderlessProtocol, getProtocolName } from '../trace/model/protocols/protocols.ts';
import {
  findStepUnsupportedByProtocol,
  findStepUnsupportedBySystem,
  findUnsupportedReadMode,
  findUnobservableWait,
} from './language/unsupported-features.ts';
import { findGivenLogsConflict, type ResolvedCluster } from './language/given-logs-field.ts';
import { GROUPS_NEED_RAFT, GROUPS_NEED_SIMULATION } from './language/groups.ts';
import { blankSkippedSteps, flattenSteps } from './language/step.ts';
import { resolveProfileOptions, splitOptionsByProtocolSupport } from './options.ts';
import { readProfile } from './profile.ts';
import { explainUnsupportedBug, type Scenario } from './scenario.ts';
import { adaptToSystem, listOverruledOptions, readSystem } from './system-setup.ts';
import { omitRandomPauses } from './language/stage-pauses.ts';
import { FileError } from './text-file.ts';
import { getYamlFieldLocation } from './yaml-file.ts';
import type { System } from '../systems/system.ts';

export interface ClusterSetup {
  readonly system: System;
  readonly protocol: ProtocolId;
  /** The name of the profile that the options are based on. */
  readonly profile: string;
  readonly options: ProtocolOptions;
  /** Options from the profile or the scenario that were dropped because the protocol or system lacks them. */
  readonly leftOut: readonly string[];
}

/** A valid scenario cannot run with the chosen system, protocol or engine. */
export class CannotRunError extends FileError {
  /** The message without the scenario's title and location. */
  readonly reason: string;

  /** @param predicate The rest of the sentence after "cannot". */
  constructor(title: string, predicate: string, location = '') {
    super(`${location}"${title}" cannot ${predicate}`);
    this.reason = `Cannot ${predicate}`;
  }
}

/** A system, protocol or profile to use instead of the one in the scenario. */
interface SetupOverrides {
  readonly system?: string | undefined;
  readonly protocol?: ProtocolId | undefined;
  readonly profile?: string | undefined;
}

/**
 * Returns the protocol and options to start the cluster with. Throws {@link FileError} if the scenario uses a
 * feature that the requested protocol lacks, or options that the system refuses.
 */
export function resolveClusterSetup(scenario: Scenario, overrides: SetupOverrides = {}): ClusterSetup {
  const { cluster } = scenario;
  const system = readSystem(overrides.system ?? cluster.system);
  if (cluster.firstNode === 'n0' && system.needsProgram !== true)
    throw new FileError(`"${scenario.title}" has a node n0, which only your own program can have.`);
  if (cluster.groups !== undefined && system.abilities.simulation !== undefined)
    throw new CannotRunError(scenario.title, `run on ${system.name}: ${GROUPS_NEED_SIMULATION}.`);
  const profile = overrides.profile ?? system.profile ?? cluster.profile;
  const { protocol, options: requested, leftOut } = resolveOptions(scenario, profile, overrides.protocol);
  assertCanBuildLogs(scenario, { system: system.id, protocol, options: requested });
  const options = adaptToSystem(system, protocol, requested, cluster.nodes);
  const overruled = listOverruledOptions(Object.keys(cluster.options), requested, options);
  return { system, protocol, profile, options, leftOut: [...leftOut, ...overruled] };
}

/** Throws {@link CannotRunError} if the scenario has `logs`, and a flag has chosen a setting that they exclude. */
export function assertCanBuildLogs(scenario: Scenario, cluster: ResolvedCluster): void {
  const conflict = findGivenLogsConflict(scenario, cluster);
  if (conflict !== undefined) throw new CannotRunError(scenario.title, `run: ${conflict.message}.`);
}

function resolveOptions(
  scenario: Scenario,
  profileName: string,
  requestedProtocol: ProtocolId | undefined,
): Pick<ClusterSetup, 'protocol' | 'options' | 'leftOut'> {
  const { cluster } = scenario;
  const profile = readProfile(profileName, requestedProtocol ?? cluster.protocol);
  const { protocol } = profile;
  if (cluster.groups !== undefined && protocol !== 'raft')
    throw new CannotRunError(
      scenario.title,
      `be run with ${getProtocolName(protocol)}: ${GROUPS_NEED_RAFT}.`,
    );
  const isAsWritten = protocol === (cluster.protocol ?? readProfile(cluster.profile).protocol);
  // The bug may come from an override instead of the scenario file, in which case the schema has not checked
  // that the protocol supports it.
  const bugProblem = explainUnsupportedBug(protocol, scenario);
  const why =
    bugProblem ?? (isAsWritten ? undefined : findStepUnsupportedByProtocol(protocol, scenario)?.message);
  if (why !== undefined)
    throw new CannotRunError(scenario.title, `be run with ${getProtocolName(protocol)}: ${why}.`);
  if (isAsWritten) {
    const options = resolveProfileOptions(profile, cluster.options);
    return { protocol, options, leftOut: profile.leftOut };
  }
  const { known, foreign } = splitOptionsByProtocolSupport(cluster.options, protocol);
  const leftOut = new Set([...profile.leftOut, ...Object.keys(foreign)]);
  return { protocol, options: resolveProfileOptions(profile, known), leftOut: [...leftOut] };
}

/**
 * Call this before a scenario starts on real processes.
 * @param source the scenario's file and text, so that the error can name the line
 * @param system the system to run, if it is not the lab's own nodes
 * @throws FileError if the scenario needs something that the system lacks on this machine
 */
export function assertPlatformSupportsScenario(
  { title, cluster, workload, steps: allSteps, stage, bug }: Scenario,
  source?: { readonly file: string; readonly text: string },
  system?: Pick<System, 'id' | 'name' | 'abilities' | 'coverage'>,
): void {
  const locate = (path: readonly PropertyKey[]): string =>
    source === undefined ? '' : `${getYamlFieldLocation(source.file, source.text, path)}: `;
  if (cluster.groups !== undefined)
    throw new CannotRunError(
      title,
      `run on real processes: ${GROUPS_NEED_SIMULATION}.`,
      locate(['cluster', 'groups']),
    );
  const steps = blankSkippedSteps(allSteps, system?.id);
  const noBugs = bug === undefined ? undefined : system?.abilities['planted-bugs'];
  const flaw =
    noBugs === undefined
      ? system &&
        (findStepUnsupportedBySystem(
          system.name,
          system.abilities,
          stage ? steps.map(omitRandomPauses) : steps,
        ) ??
          findUnsupportedReadMode({ workload, steps }, () => system.abilities['read-modes']) ??
          findUnobservableWait(steps, system.coverage))
      : { path: ['bug'], message: noBugs };
  if (flaw !== undefined) throw new CannotRunError(title, `run: ${flaw.message}.`, locate(flaw.path));
}

/** True if an installed system can run the scenario, so that the lab may suggest it. */
export function canRunOnSystem(scenario: Scenario, id: string): boolean {
  try {
    assertPlatformSupportsScenario(scenario, undefined, resolveClusterSetup(scenario, { system: id }).system);
    return scenario.engines.includes('process');
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}

/**
 * Returns the protocols that a scenario applies to. For a scenario with a planted bug, these are all
 * protocols that support both the bug and the steps. For other scenarios, they are the protocols named in the
 * `under` field of its expectations or, if none are named, the scenario's own protocol.
 */
export function listApplicableProtocols({ cluster, steps, expect, bug }: Scenario): ProtocolId[] {
  if (cluster.groups !== undefined) return ['raft'];
  const { protocol: own } = cluster;
  // The steps of a basic Paxos scenario assume that there is no leader, so the scenario cannot be used with a
  // protocol that elects one.
  if (bug !== undefined && own !== undefined && isLeaderlessProtocol(own)) return [own];
  if (bug !== undefined)
    return (Object.keys(PROTOCOLS) as ProtocolId[]).filter(
      (protocol) =>
        listPlantedBugs(protocol).includes(bug) &&
        findStepUnsupportedByProtocol(protocol, { steps, expect }) === undefined,
    );
  const expected = [...expect, ...flattenSteps(steps).flatMap((step) => step.expect ?? [])];
  const named = new Set(expected.flatMap(({ under }) => under ?? []));
  return named.size > 0 ? [...named] : [readProfile(cluster.profile, cluster.protocol).protocol];
}

/** Returns a note that lists the dropped options, or undefined if none were dropped. */
export function describeIgnoredOptions({
  system,
  protocol,
  leftOut,
}: Pick<ClusterSetup, 'protocol' | 'leftOut'> & { readonly system?: System }): string | undefined {
  if (leftOut.length === 0) return undefined;
  if (system?.adaptOptions !== undefined)
    return `Options ignored or adjusted because ${system.name} cannot run with them: ${leftOut.join(', ')}`;
  return `Options ignored because ${getProtocolName(protocol)} does not have them: ${leftOut.join(', ')}`;
}
