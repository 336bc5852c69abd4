/** The flags of `quorum-lab test` that come from Maelstrom. */

export interface TestScenarioFlags {
  workload?: string;
  nodes?: string;
  nodeCount?: string;
  concurrency?: string;
  rate?: string;
  timeLimit?: string;
  keyCount?: string;
  latency?: string;
  latencyDist?: string;
  nemesis?: string;
  nemesisInterval?: string;
  availability?: string;
}

/** Maelstrom's defaults, and the lab's own for `keyCount`. */
export const TEST_DEFAULTS = {
  workload: 'lin-kv',
  nodes: 'n1,n2,n3,n4,n5',
  concurrency: '1n',
  rate: '5',
  timeLimit: '60',
  keyCount: '2',
  latency: '0',
  latencyDist: 'constant',
  nemesisInterval: '10',
} as const;

/** The nemesis actions behind each word of `--nemesis`. */
export const NEMESIS_FAULTS = {
  partition: { partition: 2, 'isolate-leader': 1 },
  kill: { kill: 2, 'kill-leader': 1 },
  pause: { pause: 3 },
  'one-way': { 'one-way': 3 },
  loss: { loss: 3 },
  duplicate: { duplicate: 3 },
  reorder: { reorder: 3 },
  replay: { replay: 3 },
} as const;

/** The flags that shape the scenario. A stage brings its own. */
export const SCENARIO_FLAGS: Readonly<
  Record<keyof TestScenarioFlags, readonly [flag: string, help: string]>
> = {
  workload: ['-w, --workload <name>', 'the workload: lin-kv or echo'],
  nodeCount: ['--node-count <n>', 'run this many nodes, named from n0 (overrides --nodes)'],
  nodes: ['--nodes <names>', 'the names of the nodes'],
  concurrency: ['--concurrency <n>', 'the number of clients; 2n means two per node'],
  rate: ['--rate <n>', 'operations per second, across all clients'],
  timeLimit: ['--time-limit <seconds>', 'how long the test runs'],
  keyCount: ['--key-count <n>', 'the number of keys in use at a time'],
  latency: ['--latency <ms>', 'the mean delay of a message between nodes'],
  latencyDist: ['--latency-dist <name>', 'the distribution of that delay: constant, uniform or exponential'],
  nemesis: ['--nemesis <faults>', `faults to inject, with commas: ${Object.keys(NEMESIS_FAULTS).join(', ')}`],
  nemesisInterval: ['--nemesis-interval <seconds>', 'the mean time for which a fault is on, and then off'],
  availability: ['--availability <share>', 'the share of operations that must succeed: 0 to 1, or total'],
};
