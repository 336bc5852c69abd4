/** Writes export files atomically, so that a partial file never appears under the final name. */
import { closeSync, fsyncSync, openSync, writeSync } from 'node:fs';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { tryRemoveFile } from '../../runtime/busy-files.ts';
import { moveIntoPlace } from '../../runtime/finished-work.ts';
import { assertReplaceable, type PlannedOutput } from './assert-replaceable.ts';
import { ExchangeError } from './exchange-error.ts';

const BUFFER_CHARACTERS = 256 * 1024;
const FULL_PIPE_MS = 2;

/** A destination for exported text. */
export interface ExportOutput {
  write(text: string): void;
  readonly bytes: number;
}

/**
 * Calls `work` to write the temporary file `part`, then renames that file to the output. On failure, the
 * temporary file is removed.
 *
 * @throws Any error from `work`, and ExchangeError if the file cannot be written.
 */
export function writeExportAtomically<T>(
  planned: PlannedOutput,
  part: string,
  work: (output: ExportOutput) => T,
): T {
  const { file } = planned;
  const output = openPart(part, file);
  try {
    const result = work(output);
    output.finish();
    // The file may have appeared during the work.
    assertReplaceable(planned);
    moveIntoPlace(part, file);
    return result;
  } catch (error) {
    output.abandon();
    tryRemoveFile(part);
    throw error;
  }
}

/**
 * Calls `work` with an output that writes to stdout. It handles a reader that is slow or closes the pipe
 * early.
 */
export function writeStandardOutput<T>(work: (output: ExportOutput) => T): T {
  const output = new BufferedOutput(1, 'standard output');
  const result = work(output);
  output.flush();
  return result;
}

function openPart(part: string, file: string): BufferedOutput {
  try {
    return new BufferedOutput(openSync(part, 'wx'), file);
  } catch (error) {
    throw cannotWrite(file, error);
  }
}

function cannotWrite(file: string, error: unknown): ExchangeError {
  const why = getErrorMessage(error);
  return new ExchangeError(`Cannot write ${file} (${why}). Choose a writable folder with free space.`, {
    cause: error,
  });
}

class BufferedOutput implements ExportOutput {
  bytes = 0;
  readonly #fd: number;
  readonly #file: string;
  #pending = '';
  #open = true;

  constructor(fd: number, file: string) {
    this.#fd = fd;
    this.#file = file;
  }

  write(text: string): void {
    this.#pending += text;
    if (this.#pending.length >= BUFFER_CHARACTERS) this.flush();
  }

  flush(): void {
    const bytes = Buffer.from(this.#pending, 'utf8');
    this.#pending = '';
    let written = 0;
    while (written < bytes.length) {
      try {
        written += writeSync(this.#fd, bytes, written);
      } catch (error) {
        // EAGAIN means that the pipe is full, so wait for the reader.
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw cannotWrite(this.#file, error);
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, FULL_PIPE_MS);
      }
    }
    this.bytes += bytes.length;
  }

  finish(): void {
    this.flush();
    fsyncSync(this.#fd);
    this.abandon();
  }

  abandon(): void {
    if (!this.#open) return;
    this.#open = false;
    closeSync(this.#fd);
  }
}
