/** Reads and compares the scenario texts of grid points, which may no longer be valid with today's profiles. */
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { z } from 'zod';
import { DEFAULT_PROFILE } from '../../scenarios/profile.ts';
import { readStoredScenario, type Scenario } from '../../scenarios/scenario.ts';
import { FileError } from '../../scenarios/text-file.ts';

const namesSchema = z.object({
  cluster: z.object({
    profile: z.string().default(DEFAULT_PROFILE),
    system: z.string().optional(),
    groups: z.unknown().optional(),
  }),
  bug: z
    .string()
    .transform((bug) => (bug === 'none' ? undefined : bug))
    .optional(),
});

/** Returns the profile, system, groups and planted bug that a scenario names, whether or not they still exist. */
export function readScenarioNames(text: string): z.infer<typeof namesSchema> {
  return namesSchema.parse(parse(text));
}

/**
 * True if both lists of scenario texts give the same trials. Valid scenarios may differ in their titles, descriptions,
 * groups and comments, and in how they write a value.
 */
export function areEquivalentScenarios(texts: readonly string[], others: readonly string[]): boolean {
  return texts.length === others.length && texts.every((text, at) => isEquivalent(text, others[at] ?? ''));
}

function isEquivalent(text: string, other: string): boolean {
  try {
    return text === other || isDeepStrictEqual(readWithoutProse(text), readWithoutProse(other));
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}

function readWithoutProse(text: string): Scenario {
  const scenario = readStoredScenario('scenario', text);
  const stage = scenario.stage && { stage: { ...scenario.stage, hint: '', section: '' } };
  return { ...scenario, ...stage, title: '', description: '', group: '' };
}
