import { getErrorMessage } from '../../runtime/error-message.ts';
/**
 * Thrown if the disk contains data that a correct node never wrote, or lacks data that it did write. The node
 * must not start, because a replica that has lost a vote or an entry can violate safety.
 */
export class DamagedDiskError extends Error {
  /** The path of the damaged file. */
  readonly file: string;

  /**
   * `place` names the row, frame or byte offset, `found` describes the problem, and `remedy` tells the user
   * what to do.
   */
  constructor(
    file: string,
    place: string,
    found: string,
    remedy: string = RESTORE_DISK_ADVICE,
    options?: ErrorOptions,
  ) {
    super(`${file} is damaged at ${place}: ${found}. ${remedy}`, options);
    this.name = 'DamagedDiskError';
    this.file = file;
  }
}

const RESTORE_DISK_ADVICE =
  "The node was not started, because it may have lost votes or entries that other nodes rely on. Restore the node's folder from a copy made while it was stopped, or start a new cluster.";

/** The remedy for a disk that has lost data and cannot be repaired. */
export const REPLACE_NODE_ADVICE =
  'The node was not started, because it may have lost votes or entries that other nodes rely on. Replace the node: it rejoins as a learner with an empty disk and a new storage id, and catches up from the others.';

/**
 * Creates the error for a failed disk write. The process must then exit, because it cannot know which data is
 * durable, even if a retry succeeds.
 */
export function createWriteError(file: string, cause: unknown): Error {
  const why = getErrorMessage(cause);
  return new Error(
    `${file}: a write failed (${why}), so it is unknown which data is durable. Free up space on that disk or replace it, then restart the node`,
    { cause },
  );
}

/** Thrown if the disk is unexpectedly empty, belongs to another node or run, or has a different format. */
export class WrongDiskError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'ForeignDiskError';
  }
}
