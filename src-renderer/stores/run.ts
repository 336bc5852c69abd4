import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type {
  LiveSnapshot,
  QueryResult,
  QueryName,
  QueryParams,
  RunId,
  TraceInfo,
} from '../../src-main/api/index.ts';
import {
  FULL_COVERAGE,
  getNamedSystem,
  isOpaqueCluster,
  isUserProgram,
  queryTrace,
  getVocabulary,
  hasServerClocks,
  hasTimesOfDay,
  toShownInfo,
  readDisplayNames,
  toDisplayNames,
  toNodeIds,
} from '../../src-main/api/index.ts';
import { formatError } from '../../src-main/explain/wording/format.ts';
import { useBridge } from './bridge.ts';
import { useRunsStore } from './runs.ts';

/** The run that is currently open in the UI. */
export const useRunStore = defineStore('run', () => {
  const bridge = useBridge();
  const runs = useRunsStore();
  const runId = ref<RunId | null>(null);
  const info = shallowRef<TraceInfo | null>(null);
  /** The latest snapshot of a live run. Null for a saved trace. */
  const snapshot = shallowRef<LiveSnapshot | null>(null);
  /** The error message if the run could not be opened. */
  const error = ref<string | null>(null);
  /** Incremented whenever a run is opened, even if it was already open. */
  const openings = ref(0);
  const summary = computed(() => (runId.value ? (runs.byId.get(runId.value) ?? null) : null));
  const protocol = computed(() => info.value?.protocol ?? summary.value?.protocol ?? 'raft');
  /** The real system that the run's nodes are. Undefined for the lab's own nodes and for imports. */
  const system = computed(() => (info.value ? getNamedSystem(info.value) : summary.value?.system));
  /** True if the nodes run the user's own program. */
  const isProgram = computed(() => isUserProgram(system.value));
  /**
   * The words that this run's protocol uses for shared concepts, such as "term" in Raft and "ballot" in
   * Paxos.
   */
  const words = computed(() => getVocabulary(protocol.value, info.value?.coverage));
  /** Which aspects of the run the trace records, such as client operations and exact times. */
  const coverage = computed(() => info.value?.coverage ?? FULL_COVERAGE);
  /**
   * True if the trace records client operations. Otherwise all operation counts are zero and mean nothing.
   */
  const hasClients = computed(() => coverage.value.clients !== 'none');
  /** True if the trace shows the nodes and their messages, but no roles, terms or logs. */
  const isOpaque = computed(() => isOpaqueCluster(coverage.value));
  const usesServerClocks = computed(() => hasServerClocks(coverage.value));
  /** True if this Quorum Lab instance started the cluster and it is still running. */
  const live = computed(() => summary.value?.status === 'live');
  /** The view in which the run opens. The list of runs may not contain a run that has just started. */
  const firstView = computed(() =>
    live.value || (summary.value === null && info.value?.status === 'recording') ? 'cluster' : 'summary',
  );
  /**
   * The end of the recording in nanoseconds: the latest time of a live run, or the duration of a saved trace.
   */
  const endNs = computed(() => snapshot.value?.atNs ?? info.value?.durationNs ?? 0);
  /** All nodes seen so far. Nodes that join a live run are discovered from its snapshots. */
  const nodesKey = computed(() => {
    const live = snapshot.value?.state.nodes.map((node) => node.id) ?? [];
    const known = info.value?.nodes ?? [];
    return (live.length > known.length ? live : known).join('\n');
  });
  const nodes = computed(() => (nodesKey.value === '' ? [] : nodesKey.value.split('\n')));
  /** The window calls nodes by these names everywhere. Only links, SQL and the ids of events have node ids. */
  const displayNames = computed(() => readDisplayNames(info.value?.options ?? {}));

  let opening: Promise<void> | undefined;
  let endStream: (() => void) | null = null;

  async function open(id: RunId): Promise<void> {
    openings.value++;
    // Opening a run again retries the recovery of its missing events.
    if (runId.value === id && info.value && !info.value.isMissingEvents && !error.value) return;
    close();
    runId.value = id;
    opening = loadInfo(id);
    await opening;
  }

  function close(): void {
    stopStream();
    runId.value = null;
    info.value = null;
    error.value = null;
  }

  /** Queries the trace of the open run. Rejects with a user-readable error. */
  async function query<Q extends QueryName>(name: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> {
    if (!runId.value) throw new Error('No run is open.');
    const answer = await queryTrace(bridge, runId.value, name, toNodeIds(params, displayNames.value));
    if (info.value === null) await opening;
    return toDisplayNames(answer, displayNames.value);
  }

  async function loadInfo(id: RunId): Promise<void> {
    try {
      const answer = await queryTrace(bridge, id, 'info', {});
      if (runId.value === id) {
        info.value = toShownInfo(toDisplayNames(answer, readDisplayNames(answer.options)));
        error.value = null;
      }
    } catch (cause) {
      if (runId.value === id) error.value = formatError(cause);
    }
  }

  function stopStream(): void {
    endStream?.();
    endStream = null;
    snapshot.value = null;
  }

  function startStream(id: RunId): void {
    endStream = bridge.subscribe(
      'live',
      { runId: id },
      (next) => {
        if (runId.value === id) snapshot.value = next;
      },
      () => {
        endStream = null;
      },
    );
  }

  watch(
    () => [runId.value, live.value] as const,
    async ([id, isLive], [before, wasLive]) => {
      if (id !== before) stopStream();
      if (id && isLive) {
        if (!endStream) startStream(id);
        if (!info.value) await loadInfo(id);
      } else if (id && wasLive && id === before) {
        await loadInfo(id);
        if (runId.value === id && !live.value) stopStream();
      }
    },
    { flush: 'sync' },
  );

  // Another copy of the run can bring notes, or replace a partial trace.
  watch(
    () => [runId.value, summary.value?.merge?.id] as const,
    ([id, merge], [before, earlierMerge]) => {
      if (id !== null && id === before && merge !== undefined && merge !== earlierMerge) void loadInfo(id);
    },
  );

  // A live program may begin to send Raft messages at any time. The snapshot can be ahead of the trace file, so
  // ask once per second until the file has them too.
  const awaitsRaft = (): boolean =>
    info.value?.hasNoRaft === true &&
    snapshot.value?.state.nodes.some(({ term, role }) => term > 0 || role !== 'follower') === true;
  // A step of a live scenario may change the rule `timeout`, which only the trace shows.
  const mayChangeRule = computed(() => live.value && /\brules\W+timeout\b/.test(info.value?.scenario ?? ''));
  watch(
    () => (awaitsRaft() || mayChangeRule.value) && Math.ceil(endNs.value / 1e9),
    (second) => {
      if (second !== false && runId.value) void loadInfo(runId.value);
    },
  );

  return {
    runId,
    info,
    snapshot,
    error,
    summary,
    protocol,
    system,
    isProgram,
    isOpaque,
    words,
    coverage,
    hasClients,
    hasServerClocks: usesServerClocks,
    hasTimesOfDay: computed(() => hasTimesOfDay(coverage.value)),
    firstView,
    live,
    endNs,
    nodes,
    displayNames,
    openings,
    open,
    close,
    query,
  };
});
