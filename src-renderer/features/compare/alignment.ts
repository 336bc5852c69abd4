/**
 * Finds the events at which the timelines of two compared runs can be aligned, such as a fault or an
 * election.
 */
import { getVocabulary } from '../../../src-main/api/index.ts';
import type { BookmarkRow, Coverage, ElectionRow, FaultRow } from '../../../src-main/api/index.ts';
import { formatRunTime, type RunTiming } from '../../../src-main/explain/drawing/ruler.ts';
import { formatFaultTitle } from '../../../src-main/explain/wording/faults.ts';

export interface AlignmentChoice {
  /** One of `start`, `fork`, `leader`, `fault:f1`, `election:2`, `bookmark:<id>` or `at:<ns>`. */
  readonly key: string;
  readonly atNs: number;
  /** A description of what happened at this time. */
  readonly what: string;
  /** True for a fault that caused the cluster to lose its leader. */
  readonly lostLeader: boolean;
}

export interface AlignableRun {
  readonly elections: readonly ElectionRow[];
  readonly faults: readonly FaultRow[];
  readonly bookmarks: readonly BookmarkRow[];
  /** The fork point, if the other run shares one with this run. */
  readonly forkNs?: number | undefined;
  readonly info: { readonly protocol: string; readonly coverage?: Coverage };
}

/**
 * A fault on the leader counts as the cause of a leader loss only if it started at most this long before the
 * loss.
 */
const LOST_NS_MAX = 500e6;

export function listAlignmentChoices({
  elections,
  faults,
  bookmarks,
  info,
  forkNs,
}: AlignableRun): AlignmentChoice[] {
  const words = getVocabulary(info.protocol, info.coverage);
  const first = elections[0];
  const choice = (key: string, atNs: number, what: string, lostLeader = false): AlignmentChoice => ({
    key,
    atNs,
    what,
    lostLeader,
  });
  return [
    choice('start', 0, 'start of the run'),
    ...(forkNs === undefined ? [] : [choice('fork', forkNs, 'fork point')]),
    ...(first ? [choice('leader', first.electedNs, `first leader, ${first.leader}`)] : []),
    ...faults.map((fault) => {
      const lost = info.coverage?.alignment === undefined && causedLeaderLoss(fault, elections);
      return choice(
        `fault:${fault.id}`,
        fault.fromNs,
        `${formatFaultTitle(fault)}${lost ? ', the leader' : ''}`,
        lost,
      );
    }),
    ...elections.map((row) =>
      choice(
        `election:${row.number}`,
        row.startedNs,
        `start of the election of ${row.leader}, ${words.named(row.term)}`,
      ),
    ),
    ...bookmarks.map((row) => choice(`bookmark:${row.id}`, row.atNs, `note “${row.title}”`)),
  ];
}

function causedLeaderLoss({ fromNs, targets }: FaultRow, elections: readonly ElectionRow[]): boolean {
  return elections.some(
    ({ previousLeader, lostNs }) =>
      previousLeader !== null &&
      lostNs !== null &&
      targets.includes(previousLeader) &&
      lostNs >= fromNs &&
      lostNs - fromNs <= LOST_NS_MAX,
  );
}

/**
 * Chooses the events at which the timelines of two runs are aligned by default. In order of preference, they
 * are: the fork point, a fault that brought down the leader, any fault, the first election, and the start of the run. The
 * first kind that both runs have is used.
 */
export function chooseDefaultAlignment(
  a: readonly AlignmentChoice[],
  b: readonly AlignmentChoice[],
): { a: string; b: string } {
  const isFault = ({ key }: AlignmentChoice): boolean => key.startsWith('fault:');
  const findLoss = (choices: readonly AlignmentChoice[]) => choices.find(({ lostLeader }) => lostLeader)?.key;
  // Two runs of one scenario can lose their leaders at different faults. Aligning those would shift all the others.
  const wouldShiftFaults =
    a.filter(isFault).length === b.filter(isFault).length && findLoss(a) !== findLoss(b);
  const kinds: ((choice: AlignmentChoice) => boolean)[] = [
    ({ key }) => key === 'fork',
    ({ lostLeader }) => lostLeader && !wouldShiftFaults,
    isFault,
    ({ key }) => key === 'leader',
  ];
  for (const isOfKind of kinds) {
    const [inA, inB] = [a.find(isOfKind), b.find(isOfKind)];
    if (inA && inB) return { a: inA.key, b: inB.key };
  }
  return { a: 'start', b: 'start' };
}

/** Returns the time for an alignment key, or 0 (the start) if the key is unknown. */
export function getAlignmentTimeNs(choices: readonly AlignmentChoice[], key: string): number {
  const free = /^at:(\d{1,16})$/.exec(key)?.[1];
  if (free !== undefined) return Number(free);
  return choices.find((choice) => choice.key === key)?.atNs ?? 0;
}

/**
 * Formats an event for the alignment selector, with its description and time, such as
 * `kill n3, the leader – 5.2506 s`.
 */
export function formatAlignmentChoice({ what, atNs, key }: AlignmentChoice, run: RunTiming | null): string {
  return key === 'start' ? what : `${what} – ${formatRunTime(run, atNs)}`;
}
