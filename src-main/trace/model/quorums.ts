/**
 * Answers whether some nodes are a quorum. Every check, outage and explanation counts with these functions. The replicas
 * count with their own code, so that a check can catch a replica that miscounts.
 */
import type { QuorumRuleName } from '../../consensus/changed-rules/catalog.ts';
import { compileRules, readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';
import type { Configuration, NodeId } from '../../consensus/replica.ts';

/** How many voters a decision needs. Only this module reads the field. */
export interface QuorumRule {
  /** A list gives the size for each number of voters, starting with none. */
  readonly size: number | 'majority' | readonly number[];
}

/** The quorums of a run. They never change while it runs. */
export interface Quorums {
  /** The votes that elect a leader. In Paxos, the promises that let a proposer propose. */
  readonly elect: QuorumRule;
  /** The copies that commit an entry, including the leader's. In Paxos, the acceptances that choose a value. */
  readonly commit: QuorumRule;
}

/** The nodes that count towards a quorum. Learners and removed nodes do not. */
export type Voters = Pick<Configuration, 'voters' | 'outgoing'>;

/** A set of voters that must reach a quorum by itself. */
export interface VoterSet {
  readonly voters: readonly NodeId[];
  readonly needed: number;
  /** Set if a changed rule gives `needed`. */
  readonly isChanged?: true;
}

export interface QuorumCount {
  readonly isQuorum: boolean;
  /** What a sentence calls this quorum. */
  readonly name: 'majority' | 'quorum';
  /** One set, or the old and then the new voters of a joint configuration. */
  readonly sets: readonly (VoterSet & { readonly counted: readonly NodeId[] })[];
}

/** A changed rule is evaluated for sets of up to this many voters. */
const VOTERS_MAX = 99;

export const MAJORITY: QuorumRule = { size: 'majority' };
export const MAJORITY_QUORUMS: Quorums = { elect: MAJORITY, commit: MAJORITY };

/** Reads the quorums from a run's options and changed rules. A size that is missing, invalid or 0 means a majority. */
export function readQuorums(options: object): Quorums {
  const { quorums } = options as { quorums?: { prepare?: unknown; accept?: unknown } | null };
  const changed = compileRules(readChangedRules(options));
  const tabulate = (...names: QuorumRuleName[]): QuorumRule | undefined => {
    const size = names.map((name) => changed[name]).find((one) => one !== undefined);
    return size && { size: Array.from({ length: VOTERS_MAX + 1 }, (_, voters) => size([voters])) };
  };
  return {
    elect: tabulate('votesNeeded', 'promisesNeeded') ?? readRule(quorums?.prepare),
    commit: tabulate('copiesNeeded', 'acceptsNeeded') ?? readRule(quorums?.accept),
  };
}

function readRule(size: unknown): QuorumRule {
  return typeof size === 'number' && Number.isSafeInteger(size) && size > 0 ? { size } : MAJORITY;
}

/** Returns how many voters of a set of this size are a quorum. */
export function getQuorumSize(voters: number, { size }: QuorumRule): number {
  if (size === 'majority') return Math.floor(voters / 2) + 1;
  return typeof size === 'number' ? size : (size[voters] ?? voters);
}

/** Returns how many voters can be missing while the others can still elect a leader and commit. */
export function countToleratedFailures(voters: number, { elect, commit }: Quorums): number {
  return voters - Math.max(getQuorumSize(voters, elect), getQuorumSize(voters, commit));
}

/** Returns the voters of a configuration. If it is unknown or has none, all of `nodes` vote. */
export function getVoters(configuration: Voters | null | undefined, nodes: readonly NodeId[]): Voters {
  return configuration?.voters.length ? configuration : { voters: nodes, outgoing: [] };
}

/** Returns one set, or the old and then the new voters of a joint configuration (Raft §6). */
export function listVoterSets({ voters, outgoing }: Voters, rule: QuorumRule): VoterSet[] {
  const sets = outgoing.length > 0 ? [outgoing, voters] : [voters];
  const changed = typeof rule.size === 'object' && ({ isChanged: true } as const);
  return sets.map((set) => ({ voters: set, needed: getQuorumSize(set.length, rule), ...changed }));
}

/** True if the voters that satisfy `isCounted` are a quorum. A configuration without voters has none. */
export function formsQuorum(voters: Voters, rule: QuorumRule, isCounted: (node: NodeId) => boolean): boolean {
  return (
    reachesSize(voters.voters, rule, isCounted) &&
    (voters.outgoing.length === 0 || reachesSize(voters.outgoing, rule, isCounted))
  );
}

function reachesSize(
  set: readonly NodeId[],
  rule: QuorumRule,
  isCounted: (node: NodeId) => boolean,
): boolean {
  let count = 0;
  for (const node of set) if (isCounted(node)) count++;
  return count >= getQuorumSize(set.length, rule);
}

/** True if the voters that satisfy `isCounted` can both elect a leader and commit. */
export function formsBothQuorums(
  voters: Voters,
  { elect, commit }: Quorums,
  isCounted: (node: NodeId) => boolean,
): boolean {
  return formsQuorum(voters, elect, isCounted) && formsQuorum(voters, commit, isCounted);
}

/** Like {@link formsQuorum}, with the numbers that a sentence needs. */
export function countQuorum(
  voters: Voters,
  rule: QuorumRule,
  isCounted: (node: NodeId) => boolean,
): QuorumCount {
  return {
    isQuorum: formsQuorum(voters, rule, isCounted),
    name: nameQuorum(voters, rule),
    sets: listVoterSets(voters, rule).map((set) => ({ ...set, counted: set.voters.filter(isCounted) })),
  };
}

/** A quorum is called a majority only if the smallest majority of each set is exactly what it needs. */
export function nameQuorum(voters: Voters, rule: QuorumRule): QuorumCount['name'] {
  const isMajority = ({ voters: { length }, needed }: VoterSet): boolean =>
    needed === getQuorumSize(length, MAJORITY);
  return listVoterSets(voters, rule).every(isMajority) ? 'majority' : 'quorum';
}

/**
 * Formats a count as `2 of 3 voters`, or as `2 of 3 old and 1 of 3 new voters` for a joint configuration.
 *
 * @param noun In the plural.
 */
export function formatQuorumCount(
  { sets }: Pick<QuorumCount, 'sets'>,
  noun: string,
  formatNumber: (count: number) => string = String,
): string {
  const shares = sets.map(
    ({ counted, voters }) => `${formatNumber(counted.length)} of ${formatNumber(voters.length)}`,
  );
  const [first = '', second] = shares;
  if (second !== undefined) return `${first} old and ${second} new ${noun}`;
  return `${first} ${sets[0]?.voters.length === 1 ? noun.replace(/s$/, '') : noun}`;
}
