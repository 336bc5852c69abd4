/**
 * Drives a single Paxos replica, n1, without its peers. The test supplies the messages and decides when
 * writes become durable.
 */
import type { PaxosMessage } from '../../../src-main/consensus/paxos/messages.ts';
import type {
  ReplicaEffects,
  Entry,
  ReplicaInput,
  Message,
  ReplicaTransition,
} from '../../../src-main/consensus/replica.ts';
import type { ReplicaStatus, InspectableReplica } from '../../../src-main/consensus/status.ts';

type Body<Type extends PaxosMessage['type']> = Extract<PaxosMessage, { type: Type }>['body'];

export class ReplicaDriver {
  readonly replica: InspectableReplica;
  now = 0;
  #lastPersist = 0;

  constructor(replica: InspectableReplica) {
    this.replica = replica;
  }

  get status(): ReplicaStatus {
    return this.replica.status;
  }

  step(input: ReplicaInput): ReplicaEffects {
    const effects = this.replica.step(input, this.now);
    this.#lastPersist = effects.persist?.id ?? this.#lastPersist;
    return effects;
  }

  /** Reports all pending writes as durable. */
  persist(): ReplicaEffects {
    return this.step({ kind: 'persisted', id: this.#lastPersist });
  }

  receive<Type extends PaxosMessage['type']>(
    from: string,
    type: Type,
    term: number,
    body: Body<Type>,
  ): ReplicaEffects {
    return this.step({ kind: 'receive', message: { type, from, to: 'n1', term, body } });
  }

  accept(from: string, term: number, entries: readonly Entry[], chosenTo = 0): ReplicaEffects {
    return this.receive(from, 'Accept', term, { entries, chosenTo, round: 1 });
  }
}

export function value(index: number, term: number, data = `v${index}`): Entry {
  return { index, term, kind: 'command', data, id: `c1/${index}` };
}

export function sentBy({ send, sendAfterPersist }: ReplicaEffects): Message[] {
  return [...send, ...sendAfterPersist];
}

export function kindsOf({ transitions }: ReplicaEffects): ReplicaTransition['kind'][] {
  return transitions.map(({ kind }) => kind);
}
