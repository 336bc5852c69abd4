import { useEventListener } from '@vueuse/core';
import type { Ref } from 'vue';
import { useCursorStore } from '../../stores/cursor.ts';

/**
 * Moves the keyboard focus to the Play/Pause button after the user clicks a button that moves the playback
 * cursor, or any button during playback. Otherwise Space would activate the clicked button again instead of
 * pausing. If the button was activated by keyboard, the focus stays on it so that the action can be repeated,
 * unless the action starts a replay. Buttons in a dialog, or in an element marked `data-keeps-focus`, always
 * keep the focus.
 */
export function usePlayButtonFocus(play: Ref<HTMLElement | null>): void {
  const cursor = useCursorStore();
  let isByPointer = false;
  /**
   * True if the action was chosen from a menu. A closing menu first returns the focus to the button that
   * opened it.
   */
  let isFromMenu = false;

  const take = (): void => play.value?.focus({ preventScroll: true });

  function takeFromButton(): void {
    const focused = document.activeElement;
    if (focused?.closest('[role=menu]')) isFromMenu = true;
    else if (focused?.matches('button') && !focused.closest('[role=dialog],[data-keeps-focus]')) take();
  }

  useEventListener(window, 'pointerdown', () => (isByPointer = true), { capture: true });
  useEventListener(window, 'keydown', () => (isByPointer = false), { capture: true });
  useEventListener(window, 'focusin', ({ target }) => {
    if (!isFromMenu || !(target instanceof Element) || target.closest('[role=menu]')) return;
    isFromMenu = false;
    // The action opened a dialog, which returns the focus to the menu's button.
    if (!document.querySelector('[role=dialog]')) take();
  });
  useEventListener(window, 'click', ({ target }) => {
    // The focus must be free to enter a menu or a dialog that the click opens.
    const mayOpenPopup = target instanceof Element && target.closest('[role=menu],[aria-haspopup]');
    if (isByPointer && cursor.playing && !mayOpenPopup) takeFromButton();
  });
  cursor.$onAction(({ name }) => {
    // `suggest` follows a load, and not a click. By then, the user may be at any other button.
    if (name === 'replay' || (isByPointer && name !== 'suggest')) takeFromButton();
  });
}
