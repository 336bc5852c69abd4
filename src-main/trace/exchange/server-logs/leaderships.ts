/**
 * Who led when, by all logs together: told by the leader itself, or worked out from those who followed it, where its own log was not given or has a
 * hole there. Pure.
 */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { SharedFact, Told } from './log-survey.ts';
import type { Members } from './members.ts';

/** What one server told of elections, in order, by the common clock. */
export interface Teller {
  readonly node: NodeId;
  readonly told: readonly Told<SharedFact>[];
}

export interface Leadership {
  readonly leader: NodeId;
  readonly term: Term;
  readonly fromUs: number;
  /** Absent while nothing says that it ended. */
  readonly toUs?: number;
  /** Its own log tells of it. */
  readonly isTold: boolean;
  /** No line gives its term, which is guessed from the next candidacy of a follower. */
  readonly isTermAssumed: boolean;
}

/** Somebody followed a leader. */
interface Following {
  readonly leader: NodeId;
  readonly term: Term | undefined;
  readonly isTermAssumed: boolean;
  /** It may have been so since. */
  readonly sinceUs: number;
  readonly untilUs: number | undefined;
}

/** In order of term. */
export function leadershipsOf(tellers: readonly Teller[], members: Members): Leadership[] {
  const told = tellers.flatMap(ownLeaderships);
  const terms = new Map(told.map((leadership) => [leadership.term, leadership]));
  const followings = tellers.flatMap((teller) => followingsOf(teller, members));
  for (const { leader, term, isTermAssumed, sinceUs, untilUs } of followings) {
    if (term === undefined) continue;
    const known = terms.get(term);
    if (known === undefined)
      terms.set(term, { leader, term, fromUs: sinceUs, ...until(untilUs), isTold: false, isTermAssumed });
    else if (!known.isTold && known.leader === leader)
      terms.set(term, {
        ...known,
        isTermAssumed: known.isTermAssumed && isTermAssumed,
        fromUs: Math.min(known.fromUs, sinceUs),
        // It led as long as anybody followed it.
        ...until(later(known.toUs, untilUs)),
      });
  }
  const inOrder = [...terms.values()].sort((a, b) => a.term - b.term);
  return inOrder.map((leadership, at) =>
    leadership.isTold ? leadership : between(leadership, inOrder[at - 1], inOrder[at + 1]),
  );
}

function ownLeaderships({ node, told }: Teller): Leadership[] {
  const found: Leadership[] = [];
  let stoodFor: Term | undefined;
  let leads: Leadership | undefined;
  for (const { fact, atUs } of told) {
    if (fact.kind !== 'role' && fact.kind !== 'start') continue;
    if (leads !== undefined) found.push({ ...leads, toUs: atUs });
    leads = undefined;
    if (fact.kind === 'start') continue;
    if (fact.to === 'candidate') stoodFor = fact.term;
    const term = fact.term ?? stoodFor;
    if (fact.to === 'leader' && term !== undefined)
      leads = { leader: node, term, fromUs: atUs, isTold: true, isTermAssumed: false };
  }
  return leads === undefined ? found : [...found, leads];
}

function followingsOf({ node, told }: Teller, members: Members): Following[] {
  const found: Following[] = [];
  let quietSinceUs: number | undefined;
  for (const [at, { fact, atUs }] of told.entries()) {
    if (fact.kind === 'start' || fact.kind === 'role') quietSinceUs = atUs;
    if (fact.kind !== 'leader' || fact.leader === undefined) continue;
    const leader = members.nodeOf(fact.leader);
    if (leader === node) continue;
    const lost = told.slice(at + 1, at + 1 + LOOKED_AHEAD).find(({ fact: next }) => isEndOf(next));
    // A line without a term stands where the leader was lost, or was known for long.
    const term = fact.term ?? termBefore(told, at);
    const sinceUs = fact.term === undefined ? (quietSinceUs ?? atUs) : atUs;
    found.push({ leader, term, isTermAssumed: fact.term === undefined, sinceUs, untilUs: lost?.atUs });
  }
  return found;
}

/** Lines behind the one in question; the next election is near where there is one. */
const LOOKED_AHEAD = 200;

function isEndOf(next: SharedFact): boolean {
  return next.kind === 'leader' || next.kind === 'start' || (next.kind === 'role' && next.to !== 'follower');
}

/** A server that stands for election enters the term behind the one in which it followed. */
export function termBefore(told: readonly Told<SharedFact>[], at: number): Term | undefined {
  for (const { fact } of told.slice(at + 1, at + 1 + LOOKED_AHEAD)) {
    if (fact.kind === 'start' || (fact.kind === 'leader' && fact.leader !== undefined)) return undefined;
    if (fact.kind === 'role' && fact.to === 'candidate')
      return fact.term === undefined ? undefined : fact.term - 1;
  }
  return undefined;
}

/** What was worked out cannot reach into the terms beside it. */
function between(
  found: Leadership,
  before: Leadership | undefined,
  after: Leadership | undefined,
): Leadership {
  const fromUs = Math.max(found.fromUs, (before?.fromUs ?? -Infinity) + 1);
  const toUs = Math.min(found.toUs ?? Infinity, after?.fromUs ?? Infinity);
  return { ...found, fromUs, ...until(toUs === Infinity ? undefined : Math.max(toUs, fromUs)) };
}

function later(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? undefined : Math.max(one, other);
}

function until(toUs: number | undefined): { toUs?: number } {
  return toUs === undefined ? {} : { toUs };
}
