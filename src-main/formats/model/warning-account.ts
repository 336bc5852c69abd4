/** What became of each warning and error in server logs, as `diagnose --json` prints it. */
import type { NodeId } from '../../consensus/replica.ts';
import type { LogLevel, LostLines } from '../../trace/model/logged-warnings.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';

/** The lines that have one message, apart from its variable parts. */
export interface WarningGroup {
  readonly message: string;
  /**
   * The first sample, unmasked, without its time and wrapper. Absent after redaction, or if it may be in another
   * list.
   */
  readonly example?: string;
  readonly level: LogLevel;
  readonly count: number;
  /** Empty if the lines were not attributed to a node, as those of another program are not. */
  readonly members: readonly NodeId[];
  /** Null if the lines have no node or no times. */
  readonly firstNs: number | null;
  readonly lastNs: number | null;
  /** The same times in ISO 8601 format. */
  readonly first: string | null;
  readonly last: string | null;
  /** Where the first line is: near an incident, in the middle of its log, or at the start. Null without times. */
  readonly onset: 'incident' | 'middle' | 'start' | null;
  /** True if the message repeats until the logs end. */
  readonly continues: boolean;
  /** The number of lines in each of equal parts of the run. Empty without times. */
  readonly histogram: readonly number[];
  /** Up to three lines with this message. They may be from another time, at which it is in another list. */
  readonly samples: readonly SourceLine[];
  /** Why the lines are harmless. */
  readonly reason?: string;
  /** In `otherWarnings`, what the lines mean if the lab recognises them. Lines without it are unexplained. */
  readonly explanation?: WarningExplanation;
}

/** The meaning of a warning that the lab recognises, but that belongs to no incident. */
export interface WarningExplanation {
  /** What the lines report, such as `a clock difference with n2 (up to 7.31 s)`. */
  readonly meaning: string;
  /** What to check next. */
  readonly check: string;
}

/** Each line at level warning or above is in exactly one of the first three lists. */
export interface WarningAccount {
  /**
   * The _Other errors and warnings_ of server logs, the most notable first. Every warning and error is in exactly one
   * of this list and the next two.
   */
  readonly otherWarnings: readonly WarningGroup[];
  /** The lines that are known from healthy nodes, each with its `reason`. */
  readonly harmlessWarnings: readonly WarningGroup[];
  /** The lines that an incident cites, or that are the usual consequences of an explained one. */
  readonly evidenceWarnings: readonly WarningGroup[];
  /** The unknown lines that mention a failure, and have a level below warning or no format. */
  readonly infoFailures: readonly WarningGroup[];
  /** The totals of the three lists. Null if the run is not from server logs, or its import did not count them. */
  readonly lineCounts: Readonly<Record<'read' | 'evidence' | 'harmless' | 'other', number>> | null;
  /** The lines that were cut, dropped or over a limit. */
  readonly unreadLines: readonly LostLines[];
}
