/** The bundled recordings: the samples of a leader crash and of an incident, and the runs that the tour shows. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliCompressSync, brotliDecompress, constants } from 'node:zlib';
import type { RunId } from '../../api/contract.ts';
import { getResourceFolder } from '../../runtime/resources.ts';
import type { SavedRuns } from '../runs/saved-runs.ts';

/**
 * The file name contains the run id, so a sample that is already installed does not have to be decompressed.
 */
const PACKED = /^([a-z-]+)\.([0-9a-f-]{36})\.qlab\.br$/;
const BYTES_MAX = 64 * 2 ** 20;
const SAMPLE = 'leader-crash';
const CALLED = 'the sample';

const unpack = promisify(brotliDecompress);

export function getSamplesFolder(): string {
  return path.join(getResourceFolder(), 'samples');
}

/** Lists the compressed recordings in a folder. */
export function listPackedSamples(
  folder = getSamplesFolder(),
): { name: string; file: string; runId: RunId }[] {
  return readdirSync(folder).flatMap((file) => {
    const [, name, runId] = PACKED.exec(file) ?? [];
    return name === undefined || runId === undefined ? [] : { name, file: path.join(folder, file), runId };
  });
}

/** Finds a compressed recording. Throws if it is missing. */
function packedSample(name: string, folder: string): { file: string; runId: RunId } {
  const found = listPackedSamples(folder).find((sample) => sample.name === name);
  if (found) return found;
  throw new Error(`The sample is missing from ${folder}. Reinstall Quorum Lab.`);
}

/** Returns the content of a bundled trace file, by default the sample's. */
export async function readSampleTrace(name = SAMPLE, folder = getSamplesFolder()): Promise<Buffer> {
  // Read the whole file instead of streaming it, because it may be inside the app archive.
  return unpack(readFileSync(packedSample(name, folder).file), { maxOutputLength: BYTES_MAX });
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
  readonly #opening = new Map<string, Promise<RunId>>();

  constructor(saved: SavedRuns, folder = getSamplesFolder()) {
    this.#saved = saved;
    this.#folder = folder;
  }

  /** Installs a recording as an external trace, unless it is already installed. A deleted one is restored. */
  open(name = SAMPLE): Promise<RunId> {
    const opening = this.#opening.get(name) ?? this.#open(name).finally(() => this.#opening.delete(name));
    this.#opening.set(name, opening);
    return opening;
  }

  /** Installs the run with this id if it is one of the bundled recordings. The `earlier-incident` files ship only for users' tours of them. */
  async provide(runId: RunId): Promise<void> {
    const found = listPackedSamples(this.#folder).find((sample) => sample.runId === runId);
    if (found) await this.open(found.name);
  }

  async #open(name: string): Promise<RunId> {
    const { runId } = packedSample(name, this.#folder);
    if (this.#saved.has(runId) && (await this.#saved.summary(runId)).status !== 'refused') return runId;
    const trace = await readSampleTrace(name, this.#folder);
    return (await this.#saved.receive(CALLED, once(trace), BYTES_MAX, trace.length)).runId;
  }
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(bytes);
}
