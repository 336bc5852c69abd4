import { defineStore } from 'pinia';
import { computed, reactive, watch, type WritableComputedRef } from 'vue';
import { useRunStore } from '../run.ts';
import { RUN_VIEWS, useViewStore } from '../view.ts';

/**
 * The URL parameters that say where the user is within a view or a tour. Changing a `page` adds an entry to the
 * browser's history, and changing a `detail` does not. The names must differ from those in `api/links.ts`.
 */
const PAGE_PARAMS = {
  home: { page: 'page', search: 'detail', group: 'detail' },
  experiments: { page: 'page', results: 'page', advice: 'page', claim: 'detail', experiment: 'detail' },
  exercises: { exercise: 'detail' },
  help: { page: 'page', section: 'page', search: 'detail' },
  incidents: { story: 'detail' },
  why: { question: 'detail' },
  stages: { program: 'detail', stage: 'detail' },
  summary: { open: 'detail' },
  timeline: { table: 'detail', kinds: 'detail' },
  latency: {
    half: 'detail',
    failover: 'detail',
    during: 'detail',
    write: 'detail',
    form: 'detail',
    metric: 'detail',
  },
  checks: { form: 'detail' },
  ranges: { form: 'detail' },
  tour: { tour: 'detail', step: 'detail' },
} as const;
type Owner = keyof typeof PAGE_PARAMS;
export type PageParams = Readonly<Record<string, string>>;

function listParams(owner: string): [name: string, kind: string][] {
  return Object.hasOwn(PAGE_PARAMS, owner) ? Object.entries(PAGE_PARAMS[owner as Owner]) : [];
}

/** Holds the parameters of every view, including the views that are not shown. */
export const usePageParamsStore = defineStore('page-params', () => {
  const run = useRunStore();
  const view = useViewStore();
  const values = reactive<Record<string, string | null>>({});

  /** Returns the parameters that are set. */
  function read(owner: string, only?: 'page'): PageParams {
    return Object.fromEntries(
      listParams(owner).flatMap(([name, kind]) => {
        const value = values[`${owner}.${name}`];
        return value && kind === (only ?? kind) ? [[name, value]] : [];
      }),
    );
  }

  /** Sets all parameters of an owner. Unknown names are ignored. */
  function restore(owner: string, params: PageParams): void {
    for (const [name] of listParams(owner)) values[`${owner}.${name}`] = params[name] || null;
  }

  // The place in a view of a run does not carry over to the next run.
  watch(
    () => run.runId,
    () => {
      for (const name of RUN_VIEWS) restore(name, {});
    },
    { flush: 'sync' },
  );

  // Help loads on demand. If it set its own page, the history would first get an entry for its previous page.
  watch(
    () => view.helpAt,
    (place) => place && restore('help', { ...place }),
    { flush: 'sync', immediate: true },
  );

  return { values, read, restore };
});

/**
 * Returns state that is stored in the URL, so that Reload and Back restore it.
 *
 * @param initial The value while the URL has none.
 * @param valid Any other value is read as `initial`. Without it, the caller must tolerate any text.
 */
export function usePageParam<Of extends Owner, Initial extends string | null, Value extends string = string>(
  owner: Of,
  name: keyof (typeof PAGE_PARAMS)[Of] & string,
  initial: Initial,
  valid?: readonly Value[],
): WritableComputedRef<Value | Initial> {
  const { values } = usePageParamsStore();
  const key = `${owner}.${name}`;
  return computed({
    get: () =>
      (valid ? valid.find((one) => one === values[key]) : (values[key] as Value | undefined)) ?? initial,
    set: (value) => (values[key] = value === initial ? null : value),
  });
}
