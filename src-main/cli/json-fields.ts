/** Descriptions of the `--json` output fields. The tables in the manual are generated from them. */
import type { Throughput, TracedLevel } from '../bench/throughput.ts';
import type { TraceBench } from '../bench/traces.ts';
import type { ScenarioResult } from '../scenarios/judge.ts';
import type { SimulationReport } from './simulate.ts';

type Fields<Printed> = Readonly<Record<keyof Printed, string>>;

export const RUN_FIELDS: Fields<ScenarioResult> = {
  ok: 'the exit code is 0',
  engine: '`process` or `simulation`',
  protocol: 'the protocol that ran',
  nodes: 'how many the cluster had',
  seed: 'of all random choices',
  runId: 'the id of the run',
  failure: 'the step that could not be done, and why; else null',
  interrupted: 'the run was ended before its steps were done, so `ok` is false',
  expectations:
    'each with `text`, `met` and `measured`; `judged: false` where nobody could look any more, `atMs` where it was seen not to be met, `step` where a step expected it',
  elections: 'each with its parts, `leaderlessMs` and `downtimeMs`',
  leaderless:
    'every stretch in which no leader could commit, also without an election: `atMs`, `leader`, `ms`, `endedBy`, `term`',
  downUnasked:
    'nodes that ended although nothing in the run asked for it: `node`, `atMs`, `how`, `error`; absent where there were none',
  ballots: 'where nobody leads: how many of each `node` were `chosen`, and how many `outbid`',
  operations: 'of clients: `invoked`, `acknowledged`, `failed`, `unknown`, `lost` (null: nobody can say)',
  messages: '`sent`, `delivered`, `dropped`',
  findings: 'each with `rule` and `text`',
  rules:
    'each with `id`, `verdict` (`holds`, `violated`, `unknown`), `checked`, `violations`, `reason`; the last one is `linearizability`',
  memory:
    'of each `process`: `firstBytes`, `maxBytes`, `lastBytes`; empty for a simulation, and where the system does not tell',
  trace: '`file`, `events`, `messages`, `complete`, `gaps`',
};

export const SIMULATION_FIELDS: Fields<SimulationReport> = {
  violations: 'each with `seed`, `rule`, `shrunkEvents`, `trace` and `text`, in order of seeds',
  schedules: 'how many ran: up to the one that brought the 20th violation, or the first if a bug is planted',
  schedulesPerSecond: 'on all threads together',
  messages: 'delivered',
  wallSeconds: 'how long it took',
  traceHash:
    'the SHA-256 of the hashes of all schedules, in order of their seeds; each covers the content of every event',
};

export const THROUGHPUT_FIELDS: Fields<Throughput> = {
  nodes: 'size of the cluster',
  valueBytes: 'size of a value',
  keys: 'over so many keys',
  seconds: 'how long each measuring lasted',
  warmUpSeconds: 'before each measuring',
  protocol: 'the protocol that ran',
  profile: 'its timers and options',
  versions: 'of the lab and what it runs on',
  machine: '`os`, `cpu`, `cores`',
  traced: 'for each number of clients the fields below, with everything recorded',
  untraced: 'the same with no recorder, and without `events` and `gaps`',
};

export const LEVEL_FIELDS: Fields<TracedLevel> = {
  clients: 'closed-loop clients',
  opsPerSecond: 'puts acknowledged a second',
  p50Ms: 'median from invocation to acknowledgement, in the process of the clients',
  p99Ms: 'the 99th percentile',
  acknowledged: 'operations',
  failed: 'operations that failed or whose outcome is unknown',
  events: 'in the whole trace, warm-up included',
  gaps: 'in the same trace',
};

export const TRACE_BENCH_FIELDS: Fields<TraceBench> = {
  events: 'what was recorded',
  fileBytes: 'how large the trace is',
  bytesPerEvent: 'the same for each event',
  recordEventsPerSecond: 'from spools to the closed file: indexes, keyframes, densities and syncing included',
  recordEventsPerProcessorSecond:
    'the same by the processor time used, which other work on the machine changes less',
  openMs: 'from the start of a reader process to its first answer, the best of three',
  stateAtMsP95: 'the state at 100 random moments',
  windowQueryMsP95: 'of the worst zoom',
  zooms:
    'eight, from the whole run to 20 µs, at 20 random places each: all that the Timeline asks for one window, until the answers are there as text',
  verifyMBPerSecond: 'millions of bytes a second in which a trace from elsewhere is verified',
};
