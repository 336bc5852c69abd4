/** Prepares a run of a system other than the lab's own nodes: finds its program, and adapts the options to it. */
import { readChangedRules } from '../consensus/changed-rules/changed-rules.ts';
import type { ProtocolId, ProtocolOptions } from '../consensus/protocols.ts';
import { DEFAULT_BEHAVIOUR_OPTIONS } from '../consensus/raft/behaviour-options.ts';
import type { UserProgram } from '../node/node-messages.ts';
import type { System } from '../systems/system.ts';
import { getSystem, SYSTEMS } from '../systems/systems.ts';
import { getProtocolName } from '../trace/model/protocols/protocols.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import type { RunSystem } from '../trace/model/coverage/run-system.ts';
import { readProfile } from './profile.ts';
import { FileError } from './text-file.ts';
import { suggestOrList } from '../text/nearest-name.ts';

/** Returns a system by id, by default the lab's own nodes. Throws {@link FileError} if the id is unknown. */
export function readSystem(id: string | undefined): System {
  if (id === undefined || SYSTEMS.some((one) => one.id === id)) return getSystem(id);
  throw new FileError(
    `Unknown system "${id}". ${suggestOrList(
      id ?? '',
      SYSTEMS.map((one) => one.id),
      'systems',
    )}`,
  );
}

/** Like {@link readSystem}, for experiments and benchmarks, which cannot run the user's own program. */
export function readMeasurableSystem(id: string | undefined): System {
  const system = readSystem(id);
  if (system.needsProgram === true)
    throw new FileError(
      'Experiments and benchmarks cannot run your own program. To run it many times, use the test command with --test-count.',
    );
  return system;
}

/** Returns the program with the settings that a stage requires, if the scenario is one. */
export function adaptProgramToStage(
  program: UserProgram | undefined,
  { stage }: { readonly stage?: Pick<UserProgram, 'workload'> | undefined },
): UserProgram | undefined {
  return program && stage
    ? { ...program, workload: stage.workload, withoutServices: true, endsPromptly: true }
    : program;
}

/**
 * Returns the system and version for the run header, or undefined for the lab's own nodes. Throws
 * {@link FileError} if the system's program is not installed.
 */
export async function findRunSystem(system: System, program?: UserProgram): Promise<RunSystem | undefined> {
  if (system.needsProgram === true) {
    if (program === undefined) throw new FileError('This run needs your own program. Name it with --bin.');
    return { id: system.id, version: program.name };
  }
  const found = await system.find?.();
  if (found === undefined) return undefined;
  if ('missing' in found) throw new FileError(`Cannot run ${system.name}: ${found.missing}`);
  return { id: system.id, version: found.version };
}

/**
 * Returns the options that a system runs with when `requested` are asked for. Those that the lab cannot set come
 * from the system's own profile. Throws {@link FileError} if the system cannot run like this.
 */
export function adaptToSystem(
  system: System,
  protocol: ProtocolId,
  requested: ProtocolOptions,
  nodes: number,
): ProtocolOptions {
  const { name, profile, settableOptions, adaptOptions } = system;
  if (system !== getSystem(undefined) && readChangedRules(requested) !== undefined)
    throw new FileError(
      `A changed rule runs only on the lab's own nodes, not on ${name}. Remove the rule or the system.`,
    );
  if (adaptOptions === undefined) return requested;
  if (protocol !== 'raft')
    throw new FileError(`${name} implements Raft, so it cannot run ${getProtocolName(protocol)}.`);
  const settable = Object.entries(requested).filter(
    ([option]) => settableOptions?.includes(option) !== false,
  );
  const fixed = profile === undefined ? requested : readProfile(profile).options;
  try {
    return adaptOptions({ ...fixed, ...Object.fromEntries(settable) }, nodes);
  } catch (error) {
    throw error instanceof RequestRejectedError ? new FileError(error.message, { cause: error }) : error;
  }
}

/**
 * Like {@link listOverruledOptions}, for options that come from a profile or an earlier run. It leaves out the
 * options that only make the lab's nodes imitate a system, because a real system brings its own behaviour.
 */
export function listOverruledSettings(requested: ProtocolOptions, adapted: ProtocolOptions): string[] {
  const names = Object.keys(requested).filter(
    (name) => !Object.hasOwn(DEFAULT_BEHAVIOUR_OPTIONS, name) && name !== 'overlapPersistence',
  );
  return listOverruledOptions(names, requested, adapted);
}

/** Returns those of the named options whose requested value the system does not run with. */
export function listOverruledOptions(
  names: readonly string[],
  requested: ProtocolOptions,
  adapted: ProtocolOptions,
): string[] {
  const read = (options: object, name: string): string =>
    JSON.stringify((options as Record<string, unknown>)[name]);
  return names.filter((name) => read(requested, name) !== read(adapted, name));
}
