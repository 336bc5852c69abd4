import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { isDiskFinding, toRunVerdict } from '../../../src-main/api/index.ts';
import { countRecordedViolations } from '../../../src-main/explain/findings/describe-findings.ts';
import type { CheckProgress, FindingRow, TraceCheckResult } from '../../../src-main/api/index.ts';
import type { ViolationCount } from '../../../src-main/explain/findings/describe-findings.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { buildRuleStatusRows, listFindings } from '../../../src-main/explain/findings/check-rows.ts';

/**
 * The check results for the open run: the findings (rule violations) stored in its trace, those reported by
 * the checker during a live run, and the result of checking the whole trace on request.
 */
export const useChecksStore = defineStore('checks', () => {
  const bridge = useBridge();
  const run = useRunStore();
  /** The result of the full check. For a live run it covers what had been recorded when the check started. */
  const check = shallowRef<TraceCheckResult | null>(null);
  const verdict = computed(() => check.value && toRunVerdict(check.value));
  /** The progress of the running check, or null if there is none. */
  const progress = shallowRef<CheckProgress | null>(null);
  /** Why the last check failed. */
  const error = ref<string | null>(null);
  /** The findings stored in the trace. */
  const recorded = shallowRef<readonly FindingRow[]>([]);
  /** The status from the live checker, or null if the run is not being checked live. */
  const live = computed(() => run.snapshot?.checks ?? null);
  /** True if the run's system can never be checked against the rule. */
  const isExcluded = ({ id }: { id: string }): boolean => run.coverage.excludedRules?.[id] !== undefined;
  const rules = computed(() =>
    buildRuleStatusRows(check.value, live.value, verdict.value).toSorted(
      (a, b) => Number(isExcluded(a)) - Number(isExcluded(b)),
    ),
  );
  const findings = computed(() => {
    const checked = check.value;
    const listed = listFindings(verdict.value, recorded.value);
    // A live run continues to record findings after it has been checked in full.
    if (checked === null || live.value === null) return listed;
    return [...listed, ...recorded.value.filter(({ atNs }) => atNs > checked.untilNs)] as typeof listed;
  });
  const count = computed((): ViolationCount => {
    if (rules.value.length === 0) return countRecordedViolations(recorded.value);
    const violations = rules.value.reduce((sum, rule) => sum + rule.violations, 0);
    // A full check of a live run can be ahead of the live checker.
    return { violations: Math.max(violations, findings.value.length) };
  });
  const violations = computed(() => count.value.violations);

  let end: (() => void) | null = null;
  /** The callers waiting for the running check. */
  const waiting: { resolve(check: TraceCheckResult): void; reject(error: Error): void }[] = [];

  /**
   * Starts a check of everything recorded so far. The previous result stays visible until it finishes.
   *
   * @param initial For an imported history, the value that the data had before the first operation.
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

  /** Cancels the running check. */
  function stop(reason = 'The check was cancelled.'): void {
    for (const { reject } of waiting.splice(0)) reject(new Error(reason));
    progress.value = null;
    end?.();
    end = null;
  }

  /**
   * Returns the result of checking the whole trace, reusing the last result unless the run is still live. On
   * failure, rejects with a user-facing message.
   */
  function whole(): Promise<TraceCheckResult> {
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
  // Reload the findings whenever their number changes, even after the run has ended. A scenario checks the
  // nodes' disks after closing its trace, which can add findings.
  watch([() => run.info, () => live.value?.findings, () => run.summary?.findings], look, { immediate: true });
  // A check that ran before those findings were written must be repeated.
  watch([findings, recorded], () => {
    const isMissing = (row: FindingRow): boolean => !findings.value.some(({ text }) => text === row.text);
    if (progress.value === null && recorded.value.filter(isDiskFinding).some(isMissing)) begin();
  });
  // Discard the check result when the run ends, because a check made during the run did not cover the whole
  // trace.
  watch(
    () => run.live,
    () => {
      check.value = null;
    },
  );

  return {
    check,
    verdict,
    progress,
    error,
    live,
    rules,
    findings,
    count,
    violations,
    begin,
    stop,
    whole,
  };
});
