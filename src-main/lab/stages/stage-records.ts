/**
 * Stores the results of the stages in the data folder, as `stages/PROGRAM/STAGE.OUTCOME.json`. Each file has the
 * latest run with that outcome and is replaced atomically, so several processes can write without a lock.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { STAGE_OUTCOMES } from '../../api/stage-types.ts';
import { renamePath } from '../../runtime/busy-files.ts';
import { saveFinishedText } from '../../runtime/finished-work.ts';
import { getProgramIdentity, type ProgramCommand } from '../../systems/program/user-program.ts';
import { hash } from './program-files.ts';

const FORMAT = 'quorum-lab/stage-result';
const VERSION = 1;
const KEY = /^[0-9a-f]{16}$/;

const headSchema = z.object({ format: z.literal(FORMAT), version: z.number() });
const recordSchema = z.object({
  /** The version of Quorum Lab that ran the stage. */
  lab: z.string(),
  /** Only for display. The lab never starts a program that a file names. */
  program: z.object({ file: z.string(), args: z.array(z.string()), fieldsFile: z.string().optional() }),
  /** The fingerprints of the program's files when the stage started. */
  files: z.record(z.string(), z.string()),
  stage: z.string(),
  stageHash: z.string(),
  finishedAt: z.iso.datetime(),
  outcome: z.enum(STAGE_OUTCOMES),
  reason: z.string().nullable(),
  notices: z.array(z.string()),
  nodes: z.array(z.object({ node: z.string(), text: z.string(), said: z.array(z.string()) })),
  /** `atMs` is the time of a failure without a finding, if it is known. */
  trace: z.object({ runId: z.uuid(), file: z.string(), atMs: z.number().min(0).nullable() }).nullable(),
});

export type StageRecord = z.infer<typeof recordSchema>;

interface ProgramRecords {
  readonly records: StageRecord[];
  /** One sentence for each file that cannot be read. */
  readonly problems: string[];
}

/** Returns the name of the folder with a program's results. */
export function getProgramKey(program: ProgramCommand): string {
  return hash(JSON.stringify(getProgramIdentity(program)));
}

export class StageRecordStore {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the keys of the programs that have results, with the most recently tested one first. */
  listKeys(): string[] {
    return listNames(this.#folder)
      .filter((key) => KEY.test(key))
      .map((key) => ({ key, stats: statSync(path.join(this.#folder, key), { throwIfNoEntry: false }) }))
      .sort((a, b) => (b.stats?.mtimeMs ?? 0) - (a.stats?.mtimeMs ?? 0))
      .map(({ key }) => key);
  }

  /** Returns a program's results, newest first. */
  read(key: string): ProgramRecords {
    const read = this.#listFiles(key).map(readRecord);
    return {
      records: read
        .filter((one) => typeof one !== 'string')
        .sort((a, b) => b.finishedAt.localeCompare(a.finishedAt)),
      problems: read.filter((one) => typeof one === 'string'),
    };
  }

  /** Returns the program of the first readable result. */
  readProgram(key: string): ProgramCommand | undefined {
    for (const file of this.#listFiles(key)) {
      const record = readRecord(file);
      if (typeof record !== 'string') return record.program;
    }
    return undefined;
  }

  /** Saves a result. If the file that it replaces is unreadable, that file is kept under another name. */
  write(record: StageRecord): void {
    const name = `${record.stage}.${record.outcome}.json`;
    const file = path.join(this.#folder, getProgramKey(record.program), name);
    if (existsSync(file) && typeof readRecord(file) === 'string')
      moveIfPresent(file, `${file}.${Date.now()}.unread`);
    saveFinishedText(file, `${JSON.stringify({ format: FORMAT, version: VERSION, ...record }, null, 2)}\n`);
  }

  /** Moves all results of a program to the folder `trash`. */
  remove(key: string, trash: string): void {
    moveIfPresent(path.join(this.#folder, key), path.join(trash, `stages-${key}-${Date.now()}`));
  }

  #listFiles(key: string): string[] {
    return listNames(path.join(this.#folder, key))
      .filter((name) => name.endsWith('.json'))
      .map((name) => path.join(this.#folder, key, name));
  }
}

/** Returns the record, or a sentence that says why it cannot be read. */
function readRecord(file: string): StageRecord | string {
  try {
    const value: unknown = JSON.parse(readFileSync(file, 'utf8'));
    if (headSchema.parse(value).version <= VERSION) return recordSchema.parse(value);
    return `The result in ${file} is not shown, because a newer version of Quorum Lab wrote it. Update Quorum Lab.`;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why = code === undefined ? 'is damaged' : `cannot be read (${code})`;
    return `The result in ${file} is not shown, because the file ${why}. Delete the file, and run that stage again.`;
  }
}

function listNames(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return [];
    throw error;
  }
}

/** Another process may have moved the file first. */
function moveIfPresent(from: string, to: string): void {
  try {
    renamePath(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
