/** The CodeMirror configuration that the SQL and YAML editors share. */
import {
  acceptCompletion,
  autocompletion,
  closeCompletion,
  completionStatus,
} from '@codemirror/autocomplete';
import { history, historyKeymap, standardKeymap } from '@codemirror/commands';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { Prec, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { toShortcutName } from '../commands/keys.ts';
import { findCommandByShortcut, isShortcutAssigned, PASTE_KEY, runCommand } from '../commands/registry.ts';

// The colours are design tokens, so one theme serves both light and dark.
const THEME = EditorView.theme({
  '&': { height: '100%', color: 'var(--t1)' },
  '&.cm-focused': { outline: '2px solid var(--focus)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'inherit', lineHeight: '1.25rem' },
  '.cm-content': { padding: '0.5rem 0', caretColor: 'var(--t1)' },
  '.cm-line': { padding: '0 0.75rem' },
  '.cm-placeholder': { color: 'var(--t3)' },
  '.cm-tooltip': { border: '1px solid var(--line)', borderRadius: '0.25rem', background: 'var(--s1)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'inherit', maxHeight: 'none' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0.125rem 0.5rem' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--s3)', color: 'var(--t1)' },
  '.cm-completionDetail': { color: 'var(--t2)', fontStyle: 'normal' },
});
const HIGHLIGHTS = HighlightStyle.define([
  { tag: [tags.keyword, tags.null, tags.propertyName], color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--ok)' },
  { tag: tags.number, color: 'var(--candidate)' },
  { tag: tags.comment, color: 'var(--t3)' },
]);

/** Runs Cancel and the window's Ctrl shortcuts except Paste. The window ignores keys pressed in an editor. */
function runShortcut(event: KeyboardEvent, view: EditorView): boolean {
  const key = toShortcutName(event, isShortcutAssigned) ?? '';
  const id = findCommandByShortcut(key);
  const isCancel = id === 'query.cancel' && completionStatus(view.state) !== 'active';
  if (id === undefined || key === PASTE_KEY || !(key.startsWith('Ctrl+') || isCancel)) return false;
  closeCompletion(view);
  runCommand(id);
  return true;
}

/**
 * Replaces selected text with typed text. Chromium would keep the old highlighting in an inline style, which
 * violates the content security policy.
 */
function typeOverSelection(event: InputEvent, view: EditorView): boolean {
  if (view.state.readOnly) return true;
  const selected = document.getSelection();
  if (event.inputType !== 'insertText' || event.data === null || selected?.type !== 'Range') return false;
  // The editor may not have seen the latest change of the selection yet.
  const range = selected.getRangeAt(0);
  const anchor = view.posAtDOM(range.startContainer, range.startOffset);
  const head = view.posAtDOM(range.endContainer, range.endOffset);
  view.dispatch({ selection: { anchor, head } });
  view.dispatch(view.state.replaceSelection(event.data), { userEvent: 'input.type', scrollIntoView: true });
  return true;
}

/** @param label The editor's name for screen readers. */
export function createCodeEditorBase(label: string, onChange: (text: string) => void): Extension {
  return [
    EditorView.cspNonce.of(document.querySelector<HTMLMetaElement>('meta[property=csp-nonce]')?.nonce ?? ''),
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    EditorView.lineWrapping,
    EditorView.updateListener.of((update) => {
      if (update.docChanged) onChange(update.state.doc.toString());
    }),
    Prec.highest(EditorView.domEventHandlers({ keydown: runShortcut, beforeinput: typeOverSelection })),
    // Without a suggestion, Tab moves the focus as it does elsewhere.
    keymap.of([{ key: 'Tab', run: acceptCompletion }, ...standardKeymap, ...historyKeymap]),
    history(),
    autocompletion({ icons: false, maxRenderedOptions: 8 }),
    syntaxHighlighting(HIGHLIGHTS),
    THEME,
  ];
}
