import { useDocumentVisibility, useIntervalFn } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import type {
  Effect,
  EventId,
  IncidentSummary,
  TraceCheckResult,
  TraceInfo,
} from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import { loadLiveFates } from '../../../src-main/explain/fates/load-run-fates.ts';
import { getCloseUpRange, widenForCloseUp } from '../../../src-main/explain/summary/close-up.ts';
import { summarizeIncidents } from '../../../src-main/explain/summary/load-summary.ts';
import { OptionalParts } from '../../../src-main/explain/summary/opening/optional-parts.ts';
import { findIncident } from '../../../src-main/explain/summary-layout/effect-table.ts';
import {
  loadSummaryPicture,
  type LanePicture,
} from '../../../src-main/explain/summary-layout/lane-picture.ts';
import { cacheQueries } from './cache-queries.ts';
import { usePageParam } from '../../stores/place/page-params.ts';

const LIVE_REFRESH_MS = 5_000;
const LIVE_INTERVAL_MS_MIN = 1_000;

/** The summary of the open run. */
export const useSummaryStore = defineStore('summary', () => {
  const run = useRunStore();
  const checks = useChecksStore();
  const incidents = useIncidentsStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const views = useViewStore();
  const visibility = useDocumentVisibility();
  /** The summary is loaded only while a view shows it. */
  const isShown = ref(false);
  /** The summary is built again when the check of the rules ends, mostly from the same answers. */
  const cachedQuery = computed(() => incidents.loaded && cacheQueries(incidents.bindQuery()));
  async function load(): Promise<{
    check: TraceCheckResult | null;
    summary: IncidentSummary;
    info: TraceInfo;
    picture: LanePicture | undefined;
    /** Says why there is no picture. */
    failure: string | undefined;
  } | null> {
    const { loaded } = incidents;
    const ask = cachedQuery.value;
    if (loaded === null || ask === null) return null;
    // A live run grows while its summary is loaded. The picture must not show more than the sentences cover.
    const { info } = loaded.run;
    const fates = await loadLiveFates(ask, info);
    const { check, verdict } = checks;
    const summary = await summarizeIncidents(ask, loaded, verdict, fates);
    const parts = new OptionalParts(ask);
    const picture = await parts.load('its picture', (ask) => loadSummaryPicture(ask, info, summary));
    return { check, summary, info, picture, failure: parts.failures[0] };
  }
  const isWanted = computed(() => isShown.value && visibility.value !== 'hidden');
  const sources = computed(() => [incidents.loaded, checks.check]);
  const { answer, error: ownError } = useLoader(
    () => (isWanted.value && incidents.loaded ? {} : null),
    load,
    {
      again: () => sources.value,
      minIntervalMs: () => (run.live ? LIVE_INTERVAL_MS_MIN : 0),
      showsOutdated: true,
    },
  );
  const error = computed(() => incidents.error ?? ownError.value ?? answer.value?.failure);
  // The incidents of a live run are reloaded only when they change, but its duration and clients keep growing.
  const refresh = useIntervalFn(incidents.reload, LIVE_REFRESH_MS, {
    immediate: false,
    immediateCallback: true,
  });
  watch(
    () => isWanted.value && run.live,
    (isGrowing) => (isGrowing ? refresh.resume() : refresh.pause()),
  );
  const summary = computed(() => answer.value?.summary ?? null);
  /** The run as it was when the summary was loaded. A live run has grown since. */
  const info = computed(() => answer.value?.info ?? null);
  /** True while the summary lacks the end of the run: it is live, or its last events are still being read. */
  const isPartial = computed(
    () => run.live || info.value?.status !== run.info?.status || run.snapshot !== null,
  );
  /** True until the summary includes the result of the running check. */
  const isChecking = computed(
    () => checks.progress !== null || (answer.value !== null && answer.value.check !== checks.check),
  );
  const picture = computed(() => answer.value?.picture ?? null);

  /** The ids of the rows that the user has left open, such as `1-3`, or null until they open or close one. */
  const chosen = usePageParam('summary', 'open', null);

  /** A link may have the number of an incident that is part of the row. */
  function isOpen({ id, included, rank }: Effect): boolean {
    return chosen.value?.split('-').some((one) => one === id || included.includes(Number(one))) ?? rank === 1;
  }

  function toggle(effect: Effect): void {
    const open = (summary.value?.effects ?? []).filter((one) => isOpen(one) !== (one.id === effect.id));
    chosen.value = open.map(({ id }) => id).join('-') || 'none';
  }

  /** Returns the time range that shows an effect. */
  function getRange(effect: Effect): Viewport | undefined {
    if (!answer.value) return undefined;
    const incident = effect.slowdown === undefined && findIncident(effect, answer.value.summary);
    return incident
      ? getCloseUpRange(incident, answer.value.info)
      : widenForCloseUp(effect, answer.value.info);
  }

  /** Shows an effect on the Timeline, with the cursor at its start or at the given time and event. */
  function show(effect: Effect, atNs = effect.atNs, event?: EventId): void {
    const { fromNs = atNs, toNs = atNs } = getRange(effect) ?? {};
    cursor.pause();
    timeline.show(Math.min(fromNs, atNs), Math.max(toNs, atNs), 0.02);
    cursor.seek(atNs);
    if (event !== undefined) selection.select('event', event);
    else selection.clear();
    views.show('timeline');
  }

  return { summary, info, picture, isPartial, isChecking, error, isShown, isOpen, toggle, getRange, show };
});
