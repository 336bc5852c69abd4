/** Reads and compares the scenario texts of grid points, which may no longer be valid with today's profiles. */
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { z } from 'zod';
import {
  isChangeableRuleName,
  isStandardExpression,
  type ChangeableRuleName,
} from '../../consensus/changed-rules/catalog.ts';
import type { GridPointResults } from '../model/results.ts';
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

interface RuleField {
  readonly path: readonly (string | number)[];
  readonly name: ChangeableRuleName;
  readonly expression: string;
}

/** Finds the rules that a scenario sets for its cluster and in its steps, before the scenario is validated. */
export function listRuleFields(value: unknown, path: RuleField['path'] = []): RuleField[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, field]) =>
      listRuleFields(field, [...path, Array.isArray(value) ? Number(key) : key]),
    );
  const name = String(path.at(-1));
  const isRule = path.at(-3) === 'options' && path.at(-2) === 'rules' && isChangeableRuleName(name);
  const isExpression = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
  return isRule && isExpression ? [{ path, name, expression: String(value) }] : [];
}

/** Returns the distinct changed rules of a scenario, or no field if it has none. */
export function readScenarioRules(text: string): Pick<GridPointResults, 'changedRules'> {
  // The window asks again after every few trials, and a grid can have a thousand scenarios.
  if (!text.includes('rules')) return {};
  const rules = listRuleFields(parse(text))
    .filter(({ name, expression }) => !isStandardExpression(name, expression))
    .map(({ name, expression }) => [`${name} ${expression}`, { name, expression }] as const);
  return rules.length === 0 ? {} : { changedRules: [...new Map(rules).values()] };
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
