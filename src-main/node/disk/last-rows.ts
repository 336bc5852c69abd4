import { crc32 } from 'node:zlib';

interface LastRow {
  readonly key: number;
  readonly checksum: number;
}

/**
 * Tracks the last row of each table ("space") and combines their checksums into one digest. The last log row
 * contains a cumulative hash of the whole log, so two databases with the same digest have the same term,
 * vote, log and snapshot.
 */
export class LastRowDigestTracker {
  readonly #bySpace = new Map<string, LastRow | undefined>();

  /** True if the key range `from..to` includes the last row of the given table (`space`). */
  includes(space: string, from: number, to: number): boolean {
    const last = this.#bySpace.get(space);
    return last !== undefined && from <= last.key && last.key <= to;
  }

  put(space: string, key: number, checksum: number): void {
    const last = this.#bySpace.get(space);
    if (last === undefined || key >= last.key) this.#bySpace.set(space, { key, checksum });
  }

  /** Sets the last row of a table (`space`) after a deletion. Undefined means that the table is empty. */
  replace(space: string, last: LastRow | undefined): void {
    this.#bySpace.set(space, last);
  }

  /** The 32-bit digest of the last rows. */
  get digest(): number {
    let digest = 0;
    for (const [space, last] of this.#bySpace) {
      if (last !== undefined) digest = crc32(`${space}/${last.key}/${last.checksum}`, digest);
    }
    return digest;
  }
}
