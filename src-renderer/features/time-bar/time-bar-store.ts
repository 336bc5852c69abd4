import { defineStore } from 'pinia';
import { computed } from 'vue';
import { getNoteText, replaceUnprintable, type Effect } from '../../../src-main/api/index.ts';
import { describeIncidentAt } from '../../../src-main/explain/summary/row-sentence.ts';
import { getRuleName } from '../../../src-main/explain/wording/verdicts.ts';
import { getSelectionForFinding } from '../../../src-main/explain/findings/check-rows.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useNotesStore } from '../notes/notes-store.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { buildBand } from './band.ts';
import { getMarkKind, type TimeMark } from './marks.ts';
import { useThroughput } from './throughput.ts';

/** What the time bar shows of the open run. */
export const useTimeBarStore = defineStore('time-bar', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const displayed = useThrottledClusterStateStore();
  const selection = useSelectionStore();
  const incidents = useIncidentsStore();
  const checks = useChecksStore();
  const notes = useNotesStore();

  /** The right end of the bar. In a live run it advances only a few times per second, to save redraws. */
  const endNs = computed(() => {
    const { snapshot } = displayed;
    return Math.max(run.live && snapshot ? Math.max(snapshot.atNs, snapshot.reachedNs) : run.endNs, 1);
  });

  const loadedBand = computed(() =>
    incidents.loaded ? buildBand(incidents.loaded.segments, incidents.loaded, run.words) : [],
  );
  const band = computed(() =>
    loadedBand.value
      .filter(({ fromNs }) => fromNs < incidents.knownUntilNs)
      .map((period) => ({ ...period, toNs: Math.min(period.toNs, incidents.knownUntilNs) })),
  );

  /** The words of the effect's row. Those of an outage in progress do not anticipate its end. */
  function describeEffect({ incident: number, toNs, label, what }: Effect): string {
    const info = incidents.loaded?.run.info;
    const open = run.live && toNs === null && incidents.incidents.find((one) => one.number === number);
    return info && open ? describeIncidentAt(open, Infinity, info) : [label, what].filter(Boolean).join(': ');
  }

  const marks = computed<TimeMark[]>(() => {
    const unmet = run.summary?.verdict?.firstUnmet;
    const all: TimeMark[] = [
      ...incidents.effects.map((effect): TimeMark => ({
        kind: getMarkKind(effect),
        atNs: effect.shownNs,
        time: effect.when || undefined,
        text: describeEffect(effect),
        go: () => incidents.goTo(effect),
      })),
      ...checks.findings.map((finding): TimeMark => ({
        kind: 'violation',
        atNs: finding.atNs,
        text: `Violation of “${getRuleName(finding.rule)}”`,
        go: () => {
          cursor.pauseAt(finding.atNs);
          const item = getSelectionForFinding(finding);
          if (item) selection.select(item.kind, item.id);
        },
      })),
      ...(unmet ? [unmet] : []).map(({ atNs, text }): TimeMark => ({
        kind: 'violation',
        atNs,
        text: `Expectation not met: ${text}`,
        go: () => cursor.pauseAt(atNs),
      })),
      ...notes.notes.map((note): TimeMark => ({
        kind: 'note',
        atNs: note.atNs,
        text: `Note: ${getNoteText(note)}`,
        go: () => notes.goTo(note),
      })),
    ];
    return all
      .map((mark) => ({
        ...mark,
        atNs: Math.min(mark.atNs, run.live ? Infinity : run.endNs),
        text: replaceUnprintable(mark.text),
      }))
      .sort((a, b) => a.atNs - b.atNs);
  });

  return { endNs, band, marks, describeEffect, throughput: useThroughput() };
});
