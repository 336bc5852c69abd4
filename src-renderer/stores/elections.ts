import { watch } from 'vue';
import { RAFT_WORDS } from '../../src-main/api/index.ts';
import type { ElectionRow, LeaderlessRow, Nanoseconds, ProtocolWords } from '../../src-main/api/index.ts';
import { electionHeadline, leaderlessText } from '../wording/election-times.ts';
import { elapsed, span } from '../wording/figures.ts';
import { useAnnouncer } from './announcer.ts';
import { useRunStore } from './run.ts';

/** Shorter than any election timeout: of the loss it is known only that somebody stood for election because of it. */
const UNTOLD_MS_MAX = 1;

/** Whether logs of servers do not tell since when the leader before was silent. */
export function isSilenceUntold({ previousLeader, detectionMs }: ElectionRow): boolean {
  return previousLeader !== null && detectionMs < UNTOLD_MS_MAX;
}

/**
 * `n3 elected, 493 ms without a leader`; of the first one, which replaced nobody, `n3 elected in 190 ms`.
 *
 * @param isFromLogs nobody recorded since when the leader before was silent
 */
export function electionSentence(election: ElectionRow, isFromLogs = false): string {
  if (isFromLogs && isSilenceUntold(election))
    return `${election.leader} elected in place of ${election.previousLeader}`;
  const bound = isFromLogs ? 'at least ' : '';
  return election.previousLeader === null
    ? `${election.leader} elected in ${bound}${leaderlessText(election)}`
    : `${election.leader} elected, ${bound}${electionHeadline(election)}`;
}

/** The banner at time `atNs`. A replay can be at a time before the new leader is elected. */
export function electionBanner(election: ElectionRow, atNs: Nanoseconds, isFromLogs = false): string {
  const { previousLeader, leader, electedNs } = election;
  return previousLeader !== null && atNs < electedNs && !isFromLogs
    ? `${previousLeader} is lost and ${leader} will take over, ${electionHeadline(election)}`
    : electionSentence(election, isFromLogs);
}

/** `n3 can commit again after 812 ms`; while it lasts, `Nobody could ${words.toCommit} for 2.1 s`. */
export function stretchSentence(
  { leader, fromNs, toNs }: LeaderlessRow,
  atNs: Nanoseconds,
  words: ProtocolWords = RAFT_WORDS,
): string {
  if (toNs === null || toNs > atNs)
    return `Nobody could ${words.toCommit} for ${span(Math.max(0, atNs - fromNs))}`;
  return `${leader ?? 'A leader'} can ${words.toCommit} again after ${elapsed(toNs - fromNs)}`;
}

/** Says each election of the live run once, when it is recorded. Returns what ends it. */
export function announceElections(): () => void {
  const run = useRunStore();
  const announcer = useAnnouncer();
  let saidFor: string | null = null;
  let saidTo = 0;
  return watch(
    () => run.snapshot,
    (snapshot) => {
      if (!snapshot) return;
      const newest = snapshot.elections.at(-1);
      const number = newest?.number ?? 0;
      if (saidFor === snapshot.runId && newest && number > saidTo) {
        // The time without a leader ends with the first commit, which may be still to come.
        const said = newest.firstCommitNs === null ? `${newest.leader} elected` : electionSentence(newest);
        announcer.announce(`${said}; it is ${run.words.roleIn('leader', newest.term)}.`);
      }
      saidFor = snapshot.runId;
      saidTo = number;
    },
  );
}
