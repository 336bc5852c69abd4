/** Lets a command take its input from standard input or a pipe. An import reads its files more than once. */
import { createReadStream, createWriteStream, statSync } from 'node:fs';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { ImportedFile } from '../../formats/files/input-files.ts';
import { isTraceName } from '../../formats/model/exchange-formats.ts';
import { closeFileStreams } from '../../formats/files/close-file-streams.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import type { SizeLimit } from '../../scenarios/text-file.ts';
import { printProgress, UsageError } from '../output.ts';
import { copySampleLogs, isSampleLogs } from './sample-logs.ts';

type StandardInput = Readable & { readonly isTTY?: boolean };

const STANDARD_INPUT = /^(?:-|\/dev\/stdin|\/(?:dev|proc\/self)\/fd\/0)$/;
/** Matches what a shell passes for `<(…)`. Such a path is not valid in a child process. */
const DESCRIPTOR = /^\/(?:dev|proc\/self)\/fd\/\d+$/;
const WAITING_NOTE_MS = 5_000;
/** Keeps an endless pipe from filling the disk. */
export const PIPE_LIMIT: SizeLimit = {
  bytesMax: 8 * 2 ** 30,
  message: 'a pipe can have at most 8 GiB. Save the input in a file, and specify that file',
};

interface PipeOptions {
  readonly limit?: SizeLimit;
  readonly openStandardInput?: () => StandardInput;
}

/**
 * Calls `work` with a path for each argument. A pipe is copied to a temporary file, which has a `name` to show
 * instead of its path. Errors from `work` use that name. The sample logs are copied in the same way.
 *
 * @throws UsageError if a pipe is empty, too large or cannot be copied, or if standard input is a terminal.
 */
export async function withPipedInputs<T>(
  given: readonly string[],
  work: (inputs: readonly ImportedFile[]) => Promise<T>,
  { limit = PIPE_LIMIT, openStandardInput = () => process.stdin }: PipeOptions = {},
): Promise<T> {
  const names = given.map((file, at) => (isSampleLogs(file) ? path.basename(file) : namePipe(file, at)));
  if (names.every((name) => name === undefined)) return work(given.map((file) => ({ file })));
  const uses = given.filter((file) => STANDARD_INPUT.test(file)).length;
  if (uses > 1) throw new UsageError('Standard input can be read only once. Specify "-" once.');
  if (uses > 0 && openStandardInput().isTTY === true)
    throw new UsageError('Standard input is a terminal. Pipe the input into the command, or specify a file.');
  const scratch = createScratchFolder('pipes');
  const inputs: ImportedFile[] = [];
  try {
    for (const [at, file] of given.entries()) {
      const name = names[at];
      const copy = path.join(scratch.folder, `${at}.input`);
      if (isSampleLogs(file)) copySampleLogs(copy);
      else if (name !== undefined)
        await copyPipe(
          STANDARD_INPUT.test(file) ? openStandardInput() : createReadStream(file),
          name,
          copy,
          limit,
        );
      inputs.push(name === undefined ? { file } : { file: copy, name });
    }
    return await work(inputs);
  } catch (error) {
    if (error instanceof Error)
      for (const { file, name = file } of inputs) error.message = error.message.replaceAll(file, () => name);
    throw error;
  } finally {
    scratch.remove();
  }
}

/** Calls `work` with the path of a file. For `-`, that is a temporary copy of standard input. */
export async function withInputFile<T>(
  given: string,
  work: (file: string) => T | Promise<T>,
  limit = PIPE_LIMIT,
): Promise<T> {
  return given === '-'
    ? withPipedInputs([given], async ([input]) => work(input?.file ?? given), { limit })
    : work(given);
}

/** Returns an absolute path. `-` and the name of the sample logs are returned unchanged. */
export function resolveInput(given: string): string {
  return given === '-' || isSampleLogs(given) ? given : path.resolve(given);
}

/** Returns undefined if the argument is not a pipe. */
function namePipe(file: string, position: number): string | undefined {
  if (STANDARD_INPUT.test(file)) return 'stdin';
  if (DESCRIPTOR.test(file)) return `input-${position + 1}`;
  try {
    // A pipe with the name of a trace may come from another person's archive, and would block forever.
    return statSync(file).isFIFO() && !isTraceName(file) ? path.basename(file) : undefined;
  } catch {
    // The import reports why the file cannot be read.
    return undefined;
  }
}

async function copyPipe(source: Readable, name: string, copy: string, limit: SizeLimit): Promise<void> {
  const note = `Waiting for the end of ${name}. A command that follows a log (-f) never ends.`;
  const timer = setTimeout(() => printProgress(note), WAITING_NOTE_MS);
  let bytes = 0;
  async function* readToLimit(): AsyncGenerator<Buffer> {
    for await (const chunk of source as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > limit.bytesMax) return;
      yield chunk;
    }
  }
  try {
    const output = createWriteStream(copy);
    await pipeline(readToLimit, output).finally(() => closeFileStreams(output));
  } catch (error) {
    throw new UsageError(
      `Cannot copy ${name} to ${path.dirname(copy)}: ${getErrorMessage(error)}. Save the input in a file, and specify that file.`,
      { cause: error },
    );
  } finally {
    clearTimeout(timer);
  }
  if (bytes > limit.bytesMax) throw new UsageError(`${name}: ${limit.message}.`);
  if (bytes === 0)
    throw new UsageError(
      `${name} is empty. Check the command that writes it. If that command prints to standard error, add 2>&1.`,
    );
}
