/**
 * Assigns the slow tests to features, for `npm test -- changed`. Imports cannot decide this: a window test imports no
 * part of the window, and a cluster test loads nearly all of `src-main`. `test/unit/runner/features.test.ts` checks that
 * every shipped file and every slow test belongs to a feature.
 */

/** Both lists are separated by white space. A file or a test can belong to several features. */
interface Feature {
  /** Files and folders, relative to the checkout. */
  readonly files: string;
  /** Slow test files without `.slow.test.ts`, and folders of them, relative to `test`. */
  readonly tests: string;
}

export const FEATURES: Readonly<Record<string, Feature>> = {
  protocols: {
    files: 'src-main/consensus',
    tests: `unit/simulation unit/scenarios/shipped unit/trace/paxos-runs cluster/faults/planted-bugs
      cluster/nodes/leader-crash-variants cluster/nodes/membership cluster/nodes/node-reads
      cluster/nodes/node-snapshots`,
  },
  nodes: {
    files: 'src-main/node',
    tests: `unit/node cluster/nodes cluster/faults/disk-faults cluster/faults/failpoints cluster/faults/faults
      cluster/faults/wiped-disk`,
  },
  'real clusters': {
    files: 'src-main/cluster src-main/control',
    tests: `cluster/faults cluster/nodes/commands cluster/nodes/membership-commands
      cluster/scenarios/both-engines`,
  },
  processes: {
    files: 'src-main/processes src-main/runtime test/cluster/laptop',
    tests: 'cluster/crashes cluster/laptop cluster/faults/blocking-pause',
  },
  simulation: {
    files: 'src-main/simulation src-main/control/simulated',
    tests: 'unit/simulation unit/scenarios/shipped cluster/scenarios/both-engines',
  },
  'other systems': {
    files: 'src-main/systems resources/starters test/cluster/programs',
    tests: 'cluster/systems e2e/etcd e2e/own-program',
  },
  stages: {
    files: `src-main/cli/programs src-main/lab/programs src-main/lab/stages src-renderer/features/stages
      src-renderer/views/StagesView.vue resources/scenarios/stages resources/starters`,
    tests: 'cluster/stages e2e/own-program',
  },
  scenarios: {
    files: 'src-main/scenarios src-main/cli/run resources/scenarios resources/profiles',
    tests: `unit/scenarios unit/cli/run-output unit/report/opening-lines cluster/bad-input cluster/scenarios/scenario-steps
      cluster/scenarios/scenario-verdict cluster/scenarios/scenarios cluster/scenarios/zones
      cluster/crashes/interrupted unit/released/scenarios unit/released/figure-7`,
  },
  'planted bugs': {
    files: 'src-main/node/planted-bugs.ts resources/scenarios/bugs',
    tests: 'cluster/faults/planted-bugs',
  },
  forks: {
    files: `src-main/scenarios/forking src-main/simulation/fork src-main/node/restore src-main/lab/reruns
      src-main/trace/model/actions src-renderer/features/fork`,
    tests: `cluster/scenarios/fork cluster/scenarios/fork-mismatch cluster/scenarios/paxos-fork
      cluster/scenarios/fork-repeats cluster/scenarios/forced-cluster e2e/fork e2e/run-again`,
  },
  'exam questions': {
    files: `src-main/scenarios/given-logs src-renderer/features/given-logs
      src-main/explain/exam-questions src-renderer/features/exam-questions
      src-renderer/views/ExamQuestionsView.vue src-main/scenarios/performing/given-logs-builder.ts`,
    tests: 'unit/exam-questions cluster/scenarios/given-logs e2e/views/given-logs',
  },
  'gallery of incidents and questions': {
    files: `src-main/scenarios/incidents src-renderer/features/gallery src-renderer/views/IncidentsView.vue
      resources/scenarios/incidents resources/scenarios/why src-renderer/features/why src-renderer/views/WhyView.vue
      src-main/explain/end-state`,
    tests:
      'cluster/scenarios/gallery-service cluster/scenarios/incidents e2e/views/incidents cluster/scenarios/why e2e/views/why',
  },
  'changed rules': {
    files: `src-main/consensus/changed-rules src-main/lab/changed-rules src-main/explain/changed-rules
      src-main/simulation/walks src-renderer/features/changed-rules src-renderer/views/ChangeRuleView.vue`,
    tests: `unit/consensus/changed-rules unit/lab/changed-rules unit/cli/simulate-rules
      unit/experiments/trials/changed-rules cluster/scenarios/changed-rules e2e/views/change-a-rule
      e2e/views/changed-rules`,
  },
  traces: {
    files: 'src-main/trace',
    tests: 'unit/trace cluster/traces/twins',
  },
  recording: {
    files: 'src-main/trace/recorder src-main/trace/spool src-main/trace/writer',
    tests: `cluster/crashes/kills cluster/faults/full-disk cluster/traces/trace-limit
      cluster/traces/windows-kept`,
  },
  'stored data': {
    files: `src-main/trace/migrate src-main/lab/runs src-main/lab/storage test/golden/releases
      test/golden/traces src-main/experiments/results`,
    tests: `cluster/released-data unit/lab/sample unit/exercises/draft/released-drafts unit/released
      unit/trace/killed-migration`,
  },
  'external traces': {
    files: 'src-main/trace-tasks src-main/lab/traces',
    tests: 'cluster/hostile cluster/traces/sql cluster/traces/trace-checks e2e/foreign',
  },
  'stored runs of the twins': {
    files: 'test/twins/stored',
    tests: 'cluster/traces/twins',
  },
  checks: {
    files: `src-main/checks src-main/explain/findings src-renderer/features/checks
      src-renderer/views/ChecksView.vue test/paxos-values test/fates test/explanations`,
    tests: `unit/checks unit/cli/missing-events cluster/faults/planted-bugs cluster/traces/check-imports
      cluster/traces/trace-checks cluster/traces/twins e2e/views/checks e2e/faults/frozen-at-finding`,
  },
  'import and export': {
    files: 'src-main/exchange src-main/formats src-main/lab/files src-renderer/features/exchange',
    tests: `unit/exchange cluster/traces/check-imports cluster/traces/exchange cluster/traces/redaction
      cluster/overwriting unit/lab/merge-notes e2e/exchange e2e/user-data`,
  },
  'server logs': {
    files: 'src-main/server-logs test/servers/causes/runs',
    tests: `unit/server-logs unit/known-causes cluster/traces/add-logs cluster/traces/diagnose
      cluster/traces/sample-logs e2e/exchange`,
  },
  explanations: {
    files: 'src-main/explain',
    tests: 'cluster/traces/twins',
  },
  'summary and diagnosis': {
    files: `src-main/explain/causes src-main/explain/remedies src-main/explain/reproduction
      src-main/explain/story src-main/explain/summary src-main/explain/summary-layout src-main/explain/wording
      src-renderer/features/summary src-renderer/features/ending src-renderer/features/incidents
      src-renderer/views/SummaryView.vue test/outages/rare-causes`,
    tests: `unit/causes unit/known-causes unit/report cluster/traces/diagnose e2e/ended e2e/exchange
      e2e/views/remedy e2e/views/story e2e/views/elections`,
  },
  elections: {
    files: `src-main/explain/elections src-main/trace/model/elections src-main/trace/model/rounds
      src-renderer/stores/elections.ts`,
    tests: `unit/trace/elections unit/window/leaderless cluster/scenarios/election-rounds
      e2e/views/elections`,
  },
  writes: {
    files: 'src-main/explain/slowdowns src-main/explain/writes src-main/trace/reader/queries/writes',
    tests: 'unit/report/slowdowns cluster/scenarios/write-path e2e/views/writes',
  },
  latency: {
    files: `src-main/explain/charts src-renderer/features/latency src-renderer/components/charts
      src-renderer/views/LatencyView.vue src-main/trace/model/load src-main/trace/wording/describe-load.ts`,
    tests: `unit/window/latency unit/window/leaderless unit/window/mixed-workload e2e/views/elections
      e2e/views/overload e2e/views/paxos-words e2e/views/writes e2e/experiments`,
  },
  ranges: {
    files: `src-main/explain/ranges src-main/node/groups src-main/simulation/groups
      src-renderer/features/ranges src-renderer/views/RangesView.vue`,
    tests: 'cluster/scenarios/open-range e2e/views/ranges',
  },
  'reports and replay pages': {
    files: 'src-main/report src-main/replay',
    tests: 'unit/report cluster/traces/report e2e/replay-page e2e/views/report package/demo',
  },
  SQL: {
    files: 'src-renderer/features/query src-renderer/views/QueryView.vue resources/sql',
    tests: 'unit/experiments/trials/measures cluster/traces/sql e2e/views/query',
  },
  experiments: {
    files: 'src-main/experiments src-main/cli/experiments resources/experiments test/golden/results',
    tests: `unit/experiments cluster/scenarios/shards cluster/scenarios/slurm-jobs cluster/scenarios/trials
      cluster/edited-checkout cluster/systems/etcd-claim e2e/experiments unit/released/finished-folders`,
  },
  'experiments in the window': {
    files: `src-main/experiments/figure src-main/experiments/plan src-main/experiments/questions
      src-main/explain/plan src-renderer/features/experiments src-renderer/views/ExperimentsView.vue`,
    tests: 'e2e/experiments e2e/views/overload e2e/views/plan e2e/views/question e2e/views/editor',
  },
  'What if': {
    files: `src-main/experiments/what-if src-main/lab/what-if src-renderer/features/what-if
      src-renderer/views/WhatIfView.vue src-main/explain/reproduction`,
    tests: 'cluster/traces/what-if unit/released/finished-folders e2e/run-again e2e/views/what-if',
  },
  exercises: {
    files: `src-main/exercises src-main/lab/teaching src-renderer/features/exercises
      src-renderer/stores/attempt.ts src-renderer/views/ExercisesView.vue resources/exercises`,
    tests: `unit/exercises cluster/scenarios/exercises e2e/exercise e2e/exercises-by-mouse
      e2e/views/exercise-editor`,
  },
  editor: {
    files: `src-main/lab/authoring src-main/lab/documents src-main/scenarios/problems
      src-renderer/features/editor src-renderer/stores/documents.ts src-renderer/views/EditorView.vue
      resources/schemas resources/templates`,
    tests: 'unit/lab/documents e2e/views/editor e2e/views/exercise-editor',
  },
  'command line': {
    files: 'src-main/bench src-main/cli src-main/text resources/completion',
    tests:
      'unit/cli cluster/bad-input cluster/examples-in-docs cluster/json-reference cluster/output-in-docs',
  },
  'commands on traces': {
    files: 'src-main/cli/traces',
    tests: `cluster/traces/bookmarks cluster/traces/diagnose cluster/traces/exchange cluster/traces/report
      cluster/traces/sql`,
  },
  manual: {
    files: 'README.md resources/docs',
    tests: 'cluster/examples-in-docs cluster/json-reference cluster/output-in-docs',
  },
  'the lab behind the window': {
    files: 'src-main/api src-main/lab',
    tests: 'unit/lab cluster/scenarios/scenario-verdict cluster/unattended e2e/window',
  },
  'hosts of the window': {
    files: 'src-main/browser src-main/desktop src-renderer/bridge',
    tests: 'unit/desktop e2e/browser-host e2e/dev e2e/idle e2e/window',
  },
  packages: {
    files: `src-main/desktop/packaging resources/packaging electron.vite.config.ts package.json
      package-lock.json`,
    tests: 'package',
  },
  'test runner': {
    files: '.ci package.json',
    tests: 'unit/runner',
  },
  'what every view shares': {
    files: `src-renderer/App.vue src-renderer/commands src-renderer/components src-renderer/index.html
      src-renderer/main.ts src-renderer/shell src-renderer/stores src-renderer/styles
      src-renderer/views/available.ts src-renderer/wording src-renderer/features/help
      src-renderer/features/search src-renderer/views/HelpView.vue`,
    tests:
      'e2e/controls e2e/first-sight e2e/focus e2e/gallery e2e/keyboard-journey e2e/small-window e2e/views/places e2e/window',
  },
  'Home, samples and tours': {
    files: `src-main/lab/content src-renderer/features/home src-renderer/features/tour
      src-renderer/views/HomeView.vue resources/samples resources/tours`,
    tests: 'unit/lab/bundled-tour unit/lab/sample cluster/traces/sample-logs e2e/exchange e2e/first-run',
  },
  'list of runs and new runs': {
    files: 'src-renderer/features/cluster-settings src-renderer/features/runs',
    tests: 'e2e/all-runs e2e/etcd e2e/exchange e2e/foreign e2e/own-program e2e/run-again',
  },
  storage: {
    files: 'src-main/lab/storage src-renderer/features/storage test/support/full-disk.c',
    tests: 'cluster/disk-space cluster/traces/free-space e2e/storage',
  },
  'Cluster view and faults': {
    files: `src-renderer/features/cluster src-renderer/features/faults src-renderer/stores/control.ts
      src-renderer/views/ClusterView.vue src-main/explain/narration`,
    tests: `unit/window/cluster unit/narration e2e/etcd e2e/faults e2e/views/narration e2e/views/paxos
      e2e/views/stories e2e/views/writes`,
  },
  Timeline: {
    files: `src-main/explain/drawing src-main/explain/timeline src-renderer/features/timeline
      src-renderer/stores/timeline.ts src-renderer/stores/timeline-filter.ts
      src-renderer/stores/viewport-controller.ts src-renderer/views/TimelineView.vue`,
    tests: 'e2e/controls e2e/faults/membership e2e/views/follow e2e/views/timeline e2e/views/timeline-hand',
  },
  playback: {
    files: `src-renderer/features/playback src-renderer/features/time-bar src-renderer/stores/cursor.ts
      src-renderer/stores/playback.ts`,
    tests: 'e2e/ended e2e/faults/steering e2e/views/timeline',
  },
  inspector: {
    files: 'src-main/explain/following src-renderer/features/following src-renderer/features/inspector',
    tests: `e2e/views/duel e2e/views/elections e2e/views/follow e2e/views/paxos e2e/views/paxos-words
      e2e/views/stories`,
  },
  'notes and places': {
    files: 'src-main/trace/bookmarks.ts src-renderer/features/notes src-renderer/features/places',
    tests: 'cluster/traces/bookmarks e2e/views/follow e2e/views/places e2e/views/report e2e/views/story',
  },
  Compare: {
    files: `src-renderer/features/compare src-renderer/stores/other-run.ts
      src-renderer/views/CompareView.vue src-renderer/features/runs/CompareDialog.vue src-main/explain/comparison`,
    tests: 'e2e/run-again e2e/views/compare',
  },
  images: {
    files: 'src-main/explain/drawing src-renderer/features/images',
    tests: 'e2e/views/images',
  },
};

export const splitNames = (names: string): string[] => names.split(/\s+/);

/** True if a list of `FEATURES` names the path, or a folder that contains it. */
const isListed = (names: string, file: string): boolean =>
  splitNames(names).some((name) => `${file}/`.startsWith(`${name}/`));

/** Returns the names of the features that a file belongs to. */
export const findFeatures = (file: string): string[] =>
  Object.keys(FEATURES).filter((name) => isListed(FEATURES[name]!.files, file));

export const isTestOfFeature = (file: string, feature: string): boolean =>
  isListed(FEATURES[feature]!.tests, file.replace(/^test\/|\.slow\.test\.ts$/g, ''));
