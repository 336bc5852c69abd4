/** Loads the captions that the steps of a scenario recorded. */
import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';

export interface Caption {
  readonly atNs: Nanoseconds;
  readonly text: string;
  /** The node of each alias at that time. */
  readonly aliases: Readonly<Record<string, string>>;
}

/** Far more than the commands of any scenario of the gallery. */
const COMMANDS_MAX = 5_000;

export async function loadCaptions(ask: TraceQueryFunction, durationNs: Nanoseconds): Promise<Caption[]> {
  const filter = { kinds: ['operator' as const] };
  const { events } = await ask('events', { fromNs: 0, toNs: durationNs + 1, limit: COMMANDS_MAX, filter });
  return events.flatMap(({ event }) => {
    const command = event.kind === 'operator' ? parseRecordedCommand(event.command) : undefined;
    // A `say` step records no aliases.
    if (command?.kind !== 'say' || command.aliases === undefined) return [];
    return { atNs: event.atNs, text: command.text, aliases: command.aliases };
  });
}
