/**
 * Reference text for the top-level fields of a scenario and for the nemesis. A field that is missing here
 * causes a compile error.
 */
import type { Scenario } from '../scenario.ts';
import type { NemesisPlan } from './nemesis.ts';

export const CLUSTER_WORDS: Readonly<Record<keyof Scenario['cluster'], string>> = {
  nodes: '1 to 9',
  profile: 'timers and options, see [Profiles](#profiles)',
  protocol:
    '`raft`, `paxos` or `basic-paxos`; that of the profile unless said. Options that only the other one has are left out, and the run says which',
  options: 'overrides of the profile; an outcome that is unsafe is refused with the reason',
  awaitLeader:
    '`false`: the steps begin when all nodes are up and connected, and a step may `campaign` for who is to be first. With timeouts of ten minutes nobody else ever stands: so Figures 7 and 8 of the Raft paper are played',
};

export const WORKLOAD_WORDS: Readonly<Record<keyof Scenario['workload'], string>> = {
  clients: 'each calls again as soon as it was answered; in the simulation it rests 2 to 12 ms before',
  perSecond:
    'so many operations are due a second over all clients, answered or not ([Measures](measures.md))',
  keys: 'how many',
  valueBytes: 'size of a value',
  readRatio: 'share of reads, 0 to 1',
};

export const FILE_WORDS: Readonly<
  Record<Exclude<keyof Scenario, 'format' | 'version' | 'cluster' | 'workload'>, string>
> = {
  title: 'what the run is called',
  description: 'what it shows, for people',
  group: 'under which heading Home lists it',
  engines: '`[process]` keeps it from the simulation, which has no disks to fill and no files to damage',
  bug: 'every node has this [planted bug](planted-bugs.md), which its protocol must be able to have; `finding` then says which rule tells of it, and what else breaks because of it is no harm',
  patience:
    'how long a client waits for an answer before the operation ends as unknown; unless said, five times the longest election timeout, 2 s at least and 20 s at most',
  steps: 'what happens; the first counts from the moment there is a leader',
  expect: 'what is expected when the steps are done',
};

export const NEMESIS_WORDS: Readonly<Record<keyof NemesisPlan, string>> = {
  for: 'how long faults begin',
  every: 'between two beginnings, drawn from',
  lasting: 'how long each acts, drawn from',
  atOnce: 'so many act at once at most',
  weights: 'draws these alone: `{ kill: 3, partition: 4 }`',
  stable:
    'what becomes of those outside the majority that is left well: `crash`, `cut`, `bridge`, any of them (`random`), or nothing (`healed`)',
  seed: 'makes it the same whatever the seed of the run',
};
