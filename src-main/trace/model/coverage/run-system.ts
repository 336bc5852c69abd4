/**
 * The system whose members a run recorded, such as etcd. A system is not a protocol: several systems
 * implement Raft. A trace stores its system among the run's `versions`, which exports keep.
 */
import { replaceUnprintable } from '../../../text/replace-unprintable.ts';

export interface RunSystem {
  readonly id: string;
  readonly version: string;
}

/** Returns the entries of `versions` that name the system. */
export function toSystemVersions(system: RunSystem | undefined): Record<string, string> {
  return system === undefined ? {} : { system: system.id, 'system version': system.version };
}

/** Returns the system that `versions` names, if any. The values may come from an untrusted file. */
export function readRunSystem(versions: object): RunSystem | undefined {
  const { system: id, 'system version': version } = versions as Record<string, unknown>;
  return typeof id === 'string' && typeof version === 'string' ? { id, version } : undefined;
}

/** A run's system with the name that users see, such as `Consul`. */
export interface NamedRunSystem extends RunSystem {
  readonly name: string;
}

/** The key in `versions` for the system's name. It is stored so that a trace can show it without the lab. */
export const SYSTEM_NAME_KEY = 'system name';

/** Returns the system of a run header or trace with its name, or undefined for the lab's own nodes. */
export function getNamedSystem({
  system,
  versions,
}: {
  readonly system?: RunSystem;
  readonly versions: Readonly<Record<string, unknown>>;
}): NamedRunSystem | undefined {
  const name = versions[SYSTEM_NAME_KEY];
  return system && { ...system, name: typeof name === 'string' ? name : system.id };
}

/** True if the nodes run the user's own program. The system's `version` is then the program's base name. */
export function isUserProgram(system: Pick<RunSystem, 'id'> | undefined): boolean {
  return system?.id === 'program';
}

/** Returns a label such as `etcd 3.5.16`, or `raft.py` for the user's own program. */
export function formatSystem(system: NamedRunSystem): string {
  return replaceUnprintable(isUserProgram(system) ? system.version : `${system.name} ${system.version}`);
}
