/** The JSON output of `doctor`, `runs`, `serve` and `starter`. */
import type { RunSummary } from '../../api/contract.ts';
import type { CleanupItem, CleanupResult, StorageUsage } from '../../api/storage.ts';
import type { DiagnosticResult } from '../diagnostic-result.ts';

export interface DoctorJson {
  /** True if nothing that the lab needs is missing. */
  readonly ok: boolean;
  readonly findings: readonly DiagnosticResult[];
}

export interface RunsJson extends StorageUsage {
  /** The data folder. */
  readonly folder: string;
  readonly runs: readonly RunRow[];
}

export interface RunRow
  extends
    Pick<RunSummary, 'runId' | 'title' | 'status' | 'startedAt'>,
    Pick<CleanupItem, 'bytes' | 'usedAt'> {
  readonly stopReason: string | null;
  /** The path of the trace. */
  readonly trace: string;
}

export interface CleanupJson extends CleanupResult {
  /** What can be deleted. */
  readonly items: readonly CleanupItem[];
}

export interface ServeJson {
  /** The link to open. */
  readonly address: string;
}

export interface StarterJson {
  /** The file that was written. */
  readonly file: string;
  /** The next command to run. */
  readonly next: string;
}
