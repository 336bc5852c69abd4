/** The keys of the exercise page. Undo acts on the file, not on the field that has the focus. */
import { useEventListener } from '@vueuse/core';
import { toShortcutName } from '../../../commands/keys.ts';
import { runCommand } from '../../../commands/registry.ts';

/** The desktop's Edit menu sends an input type instead of a key. */
const COMMANDS: Readonly<Record<string, string>> = {
  'Ctrl+Z': 'editor.undo',
  'Ctrl+Shift+Z': 'editor.redo',
  'Ctrl+Y': 'editor.redo',
  historyUndo: 'editor.undo',
  historyRedo: 'editor.redo',
};

export function usePageKeys(): void {
  useEventListener('beforeinput', (event) => runOutsideDialog(event, event.inputType));
  useEventListener('keydown', (event) => {
    if (event.key === 'Enter' && !event.isComposing) focusNextField(event);
    else runOutsideDialog(event, toShortcutName(event) ?? '');
  });
}

function runOutsideDialog(event: Event, name: string): void {
  const command = COMMANDS[name];
  if (command === undefined || (event.target as Element).closest('[role=dialog]')) return;
  event.preventDefault();
  runCommand(command);
}

function focusNextField(event: KeyboardEvent): void {
  const fields = [...document.querySelectorAll<HTMLElement>('[data-field]')];
  const at = fields.findIndex((field) => field === event.target);
  if (at < 0) return;
  event.preventDefault();
  // A filled field is skipped, so that further typing cannot change it by accident.
  if (fields[at + 1]?.textContent === '') fields[at + 1]?.focus();
}
