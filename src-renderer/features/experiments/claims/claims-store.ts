import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { ClaimListItem } from '../../../../src-main/api/index.ts';
import { useAnnouncer } from '../../../stores/announcer.ts';
import { useBridge } from '../../../stores/bridge.ts';
import { formatError } from '../../../../src-main/explain/wording/format.ts';
import { parseClaimResultsId } from './claim-results.ts';
import { useExperimentsStore } from '../experiments-store.ts';
import { useOpenTrialTrace } from '../trial-trace.ts';
import { usePageParam } from '../../../stores/place/page-params.ts';

/** Holds the claims (testable statements about Raft and Paxos) and their test results. */
export const useClaimsStore = defineStore('claims', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const experiments = useExperimentsStore();
  const showTrace = useOpenTrialTrace();
  const claims = shallowRef<readonly ClaimListItem[]>([]);
  const loaded = ref(false);
  const error = ref<string | null>(null);
  /** The claim whose details are open. */
  const chosenId = usePageParam('experiments', 'claim', null);
  /**
   * The index of the trace that is being opened, in the claim's list of traces. Null if no trace is being
   * opened.
   */
  const opening = ref<number | null>(null);

  /** The claim that is being tested, and which of its experiments is running. */
  const measuring = computed(() => parseClaimResultsId(experiments.running?.id ?? ''));
  // Reload the claims after each experiment, since it may have been the last one needed for a claim's
  // verdict.
  watch(
    () => experiments.running?.id,
    (_, before) => {
      if (loaded.value && parseClaimResultsId(before ?? '') !== null) void load();
    },
  );

  async function load(): Promise<void> {
    try {
      claims.value = (await bridge.call('listClaims', {})).claims;
      error.value = null;
    } catch (cause) {
      error.value = formatError(cause);
    }
    loaded.value = true;
  }

  /** Opens one of the traces kept from a claim's trials. */
  async function openTrace(claim: string, trace: number): Promise<void> {
    if (opening.value !== null) return;
    opening.value = trace;
    try {
      const { runId } = await bridge.call('openClaimTrace', { claim, trace });
      await showTrace(runId);
    } catch (cause) {
      error.value = formatError(cause);
      announcer.announceError(error.value);
    } finally {
      opening.value = null;
    }
  }

  return { claims, loaded, error, chosenId, measuring, opening, load, openTrace };
});
