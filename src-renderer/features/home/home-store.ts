import { defineStore } from 'pinia';
import { ref, watch } from 'vue';
import { useViewStore } from '../../stores/view.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';

/** What Home shows. `options` is the start page with the form for a new cluster over it. */
type HomePage = 'start' | 'options' | 'runs' | 'scenarios';

export const useHomeStore = defineStore('home', () => {
  const view = useViewStore();
  const library = useRunLibraryStore();
  const page = ref<HomePage>('start');

  // Choosing any view, including Home itself, returns to the start page.
  watch(
    () => view.choices,
    () => (page.value = 'start'),
    { flush: 'sync' },
  );

  function show(next: HomePage): void {
    library.dismiss();
    view.show('home');
    page.value = next;
  }

  return { page, show };
});
