/** Descriptions of the `--json` output fields. The tables in the manual are generated from them. */
import type { ThroughputResult, TracedThroughputMeasurement } from '../../../../src-main/bench/throughput.ts';
import type { TraceBenchResult } from '../../../../src-main/bench/traces.ts';
import type { DiagnosticResult } from '../../../../src-main/cli/diagnostic-result.ts';
import type { FateFields } from '../../../../src-main/formats/model/incidents.ts';
import type { ScenarioResult } from '../../../../src-main/scenarios/evaluate-scenario.ts';
import type { SimulationReport } from '../../../../src-main/cli/run/simulate.ts';

type Fields<Printed> = Readonly<Record<keyof Printed, string>>;

export const RUN_JSON_FIELD_DOCS: Fields<ScenarioResult & FateFields & { lostCampaigns: unknown }> = {
  ok: 'true if the exit code is 0',
  engine: 'the engine that ran the scenario: `process` or `simulation`',
  protocol: 'the protocol that ran',
  nodes: 'the number of nodes',
  seed: 'the seed for all random choices',
  runId: 'the id of the run',
  failure: 'the step that failed and why, or null',
  optionHint:
    'present if the failed run passes without [`advanceOnRestart`](raft-and-paxos.md#behaviour-of-real-systems)',
  blame:
    '`program` if `failure` is the `otherwise` sentence of a step, or `setup` if a stage could not create its situation; absent in other cases',
  interrupted: 'true if the run was stopped before its steps finished; `ok` is then false',
  expectations:
    'a list of the expectations, each with `text`, `met` and `measured`. An item also has `judged: false` if it could not be evaluated, `atMs` if it failed at a known time, and `step` if a step declared it',
  elections:
    'a list of the elections, each with its phases, `leaderlessMs`, `downtimeMs`, `messages` (as the measure `messagesPerElection` counts them, or null) and [rounds](#election-rounds)',
  openElection: 'the election that no node had won at the end, with its rounds; absent if there was none',
  leaderless:
    'every period in which no leader could commit, with or without an election: `atMs`, `leader`, `ms`, `endedBy`, `term`',
  safety:
    '`holds`, `violated` or `unknown`; absent unless the scenario expects `noFinding` or `acknowledgedWritesLost`',
  downUnasked: 'nodes that exited unexpectedly: `node`, `atMs`, `how`, `error`; absent if there were none',
  ballots:
    'basic Paxos only: for each `node`, the number of ballots `chosen` and the number `outbid` (preempted)',
  longestDowntime:
    'the longest time in which clients waited and got no answer: `atMs`, `ms`, and `isLowerBound` if they were still waiting at the last step. It is null without clients, or with `--keep windows`',
  writeLatencyMs:
    'the latency of all writes: `p50`, `p99` and `isLowerBound`; absent if no write was acknowledged, and with many groups',
  catchUps: 'the [catch-up](#catch-up) of restarted nodes; absent if there was none',
  operations:
    'client operations: `invoked`, `acknowledged`, `failed` (which includes a compare-and-set that found another value) and `unknown`. `lost` counts acknowledged writes that were overwritten or are on no disk, and `underReplicated` those on fewer disks than a quorum; each is null if it cannot be determined',
  fates: '[what became of](#the-fates-of-writes) the first 200 writes made by steps',
  fateCounts: 'the number of all writes with each [fate](#the-fates-of-writes)',
  lostCampaigns:
    'only with [given logs](given-logs.md#in-a-scenario-or-an-exercise): the elections that a step started and that were not won, each with `candidate`, `term`, `granted`, `refused` and `text`',
  backlog: 'present if the clients were [behind their rate](#a-backlog) when a workload ended',
  messages:
    'the number of messages `sent`, `delivered` and `dropped`. `dropped` counts all undelivered messages, including those in flight at the end',
  violations: 'the number of violations, including those that were not kept as findings',
  groups:
    'only with [many Raft groups](#a-run-with-many-groups): the outages and totals of all ranges, and the `selected` group',
  findings:
    'the findings in time order, each with `rule`, `text`, `atMs`, `events` and [`origin`](checks.md#which-findings-count), and with many groups also `group`',
  notices:
    'with `--bin`, or if a read mode was refused: remarks that do not fail the run, each with `about`, `node`, `atMs` and `text`',
  rules:
    'a list of the rules, each with `id`, `verdict` (`holds`, `violated` or `unknown`), `checked`, `violations` and `reason`; the last item is `linearizability`',
  memory:
    'the memory use of each `process`: `firstBytes`, `maxBytes` and `lastBytes`. It is empty for a simulation, or if the system does not report memory use',
  trace:
    'the recorded trace: its `file`, the number of `events`, `messages` and `gaps`, and whether it is `complete`',
};

export const SIMULATION_JSON_FIELD_DOCS: Fields<SimulationReport> = {
  violations:
    'a list of the violations, sorted by seed, each with `seed`, `rule`, `shrunkEvents`, `trace` and `text`',
  schedules:
    'the number of schedules run; the command stops at the 20th violation, or at the first if a bug is planted',
  schedulesPerSecond: 'the number of schedules run per second, summed over all threads',
  messages: 'the number of messages delivered',
  wallSeconds: 'the elapsed time',
  traceHash: 'a SHA-256 hash over every event of every schedule, for checking that two runs were identical',
};

export const THROUGHPUT_JSON_FIELD_DOCS: Fields<ThroughputResult> = {
  nodes: 'the number of nodes',
  valueBytes: 'the size of each value',
  keys: 'the number of keys',
  seconds: 'the duration of each measurement',
  warmUpSeconds: 'the warm-up time before each measurement',
  protocol: 'the protocol that ran',
  profile: 'the profile that set the timers and options',
  versions: 'the versions of the lab and its runtime',
  machine: 'the machine that ran the benchmark: `os`, `cpu` and `cores`',
  traced: 'the results with tracing on: one item per number of clients, with the fields listed below',
  untraced: 'the results with tracing off, with the same fields except `events` and `gaps`',
};

export const LOAD_LEVEL_JSON_FIELD_DOCS: Fields<TracedThroughputMeasurement> = {
  clients: 'the number of closed-loop clients',
  opsPerSecond: 'acknowledged puts per second',
  p50Ms: 'the median latency from invocation to acknowledgement, measured in the client process',
  p99Ms: 'the 99th percentile latency',
  acknowledged: 'the number of acknowledged operations',
  failed: 'the number of operations that failed or have an unknown outcome',
  events: 'the number of events in the trace, including the warm-up',
  gaps: 'the number of gaps in the trace',
};

export const TRACE_BENCH_JSON_FIELD_DOCS: Fields<TraceBenchResult> = {
  events: 'the number of events recorded',
  fileBytes: 'the size of the trace file',
  bytesPerEvent: 'the file size per event',
  recordEventsPerSecond:
    'events recorded per second, measured from reading the per-process event files (spools) until the trace is closed, including building its indexes and summary tables and the fsync',
  recordEventsPerProcessorSecond:
    'events recorded per second of CPU time, which is less affected by other load on the machine',
  openMs: 'the time from starting a reader process to its first response, best of three',
  stateAtMsP95: 'the 95th percentile time to query the cluster state, over 100 random points in the run',
  windowQueryMsP95:
    'the 95th percentile time of the Timeline’s queries, at the zoom level where they are slowest',
  zooms:
    'the time that the Timeline’s queries take for one view, at eight zoom levels (from the whole run down to 20 µs) and 20 random positions each. It is measured until the responses arrive, before they are parsed',
  verifyMBPerSecond: 'the verification rate for an external trace, in millions of bytes per second',
};

export const DOCTOR_JSON_FIELD_DOCS: Fields<DiagnosticResult> = {
  what: 'what was checked',
  weight: '`needed` if clusters cannot run without it, otherwise `optional`',
  ok: 'true if the check passed',
  found: 'what the check found',
  remedy: 'what to do if `ok` is false; may be absent',
};
