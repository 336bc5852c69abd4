import type { CommandHistory } from './command-history.ts';
import type { OperationTable } from './operation-table.ts';

/** What the measures of a run's clients are computed from. */
export interface ClientRecord {
  readonly operations: OperationTable;
  readonly history: CommandHistory;
}
