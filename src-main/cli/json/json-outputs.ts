/**
 * The types of what the commands print with `--json`. `npm run rewrite -- docs` generates
 * `resources/docs/json-output.md` from them, so the doc comments of their fields are written for users.
 */
import type { FaultBenchResult } from '../../bench/faults.ts';
import type { ThroughputResult } from '../../bench/throughput.ts';
import type { TraceBenchResult } from '../../bench/traces.ts';
import type { RecordedAttemptResult } from '../../exercises/recorded-attempt.ts';
import type { TestResult } from '../../lab/programs/run-test.ts';
import type { SqlResult } from '../../trace/model/queries/sql.ts';
import type * as exercise from './exercise-json.ts';
import type * as experiment from './experiment-json.ts';
import type * as run from './run-json.ts';
import type * as setup from './setup-json.ts';
import type * as trace from './trace-json.ts';

/** Each key is a heading of the reference. A doc comment on a key introduces its section. */
export interface JsonOutputs {
  run: run.RunJson;
  /** The output describes the last run. If the program did not start, it has only `ok`, `failure`, `seed`, `runs`, empty `findings`, `rules` and `notices`, and `trace: null`. */
  test: TestResult;
  /** `--from-stage` and `--stage` print the same fields. */
  'test --stages': run.StagesJson;
  simulate: run.SimulationReport;
  'simulate --rule': run.RuleSearchJson;
  /** A fork of a `simulate` schedule in the simulation lacks most of the fields of `run`. */
  fork: run.ForkJson;
  scenarios: run.ScenarioListJson;
  'scenarios NAME': run.ScenarioTextJson;
  diagnose: trace.DiagnosisJson;
  report: trace.ReportJson;
  'what-if': experiment.WhatIfJson | experiment.NoWhatIfJson;
  check: trace.CheckJson;
  'check-history': trace.HistoryCheckJson;
  'trace info': trace.TraceInfoJson;
  'trace state': trace.TraceStateJson;
  'trace events': trace.TraceEventsJson;
  'trace query': SqlResult;
  'trace export': trace.ExportJson;
  'trace import': trace.ImportJson;
  /** [Experiment files and results](experiments.md#reading-the-results) explains the statistics. */
  experiment: experiment.ExperimentJson;
  'experiment --shard': experiment.ShardJson;
  'experiment --submit': experiment.SubmissionJson;
  /** A complete merge prints [the fields of `experiment`](#experiment). Otherwise the output names the shards that prevent the merge. */
  'experiment merge': experiment.ShardGapsJson;
  'experiment claims': experiment.ClaimsJson;
  /** An unknown value is null. */
  plan: experiment.PlanJson;
  'bench throughput': ThroughputResult;
  'bench trace': TraceBenchResult;
  'bench faults': FaultBenchResult;
  'bench split-votes': experiment.SplitVotesJson;
  'exercise list': exercise.ExerciseListJson;
  'exercise run': RecordedAttemptResult;
  'exercise grade': exercise.GradesJson;
  'exercise check': exercise.ExerciseChecksJson;
  'exercise new': exercise.NewExerciseJson;
  doctor: setup.DoctorJson;
  runs: setup.RunsJson;
  'runs --free': setup.CleanupJson;
  serve: setup.ServeJson;
  starter: setup.StarterJson;
}
