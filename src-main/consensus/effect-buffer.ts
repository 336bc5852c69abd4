/**
 * Collects the effects (messages to send, disk writes, replies) that a replica produces while it handles one
 * input.
 */
import type {
  ChainHash,
  ReplicaEffects,
  Entry,
  LogIndex,
  StateMachineRequest,
  Message,
  PersistRequest,
  ReadId,
  ReplicaReply,
  StorageRow,
  StorageRowRange,
  ReplicaTransition,
} from './replica.ts';

export interface EffectBuffer {
  deletes: StorageRowRange[];
  puts: StorageRow[];
  send: Message[];
  sendAfterPersist: Message[];
  reads: { id: ReadId; atIndex: LogIndex }[];
  machine: StateMachineRequest[];
  replies: ReplicaReply[];
  transitions: ReplicaTransition[];
}

export function createEffectBuffer(): EffectBuffer {
  return {
    deletes: [],
    puts: [],
    send: [],
    sendAfterPersist: [],
    reads: [],
    machine: [],
    replies: [],
    transitions: [],
  };
}

const NONE: readonly never[] = [];

/**
 * Moves the buffered effects into a {@link ReplicaEffects} object. The caller passes the disk write
 * separately, as `persist`. Lists that are still empty stay in the buffer for the next step: most steps fill
 * only one or two lists, and allocating all of them again would cost more than the rest of the step.
 */
export function takeEffects(
  out: EffectBuffer,
  persist: PersistRequest | undefined,
  apply: readonly Entry[],
  applyHash: ChainHash,
): ReplicaEffects {
  const send = filled(out.send);
  const sendAfterPersist = filled(out.sendAfterPersist);
  const reads = filled(out.reads);
  const machine = filled(out.machine);
  const replies = filled(out.replies);
  const transitions = filled(out.transitions);
  if (send !== NONE) out.send = [];
  if (sendAfterPersist !== NONE) out.sendAfterPersist = [];
  if (reads !== NONE) out.reads = [];
  if (machine !== NONE) out.machine = [];
  if (replies !== NONE) out.replies = [];
  if (transitions !== NONE) out.transitions = [];
  // Two nearly identical object literals are faster than adding `persist` with a spread.
  return persist === undefined
    ? { send, sendAfterPersist, apply, applyHash, reads, machine, replies, transitions }
    : { persist, send, sendAfterPersist, apply, applyHash, reads, machine, replies, transitions };
}

/** Removes and returns the pending row writes and deletes. */
export function takePendingRowChanges(out: EffectBuffer): Omit<PersistRequest, 'id'> {
  const { deletes, puts } = out;
  out.deletes = [];
  out.puts = [];
  return { deletes, puts };
}

/**
 * Returns the list, or the shared empty array `NONE` if the list is empty. That lets the effect buffer reuse
 * its own empty list in the next step.
 */
function filled<T>(list: readonly T[]): readonly T[] {
  return list.length === 0 ? NONE : list;
}
