import { watch } from 'vue';
import { FULL_COVERAGE, isDetectionTimeKnown } from '../../src-main/api/index.ts';
import type { Coverage, ElectionRow } from '../../src-main/api/index.ts';
import {
  formatElectionHeadline,
  formatLeaderlessTime,
} from '../../src-main/explain/wording/election-times.ts';
import { useAnnouncer } from './announcer.ts';
import { useRunStore } from './run.ts';

/**
 * Describes an election, such as `n3 elected, the failover took 493 ms`. For the first election, which
 * replaced no leader, it is `n3 elected in 190 ms`.
 */
export function describeElection(election: ElectionRow, coverage: Coverage = FULL_COVERAGE): string {
  const { leader, previousLeader } = election;
  const isKnown = isDetectionTimeKnown(election, coverage);
  if (previousLeader === null)
    return isKnown ? `${leader} elected in ${formatLeaderlessTime(election, coverage)}` : `${leader} elected`;
  return isKnown
    ? `${leader} elected, ${formatElectionHeadline(election, coverage)}`
    : `${leader} elected to replace ${previousLeader}`;
}

/**
 * Announces each election of the live run once, when it is recorded. Returns a function that stops the
 * announcements.
 */
export function announceElections(): () => void {
  const run = useRunStore();
  const announcer = useAnnouncer();
  let announcedRunId: string | null = null;
  let announcedNumber = 0;
  return watch(
    () => run.snapshot,
    (snapshot) => {
      if (!snapshot) return;
      const newest = snapshot.elections.at(-1);
      const number = newest?.number ?? 0;
      if (announcedRunId === snapshot.runId && newest && number > announcedNumber) {
        // The time without a leader is known only after the first commit, so until then announce only the
        // winner.
        const text =
          newest.firstCommitNs === null ? `${newest.leader} elected` : describeElection(newest, run.coverage);
        announcer.announce(`${text}; it is ${run.words.roleIn('leader', newest.term)}.`, 'screen-readers');
      }
      announcedRunId = snapshot.runId;
      announcedNumber = number;
    },
  );
}
