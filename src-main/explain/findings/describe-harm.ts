/** Says what the violation of each rule means for the clients. */
import {
  LINEARIZABILITY_CHECK_ID,
  NODE_FAILURE_CHECK_ID,
  type RuleId,
} from '../../checks/model/rule-book.ts';
import { pluralize } from '../wording/format.ts';

const [COULD_LOSE, COULD_DIVERGE, COULD_SPLIT] = [
  'so acknowledged writes could be lost',
  'so clients could read different data',
  'so two leaders could accept writes',
];

/** In the order of their harm. The rules that clients can observe themselves are first. */
const HARMS: Readonly<
  Record<RuleId | typeof LINEARIZABILITY_CHECK_ID | typeof NODE_FAILURE_CHECK_ID, string>
> = {
  'acknowledged-never-lost': `A node lacked an acknowledged write, ${COULD_DIVERGE}`,
  'exactly-once': 'A client’s write was applied twice',
  'lease-and-read-index': 'A client read an outdated value',
  'stale-reads': 'A client’s read did not match the values that the nodes had agreed on',
  [LINEARIZABILITY_CHECK_ID]: 'Clients got results that contradict each other',
  liveness: 'The cluster or one of its nodes was stuck, although enough nodes were healthy',
  'state-machine-safety': `Nodes committed different entries, ${COULD_DIVERGE}`,
  'chosen-once': `Two values were chosen for one slot, ${COULD_DIVERGE}`,
  'leader-completeness': `A new leader lacked committed entries, ${COULD_LOSE}`,
  'election-safety': 'Two nodes led at once in the same term or ballot, so both could accept writes',
  'log-matching': `Logs that must be identical differed, ${COULD_DIVERGE}`,
  'leader-append-only': `A leader overwrote its own log, ${COULD_LOSE}`,
  'committed-is-durable': `An entry was committed before a quorum had it on disk, ${COULD_LOSE}`,
  'committed-by-majority': `An entry was committed without a majority, ${COULD_LOSE}`,
  'learned-was-chosen': `A node learned a value that was not chosen, ${COULD_DIVERGE}`,
  'safe-value': `A proposer replaced a value that may have been chosen, ${COULD_LOSE}`,
  'one-value-a-ballot': `One ballot proposed two values, ${COULD_DIVERGE}`,
  'promises-kept': `An acceptor broke its promise, ${COULD_DIVERGE}`,
  'vote-durability': `A node voted twice in one term, ${COULD_SPLIT}`,
  'elected-by-majority': `A node led without a majority of the votes, ${COULD_SPLIT}`,
  configuration: `The members changed in an unsafe way, ${COULD_SPLIT}`,
  'votes-for-recent-log': `A node voted for a candidate with an older log, ${COULD_LOSE}`,
  'reports-own-log': `A candidate misreported its log, ${COULD_LOSE}`,
  'confirmed-is-kept': `A follower dropped entries that it had confirmed, ${COULD_LOSE}`,
  'checks-previous-entry': `A follower accepted entries that did not fit its log, ${COULD_DIVERGE}`,
  'refuses-old-terms': `A node obeyed a message of an old term, ${COULD_SPLIT}`,
  monotonic: 'A node’s term or progress went backwards, so it could undo what it had promised or applied',
  [NODE_FAILURE_CHECK_ID]: 'A node failed, or could not have restarted from its disk',
  'well-behaved': 'The program failed, so clients could not rely on it',
};
const ORDER: readonly string[] = Object.keys(HARMS);

/** Returns the rule whose violation harms clients most. A rule that this version does not know is last. */
export function findGravestRule(violated: readonly string[]): string | undefined {
  return ORDER.find((id) => violated.includes(id)) ?? violated[0];
}

/** True if clients can observe a violation of the rule in their own results. */
export function isSeenByClients(rule: string): boolean {
  return ORDER.slice(0, ORDER.indexOf('liveness') + 1).includes(rule);
}

/** Returns a sentence without a full stop, or undefined for an unknown rule. */
export function describeHarm(rule: string): string | undefined {
  return Object.hasOwn(HARMS, rule) ? HARMS[rule as RuleId] : undefined;
}

/** @param count Null if the writes have not been counted. */
export function formatLostWrites(count: number | null): string {
  if (count === null) return 'Acknowledged writes were lost';
  return `${pluralize(count, 'acknowledged write was', 'acknowledged writes were')} lost`;
}
