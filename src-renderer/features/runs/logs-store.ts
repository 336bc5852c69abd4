import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { BrowserFile, RunId } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useLocationStore } from '../places/location-store.ts';

interface LogsRequest {
  readonly addTo: RunId | undefined;
  readonly isPossible: boolean;
  /** Text that was pasted on the open diagnosis. The dialog then only asks where it belongs. */
  readonly pasted?: string;
}

/** The dialog that takes server logs, for a new diagnosis or for the open one. */
export const useLogsDialogStore = defineStore('logs-dialog', () => {
  const bridge = useBridge();
  const place = useLocationStore();
  const announcer = useAnnouncer();
  const { error, attempt } = useActionWithError();
  /** Null while the dialog is closed. */
  const request = shallowRef<LogsRequest | null>(null);
  const text = ref('');
  const isBusy = ref(false);

  /** @param addTo The run to add the logs to. */
  async function open(addTo?: RunId): Promise<void> {
    const isPossible = await attempt(async () => addTo && bridge.call('checkLogSources', { runId: addTo }));
    request.value = { addTo, isPossible };
  }

  /** Asks whether to add pasted text to a run. Returns false, without asking, if no logs can be added to that run. */
  async function offerToAdd(pasted: string, addTo: RunId): Promise<boolean> {
    const sources = await bridge.call('checkLogSources', { runId: addTo }).catch(() => null);
    if (sources === null) return false;
    error.value = null;
    request.value = { addTo, isPossible: true, pasted };
    return true;
  }

  function close(): void {
    request.value = null;
    text.value = '';
  }

  async function submit(logs: string | readonly BrowserFile[], { isSeparate = false } = {}): Promise<void> {
    const submitted = request.value;
    if (submitted === null || isBusy.value || logs.length === 0) return;
    const addTo = isSeparate ? undefined : submitted.addTo;
    isBusy.value = true;
    await attempt(async () => {
      const { runId } = await bridge.openLogs(logs, addTo);
      if (request.value !== submitted) return;
      close();
      await place.go({ runId, view: 'summary' });
      if (addTo) announcer.announce('Added the logs. The previous diagnosis is still listed on Home.');
    });
    isBusy.value = false;
  }

  return { request, text, isBusy, error, open, offerToAdd, close, submit };
});
