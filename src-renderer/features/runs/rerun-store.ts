import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { isUserProgram, OWN_SYSTEM_ID, PROTOCOL_IDS } from '../../../src-main/api/index.ts';
import type { RerunRequest, RerunPlan, ProtocolId, RunId } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useSettingsStore } from '../../stores/settings.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useNewRunNoticeStore } from './notices-store.ts';

/** The fields of the "Run again" dialog. An empty field keeps the value of the original run. */
interface RerunDraft {
  readonly runId: RunId;
  readonly title: string;
  /** True if the original run is still live, in which case it is stopped first. */
  readonly live: boolean;
  system: string;
  /** Ignored if the system implements only one protocol. */
  protocol: ProtocolId;
  profile: string;
  seed: number | '';
}

/** Two runs to compare once the second one has ended. */
interface Pair {
  readonly first: RunId;
  readonly second: RunId;
}

/** The user counts as watching the end of a run if the playback cursor is at most this far from the end. */
const NEWEST_NS = 1e9;

/** Repeats a run with another system, protocol, profile or seed, and then compares the two runs. */
export const useRerunStore = defineStore('again', () => {
  const bridge = useBridge();
  const runs = useRunsStore();
  const run = useRunStore();
  const view = useViewStore();
  const cursor = useCursorStore();
  const compare = useCompareStore();
  const place = useLocationStore();
  const settings = useSettingsStore();
  const announcer = useAnnouncer();
  const notices = useNewRunNoticeStore();
  const draft = ref<RerunDraft | null>(null);
  /**
   * The backend's description of what the repeated run will do. Null while it is loading, or if the run
   * cannot be repeated.
   */
  const plan = shallowRef<RerunPlan | null>(null);
  /** Why the run cannot be repeated, or why it failed to start. */
  const problem = ref<string | null>(null);
  /** The dialog's values for the rerun that is being started or simulated, or null if there is none. */
  const starting = shallowRef<RerunDraft | null>(null);
  const busy = computed(() => draft.value !== null && starting.value === draft.value);
  const awaited = shallowRef<Pair | null>(null);
  /**
   * The original run and its rerun, if the rerun ended while the user was looking elsewhere. The UI then
   * offers the comparison instead of opening it automatically.
   */
  const offered = shallowRef<Pair | null>(null);
  let planGeneration = 0;

  /** Opens the dialog for a run, with the lab's own nodes and a different implementation preselected, unless it ran the user's own program. */
  function begin(runId: RunId): void {
    const summary = runs.byId.get(runId);
    if (!summary) return;
    // Load the systems and profiles here if necessary. The Home view normally loads them, but that view is skipped when
    // the app is opened from a link. If loading fails, the rerun uses the original run's profile.
    if (runs.systems.length === 0) runs.loadChoices().catch(() => undefined);
    draft.value = {
      runId,
      title: summary.title,
      live: summary.status === 'live',
      system: summary.system && isUserProgram(summary.system) ? summary.system.id : OWN_SYSTEM_ID,
      protocol:
        PROTOCOL_IDS.find(
          (id) => summary.system !== undefined || summary.groups !== undefined || id !== summary.protocol,
        ) ?? 'raft',
      profile: '',
      seed: '',
    };
  }

  const asked = computed<RerunRequest | null>(() => {
    if (!draft.value) return null;
    const { runId, system, profile, seed } = draft.value;
    const protocol = runs.systems.find(({ id }) => id === system)?.protocol ?? draft.value.protocol;
    const isSameSystem = system === (runs.byId.get(runId)?.system?.id ?? OWN_SYSTEM_ID);
    const program = runs.requestProgram(system);
    if (!program) return null;
    return {
      runId,
      ...program,
      ...(isSameSystem ? {} : { system }),
      protocol,
      ...(profile === '' || program.program ? {} : { profile }),
      ...(seed === '' ? {} : { seed }),
    };
  });

  async function loadPlan(): Promise<void> {
    const number = ++planGeneration;
    plan.value = null;
    problem.value = null;
    if (!asked.value) return;
    try {
      const answer = await bridge.call('planAgain', asked.value);
      if (number === planGeneration) plan.value = answer;
    } catch (cause) {
      if (number === planGeneration) problem.value = formatError(cause);
    }
  }
  watch(() => JSON.stringify(asked.value), loadPlan);

  async function start(): Promise<void> {
    const [started, wanted] = [draft.value, asked.value];
    if (!started || !wanted || !plan.value || busy.value) return;
    /** The dialog may be closed while the run starts, or even reopened for another run. */
    const isOpen = (): boolean => draft.value === started;
    starting.value = started;
    problem.value = null;
    try {
      const {
        runId: second,
        live,
        notes,
      } = await bridge.call('runAgain', { ...wanted, ...settings.recording });
      if (notes.length > 0) notices.tell(second, notes.join(' '));
      const pair = { first: wanted.runId, second };
      if (live) awaited.value = pair;
      if (!isOpen()) {
        if (!live) offer(pair);
        return;
      }
      draft.value = null;
      offered.value = null;
      await (live ? place.go({ runId: second, view: 'cluster' }) : show(pair));
    } catch (cause) {
      if (!isOpen()) return;
      problem.value = formatError(cause);
      announcer.announce(problem.value);
    } finally {
      if (starting.value === started) starting.value = null;
    }
  }

  function offer(pair: Pair): void {
    offered.value = pair;
    const title = runs.byId.get(pair.second)?.title;
    announcer.announce(`${title === undefined ? 'The new run' : `“${title}”`} has ended. Compare both runs?`);
  }

  async function show({ first, second }: Pair): Promise<void> {
    offered.value = null;
    await compare.start(first, second);
  }

  const isWatched = (runId: RunId): boolean =>
    run.runId === runId && view.needsRun && view.name !== 'compare' && run.endNs - cursor.atNs < NEWEST_NS;

  watch(
    () => awaited.value && runs.byId.get(awaited.value.second)?.status,
    (status) => {
      const pair = awaited.value;
      if (!pair || status === undefined || status === null || status === 'live') return;
      awaited.value = null;
      if (!runs.byId.has(pair.first)) return;
      if (isWatched(pair.second)) void show(pair);
      else offer(pair);
    },
  );

  /** Closes the dialog and cancels the simulated rerun, if one is in progress. */
  function close(): void {
    if (busy.value && draft.value)
      bridge.call('cancelAgain', { runId: draft.value.runId }).catch(() => undefined);
    draft.value = null;
  }

  return { draft, plan, problem, busy, offered, begin, start, show, close };
});
