/** The steps that can be added to the end of an exercise, and whether a step can be removed. */
export interface StepChanges {
  /** A step with a `placeholder` needs a client command, of which the placeholder is an example. */
  addable: { id: string; label: string; placeholder?: string }[];
  /** The steps that can take the place of the last one. */
  replacements: StepChanges['addable'];
  whyNotAdd: string | null;
  whyNotRemove: string | null;
}
