/** Removes the time in which a cluster only waited for the user's next command. */
import type { RecordedCommand } from '../../trace/model/commands/commands.ts';
import { formatEventId, type FaultId, type Nanoseconds, type TraceEvent } from '../../trace/model/events.ts';

/** Faults whose effect does not grow once the cluster has reacted to them. */
const STEADY_FAULTS: ReadonlySet<string> = new Set(['kill', 'stop', 'pause', 'partition']);
/** After these commands, the election timeout no longer says how long the cluster needs. */
const EXACT_AFTER: ReadonlySet<string> = new Set<RecordedCommand['kind']>([
  'set-options',
  'stable-phase',
  'stepping',
]);
/** The idle time that is kept, in election timeouts. During a fault, it lets clients time out too. */
const KEPT_TIMEOUTS = { healthy: 2, faulty: 6 };
const KEPT_MS_MIN = 3_000;

interface Recording {
  /** The events from which a scenario is generated, in time order. */
  readonly events: readonly TraceEvent[];
  readonly durationNs: Nanoseconds;
}

/**
 * Shortens each interval that ends with a command, and in which no leader, member or fault changed.
 *
 * @param timeoutMs The longest election timeout.
 * @param fromNs Earlier intervals keep their length.
 */
export function shortenIdleTimes(
  { events, durationNs }: Recording,
  timeoutMs: number,
  fromNs: Nanoseconds,
): Recording {
  /** For each active fault, true if its length does not matter. */
  const faults = new Map<FaultId, boolean>();
  const timedCommands = new Set<string | undefined>();
  let idleSinceNs = fromNs;
  let removedNs = 0;
  const getIdleEndNs = (): Nanoseconds => {
    const keptMs = Math.max(KEPT_MS_MIN, timeoutMs * KEPT_TIMEOUTS[faults.size === 0 ? 'healthy' : 'faulty']);
    return [...faults.values()].every(Boolean) ? idleSinceNs + keptMs * 1e6 : Infinity;
  };
  // A node without a majority campaigns for ever, which changes nothing.
  const changes = events.filter(
    (event) =>
      event.kind !== 'role' || event.from === 'leader' || event.to === 'leader' || event.to === 'proposer',
  );
  const shifted = changes.map((event) => {
    if (event.kind === 'operator') {
      removedNs += Math.max(0, event.atNs - getIdleEndNs());
      const command = event.command as RecordedCommand;
      if (command.kind === 'inject' && command.forMs !== undefined) timedCommands.add(formatEventId(event));
      if (EXACT_AFTER.has(command.kind)) idleSinceNs = Infinity;
    } else if (event.kind === 'fault-started')
      faults.set(event.fault, STEADY_FAULTS.has(event.type) && !timedCommands.has(event.cause));
    else if (event.kind === 'fault-ended') faults.delete(event.fault);
    idleSinceNs = Math.max(idleSinceNs, event.atNs);
    return { ...event, atNs: event.atNs - removedNs };
  });
  return { events: shifted, durationNs: Math.min(durationNs, getIdleEndNs()) - removedNs };
}
