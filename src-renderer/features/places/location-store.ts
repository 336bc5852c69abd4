import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import {
  formatLink,
  parseLink,
  writeRunLocation,
  readRunLocation,
  RUN_VIEW_NAMES,
} from '../../../src-main/api/links.ts';
import type { RunLocation } from '../../../src-main/api/links.ts';
import type { SelectedItem } from '../../../src-main/explain/following/selected-item.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useComparisonRunStore } from '../../stores/other-run.ts';
import { useRunStore } from '../../stores/run.ts';
import { formatSelection, parseSelection, useSelectionStore } from '../../stores/selection.ts';
import { useTimelineFilterStore } from '../../stores/timeline-filter.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { isViewName, useViewStore } from '../../stores/view.ts';
import { useWhatIfPlaceStore } from '../../stores/place/what-if-place.ts';
import { useShowFirstFinding } from '../checks/finding-on-timeline.ts';
import { formatFollowTarget, parseFollowTarget } from '../../../src-main/explain/following/follow-target.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import { toDisplayNames, toNodeIds } from '../../../src-main/api/index.ts';
import { formatDocumentId, parseDocumentId, useDocumentsStore } from '../../stores/documents.ts';
import { usePageParamsStore, type PageParams } from '../../stores/place/page-params.ts';

export interface AppLocation extends RunLocation {
  runId: string | null;
  view: string | null;
  /** The file in the editor. */
  file?: string;
  /** The place within the view and the tour. Navigating without it leaves that place as it is. */
  params?: PageParams;
}

/** Parses a location from a query string such as `?run=…&view=…&at=…&select=…`. */
export function parseLocationQuery(search: string): AppLocation {
  const query = new URLSearchParams(search);
  const file = query.get('file');
  return {
    runId: query.get('run'),
    view: query.get('view'),
    ...(file !== null && { file }),
    ...readRunLocation(query),
  };
}

export function formatLocationQuery(place: AppLocation): string {
  const query = new URLSearchParams();
  if (place.runId) query.set('run', place.runId);
  // A URL with a run and no view opens that run.
  if (place.view && (place.runId || place.view !== 'home')) query.set('view', place.view);
  if (place.file !== undefined) query.set('file', place.file);
  for (const [name, value] of Object.entries(place.params ?? {})) query.set(name, value);
  if (place.runId) writeRunLocation(query, place);
  return query.size > 0 ? `?${query}` : '';
}

/**
 * Holds the current location in the app: the run, view, time and selection. It also navigates when the URL
 * changes, a link is followed or a file is opened.
 */
export const useLocationStore = defineStore('place', () => {
  const view = useViewStore();
  const run = useRunStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const filter = useTimelineFilterStore();
  const following = useFollowedItemStore();
  const other = useComparisonRunStore();
  const whatIf = useWhatIfPlaceStore();
  const documents = useDocumentsStore();
  const pageParams = usePageParamsStore();
  const announcer = useAnnouncer();
  const showFirstFinding = useShowFirstFinding();
  /** True while a navigation is in progress. The URL must not be rewritten during that time. */
  const going = ref(false);
  /** Counts navigations, so that one that is overtaken by a later one changes nothing. */
  let turns = 0;
  /** True during `navigate`. */
  const isPushing = ref(false);
  const isNavigating = computed(() => going.value || isPushing.value);
  /**
   * The target of a link to a run that is not on this machine. The app navigates to it once the user opens
   * that run's file.
   */
  const awaited = shallowRef<AppLocation | null>(null);

  /** A link has node ids, where the selection has display names. */
  function renameItem({ kind, id }: SelectedItem, rename: typeof toNodeIds): SelectedItem {
    if (kind !== 'node' && kind !== 'link') return { kind, id };
    const { targets } = rename({ targets: kind === 'node' ? [id] : id.split(',') }, run.displayNames);
    return { kind, id: targets.join() };
  }

  const here = computed<AppLocation>(() => {
    const place: AppLocation = { runId: run.runId, view: view.name };
    if (view.name === 'editor' && documents.current) place.file = formatDocumentId(documents.current);
    const params = { ...pageParams.read(view.name), ...pageParams.read('tour') };
    if (Object.keys(params).length > 0) place.params = params;
    if (!run.runId) return place;
    if (!cursor.atEdge) place.atNs = Math.round(cursor.atNs);
    if (selection.item) place.select = formatSelection(renameItem(selection.item, toNodeIds));
    if (following.target) place.follow = formatFollowTarget(following.followed?.target ?? following.target);
    if (view.name === 'compare' && other.runId) {
      place.with = other.runId;
      if (other.wanted.a !== null) place.alignA = other.wanted.a;
      if (other.wanted.b !== null) place.alignB = other.wanted.b;
    }
    if (view.name === 'what-if') {
      if (whatIf.incident !== null) place.incident = whatIf.incident;
      if (whatIf.change !== null) place.change = whatIf.change;
    }
    if (view.name === 'timeline' || view.name === 'compare') {
      if (timeline.follow === 'none') {
        place.fromNs = Math.max(0, Math.floor(timeline.view.fromNs));
        place.toNs = Math.max(0, Math.ceil(timeline.view.toNs));
      }
      if (filter.active) place.filter = filter.line;
      if (timeline.arrangement === 'causal') place.layout = 'causal';
    }
    return place;
  });

  async function go(to: AppLocation, choices = view.choices): Promise<void> {
    // If this is the run that an earlier link could not find, follow that link now.
    const waiting = awaited.value;
    const place = waiting && waiting.runId === to.runId && to.atNs === undefined ? waiting : to;
    awaited.value = null;
    going.value = true;
    const turn = ++turns;
    try {
      if (place.runId) await run.open(place.runId);
      else run.close();
      if (turn !== turns) return;
      showView(place, choices);
      if (run.error !== null && run.info === null) awaited.value = place;
      else show(place);
    } finally {
      if (turn === turns) going.value = false;
    }
  }

  function showView(place: AppLocation, choices: number): void {
    const name = place.view && isViewName(place.view) ? place.view : place.runId ? run.firstView : 'home';
    if (name === 'editor') documents.select(parseDocumentId(place.file ?? ''));
    // If the user selected a view while the run was opening, even the view that was already shown, do not
    // switch to the link's view.
    if (view.choices === choices) view.show(name);
    if (name === 'what-if') whatIf.choose(place.incident ?? null, place.change);
    if (place.params) pageParams.restore(name, place.params);
    // Going back to a page from before the tour does not restart the tour.
    if (place.params?.['step']) pageParams.restore('tour', place.params);
  }

  /** Runs steps that change both the run and the view, and makes them one entry in the browser's history. */
  async function navigate(steps: () => Promise<void>): Promise<void> {
    isPushing.value = true;
    try {
      await steps();
    } finally {
      isPushing.value = false;
    }
  }

  /** Navigates to a location within the open run. */
  function show(place: RunLocation): void {
    if (place.layout !== undefined) timeline.arrangement = place.layout;
    if (place.with !== undefined)
      other.take(
        place.with,
        { a: place.alignA ?? null, b: place.alignB ?? null },
        place.fromNs !== undefined,
      );
    if (place.fromNs !== undefined && place.toNs !== undefined)
      timeline.showExactly(place.fromNs, place.toNs);
    if (place.atNs !== undefined) cursor.pauseAt(place.atNs);
    const item = place.select === undefined ? null : parseSelection(place.select);
    if (item) selection.select(item.kind, renameItem(item, toDisplayNames).id);
    else if (place.atNs !== undefined) selection.clear();
    filter.set(place.filter ?? '');
    if (place.atNs !== undefined) timeline.arrangement = place.layout ?? 'time';
    const target = place.follow === undefined ? null : parseFollowTarget(place.follow);
    if (target) void following.follow(target, { keepCursor: place.atNs !== undefined });
    else if (place.atNs !== undefined) following.stop();
    if (place.finding === 'first') void showFirstFinding();
  }

  /** Follows a link. Returns false if the text is not a valid link. */
  async function goToLink(text: string): Promise<boolean> {
    const link = parseLink(text);
    if (!link) return false;
    await go(link);
    if (link.later === true)
      announcer.announce(
        'This link was created by a newer version of Quorum Lab. Unsupported parts were ignored.',
      );
    return true;
  }

  /** Returns a link to the current location, or null if no run is open. */
  function link(): string | null {
    const { runId, view: name, ...place } = here.value;
    if (runId === null) return null;
    return formatLink({
      runId,
      view: RUN_VIEW_NAMES.find((known) => known === name) ?? 'timeline',
      ...place,
    });
  }

  return { isNavigating, awaited, here, go, navigate, goToLink, link };
});
