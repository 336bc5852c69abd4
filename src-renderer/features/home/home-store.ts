import { defineStore } from 'pinia';
import { watch } from 'vue';
import { useViewStore } from '../../stores/view.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';
import { usePageParam, usePageParamsStore } from '../../stores/place/page-params.ts';

/** What Home shows. `options` is the start page with the form for a new cluster over it. */
const HOME_PAGES = ['start', 'options', 'runs', 'scenarios'] as const;
type HomePage = (typeof HOME_PAGES)[number];

export const useHomeStore = defineStore('home', () => {
  const view = useViewStore();
  const library = useRunLibraryStore();
  const params = usePageParamsStore();
  const page = usePageParam('home', 'page', 'start', HOME_PAGES);

  // Choosing any view, including Home itself, returns to the start page.
  watch(
    () => view.choices,
    () => params.restore('home', {}),
    { flush: 'sync' },
  );

  function show(next: HomePage): void {
    library.dismiss();
    view.show('home');
    page.value = next;
  }

  return { page, show };
});
