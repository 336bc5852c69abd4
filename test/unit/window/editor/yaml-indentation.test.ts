import { insertNewlineAndIndent } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import { yamlIndentation } from '../../../../src-renderer/features/editor/yaml-indentation.ts';

// «» encloses the indentation that the editor adds. The text after ‸ is typed.
it.each([
  'steps:\n  - wait: leader elected‸\n«  »- { after: 2s, kill: leader }\n«  »- heal: all',
  'steps:\n- kill: n1‸\n- heal: all',
  'steps: # mine‸\n«  »- kill: n1',
  'steps:\n  - kill: n1\n    for: 2s‸\n«    »as: cut\n«  »- heal: all',
  'steps:\n  - loss:‸\n«      »on: all\n«  »- heal: all',
  'steps:\n  - expect:‸\n«      »- leader: any\n«      »- leader: n1',
  'steps:\n  - parallel:\n      - - kill: n1\n          for: 1s‸\n«        »- heal: all',
  'steps:\n  - say: |‸\n«      »Text\n«      »- a point',
])('indents %j', (marked) => {
  const [doc = '', typed = ''] = marked.replace(/«.*»/g, '').split('‸');
  let state = EditorState.create({
    doc,
    selection: { anchor: doc.length },
    extensions: [yaml(), yamlIndentation],
  });
  for (const key of typed)
    if (key === '\n') insertNewlineAndIndent({ state, dispatch: (change) => (state = change.state) });
    else state = state.update(state.replaceSelection(key), { userEvent: 'input.type' }).state;
  expect(state.doc.toString()).toBe(marked.replace(/[«»‸]/g, ''));
});
