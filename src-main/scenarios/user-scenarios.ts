/** Finds the scenarios in the user's data folder. */
import path from 'node:path';
import { findUserDocument, listUserDocuments } from '../runtime/user-documents.ts';
import {
  loadBuiltInScenario,
  parseScenario,
  readScenario,
  type BuiltInScenario,
  type Scenario,
} from './scenario.ts';
import { FileError, readText } from './text-file.ts';

export type UserScenario = { readonly name: string } & (
  | { readonly scenario: Scenario }
  | { readonly problem: string }
);

/** The valid scenarios of the last listing, by text. Parsing blocks the process, and Home lists them often. */
let parsed = new Map<string, Scenario>();

/** Lists the user's scenarios. An invalid file is listed with its error. */
export function listUserScenarios(): UserScenario[] {
  const before = parsed;
  parsed = new Map();
  return listUserDocuments('scenario').map(({ name, file }) => {
    try {
      const text = readText(file);
      const scenario = before.get(text) ?? parseScenario(path.basename(file), text);
      parsed.set(text, scenario);
      return { name, scenario };
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return { name, problem: error.message };
    }
  });
}

/** Like {@link loadBuiltInScenario}, but also finds the user's scenarios. */
export function loadScenarioByName(name: string, protocol?: string): BuiltInScenario {
  const file = findUserDocument('scenario', name);
  return file === undefined ? loadBuiltInScenario(name, protocol) : { name, ...readScenario(file) };
}
