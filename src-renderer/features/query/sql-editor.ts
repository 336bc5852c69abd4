/** Configures CodeMirror as an editor for SQLite queries. */
import type { CompletionSource } from '@codemirror/autocomplete';
import { SQLite, sql } from '@codemirror/lang-sql';
import { syntaxTree } from '@codemirror/language';
import { Compartment, type Extension } from '@codemirror/state';
import { EditorView, placeholder } from '@codemirror/view';
import { createCodeEditorBase } from '../../components/code-editor.ts';

/** The column names of each table. */
export type SqlTables = Readonly<Record<string, readonly string[]>>;

export interface SqlEditorHandle {
  setText(text: string): void;
  setTables(tables: SqlTables): void;
  focus(): void;
  destroy(): void;
}

/**
 * Completes columns that have no table prefix, which the SQL language package does only for one fixed table.
 * It offers the columns of the tables that the query names, or of all tables if it names none yet.
 */
function completeColumns(tables: SqlTables): CompletionSource {
  return (context) => {
    const word = context.matchBefore(/[\w.]*/);
    if (word === null || word.text.includes('.') || (word.text === '' && !context.explicit)) return null;
    if (/String|Comment|Number/.test(syntaxTree(context.state).resolveInner(context.pos, -1).name))
      return null;
    if (context.matchBefore(/\b(?:from|join)\s+\w*/i)) return null;
    const words = new Set(context.state.doc.toString().toLowerCase().match(/\w+/g));
    const all = Object.entries(tables);
    const named = all.filter(([table]) => words.has(table));
    const columns = new Set((named.length > 0 ? named : all).flatMap(([, names]) => names));
    const options = [...columns].map((label) => ({ label, detail: 'column', boost: 1 }));
    return { from: word.from, options, validFor: /^\w*$/ };
  };
}

function sqlLanguage(tables: SqlTables): Extension {
  return [
    sql({ dialect: SQLite, schema: tables, upperCaseKeywords: true }),
    SQLite.language.data.of({ autocomplete: completeColumns(tables) }),
  ];
}

export function createSqlEditor(parent: HTMLElement, onChange: (text: string) => void): SqlEditorHandle {
  const language = new Compartment();
  const view = new EditorView({
    parent,
    extensions: [
      createCodeEditorBase('SQL query', onChange),
      placeholder('SELECT * FROM event LIMIT 100'),
      language.of(sqlLanguage({})),
    ],
  });
  return {
    setText(text) {
      const { doc } = view.state;
      if (text !== doc.toString()) view.dispatch({ changes: { from: 0, to: doc.length, insert: text } });
    },
    setTables: (tables) => view.dispatch({ effects: language.reconfigure(sqlLanguage(tables)) }),
    focus: () => view.focus(),
    destroy: () => view.destroy(),
  };
}
