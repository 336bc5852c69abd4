/** Slow-motion replays of parts of a run. */
import type { BallotRow, ElectionRow, Nanoseconds } from '../../src-main/api/index.ts';
import { getElectionEndNs } from '../../src-main/explain/drawing/spans.ts';
import { planElectionReplay } from '../../src-main/explain/elections/plan-replay.ts';
import type { useCursorStore } from './cursor.ts';
import { REPLAY_LEAD_IN_NS } from './history.ts';
import type { useRunStore } from './run.ts';

/** How much recorded time a replay shows after its last event, so that the outcome is visible. */
const TAIL_NS = 5e6;
/** The wall-clock time that the replay of an election or a ballot should take, however fast the machine was. */
const CONTEST_SHOWN_NS = 10e9;

/** Returns a speed between 1/200 and 1/1,000, in steps of 100. */
function chooseContestRate(fromNs: Nanoseconds, untilNs: Nanoseconds): number {
  const timesSlower = 100 * Math.round(CONTEST_SHOWN_NS / (untilNs - fromNs) / 100);
  return 1 / Math.min(Math.max(timesSlower, 200), 1_000);
}

/**
 * Plays an election in slow motion, from shortly before its first candidacy until shortly after its end. If its rounds
 * are recorded, the waits between them are skipped.
 */
export async function replayElection(
  election: ElectionRow,
  cursor: ReturnType<typeof useCursorStore>,
  run: ReturnType<typeof useRunStore>,
): Promise<void> {
  const leadInNs = Math.max(0, election.firstCandidacyNs - REPLAY_LEAD_IN_NS);
  cursor.pauseAt(leadInNs);
  const [runId, pausedNs] = [run.runId, cursor.atNs];
  const found = await run.query('electionRounds', { election: election.number }).catch(() => null);
  if (run.runId !== runId || cursor.atNs !== pausedNs) return;
  const parts = planElectionReplay(election, found?.rounds ?? [], run.words);
  const fromNs = parts[0]?.fromNs ?? leadInNs;
  const untilNs = parts.at(-1)?.untilNs ?? getElectionEndNs(election) + TAIL_NS;
  const rate = parts[0]?.rate ?? chooseContestRate(fromNs, untilNs);
  cursor.replay({ sinceNs: Math.min(election.startedNs, fromNs), fromNs, untilNs, rate, parts });
}

/** Plays a basic Paxos ballot in slow motion, from shortly before its start until shortly after its end. */
export function replayBallot(
  { begunNs, endedNs }: BallotRow,
  cursor: ReturnType<typeof useCursorStore>,
): void {
  const fromNs = Math.max(0, begunNs - REPLAY_LEAD_IN_NS);
  const untilNs = (endedNs ?? begunNs) + TAIL_NS;
  cursor.replay({ sinceNs: fromNs, fromNs, untilNs, rate: chooseContestRate(fromNs, untilNs) });
}

/**
 * The target wall-clock duration of a replay. Replaying a long time range may take longer, because playback
 * is always at half speed or slower.
 */
const SHOWN_NS = 30e9;
const TIMES_SLOWER = { min: 2, max: 200 } as const;

/** Plays any time range at a speed that is slow enough to follow. */
export function replayRange(
  fromNs: Nanoseconds,
  untilNs: Nanoseconds,
  cursor: ReturnType<typeof useCursorStore>,
): void {
  const fitting = Math.round(SHOWN_NS / Math.max(1, untilNs - fromNs));
  const timesSlower = Math.min(Math.max(fitting, TIMES_SLOWER.min), TIMES_SLOWER.max);
  cursor.replay({ sinceNs: fromNs, fromNs, untilNs, rate: 1 / timesSlower });
}
