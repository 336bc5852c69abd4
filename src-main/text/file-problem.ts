/** An error in the text of a file, in the form that the editor shows. */
export interface FileProblem {
  /** The offset of the first character to mark. */
  from: number;
  /** The offset after the last character to mark. */
  to: number;
  /** One sentence, without the name of the file or the path of the field. */
  message: string;
  /** The nearest valid word. It replaces the marked text. */
  suggestion?: string;
  /** Further help, such as the valid names. */
  details?: string;
}
