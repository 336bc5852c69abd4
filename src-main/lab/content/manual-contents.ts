/** The manual's table of contents. Help's sidebar shows it, and `resources/docs/README.md` is generated from it. */

/** Maps page names to one-line descriptions. The first page is a guide, and the others are its reference pages. */
type Chapter = Readonly<Record<string, string>>;

const PARTS: Readonly<Record<string, readonly Chapter[]>> = {
  'Install and start': [
    {
      install: 'Install the app on Linux, Windows or macOS, check your machine, and uninstall it.',
      limits: 'The maximum size of clusters and files, and what has never been run.',
      compatibility: 'What keeps working after an upgrade, and how older files open.',
    },
    {
      'getting-started': 'Start your first cluster in Quorum Lab, kill its leader and replay the election.',
      'command-line': 'Every command, flag and exit code.',
      'json-output': 'The fields that commands print for scripts.',
    },
    { troubleshooting: 'What to do when the window does not open, a run fails or the disk is full.' },
  ],
  'Learn and teach': [
    {
      primer: 'How Raft and Paxos work: leaders, elections, logs and quorums.',
      raft: "The timeouts and options of the lab's Raft.",
      paxos: 'Multi-Paxos and Basic Paxos, and their options.',
      glossary: 'The meaning of each term.',
    },
    {
      'break-a-cluster': 'Kill nodes, partition the network and inject other faults.',
      faults: 'Every fault, with an example step.',
      'planted-bugs': 'Deliberate protocol bugs, and the scenarios that expose them.',
      incidents: 'Scenarios that reproduce published outages, with their fixes.',
    },
    {
      'given-logs':
        'Check whether the logs of an exam question are possible, who can win, and which entries are safe.',
    },
    { teaching: 'Choose exercises for a workshop, hand them out and grade your students.' },
    {
      'writing-exercises': 'Create your own exercise or tour from a run.',
      'exercise-files': 'The fields of exercises, packs and tours.',
    },
    {
      'own-programs': 'Test your own Raft implementation, in any language.',
      stages: 'What each stage requires of your program.',
    },
  ],
  'Replay and diagnose': [
    {
      'reading-the-views': 'Open a saved trace, step through its messages and compare two runs.',
      elections: 'Who voted for whom, and why an election took so long.',
      'slow-writes': 'Why a write was slow: disk, network or queue.',
      checks: 'The safety and liveness rules, linearizability, and their verdicts.',
    },
    {
      investigating:
        'A post-mortem: open the logs of an outage, and see why etcd lost its leader or its quorum.',
      causes: 'The causes that a diagnosis can name, how certain they are, and the remedies.',
      'server-logs': 'The supported log formats, and what logs cannot show.',
    },
    { 'what-if': 'Simulate an incident with other settings, to see which would have prevented it.' },
    {
      sharing: 'Send a trace, a report, a replay page or an image to a colleague.',
      exchange: 'File formats, Jepsen histories and redaction.',
    },
    {
      sql: 'Ask your own questions of a trace database.',
      'trace-format': 'The tables and events of a trace.',
    },
  ],
  'Run experiments': [
    {
      'run-an-experiment': 'Measure and chart election latency over many trials, and export the results.',
      questions: 'How a latency or a failover changes with a parameter, without writing a file.',
      experiments: 'The fields of an experiment, its statistics, and studies on many machines.',
      measures: 'The definitions of downtime, outages, election latency and the other metrics.',
      performance: 'How fast the lab is, and how well its answers match real systems.',
    },
    {
      editor: 'Script faults in a file, so that you can repeat a run.',
      scenarios: 'The fields, steps and expectations of a scenario, profiles and zones.',
      simulation: 'Deterministic runs from a seed, random searches, and forks of a run.',
      'many-groups': 'Simulate one Raft group for each key range.',
    },
    { 'choose-timeouts': 'Find the election timeout and heartbeat interval for your own cluster.' },
    { 'real-systems': 'Inject faults into a real etcd, Consul or Nomad cluster on your machine.' },
  ],
};

interface ManualEntry {
  readonly name: string;
  readonly description: string;
  readonly guide: string;
  readonly part: string;
}

/** The pages of Help, in reading order. */
export const MANUAL_CONTENTS: readonly ManualEntry[] = Object.entries(PARTS).flatMap(([part, chapters]) =>
  chapters.flatMap((chapter) => {
    const [guide = ''] = Object.keys(chapter);
    return Object.entries(chapter).map(([name, description]) => ({ name, description, guide, part }));
  }),
);
