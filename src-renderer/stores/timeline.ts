import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import type { BallotRow, ElectionRow } from '../../src-main/api/index.ts';
import type { Arrangement } from '../drawing/axis.ts';
import type { RulerMode } from '../drawing/ruler.ts';
import { electionEndNs } from '../drawing/spans.ts';
import { useCursorStore } from './cursor.ts';
import { replayBallot, replayElection, replayStretch } from './replays.ts';
import { useRunStore } from './run.ts';
import { useSelectionStore } from './selection.ts';
import { useViewStore } from './view.ts';
import { createViewpoint } from './viewpoint.ts';

/** What the Timeline of this window shows, kept while other views are looked at. */
export const useTimelineStore = defineStore('timeline', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const views = useViewStore();
  const viewpoint = createViewpoint(run, cursor);
  const heartbeats = ref(false);
  const asTable = ref(false);
  const arrangement = ref<Arrangement>('time');
  const chosenRuler = ref<RulerMode | null>(null);
  /** Logs of servers are held against other logs, which have nothing but the time of day. */
  const rulerMode = computed<RulerMode>({
    get: () => chosenRuler.value ?? (run.hasServerClocks ? 'wall' : 'absolute'),
    set: (mode) => (chosenRuler.value = mode),
  });
  /** The moment that a relative ruler counts from; null: the cursor. */
  const originNs = ref<number | null>(null);

  /** This very stretch, as a bookmark or a link kept it. */
  function showExactly(fromNs: number, toNs: number): void {
    viewpoint.place();
    viewpoint.look({ fromNs, toNs });
  }

  /** Selects an election and shows it in the Timeline, the cursor at its beginning. */
  function showElection(election: ElectionRow): void {
    cursor.pause();
    viewpoint.show(election.startedNs, electionEndNs(election));
    cursor.seek(election.startedNs);
    selection.select('election', String(election.number));
    views.show('timeline');
  }

  /** Shows an election in the Timeline and plays it as the Cluster view does. */
  function replay(election: ElectionRow): void {
    showElection(election);
    replayElection(election, cursor);
  }

  /** The same for a ballot where nobody leads, with those around it. */
  function replayOwn(ballot: BallotRow): void {
    cursor.pause();
    viewpoint.show(ballot.begunNs, ballot.endedNs ?? ballot.begunNs, 1);
    selection.select('ballot', String(ballot.ballot));
    views.show('timeline');
    replayBallot(ballot, cursor);
  }

  /** Shows a stretch in the Timeline and plays it slowly. */
  function replayAll(fromNs: number, untilNs: number): void {
    cursor.pause();
    viewpoint.show(fromNs, untilNs, 0);
    views.show('timeline');
    replayStretch(fromNs, untilNs, cursor);
  }

  return {
    ...viewpoint,
    heartbeats,
    asTable,
    arrangement,
    rulerMode,
    originNs,
    showExactly,
    showElection,
    replayElection: replay,
    replayBallot: replayOwn,
    replayStretch: replayAll,
  };
});
