/** The input files of a log import: which system wrote them, and the progress of reading them. */
import { statSync } from 'node:fs';
import type { ImportJob } from '../import-job.ts';
import { readLines } from '../lines.ts';
import { ExchangeError } from '../output-file.ts';
import { LINE_BYTES_MAX } from './log-survey.ts';
import { detectLogSystem, type LogSourceSystem } from './log-system.ts';

export interface LogFile {
  readonly file: string;
  /** The file name without its folder. */
  readonly name: string;
  readonly system: LogSourceSystem;
}

/**
 * Detects which system (etcd or hashicorp/raft) wrote the files. A rotated log may have no identifying line,
 * and is then assumed to match the others.
 *
 * @throws ExchangeError if the system cannot be determined.
 */
export function identifyLogFiles({ file, name, more }: ImportJob): LogFile[] {
  const files = [{ file, name }, ...more];
  const systems = files.map((one) => detectLogSystem(textsOf(one.file)));
  const [known, other] = new Set(systems.filter((system) => system !== undefined));
  if (known === undefined)
    throw new ExchangeError(
      `${file} contains no log lines from etcd or from a hashicorp/raft server (Consul, Nomad, Vault). Choose another file.`,
    );
  if (other !== undefined)
    throw new ExchangeError(
      `${files[systems.indexOf(other)]?.file} was written by ${other}, but ${files[systems.indexOf(known)]?.file} by ${known}. Import the logs of one cluster at a time.`,
    );
  return files.map((one) => ({ ...one, system: known }));
}

function* textsOf(file: string): Generator<string> {
  for (const { text } of readLines(file, { lineBytesMax: LINE_BYTES_MAX })) yield text;
}

/** Reports progress in bytes across all files, each of which is read twice. */
export class MultiFileProgress {
  readonly #report: ImportJob['progress'];
  readonly #total: number;
  readonly #read = new Map<string, number>();
  #before = 0;

  constructor(files: readonly LogFile[], report: ImportJob['progress']) {
    this.#report = report;
    this.#total = files.reduce((sum, { file }) => sum + statSync(file).size, 0);
  }

  readonly of = (file: string, bytes: number): void => {
    this.#read.set(file, bytes);
    let done = this.#before;
    for (const read of this.#read.values()) done += read;
    this.#report(done, 2 * this.#total);
  };

  /** Starts the second pass. */
  startSecondPass(): void {
    this.#before = this.#total;
    this.#read.clear();
  }
}
