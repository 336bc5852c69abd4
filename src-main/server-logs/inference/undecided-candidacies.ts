/** Finds the candidacies in a filtered log that may have been won, so that they do not count as failed elections. */
import type { LogFact } from '../facts/facts.ts';
import type { ServerLog } from '../reading/server-log.ts';

/** A candidate that loses tries again after its election timeout. These are the ranges of the default timeouts. */
const HASHICORP_RETRY = { minUs: 900_000, maxUs: 10_500_000 };
const ETCD_RETRY = { minUs: 0, maxUs: 2_100_000 };
/** A candidate that becomes a follower within this time was not the leader in between. */
const LOSES_WITHIN_US = 2_100_000;
/** A search for these words keeps candidacies and step-downs, but not the line of a victory. */
const ROLE_WORDS = /candidate|follower/i;

/** The position of a line in its log, and its facts other than the role change. */
type LineWithoutRole = [index: number, facts: LogFact[]];

/** A candidacy, together with its pre-vote. */
interface Attempt {
  readonly atUs: number;
  readonly lines: LineWithoutRole[];
  /** The term of the election, if the last line may have begun only its pre-vote. */
  preVoteForTerm: number | undefined;
  /** False for a pre-vote that no candidacy followed, which cannot have been won. */
  isCandidacy: boolean;
  /** The time of the first later line about a role change. */
  outcomeUs?: number;
}

/**
 * Returns the lines of the candidacies that may have been won. Even if the filter removed all victories, a candidacy
 * has failed if the server soon became a follower, or tried again after an election timeout.
 */
export function findUndecidedCandidacies(log: ServerLog): LineWithoutRole[] {
  const { attempts, keepsVictories } = listAttempts(log);
  const { minUs, maxUs } = log.system === 'hashicorp/raft' ? HASHICORP_RETRY : ETCD_RETRY;
  const gapsUs = attempts.map(({ atUs }, at) => (attempts[at + 1]?.atUs ?? Infinity) - atUs);
  // The longest election timeout is twice the shortest.
  const retryUs = gapsUs.reduce((limit, us) => (us > minUs ? Math.min(limit, 2 * us) : limit), maxUs);
  return attempts.flatMap(({ atUs, lines, isCandidacy, outcomeUs }, at) => {
    const gapUs = gapsUs[at] ?? Infinity;
    const hasOutcome = outcomeUs !== undefined && (keepsVictories || outcomeUs - atUs <= LOSES_WITHIN_US);
    // Vault wins an election while it is initialized, restarts its Raft node, and campaigns again at once.
    const isUndecided = !hasOutcome && (gapUs < minUs || (!keepsVictories && gapUs > retryUs));
    return isCandidacy && isUndecided ? lines : [];
  });
}

function listAttempts(log: ServerLog): { attempts: Attempt[]; keepsVictories: boolean } {
  const attempts: Attempt[] = [];
  let [hasOutcomes, hasOtherLines, hasTermLines] = [false, false, false];
  let index = -1;
  for (const { atUs, facts, source } of log.lines()) {
    index++;
    if (!hasTermLines && facts.length > 0 && !ROLE_WORDS.test(source.text)) {
      hasOtherLines = true;
      // etcd's Raft library logs a victory with its term, but hashicorp/raft does not always do so.
      hasTermLines = log.system !== 'hashicorp/raft' && /\bterm\b/.test(source.text);
    }
    const last = attempts.at(-1);
    const role = facts.find((fact) => fact.kind === 'role');
    if (role?.to !== 'candidate' && role?.to !== 'pre-candidate') {
      if (!facts.some(showsOutcome)) continue;
      hasOutcomes = true;
      if (last !== undefined) last.outcomeUs ??= atUs;
    } else if (role.term !== undefined) {
      const line: LineWithoutRole = [index, facts.filter((fact) => fact !== role)];
      const preVoteForTerm = role.to === 'pre-candidate' ? role.term + 1 : role.mayBePre && role.term;
      if (preVoteForTerm === undefined && last?.preVoteForTerm === role.term) {
        last.lines.push(line);
        [last.preVoteForTerm, last.isCandidacy] = [undefined, true];
      } else attempts.push({ atUs, lines: [line], preVoteForTerm, isCandidacy: role.to === 'candidate' });
    }
  }
  return { attempts, keepsVictories: hasTermLines || (hasOutcomes && hasOtherLines) };
}

function showsOutcome(fact: LogFact): boolean {
  if (fact.kind === 'because') return fact.isOutranked !== true;
  return fact.kind === 'role' || fact.kind === 'follower';
}
