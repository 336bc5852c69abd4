/** The types that carry the lines of one server from the files to the later stages of an import. */
import type { LineTime } from '../lines/log-line.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';
import type { DistributionClue } from '../facts/etcd-distribution.ts';
import type { LogFact } from '../facts/facts.ts';
import type { LogSourceSystem } from '../facts/log-system.ts';

/** The time and the facts of one line. Most lines have no facts, but still show that the server was running. */
export interface FactLine extends LineTime {
  readonly facts: readonly LogFact[];
  /** For a warning or an error, the number of its message in the `LineLedger`. */
  readonly pattern?: number | undefined;
  readonly source: SourceLine;
}

/** A server's clock was set back, and the times of its lines have been corrected. */
export interface ClockStep {
  /** The corrected time of the step. */
  readonly atUs: number;
  /** For an adjustment, this is a lower bound. */
  readonly backUs: number;
  /** A change is unseen if only the logs of other servers show it. */
  readonly kind: 'adjustment' | 'daylight saving' | 'unseen daylight saving';
}

/** Consecutive lines of one server. A file may hold several of these, and a server may have several. */
export interface ServerLog {
  /** The label of the file. */
  readonly file: string;
  /** The host or pod that a wrapper names, if any. */
  readonly host: string | undefined;
  readonly system: LogSourceSystem;
  /** The product that embeds the system, such as Consul, if the lines identify it. */
  readonly product: string | undefined;
  /** What the lines show about the distribution that runs this etcd member. */
  readonly distributionClues?: readonly DistributionClue[];
  /** True if the lines have no timestamps. Their times then only give their order. */
  readonly isUntimed?: boolean;
  readonly clockSteps?: readonly ClockStep[];
  /** Set if the facts of missing lines have been added to other lines. */
  readonly hasImpliedFacts?: true;
  /** Yields the lines, oldest first. It may be called repeatedly. */
  lines(): Iterable<FactLine>;
}
