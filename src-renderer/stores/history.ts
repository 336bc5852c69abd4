import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { ElectionRow, FaultRow, LeaderlessRow } from '../../src-main/api/index.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';

/**
 * How long before the first candidate appears an election's replay starts. The UI treats the election as the
 * current one from that time on.
 */
export const REPLAY_LEAD_IN_NS = 3e6;

/** All elections and faults of the open run, kept up to date while it is live. */
export const useRunHistoryStore = defineStore('history', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const asked = shallowRef<ElectionRow[]>([]);
  const askedLeaderless = shallowRef<LeaderlessRow[]>([]);
  const faults = shallowRef<FaultRow[]>([]);

  const elections = computed<ElectionRow[]>(() => {
    const live = run.snapshot?.elections ?? [];
    const firstLive = live[0]?.number ?? Infinity;
    return [...asked.value.filter((election) => election.number < firstLive), ...live];
  });
  const leaderless = computed<LeaderlessRow[]>(() => {
    const live = run.snapshot?.leaderless ?? [];
    const firstLiveNs = live[0]?.fromNs ?? Infinity;
    return [...askedLeaderless.value.filter(({ fromNs }) => fromNs < firstLiveNs), ...live];
  });
  /**
   * The latest election that started before the cursor. If there is no leader at the cursor, it is instead
   * the election that will end that period (if known), because that is the one the user is interested in.
   */
  const latest = computed(() => {
    const { atNs } = cursor;
    const loss = leaderless.value.findLast(({ fromNs }) => fromNs <= atNs);
    const isLasting = loss !== undefined && (loss.toNs === null || atNs < loss.toNs);
    const next = isLasting ? elections.value.find(({ number }) => number === loss.election) : undefined;
    return (
      next ??
      elections.value.findLast(({ firstCandidacyNs }) => firstCandidacyNs - REPLAY_LEAD_IN_NS <= atNs) ??
      null
    );
  });
  /**
   * The latest leaderless period before the cursor, provided that no election belongs to it or follows it. It
   * may still be in progress. Null otherwise.
   */
  const interruption = computed(() => {
    const last = leaderless.value.findLast(({ fromNs }) => fromNs <= cursor.atNs);
    return last?.election === null && last.fromNs >= (latest.value?.startedNs ?? 0) ? last : null;
  });

  watch(
    () => run.info,
    async (info) => {
      asked.value = [];
      askedLeaderless.value = [];
      faults.value = [];
      if (!info) return;
      const runId = run.runId;
      const [held, periods] = await Promise.all([
        run.query('elections', {}),
        run.query('leaderless', {}),
      ]).catch(() => []);
      if (run.runId !== runId) return;
      asked.value = held?.elections ?? [];
      askedLeaderless.value = periods?.leaderless ?? [];
    },
    { immediate: true },
  );

  /** Changes whenever a fault starts or ends. */
  const faultsKey = computed(() =>
    run.snapshot ? run.snapshot.state.faults.map((fault) => fault.id).join() : 'saved',
  );
  watch(
    () => [run.info, faultsKey.value],
    async () => {
      const runId = run.runId;
      if (!run.info) return;
      const answer = await run.query('faults', {}).catch(() => null);
      if (answer && run.runId === runId) faults.value = answer.faults;
    },
    { immediate: true },
  );

  return { elections, faults, latest, interruption };
});
