interface MenuAction {
  /** For the `select` event of an item. */
  choose(action: () => unknown): void;
  /** For the `close-auto-focus` event of the menu. */
  onClosed(event: Event): void;
}

/**
 * Delays the action of a menu item until the menu has closed, so that a field which the action shows can take the focus.
 * An open menu would take the focus back, and a closing one would move it to its button. If no field takes the focus,
 * `keepFocus` returns it to that button.
 */
export function useMenuAction(): MenuAction {
  let chosen: (() => unknown) | undefined;
  return {
    choose: (action) => (chosen = action),
    onClosed(event) {
      if (chosen === undefined) return;
      event.preventDefault();
      chosen();
      chosen = undefined;
    },
  };
}
