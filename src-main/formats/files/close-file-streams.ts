import type { Readable, Writable } from 'node:stream';

/**
 * Closes the streams, and waits until their files are closed. A failed `pipeline` does not wait for that, and Windows
 * cannot delete a folder that contains an open file.
 */
export async function closeFileStreams(...streams: readonly (Readable | Writable)[]): Promise<void> {
  for (const stream of streams)
    if (!stream.closed) await new Promise<void>((resolve) => stream.destroy().on('close', resolve));
}
