/** The actions of a recorded run that a fork performs again, as data. A simulated fork stores them in its trace. */
import { z } from 'zod';
import { commandSchema } from '../../trace/model/commands/command-schema.ts';
import type { Command } from '../../trace/model/commands/commands.ts';
import { faultSchema } from '../../trace/model/faults/fault-schema.ts';
import { optionsSchema } from '../options-schema.ts';

/** The fields and the command that only scenarios use, and which `commandSchema` therefore lacks. */
const scenarioFields = z.looseObject({
  awaited: z.literal(false).optional(),
  unstarted: z.array(z.string()).optional(),
});
const setOptions = z.strictObject({ kind: z.literal('set-options'), options: optionsSchema });

/** True if a recorded command can be executed. It may come from an external trace. */
export function isCommand(recorded: unknown): recorded is Command {
  const { success, data } = scenarioFields.safeParse(recorded);
  if (!success) return false;
  const { awaited: _, unstarted: __, ...command } = data;
  return commandSchema.safeParse(command).success || setOptions.safeParse(command).success;
}

const repeatedAction = z.strictObject({
  /** The time since the fork point. */
  afterMs: z.number().min(0),
  /** It names the nodes and faults of the original run. */
  command: z.custom<Command>(isCommand),
  /** The id that the fault of an `inject` command had in the original run. */
  fault: z.string().optional(),
  /** The leader of the original run at that time. Absent if there was none. */
  leader: z.string().optional(),
  /** Set if a scenario chose the nodes by their names, and not by their roles. */
  isByName: z.literal(true).optional(),
});
export type RepeatedAction = z.infer<typeof repeatedAction>;

export const repetitionSchema = z.strictObject({
  /** The faults that are active at the fork point, with their ids in the original run. */
  active: z.array(z.strictObject({ id: z.string(), fault: faultSchema })),
  /** In time order. */
  actions: z.array(repeatedAction),
  /** The time since the fork point at which the fork ends. Absent if a scenario or the user decides that. */
  endMs: z.number().min(0).optional(),
});
export type Repetition = z.infer<typeof repetitionSchema>;
