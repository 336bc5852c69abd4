import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import { PLAN_LIMITS } from '../../../../src-main/api/index.ts';
import type { BrowserFile, Plan, PlanProblem, PlanProgress } from '../../../../src-main/api/index.ts';
import { formatError } from '../../../../src-main/explain/wording/format.ts';
import { readTextFile } from '../../../bridge/text-file.ts';
import { useAnnouncer } from '../../../stores/announcer.ts';
import { useBridge } from '../../../stores/bridge.ts';
import { makeStoreAppWide } from '../../../stores/scope.ts';
import { buildPlanRequest, createPlanDraft, SCRAPE_TOO_LARGE, shrinkPlanDraft } from './plan-draft.ts';
import { usePageParam } from '../../../stores/place/page-params.ts';
import { useSessionState } from '../../../stores/place/session-state.ts';

/** Holds the plan's form and its result, which both survive a reload. */
export const usePlanStore = makeStoreAppWide(
  defineStore('plan', () => {
    const bridge = useBridge();
    const announcer = useAnnouncer();
    const draft = useSessionState('plan-draft', createPlanDraft(), shrinkPlanDraft);
    const latest = useSessionState<Plan | null>('plan', null);
    const page = usePageParam('experiments', 'advice', 'form', ['result']);
    /** Null unless a plan is being computed. */
    const progress = shallowRef<PlanProgress | null>(null);
    /** The latest plan, or null while the form is shown. */
    const plan = computed(() => (page.value === 'result' ? latest.value : null));
    const problem = shallowRef<PlanProblem | null>(null);
    let unsubscribe: (() => void) | undefined;

    /** Stops the computation, if one is in progress. */
    function cancel(): void {
      unsubscribe?.();
      unsubscribe = undefined;
      progress.value = null;
    }

    function compute(): void {
      cancel();
      const built = buildPlanRequest(draft.value);
      problem.value = 'problem' in built ? built.problem : null;
      if ('problem' in built) return;
      progress.value = { done: 0, wanted: 0 };
      unsubscribe = bridge.subscribe(
        'plan',
        built.request,
        (snapshot) => {
          if ('progress' in snapshot) {
            progress.value = snapshot.progress;
            return;
          }
          cancel();
          if ('problem' in snapshot) {
            problem.value = snapshot.problem;
            return;
          }
          latest.value = snapshot.plan;
          page.value = 'result';
          announcer.announce('The plan is ready.', 'screen-readers');
        },
        (reason) => {
          cancel();
          problem.value = { field: null, text: reason };
        },
      );
    }

    /** Returns to the form. */
    function edit(): void {
      page.value = 'form';
    }

    async function openScrape(file: BrowserFile): Promise<void> {
      try {
        if (file.size > PLAN_LIMITS.scrapeChars) throw new Error(`${file.name}: ${SCRAPE_TOO_LARGE}`);
        draft.value.scrapeFile = { name: file.name, text: await readTextFile(file) };
        problem.value = null;
      } catch (cause) {
        problem.value = { field: 'fsync', text: formatError(cause) };
      }
    }

    return { draft, progress, latest, page, plan, problem, compute, cancel, edit, openScrape };
  }),
);
