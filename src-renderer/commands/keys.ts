/** Modifier keys, which never form a shortcut on their own. */

const MODIFIERS = new Set(['Control', 'Shift', 'Alt', 'Meta']);

interface KeyPress {
  key: string;
  ctrlKey: boolean;
  metaKey: boolean;
  altKey: boolean;
  shiftKey: boolean;
  /** The physical key, such as `KeyD`. */
  code?: string;
  getModifierState?: (modifier: string) => boolean;
}

const ASCII_SYMBOL = /^[!-/:-@[-`{-~]$/;
const NON_LATIN_LETTER = /^(?![\p{Script=Latin}\p{Script=Common}])[\p{L}\p{M}]+$/u;
/** The symbols of a US keyboard, without and with Shift, on keys that other scripts use for letters. */
const US_SYMBOLS: Record<string, string> = {
  Backquote: '`~',
  Minus: '-_',
  Equal: '=+',
  BracketLeft: '[{',
  BracketRight: ']}',
  Backslash: '\\|',
  Semicolon: ';:',
  Quote: `'"`,
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
};

/** True if the viewer's keyboard has a Command key. The lab may run on another system. */
function hasCommandKey(): boolean {
  return /^(Mac|iP)/.test(navigator.platform);
}

/**
 * Returns the shortcut name of a key press, or undefined if it cannot be a shortcut. Names are the same on
 * every system: on macOS, `Ctrl` means Command, and Control is left to text editing. Shift is omitted for
 * symbols such as `?`, where it is needed to type the character.
 *
 * @param isAssigned Returns true if a command has this shortcut. Stored settings can name the character of a
 *   layout, as in `Ctrl+Л`, and such a name takes precedence over its translation.
 */
export function toShortcutName(press: KeyPress, isAssigned?: (name: string) => boolean): string | undefined {
  if (press.ctrlKey && hasCommandKey()) return undefined;
  const typed = formatKeyPress(press);
  return typed !== undefined && isAssigned?.(typed) ? typed : formatKeyPress(translateLayout(press));
}

/** Returns the key press that means the same on a US keyboard. */
function translateLayout(press: KeyPress): KeyPress {
  const { key, code = '', ctrlKey, metaKey, altKey, shiftKey } = press;
  // A Latin letter keeps its meaning wherever the layout puts it, as on AZERTY and Dvorak.
  if (/^[a-z]$/i.test(key)) return press;
  const modifiers = { ctrlKey, metaKey, altKey, shiftKey };
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  // On macOS, Option changes the typed character, so use the physical key.
  if (altKey && !ctrlKey && letter) return { ...modifiers, key: letter };
  // Many layouts need Option or AltGr to type a symbol such as `[`. Windows reports AltGr as Ctrl and Alt.
  if (altKey && (ctrlKey || hasCommandKey()) && ASCII_SYMBOL.test(key))
    return { ...modifiers, key, ctrlKey: false, altKey: false };
  if (NON_LATIN_LETTER.test(key) && !press.getModifierState?.('AltGraph'))
    return { ...modifiers, key: letter ?? US_SYMBOLS[code]?.[shiftKey ? 1 : 0] ?? key };
  return press;
}

function formatKeyPress(press: KeyPress): string | undefined {
  const { key } = press;
  if (MODIFIERS.has(key) || key === 'Dead' || key === 'Unidentified') return undefined;
  const isLetter = /^\p{L}$/u.test(key);
  const isCharacter = key.length === 1 && key !== ' ';
  const parts: string[] = [];
  if (press.ctrlKey || press.metaKey) parts.push('Ctrl');
  if (press.altKey) parts.push('Alt');
  if (press.shiftKey && (isLetter || !isCharacter)) parts.push('Shift');
  parts.push(key === ' ' ? 'Space' : isLetter ? key.toUpperCase() : key);
  return parts.join('+');
}

const SYMBOLS: Record<string, string> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
  Delete: 'Del',
};

/** The modifiers, in the order in which macOS shows them. */
const MAC_MODIFIERS: Record<string, string> = { Alt: '⌥', Shift: '⇧', Ctrl: '⌘' };

/** Formats a shortcut name for display, such as `Shift ←`, or `⇧←` on macOS. */
export function formatShortcut(key: string): string {
  const parts = key.split(/\+(?=.)/).map((part) => SYMBOLS[part] ?? part);
  if (!hasCommandKey()) return parts.join(' ');
  const modifiers = Object.entries(MAC_MODIFIERS).filter(([name]) => parts.includes(name));
  return [...modifiers.map(([, symbol]) => symbol), parts.at(-1)].join('');
}

/** Formats the shortcuts in a page of the manual, which writes them as code, such as `Ctrl K`. */
export function formatShortcutsInMarkdown(markdown: string): string {
  return markdown.replaceAll(/(?<=`)(?:(?:Ctrl|Alt|Shift) )+[^\s`]+(?=`)/g, (written) =>
    formatShortcut(written.replaceAll(' ', '+')),
  );
}

/** Returns the value of `aria-keyshortcuts` for a shortcut name. */
export function toAriaShortcut(key: string | undefined): string | undefined {
  return key?.replace('Ctrl', hasCommandKey() ? 'Meta' : 'Control');
}

const TEXT_INPUTS = new Set(['text', 'search', 'number', 'email', 'url', 'password', 'tel', 'date', 'time']);
/** ARIA roles of widgets that handle all keys themselves, because they accept typing or overlay the page. */
const CONSUMES_ALL_KEYS =
  '[role=menu],[role=menuitem],[role=listbox],[role=option],[role=dialog],[role=alertdialog]';
/** ARIA roles that use the arrow keys, Home and End to navigate, and Space or Enter to select. */
const NAVIGABLE_WIDGETS = '[role=radio],[role=slider],[role=tab],[role=separator]';
const NAVIGATION_KEYS = new Set([
  'ArrowLeft',
  'ArrowRight',
  'ArrowUp',
  'ArrowDown',
  'Home',
  'End',
  'Space',
  'Enter',
]);
const ACTIVATABLE = 'button,a[href],summary,input,[role=button],[role=row][tabindex],[role=switch]';

/** An open modal dialog. A popover has the same role, but does not block the page. */
const OPEN_MODAL =
  ':is([role=dialog],[role=alertdialog])[data-state=open]:not([data-reka-popper-content-wrapper] *)';

/** True if a paste belongs to a text field, or would act on the page behind a dialog. */
export function isPasteForFocusedElement(target: EventTarget | null): boolean {
  return isHandledByFocusedElement(target, 'V');
}

/** Returns true if the focused element handles this key itself, so that it must not trigger a shortcut. */
export function isHandledByFocusedElement(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof HTMLElement)) return false;
  const global = key.startsWith('Ctrl+');
  if (target.isContentEditable) return target.contentEditable !== 'plaintext-only' || !global;
  if (target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement) return true;
  if (target instanceof HTMLInputElement && TEXT_INPUTS.has(target.type)) return !global;
  // The focus falls to the page if the focused button of a dialog is disabled or removed.
  if (target.closest(CONSUMES_ALL_KEYS) ?? target.ownerDocument.querySelector(OPEN_MODAL)) return !global;
  if (target.closest(NAVIGABLE_WIDGETS)) return NAVIGATION_KEYS.has(key);
  if (key === 'Space' || key === 'Enter') return target.closest(ACTIVATABLE) !== null;
  return false;
}
