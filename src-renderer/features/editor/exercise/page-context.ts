import { createContext } from 'reka-ui';
import type { YamlEdit } from '../../../../src-main/api/edit-yaml.ts';

/** What the parts of the exercise page use to change the file. */
interface PageContext {
  readonly isReadOnly: boolean;
  /** Applies typed text, which joins the typing before it in the undo history. */
  type(edits: readonly YamlEdit[]): void;
  /** Applies edits as one step of the undo history, and moves the focus to the first field that they add. */
  change(edits: readonly YamlEdit[]): void;
}

export const [usePageContext, providePageContext] = createContext<PageContext>('ExercisePage');
