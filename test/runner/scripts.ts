/** The names of `npm run campaign` and `npm run rewrite`. The comment at the top of each file describes its arguments. */
import { SUITES } from './selection.ts';

interface Script {
  /** One line for the list of names. */
  readonly summary: string;
  /** The file, relative to the checkout, and the arguments that precede the user's. */
  readonly run: readonly [file: string, ...args: string[]];
  readonly env?: Readonly<Record<string, string>>;
  /** True if the script uses `TEST_SEED` or the argument `$SEED`. The seed is new, unless `QUORUM_LAB_SEED` is set. */
  readonly isSeeded?: true;
}

type Scripts = Readonly<Record<string, Script>>;

const LAB = 'src-main/cli/main.ts';

/** The script and arguments that run every suite, with all seeds, engines and hosts. */
export const EXHAUSTIVE_RUN = ['test/run.ts', '--suites', SUITES.join()] as const;

const CAMPAIGNS: Scripts = {
  exhaustive: {
    summary: 'runs every test with all seeds, engines and hosts; accepts stages and paths',
    run: EXHAUSTIVE_RUN,
    isSeeded: true,
  },
  coverage: {
    summary: 'prints the line coverage of the short and long unit tests by folder; accepts paths',
    run: ['test/campaigns/coverage.ts'],
  },
  kills: {
    summary: 'repeats the tests that kill processes, many times',
    run: ['test/campaigns/kills.ts'],
    isSeeded: true,
  },
  scenarios: {
    summary: 'runs every shipped scenario on real processes, many times',
    run: ['test/campaigns/scenario.ts'],
    isSeeded: true,
  },
  incidents: {
    summary: 'runs each incident of the gallery and its fix, simulated and on real processes',
    run: ['test/campaigns/incidents.ts'],
    isSeeded: true,
  },
  rules: {
    summary: 'tries to break changed rules whose verdicts are known, and repeats each harm on real processes',
    run: ['test/campaigns/rules.ts'],
  },
  why: {
    summary: 'runs the scenarios of each question of Why?, simulated and on real processes',
    run: ['test/campaigns/why.ts'],
    isSeeded: true,
  },
  soak: {
    summary: 'injects random faults into a real cluster for ten minutes',
    run: [LAB, 'run', 'test/campaigns/soak.yaml', '--for', '10m', '--seed', '$SEED'],
    isSeeded: true,
  },
  simulation: {
    summary: 'searches random simulated schedules for rule violations',
    run: ['test/campaigns/simulation.ts'],
    isSeeded: true,
  },
  mutants: {
    summary: 'changes the protocols in small ways, and counts the changes that the default search finds',
    run: ['test/campaigns/mutants/search.ts'],
  },
  groups: {
    summary: 'runs many Raft groups under random faults, and measures how their cost grows',
    run: ['test/campaigns/groups.ts'],
    isSeeded: true,
  },
  relations: {
    summary: 'checks that harmless steps change no measure, and that every view measures the same',
    run: ['test/campaigns/relations.ts'],
    isSeeded: true,
  },
  drafts: {
    summary: 'drafts exercises from generated runs, and checks them',
    run: ['test/campaigns/drafts.ts'],
  },
  outages: {
    summary: 'checks outages and their causes by running generated faults again in subsets',
    run: ['test/campaigns/outages.ts'],
    isSeeded: true,
  },
  pairs: {
    summary: 'expects that one more slow disk or link never gives a milder verdict',
    run: ['test/campaigns/pairs.ts'],
    isSeeded: true,
  },
  slowdowns: {
    summary: 'expects no slowdown from harmless faults, and the right one from a delay among decoys',
    run: ['test/campaigns/slowdowns.ts'],
    isSeeded: true,
  },
  loads: {
    summary: 'compares generated latency experiments with their values as computed by hand',
    run: ['test/campaigns/loads.ts'],
    isSeeded: true,
  },
  questions: {
    summary: 'compares the answers of the question form with real processes, or measures their CPU time',
    run: ['test/campaigns/questions.ts'],
  },
  elections: {
    summary: "compares the rounds of generated elections with the candidates' own tallies",
    run: ['test/campaigns/elections.ts'],
    isSeeded: true,
  },
  paxos: {
    summary: 'compares the findings about Paxos values with what the simulated nodes really did',
    run: ['test/campaigns/paxos-values.ts'],
    isSeeded: true,
  },
  explanations: {
    summary: 'compares the counts, quorums and reasons of explanations with what the simulated replicas did',
    run: ['test/campaigns/explanations.ts'],
    isSeeded: true,
  },
  fates: {
    summary: "compares the fate of every write with the nodes' logs and disks",
    run: ['test/campaigns/fates.ts'],
    isSeeded: true,
  },
  waterfalls: {
    summary: 'plants a delay and a decoy, and expects the planted part of the writes to be named',
    run: ['test/campaigns/waterfalls.ts'],
    isSeeded: true,
  },
  rewrites: {
    summary: 'rewrites generated scenarios, and expects the same outages, causes and What if plan',
    run: ['test/campaigns/rewrites.ts'],
    isSeeded: true,
  },
  misspellings: {
    summary: 'misspells every word of the shipped files, and checks the mark and the suggestion',
    run: ['test/campaigns/misspellings.ts'],
  },
  twins: {
    summary: 'compares two routes to one answer on generated runs',
    run: ['test/campaigns/twins.ts'],
    isSeeded: true,
  },
  exercises: {
    summary: 'solves every exercise on real processes, three times',
    run: [LAB, 'exercise', 'check', 'all', '--engine', 'process', '--seeds', '3'],
  },
  stages: {
    summary: "runs each stage for programs on a correct Raft, and on one with the stage's bug",
    run: ['test/campaigns/stages.ts'],
    isSeeded: true,
  },
  servers: {
    summary: 'injects faults into real servers, and checks what the lab reads from their logs',
    run: ['test/campaigns/servers.ts'],
  },
  causes: {
    summary: 'injects known causes into real servers, and checks every claim of the diagnosis',
    run: ['test/campaigns/causes.ts'],
    isSeeded: true,
  },
  verdicts: {
    summary: 'checks the verdicts of what-if against chance, a real etcd and a real Vault',
    run: ['test/campaigns/verdicts.ts'],
    isSeeded: true,
  },
  remedies: {
    summary: 'breaks a real etcd, and checks that the commands of each remedy work and change nothing',
    run: ['test/campaigns/remedies.ts'],
  },
  systems: {
    summary: 'repeats scenarios and random faults on an installed etcd, Consul and Nomad',
    run: ['test/campaigns/systems.ts'],
    isSeeded: true,
  },
  calibration: {
    summary: 'compares the profiles with an installed etcd, Consul and Nomad, and stores the errors',
    run: ['test/campaigns/calibration.ts'],
  },
  screenshots: {
    summary: 'runs the window tests, and saves screenshots in test/.results/screenshots',
    run: [...EXHAUSTIVE_RUN, 'e2e'],
    env: { QUORUM_LAB_PICTURES: 'screenshots' },
  },
  slurm: {
    summary: 'runs an experiment in shards on a private Slurm; needs root and slurm-wlm',
    run: ['test/campaigns/slurm.ts'],
  },
  installed: {
    summary: 'installs a .deb FILE on this machine, uses it and removes it; needs root',
    run: ['test/campaigns/installed.ts'],
  },
  wine: {
    summary: 'installs, builds and tests a clone with the Windows build of Node; needs wine64',
    run: ['test/campaigns/wine.ts'],
  },
};

const REWRITES: Scripts = {
  manual: { summary: 'runs docs, outputs and pictures', run: ['test/golden/docs/manual.ts'] },
  docs: { summary: 'regenerates the tables and lists of the manual', run: ['test/golden/docs/pages.ts'] },
  outputs: {
    summary: 'regenerates the output that the README and the manual show; accepts pages',
    run: ['test/golden/docs/console-examples.ts'],
  },
  schemas: { summary: 'regenerates the JSON Schemas in resources/schemas', run: ['test/golden/schemas.ts'] },
  pictures: {
    summary: 'regenerates the screenshots of the manual',
    run: [...EXHAUSTIVE_RUN, 'test/e2e/manual-pictures.campaign.test.ts'],
    env: { QUORUM_LAB_PICTURES: 'manual' },
  },
  sample: { summary: 'records the sample run again, on real processes', run: ['test/golden/sample.ts'] },
  incident: { summary: 'imports the sample incident again', run: ['test/golden/sample-incident.ts'] },
  tour: { summary: 'records the runs of the tour again, on real processes', run: ['test/golden/tour.ts'] },
  twins: {
    summary: 'records the real runs that the test of the twins reads again; needs etcd',
    run: ['test/twins/record-stored-runs.ts'],
  },
  calibration: {
    summary: 'simulates the calibration cases again, and keeps the stored real trials',
    run: ['test/campaigns/calibration.ts', '--simulation-only'],
  },
  golden: {
    summary: 'regenerates the transcripts in test/golden; review the diff',
    run: ['test/golden/rewrite.ts'],
  },
  openings: {
    summary: 'regenerates the opening lines of the shipped scenarios; review the diff',
    run: ['test/run.ts', 'test/unit/report/opening-lines.nightly.test.ts'],
    env: { QUORUM_LAB_REWRITE: 'openings' },
  },
  release: {
    summary: 'stores what this commit accepts and writes, so that later versions are tested against it',
    run: ['test/released/add-release.ts'],
  },
  schedule: {
    summary: 'prints a FILE.schedule.json as a transcript, and changes no file',
    run: ['test/golden/replay.ts'],
  },
};

export const SCRIPTS = { campaign: CAMPAIGNS, rewrite: REWRITES } as const;
