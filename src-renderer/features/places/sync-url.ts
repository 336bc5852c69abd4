import { computed, nextTick, watch } from 'vue';
import { replayContents } from '../../bridge/replay.ts';
import { useBridge } from '../../stores/bridge.ts';
import {
  type AppLocation,
  parseLocationQuery,
  useLocationStore,
  formatLocationQuery,
} from './location-store.ts';
import { useDocumentsStore } from '../../stores/documents.ts';
import { usePageParamsStore } from '../../stores/place/page-params.ts';
import { useViewStore } from '../../stores/view.ts';
import { usePageScroll } from './page-scroll.ts';

const URL_UPDATE_MS = 400;

/** Returns the location in the page URL. A replay page always shows its own run, by default the summary. */
function readUrl(): AppLocation {
  const { search } = window.location;
  const location = { ...parseLocationQuery(search), params: Object.fromEntries(new URLSearchParams(search)) };
  if (replayContents === undefined) return location;
  return { ...location, runId: replayContents.run.runId, view: location.view ?? 'summary' };
}

/** Returns the parts of a location that change rarely, and are therefore written to the URL at once. */
function listChoices({ runId, file, incident, change, params }: AppLocation): string {
  return JSON.stringify([runId, file, incident, change, params]);
}

/**
 * Keeps the page URL in sync with what the UI shows, navigates on page load and on Back and Forward, and
 * follows `quorum-lab://` links. Returns a function that removes its listeners.
 */
export function syncUrl(): () => void {
  const place = useLocationStore();
  const documents = useDocumentsStore();
  const view = useViewStore();
  const params = usePageParamsStore();
  const scroll = usePageScroll();
  /** Identifies the page that is shown. Each page has its own entry in the browser's history. */
  const page = computed(() =>
    JSON.stringify([
      view.name,
      view.needsRun && place.here.runId,
      documents.openings,
      params.read(view.name, 'page'),
    ]),
  );
  /** The latest state of the current history entry. Its URL may be older, because updates are throttled. */
  let entry = { page: page.value, location: place.here };
  /** The number of navigations to an existing history entry that are in progress. */
  let restoring = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function write(method: 'pushState' | 'replaceState' = 'replaceState'): void {
    clearTimeout(timer);
    timer = undefined;
    const url = `${window.location.pathname}${formatLocationQuery(entry.location)}`;
    if (restoring === 0) window.history[method](scroll.top.value, '', url);
  }

  function update(): void {
    if (place.isNavigating || restoring > 0) return;
    const isNewPage = page.value !== entry.page;
    const isNewChoice = listChoices(place.here) !== listChoices(entry.location);
    if (isNewPage) {
      write();
      scroll.restore(0);
    }
    entry = { page: page.value, location: place.here };
    if (isNewPage) write('pushState');
    else if (isNewChoice) write();
    else timer ??= setTimeout(() => write(), URL_UPDATE_MS);
  }

  async function restore(): Promise<void> {
    restoring++;
    try {
      await place.go(readUrl());
      await nextTick();
    } finally {
      restoring--;
    }
    entry = { page: page.value, location: place.here };
    scroll.restore(Number(window.history.state) || 0);
    update();
  }

  const stops = [
    watch([page, () => place.here, () => place.isNavigating, scroll.top], update, { flush: 'post' }),
    useBridge().onOpenLink((text) => void place.goToLink(text)),
  ];
  const onPop = (): void => void restore();
  window.addEventListener('popstate', onPop);
  if (window.location.search || replayContents) void restore();

  return () => {
    clearTimeout(timer);
    window.removeEventListener('popstate', onPop);
    for (const stop of stops) stop();
  };
}
