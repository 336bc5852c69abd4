/** The values that the help shows. */

/** The `--model` value that asks for the model to be inferred. */
export const AUTO_MODEL = 'auto';

export const TIME_FLAG_FORMS = 'since the start, such as 2.5s, or in UTC, such as 05:46:19';

export const LANGUAGES = ['python', 'javascript'] as const;
export const BENCHMARKS = ['throughput', 'trace', 'faults', 'split-votes'];
export const SHELLS = ['bash', 'zsh', 'fish'] as const;
export const HELP_SUMMARY = 'Print the help for a command';
export const QUERY_ROWS_MAX = 1_000_000;

// The modules that own the following values are too slow to load for the help. A test compares each with its source.
export const PROTOCOL_IDS = ['raft', 'paxos', 'basic-paxos'];
export const SERVER_SYSTEM_IDS = ['etcd', 'consul', 'nomad'];
export const EXPORT_FORMATS = ['qlab', 'ndjson', 'etcd-ndjson', 'perfetto', 'shiviz', 'csv', 'jepsen'];
export const IMPORT_FORMATS = [
  'ndjson',
  'etcd-ndjson',
  'ccf-ndjson',
  'maelstrom',
  'jepsen',
  'jepsen-edn',
  'jepsen-json',
  'etcd-operations',
  'server-logs',
];
export const REPORT_FORMATS = ['html', 'markdown', 'replay'];
export const HISTORY_FORMATS = ['jepsen', 'edn', 'json', 'porcupine-kv', 'etcd-operations'];
export const MODEL_NAMES = [
  'register',
  'cas-register',
  'mutex',
  'queue',
  'unordered-queue',
  'kv',
  'append-kv',
  'set',
  'counter',
  'list-append',
  'rw-register',
];
export const PLAN_TRIALS = 200;
export const WHAT_IF_TRIALS = { simulation: 40, process: 6 };

/** The name of the sample incident's logs on the command line, and their path in `resources`. */
export const SAMPLE_LOGS = 'samples/etcd-slow-disk';
