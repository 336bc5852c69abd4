import { useDocumentVisibility } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { LiveSnapshot, TraceQueryFunction } from '../../../src-main/api/index.ts';
import { batchQueries, replaceUnprintable } from '../../../src-main/api/index.ts';
import { buildStory } from '../../../src-main/explain/story/build-story.ts';
import { findDataLoss } from '../../../src-main/explain/summary/find-data-loss.ts';
import { describeIncidentAt } from '../../../src-main/explain/summary/row-sentence.ts';
import { loadIncidents, type IncidentProgress } from '../../../src-main/explain/summary/load-incidents.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useLoader } from '../../stores/loader.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { placeEffects, placeIncidents, type PlacedEffect, type PlacedIncident } from './place-incidents.ts';

/**
 * In a live run, loads start at least this far apart. They may follow each other at that pace until they have taken
 * `LIVE_BURST_MS`, so that a failover is reported at once, and then take at most `LIVE_SHARE_MAX` of the time.
 */
const LIVE_INTERVAL_MS_MIN = 150;
const LIVE_BURST_MS = 6_000;
const LIVE_SHARE_MAX = 1 / 4;
const WHOLE_RUN = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };

/** The incidents of the open run, which the time bar, the Cluster view and the Summary view all show. */
export const useIncidentsStore = defineStore('incidents', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const checks = useChecksStore();
  const announcer = useAnnouncer();
  const when = useTimestampFormatter();
  const visibility = useDocumentVisibility();

  /** Returns a query function for a series of queries. It rejects once another run has been opened. */
  function bindQuery(): TraceQueryFunction {
    const { runId } = run;
    return batchQueries((name, params) =>
      run.runId === runId ? run.query(name, params) : Promise.reject(new Error('The run was closed.')),
    );
  }

  const liveKey = computed(() => run.snapshot && getIncidentsKey(run.snapshot));
  /** The times of the changes in a live run that are not loaded yet. The trace file can be behind its snapshots. */
  const pendingNs = shallowRef<readonly number[]>([]);
  watch(liveKey, () => (pendingNs.value = run.snapshot ? [...pendingNs.value, run.snapshot.atNs] : []), {
    flush: 'sync',
  });
  /** What is loaded says nothing about later times than this. */
  const knownUntilNs = computed(() => pendingNs.value[0] ?? Infinity);
  const sources = computed(() => [run.info, liveKey.value]);
  /** Null until the incidents of the open run have been counted. */
  const progress = shallowRef<IncidentProgress | null>(null);
  watch(
    () => run.runId,
    () => (progress.value = null),
  );
  let startedMs = 0;
  /** The earliest start of the next load that keeps to the limits of a live run. */
  let notBeforeMs = -Infinity;

  const {
    answer: loaded,
    error,
    reload,
  } = useLoader(
    // The first snapshot of a live run causes a load, so an earlier load would be wasted.
    () => (run.info === null || (run.live && (!liveKey.value || visibility.value === 'hidden')) ? null : {}),
    async () => {
      startedMs = performance.now();
      const ask = bindQuery();
      const found = await loadIncidents(ask, (latest) => (progress.value = latest));
      const { segments } = await ask('lanes', WHOLE_RUN);
      if (run.live)
        notBeforeMs =
          Math.max(notBeforeMs, startedMs - LIVE_BURST_MS / LIVE_SHARE_MAX) +
          (performance.now() - startedMs) / LIVE_SHARE_MAX;
      return { ...found, segments };
    },
    {
      again: () => sources.value,
      minIntervalMs: () => getIntervalMs(),
      pollMs: (): number | null =>
        run.live && error.value === null && pendingNs.value.length > 0 ? getIntervalMs() : null,
      onAnswer: ({ run: { info } }) =>
        (pendingNs.value = pendingNs.value.filter((atNs) => atNs > info.durationNs)),
      showsOutdated: true,
    },
  );
  function getIntervalMs(): number {
    return run.live ? Math.max(LIVE_INTERVAL_MS_MIN, notBeforeMs - startedMs) : 0;
  }

  const incidents = computed<readonly PlacedIncident[]>(() => {
    const { incidents: all = [], segments = [] } = loaded.value ?? {};
    return placeIncidents(all, segments);
  });
  const lossSources = computed(() => [loaded.value, checks.verdict, checks.findings.length]);
  const { answer: dataLoss } = useLoader(
    () => (loaded.value && checks.findings.length > 0 ? {} : null),
    async () => loaded.value && findDataLoss(bindQuery(), loaded.value.run, checks.verdict, checks.findings),
    { again: () => lossSources.value, minIntervalMs: () => getIntervalMs(), showsOutdated: true },
  );
  /** The rows of the Summary view. */
  const effects = computed<readonly PlacedEffect[]>(() => {
    if (loaded.value === null) return [];
    const isViolated = checks.findings.length > 0;
    const story = buildStory({ ...loaded.value, dataLoss: dataLoss.value ?? undefined, isViolated });
    return placeEffects(story.effects, incidents.value);
  });
  /** The latest incident that began at or before the cursor. */
  const current = computed(() => {
    const latest = incidents.value.findLast(({ atNs }) => atNs <= cursor.atNs) ?? null;
    // An incident that was still in progress may have ended with a change that is not loaded yet.
    return latest?.toNs === null && cursor.atNs >= knownUntilNs.value ? null : latest;
  });
  const next = computed(() => effects.value.find(({ shownNs }) => shownNs > cursor.atNs) ?? null);
  /** Describes `current` as far as it has happened at the cursor. */
  const sentence = computed(() => {
    const [incident, info] = [current.value, loaded.value?.run.info];
    return incident && info ? replaceUnprintable(describeIncidentAt(incident, cursor.atNs, info)) : null;
  });

  /** Pauses at the start of an effect. */
  function goTo({ shownNs }: PlacedEffect): void {
    cursor.pauseAt(shownNs);
  }

  function step(direction: 'next' | 'previous'): void {
    const found =
      direction === 'next' ? next.value : effects.value.findLast(({ shownNs }) => shownNs < cursor.atNs);
    if (found) goTo(found);
    else
      announcer.announce(
        `There is no incident ${direction === 'next' ? 'after' : 'before'} ${when.value(cursor.atNs)}.`,
      );
  }

  return {
    loaded,
    progress,
    knownUntilNs,
    error,
    incidents,
    effects,
    current,
    next,
    sentence,
    bindQuery,
    reload,
    goTo,
    step,
  };
});

/** Returns a text that changes whenever a leader, an outage, a fault or the status of a node does. */
function getIncidentsKey({ elections, leaderless, outage, state }: LiveSnapshot): string {
  return JSON.stringify([
    elections.at(-1)?.number,
    leaderless.at(-1),
    outage,
    state.faults.map(({ id }) => id),
    state.nodes.map(({ status, role, term }) => (role === 'leader' ? [status, term] : status)),
  ]);
}
