import { computed } from 'vue';
import { findElection } from '../../../src-main/explain/drawing/spans.ts';
import {
  chooseBars,
  sortSlowestFirst,
  type Failover,
} from '../../../src-main/explain/elections/failovers.ts';
import { loadFailovers, type LoadedFailover } from '../../../src-main/explain/elections/load-failovers.ts';
import { useLoader } from '../../stores/loader.ts';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import type { LatencyData } from './latency-data.ts';

/** In a live run, late votes can still change the rounds for this long after a failover. */
const SETTLE_NS = 3e9;
/** An open election is read again as it grows, which may take only this share of the time. */
const LIVE_SHARE_MAX = 1 / 4;

/** Chooses the failover whose rounds are shown, and loads the failovers that have a bar. */
export function useFailoverData(data: () => LatencyData) {
  const run = useRunStore();
  const selection = useSelectionStore();
  const incidents = useIncidentsStore();
  const place = useFailoverPlaceStore();

  const selected = computed(() => {
    const { elections, failovers } = data();
    const election =
      selection.item?.kind === 'election' ? findElection(elections, selection.item.id) : undefined;
    const wantedNs = election?.startedNs ?? place.startedNs;
    return (
      failovers.find(({ startedNs }) => startedNs === wantedNs) ??
      (run.live ? undefined : sortSlowestFirst(failovers)[0]) ??
      failovers.at(-1)
    );
  });

  /** Returns a text that changes whenever the failover must be loaded again. */
  function getKey(failover: Failover): string {
    const { endNs } = data();
    const settledNs = failover.startedNs + failover.ms * 1e6 + SETTLE_NS;
    return JSON.stringify([run.runId, run.live && Math.min(endNs, settledNs), failover]);
  }
  let tookMs = 0;
  let cache = new Map<string, LoadedFailover | undefined>();
  const { answer: loaded, error } = useLoader(
    () =>
      chooseBars(data().failovers, selected.value).map((failover) => ({ failover, key: getKey(failover) })),
    async (wanted) => {
      const startedMs = performance.now();
      const next = new Map(wanted.map(({ key }) => [key, cache.get(key)]));
      const missing = wanted.filter(({ key }) => !cache.has(key));
      // The time bar has usually read the rows of a saved run already.
      const rows = incidents.loaded?.run;
      const isCurrent = !run.live && rows?.info.durationNs === run.endNs;
      const added = await loadFailovers(
        run.query,
        missing.map(({ failover }) => failover),
        isCurrent ? rows : undefined,
      );
      for (const [at, { key, failover }] of missing.entries()) {
        // An open failover has no rounds if a node has won it since it was listed.
        const previous = [...cache.values()].find((one) => one?.startedNs === failover.startedNs);
        next.set(key, run.live && previous && added[at]?.rounds === null ? previous : added[at]);
      }
      tookMs = performance.now() - startedMs;
      cache = next;
      return [...next.values()].filter((failover) => failover !== undefined);
    },
    { showsOutdated: true, minIntervalMs: () => (run.live ? tookMs / LIVE_SHARE_MAX : 0) },
  );
  /** The previous rounds stay until the selected ones have loaded, so that the page does not jump. */
  const shown = computed<LoadedFailover | undefined>((previous) => {
    const found = loaded.value?.find(({ startedNs }) => startedNs === selected.value?.startedNs);
    return found ?? (error.value === null ? previous : undefined);
  });
  return { selected, shown, loaded, error };
}
