import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import type { ForkResponse, ForkRequest } from '../../../src-main/api/index.ts';
import { getOptionsAt, isNodeDown, loadRunActions } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useSettingsStore } from '../../stores/settings.ts';
import { listActiveFaultsAndOutages } from '../../../src-main/explain/wording/faults.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import {
  createSettingsDraft,
  resolveSettings,
  type SettingsDraft,
} from '../cluster-settings/resolve-settings.ts';
import { useLocationStore } from '../places/location-store.ts';

/** The fork request as it is being edited in the dialog. */
export interface ForkDraft {
  readonly runId: string;
  readonly title: string;
  readonly atNs: number;
  /**
   * True if the fork is simulated: it replays the original run and then continues in virtual time. If false,
   * the fork starts a new cluster of real processes.
   */
  readonly simulated: boolean;
  readonly live: boolean;
  readonly leader: { readonly id: string; readonly term: number } | null;
  readonly down: readonly string[];
  readonly paused: readonly string[];
  /** The titles of the active faults, except those that keep a node down or paused. */
  readonly faults: readonly string[];
  settings: SettingsDraft;
  clients: number;
  /** False to leave out the original's later faults and client actions. */
  repeats: boolean;
  /** True to use a new random seed from the time of the fork onwards. */
  newSeed: boolean;
}

const CLIENTS_MAX = 256;

/** The state of the dialog that forks a new run from the cursor position. */
export const useForkStore = defineStore('fork', () => {
  const bridge = useBridge();
  const run = useRunStore();
  const runs = useRunsStore();
  const cursor = useCursorStore();
  const cluster = useClusterState();
  const place = useLocationStore();
  const announcer = useAnnouncer();
  const settings = useSettingsStore();
  const draft = ref<ForkDraft | null>(null);
  /** The result of the fork, kept until the user dismisses it. */
  const answer = shallowRef<ForkResponse | null>(null);
  const busy = ref(false);
  const error = ref<string | null>(null);

  async function begin(): Promise<void> {
    const { info, runId } = run;
    if (!runId || !info) return;
    // Read the cluster state before pausing playback. The live state is available immediately, whereas after
    // pausing it would have to be queried from the trace.
    const { nodes, state } = cluster;
    const atNs = Math.round(cursor.atNs);
    cursor.pause();
    const running = nodes.filter(({ status }) => status === 'running');
    const { commands } = await loadRunActions(run.query);
    if (run.runId !== runId) return;
    answer.value = null;
    error.value = null;
    draft.value = {
      runId,
      title: run.summary?.title ?? info.title,
      atNs,
      simulated:
        info.groups === undefined &&
        info.scenario !== null &&
        (info.simulated !== undefined || info.profile === 'simulation'),
      live: run.live,
      leader: running.find(({ role }) => role === 'leader') ?? null,
      down: nodes.filter(isNodeDown).map(({ id }) => id),
      paused: nodes.filter(({ status }) => status === 'paused').map(({ id }) => id),
      faults: listActiveFaultsAndOutages(nodes, state?.faults ?? []).flatMap(({ key, text }) =>
        nodes.some(({ id }) => id === key) ? [] : text,
      ),
      settings: createSettingsDraft({
        protocol: info.protocol,
        profile: info.profile,
        options: getOptionsAt(info, commands, atNs),
      }),
      clients: state?.clients ?? 0,
      repeats: true,
      newSeed: false,
    };
  }

  /** The validation error of the draft, or null if it is valid. */
  const problem = computed(
    () =>
      draft.value &&
      (resolveSettings(draft.value.settings, runs).problem?.text ?? validateClients(draft.value)),
  );

  async function start(): Promise<void> {
    const wanted = draft.value;
    if (!wanted || busy.value || problem.value !== null) return;
    busy.value = true;
    error.value = null;
    try {
      const forked = await bridge.call('forkRun', {
        ...toForkRequest(wanted),
        ...resolveSettings(wanted.settings, runs).changed,
        ...settings.recording,
      });
      draft.value = null;
      answer.value = forked;
      announcer.announce([forked.notRepeated, forked.replayMismatch ?? [], forked.same].flat().join(' '));
      await place.go({
        runId: forked.runId,
        view: forked.live ? 'cluster' : 'timeline',
        ...(forked.live ? {} : { atNs: wanted.atNs }),
      });
    } catch (cause) {
      error.value = formatError(cause);
      announcer.announceError(error.value);
    } finally {
      busy.value = false;
    }
  }

  function close(): void {
    draft.value = null;
    answer.value = null;
    error.value = null;
  }

  return { draft, answer, busy, error, problem, begin, start, close };
});

function validateClients({ clients }: ForkDraft): string | null {
  if (!Number.isInteger(clients) || clients < 0 || clients > CLIENTS_MAX)
    return `The number of clients must be between 0 and ${CLIENTS_MAX}.`;
  return null;
}

function toForkRequest(draft: ForkDraft): ForkRequest {
  const { runId, atNs, simulated, clients, repeats, newSeed } = draft;
  return {
    runId,
    atNs,
    ...(newSeed ? { seed: Math.floor(Math.random() * 1_000_000) } : {}),
    repeats,
    ...(simulated ? {} : { clients }),
  };
}
