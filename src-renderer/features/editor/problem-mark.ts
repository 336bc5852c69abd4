/** Underlines an error in the editor, and shows its message below the line. */
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import type { FileProblem } from '../../../src-main/api/index.ts';

export const setProblem = StateEffect.define<FileProblem | null>();

/** The problem moves with the text around it, and disappears when its own text is edited. */
const problemField = StateField.define<FileProblem | null>({
  create: () => null,
  update(problem, { effects, changes }) {
    for (const effect of effects) if (effect.is(setProblem)) return effect.value;
    if (problem === null || changes.empty) return problem;
    if (changes.touchesRange(problem.from, problem.to)) return null;
    return { ...problem, from: changes.mapPos(problem.from), to: changes.mapPos(problem.to) };
  },
});

function applySuggestion(view: EditorView): void {
  const problem = view.state.field(problemField);
  if (problem?.suggestion === undefined) return;
  const { from, to, suggestion: insert } = problem;
  view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length } });
  view.focus();
}

function createElement(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.className = className;
  element.append(...children);
  return element;
}

class MessageWidget extends WidgetType {
  readonly problem: FileProblem;

  constructor(problem: FileProblem) {
    super();
    this.problem = problem;
  }

  override eq({ problem }: MessageWidget): boolean {
    return (['message', 'suggestion', 'details'] as const).every(
      (field) => problem[field] === this.problem[field],
    );
  }

  toDOM(view: EditorView): HTMLElement {
    const { message, suggestion, details } = this.problem;
    const row = createElement('div', 'pr-3 pl-10 font-sans whitespace-normal text-fault', message);
    row.role = 'alert';
    if (suggestion !== undefined) {
      const button = createElement('button', 'link text-left', suggestion);
      button.addEventListener('click', () => applySuggestion(view));
      row.append(' Did you mean ', button, '?');
    } else if (details !== undefined) {
      const fold = createElement(
        'details',
        'text-t2',
        createElement('summary', 'cursor-pointer', 'Details'),
        details,
      );
      fold.addEventListener('toggle', () => view.requestMeasure());
      row.append(fold);
    }
    return row;
  }
}

const UNDERLINE = Decoration.mark({ class: 'underline decoration-fault decoration-wavy underline-offset-3' });

export const problemMark: Extension = [
  problemField,
  EditorView.decorations.compute([problemField], (state): DecorationSet => {
    const problem = state.field(problemField);
    if (problem === null) return Decoration.none;
    const line = state.doc.lineAt(Math.min(problem.from, state.doc.length));
    const to = Math.min(problem.to, line.to);
    // The message belongs to the next line. CodeMirror loses a line break that follows a block widget when it reads
    // typed text from the DOM, which would join the two lines.
    const isLast = line.to === state.doc.length;
    const message = Decoration.widget({
      widget: new MessageWidget(problem),
      block: true,
      side: isLast ? 1 : -1,
    });
    return Decoration.set([
      ...(to > problem.from ? [UNDERLINE.range(problem.from, to)] : []),
      message.range(isLast ? line.to : line.to + 1),
    ]);
  }),
];
