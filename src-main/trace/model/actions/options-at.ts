/** Finds the options that were in effect at some time of a run. */
import { isRecord } from '../../../text/records.ts';
import type { Nanoseconds } from '../events.ts';
import type { TraceInfo } from '../queries/queries.ts';
import type { RunCommand } from './run-actions.ts';

type RunOptions = Pick<TraceInfo, 'options' | 'fork'>;

/** A simulated fork begins with the options of its original, although it records those from its fork point on. */
export function getStartOptions({ options, fork }: RunOptions): object {
  return fork?.startOptions ?? options;
}

/** Returns the options with the changes that a scenario or a fork had made by that time. */
export function getOptionsAt(
  info: RunOptions,
  commands: readonly Pick<RunCommand, 'atNs' | 'command'>[],
  atNs: Nanoseconds,
): object {
  const options: Record<string, unknown> = { ...getStartOptions(info) };
  for (const { atNs: changedNs, command } of commands) {
    if (changedNs > atNs || command['kind'] !== 'set-options' || !isRecord(command['options'])) continue;
    for (const [name, value] of Object.entries(command['options'])) {
      const before = options[name];
      options[name] = isRecord(before) && isRecord(value) ? { ...before, ...value } : value;
    }
  }
  return options;
}
