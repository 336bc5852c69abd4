/** Applies faults to a node's process and disk from outside the process. */
import { randomInt } from 'node:crypto';
import {
  explainWhyFileCannotBeCorrupted,
  restoreDiskCopy,
  flipRandomBit,
  wipeDisk,
} from '../node/disk/disk-damage.ts';
import { applyPowerLoss } from '../node/disk/power-loss.ts';
import { createSeededRandom } from '../node/random.ts';
import type { EventId } from '../trace/model/events.ts';
import type { Fault, FaultOf, NodeFault } from '../trace/model/faults/fault.ts';
import { STOP_GRACE_MS, diskOf, type ClusterMember } from '../systems/member.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';

const KEPT_STEPS = 2 ** 32;

/** Throws {@link RequestRejectedError} if the node's disk does not allow the fault. */
export function assertFaultApplicable(fault: NodeFault, node: ClusterMember): void {
  const { type } = fault;
  if (type === 'bit-rot') {
    const nothing = explainWhyFileCannotBeCorrupted(diskOf(node).folder, fault.file);
    if (nothing !== undefined)
      throw new RequestRejectedError('no-file-to-corrupt', `Cannot flip a bit on ${node.id}: ${nothing}.`);
  }
  if (type === 'stale-disk' && !diskOf(node).hasCopy)
    throw new RequestRejectedError(
      'no-disk-copy',
      `There is no copy of the disk of ${node.id}. Make one first with copy-disk.`,
    );
}

/** Fills in a fault's random parameters when it starts, so that the recorded fault is complete. */
export function fillRandomParameters(fault: Fault): Fault {
  if (fault.type === 'power-loss')
    return { ...fault, kept: fault.kept ?? randomInt(KEPT_STEPS) / KEPT_STEPS };
  if (fault.type === 'bit-rot') return { ...fault, seed: fault.seed ?? randomInt(KEPT_STEPS) };
  return fault;
}

/**
 * Returns a function with which the supervisor applies a fault from outside the node, for example with a
 * signal. Returns undefined if the node must apply the fault itself.
 */
export function getOutOfProcessFaultHandler(
  fault: NodeFault,
): ((node: ClusterMember, cause?: EventId) => Promise<void> | void) | undefined {
  switch (fault.type) {
    case 'kill':
      return fault.point === undefined ? (node, cause) => node.kill(cause) : undefined;
    case 'stop':
      return (node, cause) => node.stop(STOP_GRACE_MS, cause);
    case 'pause':
      return (node, cause) => node.pause(cause);
    case 'bit-rot':
      return async (node, cause) => {
        await node.kill(cause);
        flipRandomBit(diskOf(node).folder, fault.file, createSeededRandom(fault.seed ?? 0));
      };
    case 'stale-disk':
      return async (node, cause) => {
        await node.kill(cause);
        restoreDiskCopy(diskOf(node).copyFolder, diskOf(node).folder);
      };
    case 'wiped-disk':
      return async (node, cause) => {
        await node.kill(cause);
        wipeDisk(diskOf(node).folder);
      };
    default:
      return undefined;
  }
}

/** Discards the unsynced data on the disk of a node that lost power. */
export function discardUnsyncedData(node: ClusterMember, loss: FaultOf<'power-loss'>): void {
  const { folder, witness } = diskOf(node);
  applyPowerLoss(folder, loss.kept ?? 0, witness);
}
