/**
 * The system whose members a run recorded, such as etcd. A system is not a protocol: several systems
 * implement Raft. A trace stores its system among the run's `versions`, which exports and redaction keep.
 */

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
