/**
 * Resolves member identities. A member has an id, addresses and a name, and each log line uses one of them.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { GivenName, NameRequest } from '../../formats/model/given-names.ts';
import type { MemberRef } from '../facts/facts.ts';
import { chooseDisplayNames, chooseNodeId } from './member-names.ts';
import type { LogLabel } from './log-names.ts';

/** All references to one member. */
interface MemberIdentity {
  readonly refs: Set<MemberRef>;
  /** The member's first id. */
  id: MemberRef | undefined;
  /** The first name or label, from which the node id is made. */
  called: string | undefined;
  /** The name that a log line gives. */
  loggedName?: string | undefined;
  label?: LogLabel | undefined;
  /** The name that the user chose. */
  givenName?: string;
}

/** The display name of a member that nothing identifies. */
export const UNNAMED = '(unnamed)';

const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]+$/i;

export class MemberRegistry {
  readonly #known = new Map<MemberRef, MemberIdentity>();
  /** The addresses that more than one id has had, by each id that was not merged with its address. */
  readonly #sharedAddresses = new Map<MemberRef, MemberRef>();
  #names: ReadonlyMap<MemberIdentity, NodeId> | undefined;
  #displayNames: ReadonlyMap<NodeId, string> | undefined;
  readonly #formatId: (id: MemberRef) => string;

  /** @param formatId Returns an id in the form that the logs use. */
  constructor(formatId = (id: MemberRef): string => id) {
    this.#formatId = formatId;
  }

  /**
   * Merges all references to the server that wrote one log, even if the ids differ, because the server may
   * have restarted with a new id.
   */
  joinOwn(refs: readonly MemberRef[]): void {
    const [first, ...rest] = refs;
    if (first === undefined) return;
    for (const ref of rest) this.#merge(this.#of(first), this.#of(ref));
  }

  /**
   * Records that the references identify the same member. Members with different ids are not merged, because
   * an address may have been reused.
   */
  join(refs: readonly MemberRef[], called?: string): void {
    const [first, ...rest] = refs.filter((ref) => ref !== '');
    if (first === undefined) return;
    for (const ref of rest) {
      const [one, other] = [this.#of(first), this.#of(ref)];
      if (one.id === undefined || other.id === undefined || one.id === other.id) this.#merge(one, other);
      else if (getMemberRefKind(ref) === 'address') this.#sharedAddresses.set(first, ref);
    }
    const known = this.#of(first);
    if (called === undefined || known.loggedName !== undefined) return;
    known.called ??= called;
    known.loggedName = called;
    this.#names = undefined;
  }

  /** Records the name that a member gets from the host or the path of its log. */
  label(ref: MemberRef, label: LogLabel): void {
    const known = this.#of(ref);
    known.called ??= label.name;
    known.label ??= label;
    this.#names = undefined;
  }

  /** Merges the members that share an address, although their ids differ. */
  joinByAddress(): void {
    for (const [ref, address] of this.#sharedAddresses) this.#merge(this.#of(address), this.#of(ref));
  }

  isSame(one: MemberRef, other: MemberRef): boolean {
    return one === other || (this.#known.has(one) && this.#known.get(one) === this.#known.get(other));
  }

  /** Returns the known references to a member. */
  refsOf(ref: MemberRef): MemberRef[] {
    return [...(this.#known.get(ref)?.refs ?? [ref])];
  }

  /** Returns the known references to the member that has this node name. */
  refsOfNode(node: NodeId): MemberRef[] {
    this.#names ??= this.#nameAll();
    return [...this.#names].flatMap(([{ refs }, name]) => (name === node ? [...refs] : []));
  }

  has(ref: MemberRef): boolean {
    return this.#known.has(ref);
  }

  know(ref: MemberRef): void {
    if (ref !== '') this.#of(ref);
  }

  /** Returns the member's node name in the trace, based on its name if it has one and on its id otherwise. */
  nodeOf(ref: MemberRef): NodeId {
    this.#names ??= this.#nameAll();
    const known = this.#known.get(ref);
    const name = known === undefined ? undefined : this.#names.get(known);
    if (name !== undefined) return name;
    this.#of(ref);
    return this.nodeOf(ref);
  }

  /** Returns the name to use for a node in a sentence. */
  readonly displayNameOf = (node: NodeId): string => {
    this.#names ??= this.#nameAll();
    this.#displayNames ??= chooseDisplayNames(
      new Map([...this.#names].map(([known, id]) => [id, this.#listNames(known)])),
    );
    return this.#displayNames.get(node) ?? node;
  };

  /** Applies the user's names, and returns those whose member was found. Call it after all members are merged. */
  giveNames(requests: readonly NameRequest[]): GivenName[] {
    const given = new Map<MemberIdentity, GivenName>();
    for (const { name, ...wanted } of requests) {
      const refs = wanted.ref === undefined ? this.refsOfNode(wanted.node) : [wanted.ref];
      const ref = refs.find((one) => getMemberRefKind(one) !== 'name') ?? refs[0] ?? '';
      const known = this.#known.get(ref);
      if (known === undefined) continue;
      const node = this.nodeOf(ref);
      given.set(known, { node, name, ref: known.id ?? ref, originalName: this.displayNameOf(node) });
    }
    for (const [known, { name }] of given) known.givenName = name;
    this.#displayNames = undefined;
    return [...given.values()];
  }

  /** Replaces the member references in braces with display names. */
  reason(text: string): string {
    return text.replace(/\{([^{}]*)\}/g, (_braced, ref: string) =>
      ref === '' ? 'an unknown node' : this.displayNameOf(this.nodeOf(ref)),
    );
  }

  #of(ref: MemberRef): MemberIdentity {
    let known = this.#known.get(ref);
    if (known === undefined) {
      known = {
        refs: new Set([ref]),
        id: getMemberRefKind(ref) === 'id' ? ref : undefined,
        called: undefined,
      };
      this.#known.set(ref, known);
      this.#names = undefined;
    }
    return known;
  }

  #merge(into: MemberIdentity, other: MemberIdentity): void {
    if (into === other) return;
    into.called ??= other.called;
    into.loggedName ??= other.loggedName;
    into.label ??= other.label;
    into.id ??= other.id;
    this.#names = undefined;
    for (const ref of other.refs) {
      into.refs.add(ref);
      this.#known.set(ref, into);
    }
  }

  /** Lists what a member could be called, in order of preference. */
  #listNames({ refs, id, givenName, loggedName, label }: MemberIdentity): string[] {
    const byKind = Map.groupBy(refs, getMemberRefKind);
    const [names = [], addresses = []] = [byKind.get('name'), byKind.get('address')];
    const hosts = addresses.map((address) => getDomainName(address) ?? address);
    const found = [
      givenName,
      loggedName,
      ...names.map(shortOf).filter((name) => name !== label?.name),
      label?.use === 'name' ? label.name : undefined,
      // An operator finds a machine by its address more easily than by a generated id.
      ...(UUID.test(id ?? '') ? hosts : []),
      id && this.#formatId(id),
      ...hosts,
      label?.use === 'last-resort' ? label.name : undefined,
    ].filter((name) => name !== undefined);
    return found.length > 0 ? found : [UNNAMED];
  }

  #nameAll(): Map<MemberIdentity, NodeId> {
    this.#displayNames = undefined;
    const names = new Map<MemberIdentity, NodeId>();
    const taken = new Set<NodeId>();
    for (const known of new Set(this.#known.values())) {
      const [ref = ''] = known.refs;
      const name = chooseNodeId(known.called ?? shortOf(known.id ?? ref), taken);
      taken.add(name);
      names.set(known, name);
    }
    return names;
  }
}

/** Returns the host of an id or address such as `vault-1.example.com:8201`, or undefined if it has no domain. */
export function getDomainName(ref: MemberRef): string | undefined {
  return /^([a-z][\w-]*(?:\.[\w-]+)+)(?::\d+)?$/i.exec(ref)?.[1];
}

/** Shortens a UUID to its first eight characters, and a domain name to its first part. */
export function shortOf(ref: MemberRef): string {
  if (getMemberRefKind(ref) === 'name') return ref.slice(ref.indexOf(' ') + 1);
  if (getDomainName(ref) !== undefined) return ref.slice(0, ref.indexOf('.'));
  return UUID.test(ref) ? ref.slice(0, 8) : ref;
}

export type MemberRefKind = 'name' | 'address' | 'id';

export function getMemberRefKind(ref: MemberRef): MemberRefKind {
  if (ref.startsWith('name ')) return 'name';
  return /[:/]/.test(ref) ? 'address' : 'id';
}
