import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { OWN_SYSTEM_ID } from '../../../src-main/api/index.ts';
import type { ProtocolId, RerunRequest, RerunPlan, RunId } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useSettingsStore } from '../../stores/settings.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import {
  createSettingsDraft,
  resolveSettings,
  type SettingsDraft,
} from '../cluster-settings/resolve-settings.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useNewRunNoticeStore } from './notices-store.ts';

/** The fields of the "Run once" dialog. */
interface RerunDraft {
  readonly runId: RunId;
  cluster: SettingsDraft;
  /** Empty for the seed of the original run. */
  seed: number | '';
}

/** Two runs to compare once the second one has ended. */
interface Pair {
  readonly first: RunId;
  readonly second: RunId;
}

/** The user counts as watching the end of a run if the playback cursor is at most this far from the end. */
const NEWEST_NS = 1e9;

/** Repeats a run with another system, protocol, profile, options or seed, and then compares the two runs. */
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

  /** Opens the dialog with the settings of the open run, and with another protocol if one is given. */
  function begin(otherProtocol?: ProtocolId): void {
    if (!run.runId || !run.info) return;
    runs.ensureChoices();
    const { protocol, profile, options } = run.info;
    const system = run.system?.id ?? OWN_SYSTEM_ID;
    const cluster = createSettingsDraft({ system, protocol, profile, options });
    draft.value = {
      runId: run.runId,
      cluster: { ...cluster, protocol: otherProtocol ?? cluster.protocol },
      seed: '',
    };
  }

  const resolved = computed(() => draft.value && resolveSettings(draft.value.cluster, runs));
  const asked = computed<RerunRequest | null>(() => {
    if (!draft.value || !resolved.value || resolved.value.problem) return null;
    const { runId, cluster, seed } = draft.value;
    const { original, system, profile } = cluster;
    const program = runs.requestProgram(system);
    if (!program) return null;
    return {
      runId,
      ...program,
      ...(system === original.system ? {} : { system }),
      protocol: resolved.value.protocol,
      ...(program.program ? {} : { profile }),
      // A scenario's own options would override those of another profile, which the form shows.
      ...(profile === original.profile ? resolved.value.changed : { options: resolved.value.shown }),
      ...(seed === '' ? {} : { seed }),
    };
  });

  async function loadPlan(): Promise<void> {
    const number = ++planGeneration;
    plan.value = null;
    problem.value = resolved.value?.problem?.text ?? null;
    if (!asked.value) return;
    try {
      const answer = await bridge.call('planAgain', asked.value);
      if (number === planGeneration) plan.value = answer;
    } catch (cause) {
      if (number === planGeneration) problem.value = formatError(cause);
    }
  }
  watch(() => JSON.stringify([asked.value, resolved.value?.problem]), loadPlan);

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
      await (live ? place.navigate(() => place.go({ runId: second, view: 'cluster' })) : show(pair));
    } catch (cause) {
      if (!isOpen()) return;
      problem.value = formatError(cause);
      announcer.announceError(problem.value);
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
    await place.navigate(() => compare.start(first, second));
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
