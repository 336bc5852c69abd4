/** Collects what one log says about its server's peers: who they are, how many, and when they answered. */
import type { LogFact, MemberRef, WarningFact } from '../facts/facts.ts';

/** A server received a message from a peer, or the peer's machine refused a connection. */
export interface PeerContact {
  readonly peer: MemberRef;
  readonly outcome: 'heard' | 'refused';
  readonly atUs: number;
}

/** A snapshot transfer failed. `peer` is its receiver, or undefined if the server itself was. */
interface FailedTransfer {
  readonly peer: MemberRef | undefined;
  readonly atUs: number;
}

export interface LogPeers {
  /** The peers that are named in lines about connections, and in warnings. */
  readonly peers: ReadonlySet<MemberRef>;
  readonly contacts: readonly PeerContact[];
  /** The address in the last failed attempt to connect to each peer. */
  readonly dialled: ReadonlyMap<MemberRef, string>;
  /** The first of them. */
  readonly failedTransfers: readonly FailedTransfer[];
  /** True if the server logged a whole round of vote requests, and so named every voter. */
  readonly hasAskedAll: boolean;
  /** The largest number of votes that an election needed, or 0 if no line gives it. */
  readonly quorum: number;
  /** True if the server and a peer disagreed about the id of their cluster. */
  readonly hasClusterMismatch: boolean;
}

const PEERS_MAX = 1_000;
const CONTACTS_MAX = 100_000;
const FAILED_TRANSFERS_MAX = 200;
/** A refusal that repeats the previous one within this time is not kept. */
const REPEATED_WITHIN_US = 1_000_000;
/** A follower gives up on a dead leader within two election timeouts. The rest is a margin. */
const FOLLOWED_TIMEOUTS_MAX = 4;
export const REFUSED = /connection refused|actively refused/i;
const DIALLED = /\bdial tcp[46]? (?:\S{1,60}->)?([^\s>]{1,260}:\d+): /;

/** Returns the address to which a connection failed, after any name was resolved. */
export function findDialledAddress({ error = '' }: WarningFact): string | undefined {
  return DIALLED.exec(error)?.[1];
}

export class PeerSurvey {
  readonly found = {
    peers: new Set<MemberRef>(),
    contacts: [] as PeerContact[],
    dialled: new Map<MemberRef, string>(),
    failedTransfers: [] as FailedTransfer[],
    hasAskedAll: false,
    quorum: 0,
    hasClusterMismatch: false,
  };
  readonly #lastContacts = new Map<MemberRef, PeerContact>();
  #round: 'none' | 'begun' | 'asking' = 'none';
  #electionTimeoutMs = Infinity;
  /** The leader that the server follows, its first refusal since then, and whether it has outlived that refusal. */
  #leader: { readonly peer: MemberRef; refusedUs?: number; isAlive?: true } | undefined;

  take(fact: LogFact, atUs: number): void {
    this.#followRound(fact);
    this.#followLeader(fact);
    switch (fact.kind) {
      case 'link':
        this.#notePeer(fact.peer);
        if (fact.isUp) this.#noteContact(fact.peer, 'heard', atUs);
        else if (REFUSED.test(fact.reason)) this.#noteRefusal(fact.peer, atUs);
        break;
      case 'complaint':
        this.found.hasClusterMismatch ||= fact.about === 'cluster-mismatch';
        if (fact.about === 'snapshot-failed') this.#noteFailedTransfer(fact, atUs);
        if (fact.peer === undefined || fact.mayBeOutsider === true) break;
        this.#notePeer(fact.peer);
        this.#noteDial(fact.peer, findDialledAddress(fact));
        if (fact.about === 'peer-refused') this.#noteRefusal(fact.peer, atUs);
        break;
      case 'transfer':
        this.#notePeer(fact.to);
        break;
      case 'status':
        this.found.quorum = Math.max(this.found.quorum, fact.quorum ?? 0);
        if (fact.outrankedBy !== undefined) this.#notePeer(fact.outrankedBy);
        break;
      case 'follower':
        this.#noteContact(fact.follower, 'heard', atUs);
        break;
      case 'answer':
        this.#noteContact(fact.voter, 'heard', atUs);
        break;
      case 'cast':
        this.#noteContact(fact.candidate, 'heard', atUs);
        break;
      case 'leader':
        // A line without a term may name a leader that has been silent for some time.
        if (fact.leader !== undefined && fact.term !== undefined)
          this.#noteContact(fact.leader, 'heard', atUs);
        break;
      default:
        break;
    }
  }

  /** An excerpt may begin or end within a round, so the lines before and after it must be there. */
  #followRound(fact: LogFact): void {
    if (fact.kind === 'ask' && this.#round === 'begun') this.#round = 'asking';
    if (fact.kind !== 'role' && fact.kind !== 'leader') return;
    this.found.hasAskedAll ||= this.#round === 'asking';
    if (fact.kind === 'role') this.#round = fact.to.endsWith('candidate') ? 'begun' : 'none';
  }

  #followLeader(fact: LogFact): void {
    if (fact.kind === 'settings')
      this.#electionTimeoutMs = fact.settings.electionTimeoutMs ?? this.#electionTimeoutMs;
    else if (fact.kind === 'leader' && fact.leader !== undefined && fact.term !== undefined)
      this.#leader = { peer: fact.leader };
    else if (['leader', 'role', 'begin', 'stop'].includes(fact.kind)) this.#leader = undefined;
  }

  /** A leader that keeps its follower while it refuses connections runs at another address, so those do not count. */
  #noteRefusal(peer: MemberRef, atUs: number): void {
    const leader = this.#leader?.peer === peer ? this.#leader : undefined;
    if (leader?.isAlive) return;
    this.#noteContact(peer, 'refused', atUs);
    if (leader === undefined) return;
    const sinceUs = (leader.refusedUs ??= atUs);
    if (atUs - sinceUs <= FOLLOWED_TIMEOUTS_MAX * this.#electionTimeoutMs * 1_000) return;
    leader.isAlive = true;
    this.found.contacts = this.found.contacts.filter(
      (one) => one.peer !== peer || one.outcome !== 'refused' || one.atUs < sinceUs,
    );
  }

  #noteFailedTransfer({ peer, isReceiver }: WarningFact, atUs: number): void {
    const { failedTransfers } = this.found;
    if ((isReceiver || peer !== undefined) && failedTransfers.length < FAILED_TRANSFERS_MAX)
      failedTransfers.push({ peer, atUs });
  }

  #notePeer(peer: MemberRef): void {
    if (peer !== '' && this.found.peers.size < PEERS_MAX) this.found.peers.add(peer);
  }

  #noteDial(peer: MemberRef, address: string | undefined): void {
    if (address !== undefined && this.found.peers.has(peer)) this.found.dialled.set(peer, address);
  }

  #noteContact(peer: MemberRef, outcome: PeerContact['outcome'], atUs: number): void {
    const last = this.#lastContacts.get(peer);
    const isRepeated =
      outcome === 'refused' && last?.outcome === outcome && atUs - last.atUs < REPEATED_WITHIN_US;
    if (peer === '' || isRepeated || this.found.contacts.length >= CONTACTS_MAX) return;
    const contact = { peer, outcome, atUs };
    this.#lastContacts.set(peer, contact);
    this.found.contacts.push(contact);
  }
}
