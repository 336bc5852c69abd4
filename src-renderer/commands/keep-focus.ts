/** Keeps the keyboard focus on a control when the focused one disappears, as _Stop_ does once the run has stopped. */

/** Fields and menus are left out, because they would take the keys of the shortcuts. */
const SUCCESSORS =
  ':is(button, a[href], summary):not(:disabled, [aria-disabled=true], [aria-haspopup], [tabindex="-1"])';

/** The control that has the focus only because the user clicked another one, which then disappeared. */
let incidental: Element | null = null;

/** True if the user did not choose to focus this element. Space then still plays and pauses. */
export function hasIncidentalFocus(target: EventTarget | null): boolean {
  return target !== null && target === incidental;
}

/**
 * Moves the focus to a nearby control whenever the focused element is removed, and returns it to the page after
 * a dialog whose opener is gone. A view that moves the focus itself takes precedence. An element can name the
 * successor of all controls inside it, with a selector in `data-focus-fallback`.
 *
 * Returns a function that removes the listeners.
 */
export function keepFocus(): () => void {
  /** The element outside any dialog or menu that had the focus last, and then its ancestors. */
  let path: HTMLElement[] = [];
  /** The first node after the removed part of `path`. */
  let next: Node | null = null;
  let isByPointer = false;
  /** True if a dialog or menu took the focus. A field that only gave it up must not get it back. */
  let isInOverlay = false;

  function restore(): void {
    const [lost] = path;
    if (lost === undefined || document.activeElement !== document.body) return;
    const survivors = path.filter((element) => element.isConnected);
    const successor = lost.isConnected ? lost : findSuccessor(lost, survivors, next);
    successor?.focus({ preventScroll: true });
    incidental = isByPointer ? document.activeElement : null;
  }

  // Browsers differ in whether a removed element gets a `blur` event.
  const observer = new MutationObserver((records) => {
    const removal = records.find(({ removedNodes }) => path.some((one) => [...removedNodes].includes(one)));
    if (removal) next = removal.nextSibling;
    // Dialogs and menus are children of the body.
    if (removal ?? (isInOverlay && records.some(({ target }) => target === document.body)))
      setTimeout(restore);
  });

  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  window.addEventListener('pointerdown', () => (isByPointer = true), options);
  window.addEventListener('keydown', () => (isByPointer = false), options);
  window.addEventListener(
    'focusin',
    (event) => {
      isInOverlay = event.target instanceof Element && event.target.closest('#app') === null;
      if (isInOverlay) return;
      incidental = null;
      path = event.composedPath().filter((target) => target instanceof HTMLElement);
      observer.disconnect();
      for (const ancestor of path.slice(1)) observer.observe(ancestor, { childList: true });
    },
    options,
  );
  return () => {
    listeners.abort();
    observer.disconnect();
  };
}

/** Searches the remaining ancestors of a removed control, from the innermost one. */
function findSuccessor(
  lost: HTMLElement,
  ancestors: readonly HTMLElement[],
  next: Node | null,
): HTMLElement | undefined {
  const isAfter = (control: Node): boolean =>
    next?.isConnected === true &&
    (next === control || (next.compareDocumentPosition(control) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0);

  const scope = ancestors[0]?.closest<HTMLElement>('[data-focus-fallback]');
  const named = scope?.querySelector<HTMLElement>(scope.dataset['focusFallback'] ?? '');
  if (named) return named;
  for (const ancestor of ancestors) {
    if (ancestor.hasAttribute('tabindex')) return ancestor;
    const controls = [...ancestor.querySelectorAll<HTMLElement>(SUCCESSORS)].filter(
      (control) => control.getClientRects().length > 0,
    );
    // In a list, the same button of another row lets the user repeat the action.
    const twins = controls.filter(({ textContent }) => textContent === lost.textContent);
    const candidates = twins.length > 0 ? twins : controls;
    if (candidates.length > 0) return candidates.find(isAfter) ?? candidates.at(-1);
  }
  return undefined;
}
