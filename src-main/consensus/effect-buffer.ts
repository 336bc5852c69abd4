/** Collects the effects of a replica's current step. */
import type {
  ChainHash,
  Effects,
  Entry,
  LogIndex,
  StateMachineRequest,
  Message,
  PersistRequest,
  ReadId,
  Reply,
  Row,
  RowRange,
  Transition,
} from './replica.ts';

export interface EffectBuffer {
  deletes: RowRange[];
  puts: Row[];
  send: Message[];
  sendAfterPersist: Message[];
  reads: { id: ReadId; atIndex: LogIndex }[];
  machine: StateMachineRequest[];
  replies: Reply[];
  transitions: Transition[];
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
 * Moves the collected effects into an {@link Effects} object. Rows are passed separately, in `persist`. Empty
 * lists are reused for the next step: most steps fill only one or two, and allocating new ones would cost
 * more than the rest of the step.
 */
export function takeEffects(
  out: EffectBuffer,
  persist: PersistRequest | undefined,
  apply: readonly Entry[],
  applyHash: ChainHash,
): Effects {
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
  // The object literal is repeated because spreading is slower.
  return persist === undefined
    ? { send, sendAfterPersist, apply, applyHash, reads, machine, replies, transitions }
    : { persist, send, sendAfterPersist, apply, applyHash, reads, machine, replies, transitions };
}

/** Removes and returns the pending row writes and deletes. */
export function takeRows(out: EffectBuffer): Omit<PersistRequest, 'id'> {
  const { deletes, puts } = out;
  out.deletes = [];
  out.puts = [];
  return { deletes, puts };
}

/** Returns the list, or the shared `NONE` if it is empty, so that the empty list can be reused. */
function filled<T>(list: readonly T[]): readonly T[] {
  return list.length === 0 ? NONE : list;
}
