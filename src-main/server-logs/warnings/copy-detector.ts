/** Recognises a line that another file of the same member has too, as when a folder holds a log and a link to it. */
import type { FactLine } from '../reading/server-log.ts';

interface Original {
  readonly atUs: number;
  readonly source: FactLine['source'];
  /** The other files in which the line has been found. */
  copies?: string[];
}

/** A copy is near its original, because the files are merged by time, or overlap by at most a second. */
const RECENT_MAX = 64;

/** Takes the lines of one member that have one pattern. */
export class CopyDetector {
  readonly #recent: Original[] = [];
  #count = 0;

  /** Remembers the line, unless it is a copy. A line that is repeated within one file is not a copy. */
  isCopy({ atUs, withinUs, source }: FactLine): boolean {
    for (const original of this.#recent) {
      if (original.atUs !== atUs || original.source.file === source.file) continue;
      // The same microsecond is enough, because CockroachDB gives an entry a different number in each file.
      if (original.copies?.includes(source.file) || (withinUs > 1 && original.source.text !== source.text))
        continue;
      (original.copies ??= []).push(source.file);
      return true;
    }
    this.#recent[this.#count++ % RECENT_MAX] = { atUs, source };
    return false;
  }
}
