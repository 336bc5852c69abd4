import { useEventListener, useMutationObserver } from '@vueuse/core';
import { ref, type Ref } from 'vue';

/** Matches the element that scrolls the page of a view. */
const SCROLLER = '[data-page-scroll]';

interface PageScroll {
  /** The scroll position in pixels. */
  readonly top: Readonly<Ref<number>>;
  /** Scrolls to a position, and holds it while the page loads, until the user does something. 0 holds nothing. */
  readonly restore: (top: number) => void;
}

/** Tracks and restores the scroll position of the current page. Browsers do this only for the whole document. */
export function usePageScroll(): PageScroll {
  const top = ref(0);
  const isHeld = ref(false);
  const options = { capture: true, passive: true };

  function apply(): void {
    if (isHeld.value) document.querySelector(SCROLLER)?.scrollTo({ top: top.value });
  }
  function onScroll({ target }: Event): void {
    if (!isHeld.value && target instanceof Element && target.matches(SCROLLER)) top.value = target.scrollTop;
  }
  function restore(wanted: number): void {
    top.value = wanted;
    isHeld.value = wanted > 0;
    apply();
  }

  useEventListener('scroll', onScroll, options);
  useEventListener(['pointerdown', 'wheel', 'keydown'], () => (isHeld.value = false), options);
  useMutationObserver(() => (isHeld.value ? document.body : null), apply, { childList: true, subtree: true });
  return { top, restore };
}
