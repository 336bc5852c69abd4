/**
 * The {@link Protocol} interface, which bundles everything that the app needs to run a consensus protocol.
 */
import type { Configuration, LogIndex, Milliseconds, NodeId, StorageRow, StorageId } from './replica.ts';
import type { OptionSchema } from './option-schema.ts';
import type { InspectableReplica } from './status.ts';

/** The timer settings that every protocol has. A timing profile (a named preset) provides their values. */
export interface TimerSettings {
  readonly electionTimeoutMs: { readonly min: Milliseconds; readonly max: Milliseconds };
  readonly heartbeatMs: Milliseconds;
}

/** New option values for a running replica. Omitted options keep their values. */
export type OptionUpdates<Options extends TimerSettings> = Partial<Omit<Options, 'electionTimeoutMs'>> & {
  readonly electionTimeoutMs?: Partial<TimerSettings['electionTimeoutMs']>;
};

interface ProtocolOptionSpec<Options extends TimerSettings> {
  readonly forms: Readonly<Record<keyof Options, OptionSchema>>;
  /** The defaults, which follow the protocol's paper. */
  readonly defaults: Options;
  /**
   * Fills in defaults for omitted options.
   *
   * @throws RangeError that names the option if a value is invalid or a combination is unsafe.
   */
  resolve(given: TimerSettings & Partial<Options>): Options;
  /**
   * Returns an error message if the options are invalid or unsafe, or undefined if they are valid. The
   * message starts with the option's name. Pass the number of `voters` if it is known.
   */
  flaw(options: Options, voters?: number): string | undefined;
  /**
   * Returns an error message if the changes cannot be made at runtime, or undefined if they can. The message
   * starts with the option's name.
   */
  validateChanges(options: Options, changes: OptionUpdates<Options>): string | undefined;
  /**
   * Checks that a cluster can start with new options (`after`) on disks that were written with the old
   * options (`before`). Returns an error message that starts with the option's name, or undefined if the
   * change is safe. A protocol that allows every such change omits this method.
   */
  validateDiskReuse?(before: Options, after: Options, voters: number): string | undefined;
}

export interface ReplicaConfig<Options, Bug> {
  readonly id: NodeId;
  /**
   * The initial membership. A node that joins later gets `EMPTY_CONFIGURATION` and learns the membership from
   * the log.
   */
  readonly configuration: Configuration;
  /**
   * The id of the disk that `rows` were read from. If it is absent, the replica assumes that the disk has not
   * been replaced.
   */
  readonly storageId?: StorageId;
  readonly options: Options;
  /** All records that this node persisted before it restarted. Empty on the first start. */
  readonly rows: readonly StorageRow[];
  /**
   * The index of the last entry that this node's state machine has already applied. Entries up to it are not
   * applied again. It must be at least the index of the snapshot in `rows`.
   */
  readonly applied: LogIndex;
  /** Returns a uniform random number in [0, 1). */
  readonly random: () => number;
  readonly now: Milliseconds;
  /** A deliberately injected ("planted") bug that replaces one of the protocol's rules. */
  readonly bug?: Bug;
}

export interface Protocol<Options extends TimerSettings, Bug extends string> {
  /**
   * Creates a replica from its persisted state.
   *
   * @throws RangeError if an option or the configuration is invalid.
   * @throws Error that names the row if the persisted state is corrupt.
   */
  create(config: ReplicaConfig<Options, Bug>): InspectableReplica;
  readonly options: ProtocolOptionSpec<Options>;
  readonly bugs: readonly Bug[];
}

/** Returns `bug` if it is one of this protocol's planted bugs, and otherwise undefined. */
export function getPlantedBugByName<Bug extends string>(
  { bugs }: { readonly bugs: readonly Bug[] },
  bug: string | null | undefined,
): Bug | undefined {
  return bugs.find((known) => known === bug);
}

/**
 * Merges the changes into the options. Nested objects are merged field by field. Use `validateChanges` to
 * validate the changes.
 */
export function mergeOptionChanges<Options extends TimerSettings>(
  options: Options,
  changes: OptionUpdates<Options>,
): Options {
  const changed = { ...options } as unknown as Record<string, unknown>;
  for (const [name, value] of Object.entries(changes)) {
    const before = changed[name];
    changed[name] = isRecord(before) && isRecord(value) ? { ...before, ...value } : value;
  }
  return changed as unknown as Options;
}

function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
