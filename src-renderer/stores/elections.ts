import { watch } from 'vue';
import {
  certaintyOf,
  formatDuration,
  FULL_COVERAGE,
  isDetectionKnown,
  qualified,
  RAFT_WORDS,
} from '../../src-main/api/index.ts';
import type {
  Coverage,
  ElectionRow,
  LeaderlessRow,
  Nanoseconds,
  ProtocolWords,
} from '../../src-main/api/index.ts';
import { electionHeadline, leaderlessText } from '../wording/election-times.ts';
import { useAnnouncer } from './announcer.ts';
import { useRunStore } from './run.ts';

/**
 * Describes an election, such as `n3 elected, 493 ms without a leader`. For the first election, which
 * replaced no leader, it is `n3 elected in 190 ms`.
 */
export function electionSentence(election: ElectionRow, coverage: Coverage = FULL_COVERAGE): string {
  const { leader, previousLeader } = election;
  const isKnown = isDetectionKnown(election, coverage);
  if (previousLeader === null)
    return isKnown ? `${leader} elected in ${leaderlessText(election, coverage)}` : `${leader} elected`;
  return isKnown
    ? `${leader} elected, ${electionHeadline(election, coverage)}`
    : `${leader} elected to replace ${previousLeader}`;
}

/** Returns the election banner at time `atNs`, which in a replay can be before the new leader is elected. */
export function electionBanner(
  election: ElectionRow,
  atNs: Nanoseconds,
  coverage: Coverage = FULL_COVERAGE,
): string {
  const { previousLeader, leader, electedNs } = election;
  return previousLeader !== null && atNs < electedNs && certaintyOf('detection', coverage) === 'exact'
    ? `${previousLeader} was lost and ${leader} will take over, ${electionHeadline(election, coverage)}`
    : electionSentence(election, coverage);
}

/**
 * Describes a leaderless period: `n3 can commit again after 812 ms` or, while it lasts,
 * `No leader has been able to commit for 2.1 s`.
 */
export function stretchSentence(
  { leader, fromNs, toNs }: LeaderlessRow,
  atNs: Nanoseconds,
  words: ProtocolWords = RAFT_WORDS,
  coverage: Coverage = FULL_COVERAGE,
): string {
  const certainty = certaintyOf('leaderless', coverage);
  const time = (text: string): string =>
    certainty === 'unknown' ? 'an unknown time' : qualified(text, certainty);
  if (toNs === null || toNs > atNs)
    return `No leader has been able to ${words.toCommit} for ${time(formatDuration(Math.max(0, atNs - fromNs)))}`;
  return `${leader ?? 'A leader'} can ${words.toCommit} again after ${time(formatDuration(toNs - fromNs))}`;
}

/**
 * Announces each election of the live run once, when it is recorded. Returns a function that stops the
 * announcements.
 */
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
        // The leaderless time ends with the first commit, which may not have happened yet.
        const said =
          newest.firstCommitNs === null ? `${newest.leader} elected` : electionSentence(newest, run.coverage);
        announcer.announce(`${said}; it is ${run.words.roleIn('leader', newest.term)}.`);
      }
      saidFor = snapshot.runId;
      saidTo = number;
    },
  );
}
