import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { CheckProgress, FindingRow, TraceCheck } from '../../../src-main/api/index.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { allFindings, ruleRows } from './known-checks.ts';

/**
 * What is known of the rules of the open run: what its trace says already, what the lab finds while the run lasts, and what a check of the
 * whole trace says, which is asked for.
 */
export const useChecksStore = defineStore('checks', () => {
  const bridge = useBridge();
  const run = useRunStore();
  /** The check of the whole trace, or of what was recorded when it was asked for. */
  const check = shallowRef<TraceCheck | null>(null);
  /** While a check is under way. */
  const progress = shallowRef<CheckProgress | null>(null);
  /** Why it came to nothing. */
  const error = ref<string | null>(null);
  /** Findings that stand in the trace. */
  const recorded = shallowRef<readonly FindingRow[]>([]);
  /** Kept up while the run lasts; null where nobody does. */
  const live = computed(() => run.snapshot?.checks ?? null);
  const rules = computed(() => ruleRows(check.value, live.value));
  const findings = computed(() => allFindings(check.value, recorded.value));
  /** How often rules were broken, as far as that is known. */
  const violations = computed(() => {
    const broken = rules.value.reduce((sum, rule) => sum + rule.violations, 0);
    return Math.max(broken, findings.value.length, live.value?.findings ?? run.info?.findings ?? 0);
  });

  let end: (() => void) | null = null;
  /** Who waits for the check under way. */
  const waiting: { resolve(check: TraceCheck): void; reject(error: Error): void }[] = [];

  /**
   * Checks what is recorded now. What was known before stays in sight meanwhile.
   * @param initial the value that an imported history began with
   */
  function begin(initial?: string): void {
    const { runId } = run;
    end?.();
    end = null;
    if (runId === null) return;
    error.value = null;
    progress.value = { phase: 'rules', share: 0 };
    const unsubscribe = bridge.subscribe(
      'checkRun',
      initial === undefined ? { runId } : { runId, initial },
      ({ phase, share, check: done }) => {
        if (progress.value === null) return;
        progress.value = { phase, share };
        if (done === null) return;
        check.value = done;
        for (const { resolve } of waiting.splice(0)) resolve(done);
        stop();
      },
      (reason) => {
        error.value = reason;
        stop(reason);
      },
    );
    if (progress.value === null) unsubscribe();
    else end = unsubscribe;
  }

  /** Ends a check that is under way. */
  function stop(reason = 'The check was ended.'): void {
    for (const { reject } of waiting.splice(0)) reject(new Error(reason));
    progress.value = null;
    end?.();
    end = null;
  }

  /** What a check of the whole trace says, of a live run one from now on. Rejects with a sentence. */
  function whole(): Promise<TraceCheck> {
    if (check.value !== null && !run.live) return Promise.resolve(check.value);
    return new Promise((resolve, reject) => {
      waiting.push({ resolve, reject });
      if (progress.value === null) begin();
    });
  }

  async function look(): Promise<void> {
    const { runId } = run;
    if (run.info === null) return;
    const answer = await run.query('findings', {}).catch(() => null);
    if (answer !== null && run.runId === runId) recorded.value = answer.findings;
  }

  watch(
    () => run.runId,
    () => {
      stop();
      check.value = null;
      error.value = null;
      recorded.value = [];
    },
    { flush: 'sync' },
  );
  // The disks of a scenario's nodes are judged after its trace was closed, and may add findings.
  watch(() => [run.info, live.value?.findings, run.summary?.findings], look, { immediate: true });
  // What was checked while it was recorded is not all of it.
  watch(
    () => run.live,
    () => {
      check.value = null;
    },
  );

  return { check, progress, error, live, rules, findings, violations, begin, stop, whole };
});
