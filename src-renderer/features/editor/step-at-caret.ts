import type { PreviewedStep } from '../../../src-main/api/index.ts';
import { findTextEdit } from './text-edit.ts';

/**
 * Returns the innermost step at the caret or, failing that, on its line. A line that was edited since the
 * preview has no step.
 *
 * @param previewed The text that the steps' offsets refer to.
 * @param caret An offset in `text`, the editor's current text.
 */
export function findStepAtCaret(
  steps: readonly PreviewedStep[],
  previewed: string,
  text: string,
  caret: number,
): PreviewedStep | undefined {
  const line = { from: text.slice(0, caret).lastIndexOf('\n') + 1, to: `${text}\n`.indexOf('\n', caret) };
  const edit = findTextEdit(text, previewed);
  const isBefore = text === previewed || line.to < edit.from;
  if (!isBefore && line.from < edit.to) return undefined;
  const shift = isBefore ? 0 : previewed.length - text.length;
  const onLine = steps.filter(({ from, to }) => from - shift <= line.to && to - shift > line.from);
  const starting = onLine.filter(({ from }) => from - shift >= line.from);
  return (
    starting.findLast(({ from, to }) => from - shift <= caret && caret <= to - shift) ??
    starting[0] ??
    onLine.at(-1)
  );
}
