/**
 * Cluster configurations and membership changes (Raft §6; Raft dissertation §4): validates a change and
 * computes the resulting configuration.
 */
import { isJointConfiguration, listMembers } from './members.ts';
import type { Configuration, MembershipChange, NodeId, StorageId } from './replica.ts';

const NONE: readonly never[] = [];

/**
 * A configuration with no members. A joining node starts with it and learns the membership from the log or a
 * snapshot.
 */
export const EMPTY_CONFIGURATION: Configuration = {
  voters: NONE,
  outgoing: NONE,
  learners: NONE,
  learnersNext: NONE,
  autoLeave: false,
  storage: {},
};

export function createVoterConfiguration(
  voters: readonly NodeId[],
  storage: Readonly<Record<NodeId, StorageId>> = {},
): Configuration {
  return { ...EMPTY_CONFIGURATION, voters: [...voters].sort(), storage };
}

/**
 * Formats a configuration, such as `n1 n2 n3`, or `n1 n2 n3 → n2 n3 n4 + learner n5` for a joint
 * configuration.
 */
export function describeConfiguration({ voters, outgoing, learners, learnersNext }: Configuration): string {
  const half = voters.join(' ');
  const halves = outgoing.length === 0 ? half : `${outgoing.join(' ')} → ${half}`;
  const allLearners = [...learners, ...learnersNext];
  const others =
    allLearners.length === 0
      ? ''
      : ` + ${allLearners.length === 1 ? 'learner' : 'learners'} ${allLearners.join(' ')}`;
  return `${halves}${others}`;
}

/** The result of a membership change: the new configuration, or the reason why the change was rejected. */
export type ConfigurationChangeResult =
  | { readonly configuration: Configuration }
  | { readonly refusal: string };

export function isChangeRejected(
  changed: ConfigurationChangeResult,
): changed is { readonly refusal: string } {
  return 'refusal' in changed;
}

/**
 * Applies membership changes and returns the configuration to append to the log, or the reason for rejecting
 * them.
 *
 * @param transition `auto` uses a single-server change if possible, and otherwise a joint configuration that
 *   the leader leaves automatically (as in etcd's ConfChangeV2).
 */
export function changeConfiguration(
  from: Configuration,
  changes: readonly MembershipChange[],
  transition: 'auto' | 'simple' | 'joint' | 'joint-explicit',
): ConfigurationChangeResult {
  if (isJointConfiguration(from))
    return {
      refusal: `the cluster is in a joint configuration (${describeConfiguration(from)}): leave it before making another change`,
    };
  const twice = changes.find(({ node }, at) =>
    changes.some((other, before) => before < at && other.node === node),
  );
  if (twice !== undefined) return { refusal: `${twice.node} appears in more than one change` };
  if (changes.length === 0) return { refusal: 'the request contains no changes' };
  const target = withChanges(from, changes);
  if (typeof target === 'string') return { refusal: target };
  const moved = countMoved(from.voters, target.voters);
  const joint =
    transition === 'joint' || transition === 'joint-explicit' || (transition === 'auto' && moved > 1);
  if (!joint) {
    if (moved > 1) {
      return {
        refusal: `${moved} voters would change at once, so the old and new majorities might not overlap: change one voter at a time or use a joint configuration (Raft dissertation §4.1)`,
      };
    }
    return { configuration: target };
  }
  const demoted = from.voters.filter((node) => target.learners.includes(node));
  return {
    configuration: {
      voters: target.voters,
      outgoing: from.voters,
      // A voter that is demoted to learner keeps its vote in the old (`outgoing`) configuration until joint
      // consensus ends.
      learners: target.learners.filter((node) => !demoted.includes(node)),
      learnersNext: demoted,
      autoLeave: transition !== 'joint-explicit',
      storage: { ...from.storage, ...target.storage },
    },
  };
}

/** Returns the configuration that ends the joint phase, which is the second step of a joint change. */
export function leaveJointConfiguration(from: Configuration): ConfigurationChangeResult {
  if (!isJointConfiguration(from)) return { refusal: 'the cluster is not in a joint configuration' };
  const { voters, learners, learnersNext, storage } = from;
  const left = { ...EMPTY_CONFIGURATION, voters, learners: [...learners, ...learnersNext].sort() };
  return { configuration: { ...left, storage: storageOf(left, storage) } };
}

function withChanges(from: Configuration, changes: readonly MembershipChange[]): Configuration | string {
  const voters = new Set(from.voters);
  const learners = new Set(from.learners);
  const storage: Record<NodeId, StorageId> = { ...from.storage };
  for (const change of changes) {
    const { node } = change;
    const disk = change.kind === 'remove' ? undefined : change.storage;
    const newDisk = disk !== undefined && storage[node] !== undefined && storage[node] !== disk;
    if (newDisk && voters.has(node))
      return `${node} is a voter with disk ${storage[node]}: remove it first, then add it as a learner with disk ${disk}`;
    if (newDisk && change.kind === 'add-voter')
      return `${node} has a different disk than the configuration lists: it can rejoin only as a learner`;
    if (disk !== undefined) storage[node] = disk;
    switch (change.kind) {
      case 'add-voter':
        if (voters.has(node)) return `${node} is already a voter`;
        learners.delete(node);
        voters.add(node);
        break;
      case 'add-learner':
        if (learners.has(node) && !newDisk) return `${node} is already a learner`;
        voters.delete(node);
        learners.add(node);
        break;
      case 'remove':
        if (!voters.delete(node) && !learners.delete(node)) return `${node} is not a member`;
    }
  }
  if (voters.size === 0) return 'the change would leave the cluster without any voters';
  const target = { ...EMPTY_CONFIGURATION, voters: [...voters].sort(), learners: [...learners].sort() };
  return { ...target, storage: storageOf(target, storage) };
}

/** Returns the number of voters that are added or removed. */
function countMoved(from: readonly NodeId[], to: readonly NodeId[]): number {
  const joined = to.filter((node) => !from.includes(node)).length;
  return joined + from.filter((node) => !to.includes(node)).length;
}

function storageOf(
  configuration: Configuration,
  storage: Readonly<Record<NodeId, StorageId>>,
): Record<NodeId, StorageId> {
  const kept: Record<NodeId, StorageId> = {};
  for (const node of listMembers(configuration)) {
    const disk = storage[node];
    if (disk !== undefined) kept[node] = disk;
  }
  return kept;
}

/**
 * Returns an error message if the argument is not a valid configuration, or undefined if it is valid. Accepts
 * JSON text or a parsed value.
 */
export function validateConfiguration(given: unknown): string | undefined {
  let value = given;
  if (typeof given === 'string') {
    try {
      value = JSON.parse(given);
    } catch {
      return 'it is not valid JSON';
    }
  }
  if (typeof value !== 'object' || value === null) return 'it is not an object';
  const { voters, outgoing, learners, learnersNext, autoLeave, storage } = value as Record<string, unknown>;
  if (!isNodeList(voters) || !isNodeList(outgoing) || !isNodeList(learners) || !isNodeList(learnersNext))
    return 'voters, outgoing, learners and learnersNext must be lists of nodes without duplicates';
  if (typeof autoLeave !== 'boolean') return 'autoLeave must be true or false';
  if (
    typeof storage !== 'object' ||
    storage === null ||
    Object.values(storage).some((id) => typeof id !== 'string')
  )
    return 'storage must map each node to a disk id';
  if (voters.length === 0 && outgoing.length > 0) return 'the joint configuration has no incoming voters';
  const both = learners.find((node) => voters.includes(node) || outgoing.includes(node));
  if (both !== undefined) return `${both} is both a voter and a learner`;
  const invalid = learnersNext.find((node) => !outgoing.includes(node) || voters.includes(node));
  if (invalid !== undefined) return `${invalid} is in learnersNext but is not an outgoing voter`;
  return undefined;
}

/**
 * Parses and validates a configuration.
 *
 * @throws Error that describes the problem if the configuration is invalid.
 */
export function readConfiguration(given: unknown): Configuration {
  const flaw = validateConfiguration(given);
  if (flaw !== undefined) throw new Error(`Invalid configuration: ${flaw}`);
  return (typeof given === 'string' ? JSON.parse(given) : given) as Configuration;
}

export function serializeConfiguration(configuration: Configuration): string {
  return JSON.stringify(configuration);
}

function isNodeList(value: unknown): value is NodeId[] {
  return (
    Array.isArray(value) &&
    value.every((node) => typeof node === 'string' && node !== '') &&
    new Set(value).size === value.length
  );
}
