/** Makes a double click on a control do what a single click does. */

const CONTROLS =
  'button, a[href], summary, label, input, select, tr, [role^=menuitem], [role=option], [role=tab]';
/** The controls that users click several times in a row: fields, switches, and buttons such as _Next_. */
const REPEATABLE =
  '[data-repeats], :not(button, a), [aria-pressed], [aria-checked], [aria-expanded]:not([aria-haspopup])';
const CONTENT = '#app, [role=dialog], [role=alertdialog], [role=menu], [role=listbox]';
/** The default of Windows and macOS. */
const DOUBLE_CLICK_MS = 500;
const DOUBLE_CLICK_PX = 4;

/**
 * Ignores the further clicks of a double click if they would press a button again, or would reach another control that
 * the first click has put under the pointer. Returns a function that removes the listeners.
 */
export function ignoreDoubleClicks(): () => void {
  let lastPress: PointerEvent | undefined;
  /** The control of the latest press, and that of the first click in the series. */
  let current: Element | null = null;
  let first: Element | null = null;

  function onPress(event: PointerEvent): void {
    const target = event.target instanceof Element ? event.target : null;
    // A press outside a dialog or menu closes it. Presses have no click count.
    if (target?.closest(CONTENT) === null && lastPress && isRepeat(lastPress, event)) event.stopPropagation();
    lastPress = event;
    current = target?.closest(CONTROLS) ?? null;
  }

  function onClick(event: MouseEvent): void {
    if (event.detail === 1) first = current;
    if (event.detail <= 1) return;
    // A view may draw a button such as _Next_ again for each step.
    const isAllowed =
      current === first
        ? (current?.matches(REPEATABLE) ?? true)
        : [first, current].every((one) => one?.hasAttribute('data-repeats'));
    if (isAllowed) return;
    event.stopPropagation();
    event.preventDefault();
  }

  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  window.addEventListener('pointerdown', onPress, options);
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    window.addEventListener(type, onClick, options);
  return () => listeners.abort();
}

function isRepeat(before: PointerEvent, { timeStamp, clientX, clientY }: PointerEvent): boolean {
  const movedPx = Math.hypot(clientX - before.clientX, clientY - before.clientY);
  return timeStamp - before.timeStamp < DOUBLE_CLICK_MS && movedPx <= DOUBLE_CLICK_PX;
}
