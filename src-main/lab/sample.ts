/** The bundled sample recording, which gives a new user something to watch before starting a cluster. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliCompressSync, brotliDecompress, constants } from 'node:zlib';
import type { RunId } from '../api/contract.ts';
import { getResourceFolder } from '../runtime/resources.ts';
import type { SavedRuns } from './saved-runs.ts';

/**
 * The file name contains the run id, so a sample that is already installed does not have to be decompressed.
 */
const PACKED = /^leader-crash\.([0-9a-f-]{36})\.qlab\.br$/;
const BYTES_MAX = 64 * 2 ** 20;
const CALLED = 'the sample';

const unpack = promisify(brotliDecompress);

export function getSamplesFolder(): string {
  return path.join(getResourceFolder(), 'samples');
}

/** Finds the compressed sample. Throws if it is missing. */
function packedSample(folder: string): { file: string; runId: RunId } {
  for (const name of readdirSync(folder)) {
    const runId = PACKED.exec(name)?.[1];
    if (runId !== undefined) return { file: path.join(folder, name), runId };
  }
  throw new Error(`The sample is missing from ${folder}. Reinstall Quorum Lab.`);
}

/** Returns the content of the sample's trace file. */
export async function readSampleTrace(folder = getSamplesFolder()): Promise<Buffer> {
  // Read the whole file instead of streaming it, because it may be inside the app archive.
  return unpack(readFileSync(packedSample(folder).file), { maxOutputLength: BYTES_MAX });
}

/** Compresses a sample trace at the highest setting, which is slow. */
export function compressSampleTrace(trace: Uint8Array): Buffer {
  return brotliCompressSync(trace, {
    params: {
      [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY,
      [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
      [constants.BROTLI_PARAM_SIZE_HINT]: trace.length,
    },
  });
}

export class BundledSampleRun {
  readonly #saved: SavedRuns;
  readonly #folder: string;
  #opening: Promise<RunId> | undefined;

  constructor(saved: SavedRuns, folder = getSamplesFolder()) {
    this.#saved = saved;
    this.#folder = folder;
  }

  /**
   * Installs the sample as an external trace, unless it is already installed. A deleted sample is restored.
   */
  open(): Promise<RunId> {
    this.#opening ??= this.#open().finally(() => (this.#opening = undefined));
    return this.#opening;
  }

  async #open(): Promise<RunId> {
    const { runId } = packedSample(this.#folder);
    if (this.#saved.has(runId) && (await this.#saved.summary(runId)).status !== 'refused') return runId;
    const trace = await readSampleTrace(this.#folder);
    return (await this.#saved.receive(CALLED, once(trace), BYTES_MAX, trace.length)).runId;
  }
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(bytes);
}
