import { watch } from 'vue';
import { replayContents } from '../../bridge/replay.ts';
import { useBridge } from '../../stores/bridge.ts';
import {
  type AppLocation,
  parseLocationQuery,
  useLocationStore,
  formatLocationQuery,
} from './location-store.ts';
import { useDocumentsStore } from '../../stores/documents.ts';

const URL_UPDATE_MS = 400;

/** Returns the location in the page URL. A replay page always shows its own run, by default the summary. */
function readUrl(): AppLocation {
  const location = parseLocationQuery(window.location.search);
  if (replayContents === undefined) return location;
  return { ...location, runId: replayContents.run.runId, view: location.view ?? 'summary' };
}

/**
 * Keeps the page URL in sync with what the UI shows, navigates on page load and on Back and Forward, and
 * follows `quorum-lab://` links. Returns a function that removes its listeners.
 */
export function syncUrl(): () => void {
  const place = useLocationStore();
  const documents = useDocumentsStore();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function write(push: boolean): void {
    const url = `${window.location.pathname}${formatLocationQuery(place.here)}`;
    if (url === window.location.pathname + window.location.search) return;
    if (push) window.history.pushState(null, '', url);
    else window.history.replaceState(null, '', url);
  }

  /** Schedules a throttled URL update. It is postponed while a navigation is in progress. */
  function scheduleUpdate(): void {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (place.isNavigating) scheduleUpdate();
      else write(false);
    }, URL_UPDATE_MS);
  }

  const stops = [
    watch(
      [
        () => place.here.runId,
        () => place.here.view,
        () => documents.openings,
        () => place.here.file,
        () => place.here.incident,
        () => place.here.change,
      ],
      ([runId, view, opening], [runIdBefore, viewBefore, openingBefore]) => {
        if (!place.isNavigating)
          write(runId !== runIdBefore || view !== viewBefore || opening !== openingBefore);
      },
      { flush: 'post' },
    ),
    // Save the place that is being left, and add the new one on arrival.
    watch(
      () => place.isPushing,
      (isLeaving) => write(!isLeaving),
      { flush: 'sync' },
    ),
    watch(() => place.here, scheduleUpdate),
    useBridge().onOpenLink((text) => void place.goToLink(text)),
  ];
  const onPop = (): void => void place.go(readUrl());
  window.addEventListener('popstate', onPop);
  if (window.location.search || replayContents) void place.go(readUrl());

  return () => {
    clearTimeout(timer);
    window.removeEventListener('popstate', onPop);
    for (const stop of stops) stop();
  };
}
