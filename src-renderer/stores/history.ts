import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { ElectionRow, FaultRow, LeaderlessPeriodRow } from '../../src-main/api/index.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';

/**
 * The replay of an election starts this long before the first node becomes a candidate. From that time on,
 * the UI treats the election as the current one.
 */
export const REPLAY_LEAD_IN_NS = 3e6;

/** All elections and faults of the open run, kept up to date while it is live. */
export const useElectionsAndFaultsStore = defineStore('history', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const asked = shallowRef<ElectionRow[]>([]);
  const askedLeaderless = shallowRef<LeaderlessPeriodRow[]>([]);
  const faults = shallowRef<FaultRow[]>([]);

  const elections = computed<ElectionRow[]>(() => {
    const live = run.snapshot?.elections ?? [];
    const firstLive = live[0]?.number ?? Infinity;
    return [...asked.value.filter((election) => election.number < firstLive), ...live];
  });
  const leaderless = computed<LeaderlessPeriodRow[]>(() => {
    const live = run.snapshot?.leaderless ?? [];
    const firstLiveNs = live[0]?.fromNs ?? Infinity;
    return [...askedLeaderless.value.filter(({ fromNs }) => fromNs < firstLiveNs), ...live];
  });
  /**
   * The latest election that started before the cursor. If the cursor is in a leaderless period, this is
   * instead the election that will end the period (if known), because the user is waiting for that one.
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
   * The latest leaderless period that started before the cursor, if it involves no election (for example, a
   * temporary loss of quorum) and no election has started since. Otherwise null. The period may still be in
   * progress.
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

  return { elections, faults, leaderless, latest, interruption };
});
