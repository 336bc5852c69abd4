/** The result of the `manualOperations` query. */
import type { OperationId } from '../../../consensus/replica.ts';
import type { CommandResult } from '../commands/commands.ts';
import type { ConsoleCommand } from '../commands/console-line.ts';
import type { Nanoseconds } from '../events.ts';

/** The outcome that the client got. */
export type ClientResult = NonNullable<CommandResult['operation']>;

/** A read or write that a scenario step or the console made. */
export interface ManualOperation {
  id: OperationId;
  command: ConsoleCommand;
  invokedNs: Nanoseconds;
  /** Null while the client is waiting. */
  result: ClientResult | null;
}
