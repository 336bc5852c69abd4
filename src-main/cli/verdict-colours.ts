/** The words to colour in the results of commands. */
import type { Highlights } from './colour.ts';

/** For lines that start with their verdict, as in `run`, `exercise run` and `doctor`. */
export const VERDICT_LABELS: Highlights = {
  green: /(?<=^ {0,2})(?:met|ok)\b/gm,
  red: /(?<=^ {0,2})(?:NOT MET|FAILED|failed|violated|MISSING)\b/gm,
  yellow: /(?<=^ {0,2})(?:unknown|notice|not yet|warning)\b/gm,
};

/** For tables with a column of verdicts. */
export const VERDICT_CELLS: Highlights = {
  green: /(?<= {2})(?:holds|linearizable)(?= {2})/g,
  red: /(?<= {2})(?:violated|not linearizable)(?= {2})/g,
  yellow: /(?<= {2})unknown(?= {2})/g,
};
