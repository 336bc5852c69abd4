/** Indents YAML as it is typed: Enter keeps the indentation, and a dash lines up with the dash above it. */
import { indentOnInput, indentService } from '@codemirror/language';
import { EditorState, type Extension } from '@codemirror/state';

const INDENT = 2;
const OPENS_TEXT = /[:-] [|>][+-]?$/;
const OPENS_BLOCK = /[:{[]$/;

const getIndent = (line: string): number => line.search(/[^ ]|$/);
const removeComment = (line: string): string => line.replace(/(^| )#.*/, '').trimEnd();

function indentNextLine(before: string): number {
  const line = removeComment(before);
  return OPENS_BLOCK.test(line) || OPENS_TEXT.test(line) ? line.search(/[^ -]/) + INDENT : getIndent(before);
}

/** Returns the column of the list that a dash at `column` continues. A dash that starts a list stays where it is. */
function indentDash(textAbove: string, column: number): number {
  const lines = textAbove.split('\n').map(removeComment).filter(Boolean).reverse();
  if (OPENS_BLOCK.test(lines[0] ?? '')) return column;
  let limit = column;
  for (const line of lines) {
    const indent = getIndent(line);
    if (indent > limit) continue;
    if (OPENS_TEXT.test(line) && line.search(/[^ -]/) < limit) break;
    // A line can start several nested lists, as in `- - kill: n1`.
    const [dashes] = /^ *(?:- +)+/.exec(line) ?? [];
    if (dashes !== undefined) return dashes.lastIndexOf('-', limit);
    if (indent === 0) break;
    limit = indent;
  }
  return column;
}

export const yamlIndentation: Extension = [
  indentService.of(({ state, simulatedBreak }, position) => {
    const { from, text } = state.doc.lineAt(position);
    if (simulatedBreak !== null) return indentNextLine(state.sliceDoc(from, position)) || getIndent(text);
    return /^ *- /.test(text) ? indentDash(state.sliceDoc(0, from), getIndent(text)) : null;
  }),
  EditorState.languageData.of(() => [{ indentOnInput: /^ *- $/ }]),
  indentOnInput(),
];
