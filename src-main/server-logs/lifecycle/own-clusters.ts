/**
 * Finds the etcd members that started a cluster of their own. Such a member keeps its id, which depends only on its
 * peer URLs and the token, so its elections would seem to be those of the cluster that it left. If that cluster
 * grew from this member, even the cluster ID is the same.
 */
import { isEmptyStart, isMisaddressed, type Milestone, type Revision } from './milestones.ts';

/** A part of a server's log in which it has one cluster ID, and keeps its data. */
interface Stay {
  readonly cluster: string;
  readonly first: Milestone;
  start?: Milestone;
  /** The largest number of members that the cluster had. */
  size: number;
  /** When the log first shows several members. */
  grownUs?: number;
  hasLed: boolean;
  hasMismatch: boolean;
  /** True if the server received messages for another member id. */
  isMisaddressed?: true;
}

/** @param servers The milestones of each server, in order. */
export function findOwnClusters(servers: readonly (readonly Milestone[])[]): Revision[] {
  const stays = servers.flatMap(listStays);
  const shared = new Set(stays.filter(({ size }) => size > 1).map(({ cluster }) => cluster));
  const hadGrown = ({ cluster, first }: Stay): boolean =>
    stays.some((other) => other.cluster === cluster && (other.grownUs ?? Infinity) < first.atUs);
  const isOwn = (stay: Stay): boolean => {
    const { cluster, size, start, hasLed, hasMismatch } = stay;
    // A log that ends during a start may have replayed only the first member.
    if (size !== 1 || !hasLed) return false;
    const isNew = isEmptyStart(start);
    if (isNew && (stay.isMisaddressed || hadGrown(stay))) return true;
    return !shared.has(cluster) && (shared.size > 0 || (isNew && hasMismatch));
  };
  if (!stays.some(isOwn)) return [];
  return stays.flatMap((stay): Revision[] => {
    const { first, start = first } = stay;
    if (!isOwn(stay)) return [{ at: first, isForeign: false }];
    return [
      { at: first, isForeign: true },
      { at: start, warning: { kind: 'complaint', about: 'own-cluster' } },
    ];
  });
}

/** Finds the members that left their cluster for another one of several members, while a peer stayed behind. */
export function findChangedClusters(servers: readonly (readonly Milestone[])[]): Revision[] {
  const histories = servers.map(listStays);
  const current = histories.flatMap((stays) => stays.at(-1)?.cluster ?? []);
  return histories.flatMap((stays): Revision[] => {
    const [former, last] = [stays[0], stays.at(-1)];
    if (!former || !last?.hasMismatch || last.size < 2 || former.cluster === last.cluster) return [];
    // After a restore from a snapshot, every member has the new ID.
    const mayRemain = current.includes(former.cluster) || current.length < former.size;
    return mayRemain
      ? [{ at: last.start ?? last.first, warning: { kind: 'complaint', about: 'changed-cluster' } }]
      : [];
  });
}

function listStays(milestones: readonly Milestone[]): Stay[] {
  const stays: Stay[] = [];
  let latest: Stay | undefined;
  for (const milestone of milestones) {
    const { fact } = milestone;
    if (fact.kind === 'identity' && fact.cluster !== undefined)
      latest = { cluster: fact.cluster, first: milestone, size: 0, hasLed: false, hasMismatch: false };
    if (latest === undefined) continue;
    const previous = stays.at(-1);
    const stay = previous?.cluster === latest.cluster && !isEmptyStart(milestone) ? previous : latest;
    if (stay !== previous) stays.push(stay);
    if (fact.kind === 'start') stay.start ??= milestone;
    if (fact.kind === 'members')
      stay.size = Math.max(stay.size, fact.members.voters.length + fact.members.learners.length);
    if (stay.size > 1) stay.grownUs ??= milestone.atUs;
    if (isMisaddressed(fact)) stay.isMisaddressed = true;
    stay.hasLed ||= fact.kind === 'role';
    stay.hasMismatch ||= fact.kind === 'complaint' && fact.about === 'cluster-mismatch';
  }
  return stays;
}
