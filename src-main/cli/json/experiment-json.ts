/** The JSON output of the commands that run many trials. */
import type { ClaimReport } from '../../experiments/model/claim.ts';
import type { Plan } from '../../experiments/model/plan.ts';
import type {
  MeasureStatistics,
  ResultChanges,
  StatedLimit,
  TrialReuse,
} from '../../experiments/model/results.ts';
import type { WhatIfResult } from '../../experiments/model/what-if.ts';
import type { SlurmSubmission } from '../../experiments/shards/slurm.ts';
import type { SplitVoteCountResult } from '../../experiments/split-votes/count-splits.ts';
import type { GridPointSummary } from '../../experiments/trials/summary.ts';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';

interface ReuseJson {
  /** Present if the command reused stored trials. */
  readonly reuse?: TrialReuse;
}

export interface ExperimentJson extends ResultChanges, ReuseJson {
  /** The sentences about the first measure. */
  readonly conclusion: readonly string[];
  /** What [the simulation leaves out](editor.md#what-the-simulation-leaves-out), as far as the first measure depends on it. */
  readonly limits: readonly StatedLimit[];
  /** The experiment's name. */
  readonly experiment: string;
  readonly title: string;
  readonly engine: ScenarioEngine;
  /** The software that ran, with the id `lab` for the lab's own nodes. Null if the grid compares systems. */
  readonly system: { readonly id: string; readonly version: string | null } | null;
  readonly seed: number;
  /** The id of the first measure. */
  readonly measure: string;
  /** The parameters of the reference configuration: that of `--against` if it has a median, or else the first that has one. Null if there is only one. */
  readonly comparedWith: GridPointSummary['labels'] | null;
  /** One item per configuration. */
  readonly points: readonly ConfigurationJson[];
  /** The path of the results file. */
  readonly results: string;
}

export interface StatisticsJson extends Partial<Omit<MeasureStatistics, 'quantiles' | 'median'>> {
  /** The requested quantiles, named `p10`, `p50` and so on. A quantile that censored trials leave unknown is null, and `atLeast` has its lower bound. */
  readonly [quantile: `p${number}`]: number | null;
}

export interface ConfigurationJson
  extends StatisticsJson, Omit<GridPointSummary, 'labels' | 'figures' | 'rates'> {
  /** The number of trials that produced a value for the first measure. */
  readonly trials: number;
  /** The number of those that gave only a lower bound. */
  readonly censored: number;
  /** The installed program that the configuration ran on. */
  readonly ranOn?: { readonly id: string; readonly version: string | null };
  /** The statistics of the other measures, by id. The configuration's own statistics are those of the first measure. */
  readonly measures: Readonly<Record<string, StatisticsJson>>;
  /** The value of each grid parameter, and rates such as `splitVoteRate`, `splitVoteRateExpected` and `leaderChangeRate`. */
  readonly [name: string]: unknown;
}

export interface ShardJson extends ResultChanges, ReuseJson {
  readonly experiment: string;
  /** The index of this shard. */
  readonly shard: number;
  readonly shards: number;
  readonly trials: number;
  /** The path of the shard's results file. */
  readonly results: string;
}

export interface SubmissionJson extends SlurmSubmission {
  readonly shards: number;
  /** The path of the merged results file. */
  readonly results: string;
  /** The folder of the jobs' logs. */
  readonly logs: string;
}

export interface ShardGapsJson {
  readonly shards: number;
  /** The indexes of the shards that have no results. */
  readonly missing: readonly number[];
  /** The indexes of the shards that have not finished. */
  readonly incomplete: readonly number[];
}

export interface ClaimsJson extends ReuseJson {
  readonly claims: readonly ClaimReport[];
  /** The folder of the results. */
  readonly results: string;
}

export interface WhatIfJson extends WhatIfResult, ReuseJson {}

export interface NoWhatIfJson {
  /** Why the incident cannot be modelled. The output then has no other fields than a null `baseline` and empty `changes`. */
  readonly reason: string;
  readonly baseline: null;
  readonly changes: readonly never[];
}

export interface PlanJson extends Omit<Plan, 'experiments'> {
  /** The experiment files that `--out` wrote. */
  readonly files: readonly string[];
}

export interface SplitVotesJson {
  /** The number of elections per cluster. */
  readonly trials: number;
  readonly clusters: readonly SplitVoteCountResult[];
}
