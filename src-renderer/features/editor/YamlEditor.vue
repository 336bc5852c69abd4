<script setup lang="ts">
import { autocompletion } from '@codemirror/autocomplete';
import {
  historyField,
  indentLess,
  indentMore,
  isolateHistory,
  redo,
  toggleComment,
  undo,
  undoDepth,
} from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { EditorState, type Transaction } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { onBeforeUnmount, onMounted, onUnmounted, useTemplateRef, watch } from 'vue';
import { DOCUMENT_CHARS_MAX, MAX_API_CALL_BYTES, type DocumentKind } from '../../../src-main/api/index.ts';
import { defineCommands } from '../../commands/registry.ts';
import { createCodeEditorBase } from '../../components/code-editor.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import type { CheckedText } from './live-status.ts';
import { problemMark, setProblem } from './problem-mark.ts';
import { findTextEdit, type TextEdit } from './text-edit.ts';
import { yamlIndentation } from './yaml-indentation.ts';
import { createCompletionSource, KEY_COMPLETION } from './completion/completion-source.ts';

/** The text of a scenario, exercise or experiment, with its first error marked in place. */
const props = defineProps<{
  kind: DocumentKind;
  text: string;
  isReadOnly: boolean;
  /** Where the caret starts. */
  caret: number;
  checked: CheckedText | null;
  /** The value of an earlier `leave` event, whose undo history is continued. */
  snapshot: unknown;
}>();
const emit = defineEmits<{ change: [text: string]; caret: [offset: number]; leave: [snapshot: unknown] }>();

/** Room for the other fields of the call that sends the text. */
const CALL_OVERHEAD_BYTES = 1024;
const SNAPSHOT_FIELDS = { history: historyField };
const THEME = EditorView.theme({
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { lineHeight: '1.5rem' },
  '.cm-content': { padding: '1rem 0 0.5rem' },
  // The continuation of a wrapped line is indented, so that it does not look like a new field.
  '.cm-line': { padding: '0 1rem 0 3.5rem', textIndent: '-3rem' },
  '.cm-gutters': { background: 'transparent', border: 'none', color: 'var(--t3)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '2.5rem', padding: '0 0.5rem' },
  '.cm-activeLine': { background: 'transparent' },
  '&.cm-focused .cm-activeLine': { background: 'var(--s2)', boxShadow: 'inset 2px 0 var(--focus)' },
});

const announcer = useAnnouncer();
const parent = useTemplateRef('parent');
let view: EditorView | undefined;

function isWithinLimit({ newDoc, docChanged }: Transaction): boolean {
  const fits =
    !docChanged ||
    (newDoc.length <= DOCUMENT_CHARS_MAX &&
      new TextEncoder().encode(JSON.stringify(newDoc.toString())).length <=
        MAX_API_CALL_BYTES - CALL_OVERHEAD_BYTES);
  if (!fits)
    announcer.announce(
      `The text was not inserted, because a file can have at most ${DOCUMENT_CHARS_MAX / 1024} KiB.`,
    );
  return fits;
}

function createState(): EditorState {
  const config = {
    extensions: [
      THEME,
      createCodeEditorBase(`Text of the ${props.kind}`, (text) => emit('change', text)),
      EditorState.readOnly.of(props.isReadOnly),
      EditorState.changeFilter.of(isWithinLimit),
      EditorView.updateListener.of(({ state }) => emit('caret', state.selection.main.head)),
      keymap.of([
        { key: 'Mod-]', run: indentMore },
        { key: 'Mod-[', run: indentLess },
        { key: 'Mod-/', run: toggleComment },
      ]),
      yaml(),
      yamlIndentation,
      lineNumbers(),
      autocompletion({
        override: [createCompletionSource(props.kind)],
        activateOnCompletion: ({ type }) => type === KEY_COMPLETION,
      }),
      highlightActiveLine(),
      problemMark,
    ],
  };
  if (props.snapshot !== undefined) return EditorState.fromJSON(props.snapshot, config, SNAPSHOT_FIELDS);
  const anchor = Math.min(props.caret, props.text.length);
  return EditorState.create({ ...config, doc: props.text, selection: { anchor } });
}

/** Shows a text that was not typed here, as a separate step of the undo history. */
function showText(text: string): void {
  const shown = view?.state.doc.toString() ?? text;
  if (shown === text) return;
  view?.dispatch({
    changes: findTextEdit(shown, text),
    filter: false,
    annotations: isolateHistory.of('full'),
  });
}

onMounted(() => {
  if (!parent.value) return;
  const state = createState();
  const scrollTo = EditorView.scrollIntoView(state.selection.main.head, { y: 'center' });
  view = new EditorView({ parent: parent.value, state, scrollTo });
  // The file may have changed since the snapshot.
  showText(props.text);
  if (undoDepth(state) > 0) view.focus();
});
onBeforeUnmount(() => emit('leave', view?.state.toJSON(SNAPSHOT_FIELDS)));
onUnmounted(() => view?.destroy());
watch(() => props.text, showText);
watch(
  () => props.checked,
  (checked) => {
    if (checked && checked.text === view?.state.doc.toString())
      view.dispatch({ effects: setProblem.of(checked.problem) });
  },
);

function moveCaret(offset: number): void {
  if (!view) return;
  const anchor = Math.min(offset, view.state.doc.length);
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 80 }) });
  view.focus();
}

/** Applies an edit that the user can undo, and puts the caret after it. */
function applyEdit(edit: TextEdit): void {
  if (props.isReadOnly) return;
  view?.dispatch({ changes: edit, userEvent: 'input' });
  moveCaret(edit.from + edit.insert.trimEnd().length);
}

/** Applies a change that was made on the exercise page. Consecutive typing is one step of the undo history. */
function replaceText(text: string, isTyped: boolean): void {
  if (!view || text === view.state.doc.toString()) return;
  const changes = findTextEdit(view.state.doc.toString(), text);
  view.dispatch({ changes, annotations: isTyped ? [] : isolateHistory.of('full') });
}

const commands = [
  { id: 'editor.undo', title: 'Undo the last edit', run: () => view && undo(view) },
  { id: 'editor.redo', title: 'Redo the edit', run: () => view && redo(view) },
];
const when = (): boolean => !props.isReadOnly;
onUnmounted(defineCommands(commands.map((command) => ({ ...command, when, group: 'Window', keys: [] }))));

defineExpose({ moveCaret, applyEdit, replaceText });
</script>

<template>
  <div ref="parent" class="min-h-0 font-mono select-text [font-variant-ligatures:none]"></div>
</template>
