/** A mutant is a small change to the protocols that the default search must find without any hint. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ProtocolId } from '../../../src-main/consensus/protocols.ts';

interface Edit {
  /** Relative to the checkout. */
  readonly file: string;
  /** Text that occurs exactly once in the file. */
  readonly find: string;
  readonly replace: string;
}

export interface Mutant extends Edit {
  readonly id: string;
  readonly protocol: ProtocolId;
  /** How the change breaks a guarantee. */
  readonly why: string;
  /** Further edits, if the protocol has more than one defence against the mistake. */
  readonly more?: readonly Edit[];
}

/** The stored lists of mutants, each in a JSON file of that name. */
export const MUTANT_SETS = ['fixed-bugs', 'tuning', 'held-out'];

export function readMutants(set: string): Mutant[] {
  return JSON.parse(readFileSync(path.join(import.meta.dirname, `${set}.json`), 'utf8')) as Mutant[];
}

/** Returns the changed text of each file that the mutant edits. Throws if an edit no longer applies. */
export function mutateFiles(root: string, mutant: Mutant): Map<string, string> {
  const texts = new Map<string, string>();
  for (const { file, find, replace } of [mutant, ...(mutant.more ?? [])]) {
    const parts = (texts.get(file) ?? readFileSync(path.join(root, file), 'utf8')).split(find);
    if (parts.length !== 2)
      throw new Error(
        `${mutant.id}: ${file} has ${parts.length - 1} occurrences of ${JSON.stringify(find)}.`,
      );
    texts.set(file, parts.join(replace));
  }
  return texts;
}

/** Applies the mutant to the checkout in `root` while `task` runs. */
export async function withMutant<Result>(
  root: string,
  mutant: Mutant,
  task: () => Promise<Result>,
): Promise<Result> {
  const files = [...mutateFiles(root, mutant)].map(([file, changed]) => {
    const place = path.join(root, file);
    return { place, changed, original: readFileSync(place) };
  });
  for (const { place, changed } of files) writeFileSync(place, changed);
  try {
    return await task();
  } finally {
    for (const { place, original } of files) writeFileSync(place, original);
  }
}
