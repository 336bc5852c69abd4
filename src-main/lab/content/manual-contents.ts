/** The manual's table of contents. Help's sidebar shows it, and `resources/docs/README.md` is generated from it. */
import type { HelpPageSummary } from '../../api/contract.ts';

interface Part {
  readonly kind: NonNullable<HelpPageSummary['kind']>;
  /** Maps page names to one-line descriptions. */
  readonly pages: Readonly<Record<string, string>>;
}

const PARTS: Readonly<Record<string, Part>> = {
  Start: {
    kind: 'guide',
    pages: {
      'getting-started': 'Start your first cluster in Quorum Lab, kill its leader and replay the election.',
      install: 'Install the app on Linux, Windows or macOS, upgrade it and uninstall it.',
      troubleshooting: 'What to do when the window does not open, a run fails or the disk is full.',
      limits: 'The maximum size of clusters and files, and what has never been run.',
    },
  },
  'Learn and teach': {
    kind: 'guide',
    pages: {
      primer: 'How Raft and Paxos work: leaders, elections, logs and quorums.',
      'break-a-cluster': 'Kill nodes, partition the network and inject other faults.',
      'change-a-rule': 'Type your own version of a rule of Raft or Paxos, and see whether it causes harm.',
      'given-logs':
        'Check whether the logs of an exam question are possible, who can win, and which entries are safe.',
      'given-acceptors':
        'Check whether the acceptors of an exam question are possible, what is chosen, and what must be proposed next.',
      teaching: 'Choose exercises for a workshop, hand them out and grade your students.',
      'writing-exercises': 'Create your own exercise or tour from a run.',
      'own-programs': 'Test your own Raft implementation, in any language, stage by stage.',
    },
  },
  'Replay and diagnose': {
    kind: 'guide',
    pages: {
      'reading-the-views':
        'Open a saved trace, step through its messages, see why an election or a write was slow, and compare two runs.',
      investigating:
        'A post-mortem: see from its logs why etcd lost its leader or its quorum, and what would have helped.',
      sharing: 'Send a run to a colleague, redact it, and export or import other formats.',
      sql: 'Ask your own questions of a trace database.',
    },
  },
  'Run experiments': {
    kind: 'guide',
    pages: {
      editor: 'Script faults in a file, and repeat, simulate or fork the run.',
      'run-an-experiment':
        'Measure and chart election or write latency over many trials, and export the results.',
      'choose-timeouts': 'Find the election timeout and heartbeat interval for your own cluster.',
      'real-systems': 'Inject faults into a real etcd, Consul or Nomad cluster on your machine.',
    },
  },
  Reference: {
    kind: 'reference',
    pages: {
      'command-line': 'Every command, flag and exit code, and an example for CI.',
      scenarios: 'The fields, steps and expectations of a scenario, profiles, zones and many Raft groups.',
      faults: 'Every fault, with an example step.',
      'planted-bugs': 'Deliberate protocol bugs, and scenarios that reproduce published outages.',
      'protocol-options': "The timeouts and options of the lab's Raft, Multi-Paxos and Basic Paxos.",
      checks: 'The safety and liveness rules, linearizability, and their verdicts.',
      measures: 'The definitions of outages, failovers, election latency and the other measures.',
      experiments: 'The fields of an experiment, its statistics, and studies on many machines.',
      'exercise-files': 'The fields of exercises, packs and tours.',
      'server-logs': 'The supported log formats, the causes that a diagnosis can name, and their remedies.',
      glossary: 'The meaning of each term.',
    },
  },
  'Formats and accuracy': {
    kind: 'appendix',
    pages: {
      'json-output': 'The fields that commands print for scripts.',
      'trace-format': 'The tables and events of a trace file.',
      performance: 'The throughput of the lab, and how well its answers match real systems.',
      changelog: 'The upgrade steps of each version.',
    },
  },
};

/** The pages of Help, in reading order. */
export const MANUAL_CONTENTS: readonly Required<Omit<HelpPageSummary, 'title'>>[] = Object.entries(
  PARTS,
).flatMap(([part, { kind, pages }]) =>
  Object.entries(pages).map(([name, description]) => ({ name, description, kind, part })),
);
