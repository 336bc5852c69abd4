import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { TABLE_NAMES, type BallotRow, type ElectionRow } from '../../src-main/api/index.ts';
import type { TimelineOrder } from '../../src-main/explain/drawing/axis.ts';
import type { RulerMode } from '../../src-main/explain/drawing/ruler.ts';
import { getElectionEndNs } from '../../src-main/explain/drawing/spans.ts';
import { useCursorStore } from './cursor.ts';
import { usePageParam } from './place/page-params.ts';
import { usePanel } from './panels.ts';
import { replayBallot, replayElection, replayRange } from './replays.ts';
import { useRunStore } from './run.ts';
import { useSelectionStore } from './selection.ts';
import { useViewStore } from './view.ts';
import { createViewportController } from './viewport-controller.ts';

/** The viewport and display options of the Timeline. They are kept while other views are shown. */
export const useTimelineStore = defineStore('timeline', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const views = useViewStore();
  const viewpoint = createViewportController(run, cursor);
  const heartbeats = ref(false);
  /** Whether to show the standard error of a user's program. */
  const standardError = ref(true);
  /** The rows that the table lists, or null while the lanes are shown. Every run opens with its lanes. */
  const table = usePageParam('timeline', 'table', null, TABLE_NAMES);
  /** The name of the group of event kinds that the table lists, or null for all kinds. */
  const eventGroup = usePageParam('timeline', 'kinds', null);
  const asTable = computed({
    get: () => table.value !== null,
    set: (isOn) => (table.value = isOn ? (run.words.isLed ? 'events' : 'ballots') : null),
  });
  watch(table, () => (eventGroup.value = null), { flush: 'sync' });
  const showsLogs = usePanel('timeline-logs');
  const showsLegend = usePanel('timeline-legend');
  const arrangement = ref<TimelineOrder>('time');
  const chosenRuler = ref<RulerMode | null>(null);
  /** Imported server logs default to wall-clock time, because users compare them with other logs. */
  const rulerMode = computed<RulerMode>({
    get: () => chosenRuler.value ?? (run.hasTimesOfDay ? 'wall' : 'absolute'),
    set: (mode) => (chosenRuler.value = mode),
  });
  /** The zero point of the relative ruler, or null to use the cursor. */
  const originNs = ref<number | null>(null);

  /** Shows exactly the given time range, for example one that was saved in a bookmark or a URL. */
  function showExactly(fromNs: number, toNs: number): void {
    viewpoint.place();
    viewpoint.look({ fromNs, toNs });
  }

  /** Selects an election and shows it in the Timeline, with the cursor at its start. */
  function showElection(election: ElectionRow): void {
    cursor.pause();
    viewpoint.show(election.startedNs, getElectionEndNs(election));
    cursor.seek(election.startedNs);
    selection.select('election', String(election.number));
    views.show('timeline');
  }

  /** Replays an election in slow motion: in the Cluster view if that is open, and otherwise in the Timeline. */
  function replay(election: ElectionRow): void {
    if (views.name === 'cluster') selection.select('election', String(election.number));
    else showElection(election);
    void replayElection(election, cursor, run);
  }

  /** Shows a basic Paxos ballot and its neighbours in the Timeline, and replays it in slow motion. */
  function replayOwn(ballot: BallotRow): void {
    cursor.pause();
    viewpoint.show(ballot.begunNs, ballot.endedNs ?? ballot.begunNs, 1);
    selection.select('ballot', String(ballot.ballot));
    views.show('timeline');
    replayBallot(ballot, cursor);
  }

  /** Shows a time range in the Timeline and replays it in slow motion. */
  function replayAll(fromNs: number, untilNs: number): void {
    cursor.pause();
    viewpoint.show(fromNs, untilNs, 0);
    views.show('timeline');
    replayRange(fromNs, untilNs, cursor);
  }

  return {
    ...viewpoint,
    heartbeats,
    standardError,
    table,
    eventGroup,
    asTable,
    showsLogs,
    showsLegend,
    arrangement,
    rulerMode,
    originNs,
    showExactly,
    showElection,
    replayElection: replay,
    replayBallot: replayOwn,
    replayRange: replayAll,
  };
});
