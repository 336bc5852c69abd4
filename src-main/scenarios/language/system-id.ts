import { z } from 'zod';
import { getSystem, SYSTEMS } from '../../systems/systems.ts';
import { requireKnownWord } from '../problems/flaw.ts';

const listIds = (): string[] => SYSTEMS.map(({ id }) => id);

/** The id of a system that the lab knows. A file can never name a program. */
export const systemIdSchema = z
  .string('expected a system such as etcd')
  .superRefine(requireKnownWord('system', listIds));

/** The `system` field of a step or an expectation, which restricts it to these systems. */
export const systemRestrictionSchema = z
  .union([z.string(), z.array(z.string())], { error: 'expected a system such as etcd, or a list of systems' })
  .transform((given) => [given].flat())
  .pipe(z.array(systemIdSchema).min(1, 'list at least one system'));

/** True unless a step or an expectation is restricted to other systems. The default is the lab's own nodes. */
export function appliesToSystem(
  { system }: { readonly system?: readonly string[] | undefined },
  id = getSystem().id,
): boolean {
  return system?.includes(id) !== false;
}
