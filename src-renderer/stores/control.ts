import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { explainMissingFault, formatDuration, getAbilities } from '../../src-main/api/index.ts';
import type { Ability, CommandResult, Fault, SentCommand } from '../../src-main/api/index.ts';
import { formatError } from '../../src-main/explain/wording/format.ts';
import { describeCommandResult } from '../wording/command-results.ts';
import { useAnnouncer } from './announcer.ts';
import { useBridge, useConnectionStore } from './bridge.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';
import { useViewStore } from './view.ts';

/** The commands whose result the console or the list of held messages shows. */
const SHOWN_IN_PANELS: readonly SentCommand['kind'][] = ['put', 'get', 'delete', 'cas', 'step', 'release'];

/** The commands whose result the Cluster view shows, in its picture and in the sentence above it. */
const SHOWN_IN_CLUSTER: readonly SentCommand['kind'][] = [
  'kill',
  'pause',
  'resume',
  'restart',
  'campaign',
  'heal',
  'end-fault',
];

/** Sends commands to the live run, and tracks whether it can accept them. */
export const useClusterControlStore = defineStore('control', () => {
  const bridge = useBridge();
  const connection = useConnectionStore();
  const run = useRunStore();
  const cursor = useCursorStore();
  const announcer = useAnnouncer();
  const view = useViewStore();
  const pending = ref(0);
  const stopping = ref(false);
  /** The last error. It is cleared when a command succeeds or the user dismisses it. */
  const error = ref<string | null>(null);
  watch(
    () => run.runId,
    () => (error.value = null),
  );

  /**
   * True if commands can be sent, and false if no run is open. Otherwise it is a string that explains why
   * commands cannot be sent now.
   */
  const ready = computed<boolean | string>(() => {
    if (!run.runId) return false;
    if (connection.state === 'lost') return 'the connection to the lab is lost.';
    if (!run.live) return 'this is a saved run, so its cluster is no longer running.';
    if (stopping.value) return 'the run is being stopped.';
    if (run.snapshot?.state.givenLogs?.builtNs === null) return 'the given logs are still being built.';
    if (!cursor.atEdge)
      return `you are looking at the run as it was ${formatDuration(cursor.behindNs)} ago. Press End to follow live.`;
    return true;
  });

  const missing = computed(() => {
    const { systemAbilities: bySystem = {} } = connection.capabilities ?? {};
    const system = run.info?.system?.id;
    const systemAbilities = system === undefined ? undefined : bySystem[system];
    return getAbilities({ systemAbilities, protocol: run.protocol });
  });

  /**
   * Returns the reason why the run's system or protocol lacks an ability or cannot inject a fault, or
   * null if nothing is missing.
   */
  function lacks(needed: Ability | Fault): string | null {
    const reason =
      typeof needed === 'string' ? missing.value[needed] : explainMissingFault(missing.value, needed);
    return reason === undefined ? null : `${reason}.`;
  }

  /** Announces a change that the Cluster view shows by itself. There, the message is only for screen readers. */
  function announceChange(text: string): void {
    announcer.announce(text, view.name === 'cluster' ? 'screen-readers' : 'everyone');
  }

  /**
   * Sends a command to the cluster, and rejects if it fails. The error is also stored in `error`, which the
   * UI displays. Set `shownBy` to `asker` to prevent that if the caller displays the error itself.
   */
  async function execute(command: SentCommand, shownBy: 'all' | 'asker' = 'all'): Promise<CommandResult> {
    const runId = run.runId;
    if (!runId || ready.value !== true) {
      throw new Error(typeof ready.value === 'string' ? ready.value : 'No run is open.');
    }
    const faults = run.snapshot?.state.faults ?? [];
    const earlierError = error.value;
    pending.value++;
    try {
      const result = await bridge.call('execute', { runId, command });
      // A slow command must not clear the error of a command that was sent after it.
      if (error.value === earlierError) error.value = null;
      const text = describeCommandResult(command, result, faults);
      const isPartition = command.kind === 'inject' && command.fault.type === 'partition';
      if (isPartition || SHOWN_IN_CLUSTER.includes(command.kind)) announceChange(text);
      else announcer.announce(text, SHOWN_IN_PANELS.includes(command.kind) ? 'screen-readers' : 'everyone');
      return result;
    } catch (cause) {
      if (shownBy === 'all') error.value = formatError(cause);
      throw cause;
    } finally {
      pending.value--;
    }
  }

  async function stopRun(): Promise<void> {
    const runId = run.runId;
    if (!runId || stopping.value) return;
    stopping.value = true;
    try {
      await bridge.call('stopRun', { runId });
      error.value = null;
      announcer.announce('The run has stopped and is saved.');
    } catch (cause) {
      error.value = formatError(cause);
    } finally {
      stopping.value = false;
    }
  }

  /** Shows an error in the shared error bar, for callers that have nowhere else to show it. */
  function show(cause: unknown): void {
    error.value = formatError(cause);
  }

  function dismiss(): void {
    error.value = null;
  }

  return { pending, stopping, error, ready, lacks, announceChange, execute, stopRun, show, dismiss };
});
