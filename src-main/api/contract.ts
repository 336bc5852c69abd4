/**
 * The API between the UI and the backend, used over both Electron IPC and WebSocket. Every call names its
 * run, because the backend has no "current" trace. The UI never sends file paths.
 */
import type { z } from 'zod';
import type { savedRunSummarySchema, scenarioVerdictSchema } from './run-summary-schema.ts';
import type { MethodName, MethodParams, StreamName } from './schemas.ts';
import type { Demonstration } from './demonstration.ts';
import type { GalleryIncident, GalleryRun, WhyQuestion } from './gallery-types.ts';
import type { RuleAnswer, RuleSearchProgress } from './rule-answer.ts';
import type { StageOverview } from './stage-types.ts';
import type { CleanupPlan, CleanupResult, StorageUsage } from './storage.ts';
import type { Tour } from './tour.ts';
import type { CheckProgress, TraceCheckResult } from '../checks/model/verdict.ts';
import type { ClaimListItem } from '../experiments/model/claim.ts';
import type { Plan, PlanProblem, PlanProgress } from '../experiments/model/plan.ts';
import type {
  ExperimentOrigin,
  ExperimentPreview,
  ExperimentSummary,
  GridPointTrials,
  PublishedLatencyCurves,
  ResultsId,
  ExperimentResults,
  ExperimentRunSummary,
  RunningExperiment,
} from '../experiments/model/results.ts';
import type { WhatIfProgress, WhatIfResult } from '../experiments/model/what-if.ts';
import type { StudentSubmission } from '../exercises/model/results.ts';
import type { ProtocolId } from '../consensus/protocols.ts';
import type { GroupChoice } from '../formats/model/exchange-formats.ts';
import type { LiveSnapshot } from '../trace/model/state/live-snapshot.ts';
import type { TraceStatus } from '../trace/model/queries/queries.ts';
import type { BookmarkRow } from '../trace/model/queries/rows.ts';
import type { SqlPreset, SqlResult } from '../trace/model/queries/sql.ts';
import type { CommandResult } from '../trace/model/commands/commands.ts';
import type { CourseSummary, ExerciseAttempt, ExerciseCheck } from './exercise-types.ts';
import type { Abilities } from '../trace/model/coverage/abilities.ts';
import type { DocumentContent, DocumentStatus, DocumentVersion, SavedDocument } from './document-types.ts';

export type { MethodName, MethodParams, StreamName, StreamParams } from './schemas.ts';
export type NewRunRequest = MethodParams<'startRun'>;
export type ScenarioRunRequest = Omit<MethodParams<'startScenario'>, 'name'>;
export type ForkRequest = MethodParams<'forkRun'>;
export type RerunRequest = MethodParams<'runAgain'>;
export type RecordingLimitOptions = Pick<NewRunRequest, 'traceBytesMax'>;
export type ProgramRequest = Pick<NewRunRequest, 'program'>;
export type ClusterOptions = NonNullable<NewRunRequest['options']>;
type TimerOptions = Required<Pick<ClusterOptions, 'electionTimeoutMs' | 'heartbeatMs'>>;

/** The id of a run, a UUIDv7. */
export type RunId = string;

/**
 * Whether a feature is available in this environment (desktop app or browser), with the reason if it is not.
 */
interface FeatureAvailability {
  available: boolean;
  reason?: string;
}

export interface AvailableFeatures {
  host: 'desktop' | 'browser';
  platform: string;
  version: string;
  /** Whether the lab's own nodes can be paused. `systemAbilities` covers the other systems. */
  pause: FeatureAvailability;
  /** What each system cannot do, by system id. A system that is not listed has no limits. */
  systemAbilities?: Record<string, Abilities>;
  /** Whether a native dialog for opening files is available. Without one, the UI uploads the file. */
  openDialog: FeatureAvailability;
  /** Whether reports can be saved as PDF. HTML is always available. */
  pdf: FeatureAvailability;
  limits: { nodesMin: number; nodesMax: number; clientsMax: number; uploadBytesMax: number };
  dataFolder: string;
}

export interface RunSummary extends Omit<z.infer<typeof savedRunSummarySchema>, 'status'> {
  /** `live` if the cluster is running, `refused` if the file cannot be opened, and otherwise the trace's status. */
  status: 'live' | TraceStatus | 'refused';
  /**
   * Whether the run met its scenario's expectations. Present only for a finished scenario that was run on
   * this machine.
   */
  verdict?: ScenarioVerdict;
  /** The verification status of an external trace, which can be used while it is being verified. */
  verification?: TraceVerificationStatus;
  /** When a window last opened the run, as an ISO 8601 string. */
  openedAt?: string;
  /** The headline of the run's summary, once a window has shown it. */
  headline?: string;
  /** Why the lab stopped the run, if neither the user nor a scenario did. */
  stopReason?: string;
  /** Set for a saved attempt in which the student on this computer solved an exercise. */
  isSolved?: true;
  /** Present if the user has opened another copy of the run since the lab started. */
  merge?: NoteMerge;
}

/** The numbers of notes that another copy of a run added, changed and removed. */
export interface NoteMerge {
  /** Differs for each merge. */
  id: string;
  added: number;
  changed: number;
  removed: number;
}

export type ScenarioVerdict = z.infer<typeof scenarioVerdictSchema>;
/**
 * The status of the integrity check of an external trace. A separate process performs the check by reading
 * the whole file once.
 */
export type TraceVerificationStatus =
  | { state: 'waiting' }
  | { state: 'verifying'; share: number; bytes: number; ofBytes: number }
  | { state: 'sound' }
  /** The trace is damaged, so the displayed data may be incomplete. `text` describes the damage. */
  | { state: 'damaged'; text: string };

/** An external trace that is being copied into the data folder. */
export interface TraceCopyInProgress {
  name: string;
  bytes: number;
  ofBytes: number;
}

export interface TimerProfileSummary extends TimerOptions {
  name: string;
  title: string;
  description: string;
  /** False for a profile that menus leave out, unless it is the default of the selected system. */
  isListed: boolean;
  preVote?: boolean;
  checkQuorum?: boolean;
}

/** The id of the system that consists of the lab's own nodes. */
export const OWN_SYSTEM_ID = 'lab';

/** Software that can run as the nodes of a cluster: the lab's own nodes, or a real system such as etcd. */
export interface SystemSummary {
  id: string;
  name: string;
  /** The installed version. Absent for the lab's own nodes, and if the program is missing. */
  version?: string;
  /** Present if the system cannot run on this machine. Says what is wrong and how to install it. */
  missing?: string;
  /** The only protocol that the system implements. Absent if the protocol can be chosen. */
  protocol?: ProtocolId;
  /** The profile that its runs use by default. */
  profile?: string;
  /** The names of the options that the lab can set. By default, all. */
  settableOptions?: readonly string[];
  /** Sentences about how the lab sets up this system. */
  notes: readonly string[];
  /** True if its nodes run the user's own program. The lab cannot set that program's timers or options. */
  needsProgram?: true;
}

/** The user's own program, which was named with `serve --bin` or chosen in the desktop's file dialog. */
export interface ProgramSummary {
  id: string;
  /** The base name of the program or its script. */
  name: string;
}

export interface ScenarioSummary {
  name: string;
  /** The heading that the scenario is listed under. */
  group: string;
  title: string;
  description: string;
  protocol: ProtocolId;
  /** The id of the system that the scenario names, if any. */
  system?: string;
  nodes: number;
  profile: string;
  /** For an incident or a question, the scenario with the fix or the rule, which is not listed by itself. */
  fix?: { name: string; title: string };
  /** For a question, the other ways to ask it. */
  wordings?: readonly string[];
  /** Set for a file in the user's data folder. */
  isOwn?: true;
}

export interface ForkResponse {
  runId: RunId;
  /**
   * True if the fork is now running as a live cluster. False if it was simulated and has already finished.
   */
  live: boolean;
  /** Sentences that say which actions of the original the fork did not repeat or, if it is live, will not repeat. */
  notRepeated: string[];
  /** Says why a simulated fork repeated the recorded actions instead of the remaining steps. */
  timedBecause?: string;
  /** A sentence that states what was verified to be identical in the original run and the fork. */
  same: string;
  /** One sentence for each part of the original state that could not be restored. */
  notRestored: string[];
  /**
   * Set if a simulated run could not be replayed, so the fork runs on real processes instead. It says why the
   * replay failed.
   */
  replayMismatch?: string;
}

/** A preview of the run that a rerun would start. */
export interface RerunPlan {
  protocol: ProtocolId;
  profile: string;
  seed: number;
  nodes: number;
  /** True if the rerun would be simulated, and false if it would start a live cluster. */
  simulated: boolean;
  /** One sentence for each setting of the original run that the rerun cannot keep. */
  notes: readonly string[];
}

export interface RerunResponse {
  runId: RunId;
  live: boolean;
  notes: readonly string[];
}

/** A run that has started. */
export interface StartedRun {
  runId: RunId;
  /** Set for a scenario with many Raft groups. It was simulated, so the run has already ended. */
  hasRanges?: true;
  /**
   * Sentences about what differs from the request, such as options that were ignored because the protocol or
   * system does not support them.
   */
  leftOut?: string;
}

/** An export or import in progress. */
export interface ImportExportInProgress {
  id: number;
  kind: 'export' | 'import';
  /** The file name. */
  name: string;
  phase: 'extracting' | 'reading' | 'recording' | 'checking' | 'writing';
  /** The progress, from 0 to 1. */
  share: number;
}

export interface ExportResponse {
  /** The file name. */
  name: string;
  bytes: number;
  events: number;
  /** A single-use download URL, or null if the desktop app already saved the file where the user chose. */
  download: string | null;
  /**
   * The handle to pass to `showExport`, or null if the app cannot show files in the system's file manager.
   */
  shownAs: string | null;
}

/** The progress of checking a trace, with the result once it is finished. */
export interface TraceCheckStatus extends CheckProgress {
  check: TraceCheckResult | null;
}

export interface HelpPageSummary {
  name: string;
  title: string;
  /** Search ranks a guide above a reference page, and finds an appendix only by its title and introduction. */
  kind?: 'guide' | 'reference' | 'appendix';
  /** The heading that the page is listed under, such as `Learn and teach`. */
  part?: string;
  /** The page's line in the table of contents. */
  description?: string;
}

/** Maps each API method to its result. `schemas.ts` defines the parameters. */
interface ApiMethods {
  capabilities: AvailableFeatures;
  listRuns: { runs: RunSummary[] };
  listProfiles: { profiles: TimerProfileSummary[] };
  /** Lists the systems, starting with the lab's own nodes. Each call looks for their programs again. */
  listSystems: { systems: SystemSummary[]; program?: ProgramSummary };
  /** Shows the host's file dialog for choosing the user's own program. Returns null if the user cancelled. */
  chooseProgram: ProgramSummary | null;
  /** Lists the user's scenarios and the bundled ones. `invalid` has the user's files that cannot run. */
  listScenarios: { scenarios: ScenarioSummary[]; invalid?: { name: string; problem: string }[] };
  /** Returns, by scenario name, why each bundled scenario that cannot run on a system cannot. */
  listUnsupportedScenarios: { reasons: Record<string, string> };
  startRun: StartedRun;
  /** Starts a listed scenario as a live run. One that needs the simulation is simulated to its end instead. */
  startScenario: StartedRun;
  /** Starts a cluster that builds the logs, and then keeps running. Rejects if no history is found. */
  startGivenLogs: StartedRun;
  /** Repeats the simulation behind the editor's preview, and saves it as a run. */
  openPreview: StartedRun;
  /** Simulates a file from an answer of `searchRules`, and saves it as a run. */
  simulateRunFile: { runId: RunId };
  /** The progress of the scenario that is being simulated to its end, or null if there is none. */
  scenarioProgress: { text: string | null };
  /** Cancels that simulation, so that the call that started it rejects. */
  cancelScenario: object;
  /**
   * Starts a scenario file, and adds it to the user's scenarios. `file` is its name without a folder. If it is invalid, the error gives the
   * line and column.
   */
  startOwnScenario: StartedRun;
  /**
   * Starts one stage on the chosen program. Without `stage`, it runs the stages that have not passed, up to the first
   * failure, or all stages if all have passed. The `stages` stream reports the progress.
   */
  runStages: object;
  /** Stops the running stage without saving a result. Returns once its cluster is down. */
  stopStages: object;
  /** Moves a program's stage results to the trash folder. */
  clearStageResults: object;
  /** Returns the run of a stage's result, and the time of a failure that has no finding. Rejects if it was deleted. */
  openStageTrace: { runId: RunId; atNs: number | null };
  /** Lists the exercises in the order in which they are meant to be done. */
  listExercises: CourseSummary;
  /**
   * Replaces the built-in exercises with an exercise pack or a single exercise. If the file is invalid, the
   * error gives the line and column.
   */
  openCourse: CourseSummary;
  /** Switches back to the built-in exercises. */
  closeCourse: CourseSummary;
  /** Copies a file to the user's own exercises, for a pack that names it. Rejects if another file has its name. */
  importExercise: object;
  /** Returns a pack file that opens on any computer, because it includes the user's own exercises. */
  makePack: { file: string; text: string };
  /** Returns the results file for the student to submit. `name` may be empty. */
  handInResults: { file: string; text: string };
  /** Parses a submitted results file. If it is invalid, the error gives the line and column. */
  readResults: { student: StudentSubmission };
  /**
   * Prepares a shared computer for the next student by moving the exercise results and recorded attempts to
   * the trash folder.
   */
  nextGroup: CourseSummary;
  /** Sets up an exercise's cluster for the student. If `shown` is true, the app demonstrates the solution. */
  startExercise: StartedRun;
  /**
   * Returns the progress of a live or saved attempt, or null if the run is not an exercise. For a live run,
   * the most recent events are not graded yet.
   */
  exerciseAttempt: { attempt: ExerciseAttempt | null };
  /** Records a student's action in the trace, where the grader reads it. */
  noteInExercise: object;
  /**
   * Performs the action of an exercise button. Returns once the action has started, and rejects if it is not
   * possible.
   */
  pressOffer: object;
  /** Ends the faults that keep the current step of an exercise from completing, if there are any. */
  undoExerciseFault: object;
  /**
   * Forks a run at a point in time, stopping it first if it is live. Forking a run on real processes starts a
   * live cluster. Forking a simulated run produces a finished trace.
   */
  forkRun: ForkResponse;
  /** Previews a rerun. Rejects if the new protocol or system does not support something that the original run did. */
  planAgain: RerunPlan;
  /** Starts a rerun, stopping the original run if it is live. */
  runAgain: RerunResponse;
  /**
   * Cancels the rerun of the given run, if it is being simulated, and removes the rerun's files. The pending
   * `runAgain` call then rejects.
   */
  cancelAgain: object;
  /** Lists the results that are saved with a run, newest first: for each incident, the usual changes and the user's last. */
  listWhatIfs: { results: WhatIfResult[] };
  /** Simulates and saves the typical runs of a saved result, as it was and with the named change. */
  openTypicalRuns: { baseline: RunId; changed: RunId };
  /** Returns a scenario that repeats the commands of a live or saved run, with long idle times shortened. */
  scenarioOfRun: { text: string };
  /** Returns the text of an exercise that repeats a live or saved run, or the scenario in `text`. It takes seconds. */
  draftExercise: { text: string };
  /** Returns the text of a drafted exercise with one more step, which takes seconds, or without its last step. */
  changeExerciseSteps: { text: string };
  /** Stops the cluster and closes the trace. Returns when the trace is complete. */
  stopRun: RunSummary;
  /** Records that a window has opened the run. The trace does not change. */
  noteRunOpened: object;
  /** Remembers the headline of a finished run's summary, for the list of runs. */
  noteRunHeadline: object;
  renameRun: RunSummary;
  /** Moves the trace to the trash in the data folder. */
  deleteRun: object;
  measureStorage: StorageUsage;
  /** Lists what `freeSpace` would delete. It includes saved runs only if `olderThanDays` is given. */
  planCleanup: CleanupPlan;
  /** Permanently deletes the items of a plan. */
  freeSpace: CleanupResult;
  /** Shows the host's file dialog and opens the chosen files. Returns null if the user cancelled. */
  openTraceDialog: { runId: RunId } | null;
  /** Opens the bundled recording of a leader crash. Opening it again reuses the same copy. */
  openSample: { runId: RunId };
  /** Opens the tour that Home offers, and adds its recordings to the saved runs. */
  openBundledTour: Tour;
  /** Lists the well-known incidents of the gallery. */
  listIncidents: { incidents: GalleryIncident[] };
  /** Lists the questions of _Why?_, in the order in which they are shown. */
  listWhyQuestions: { questions: WhyQuestion[] };
  /**
   * Runs a scenario of an incident or of a question to the end, and returns its notes as a tour. Calling it again
   * reuses the run. Rejects if the run does not meet the scenario's expectations.
   */
  runIncident: GalleryRun;
  /** Cancels the run of an incident's scenario. The pending `runIncident` call then rejects. */
  cancelIncident: object;
  /** Parses a tour and checks it against its runs. If it is invalid, the error gives the line and column. */
  openTour: Tour;
  /** Returns a tour with one step for each bookmark of a run. `file` is a suggested file name. */
  tourOfRun: { file: string; text: string };
  /**
   * Exports a trace to a location that the user chooses. Returns null if the user cancelled. `table` applies
   * to CSV, and `compressed` to `qlab`.
   */
  exportTrace: ExportResponse | null;
  /** Like `exportTrace`, for a report or a replay page. `range` limits a replay page to a part of the run. */
  exportReport: ExportResponse | null;
  /** Reveals an exported file in its folder. Rejects if the file no longer exists. */
  showExport: object;
  cancelTransfer: object;
  /** Returns the Raft groups in the logs of a run, if there are several and the lab still has those logs. */
  listImportGroups: { groups: GroupChoice | null };
  /** Imports another Raft group from the logs of a run, as a new run. */
  importGroup: { runId: RunId };
  /** Rejects with the reason if no logs can be added to the run. */
  checkLogSources: Record<string, never>;
  /** Rejects with the reason if the members of the run cannot be named. */
  listMemberNames: { members: MemberName[] };
  /** Returns a new run. A member that is not listed gets its original name. */
  nameMembers: { runId: RunId };
  execute: CommandResult;
  /** Runs any query on a live or saved trace. */
  query: unknown;
  /**
   * Runs a user's read-only SQL on a live or saved trace, within `SQL_LIMITS`. It cancels the run's previous
   * query. Big integers and blobs are returned as text.
   */
  runSql: SqlResult;
  /** Cancels the run's SQL query, if there is one. The pending `runSql` call then rejects. */
  cancelSql: object;
  /** Returns the column names of each table, and the bundled queries. */
  describeSql: { tables: Record<string, string[]>; presets: SqlPreset[] };
  /** Adds a bookmark to a live or saved trace file. Use the `bookmarks` query to list them. */
  addBookmark: BookmarkRow;
  changeBookmark: object;
  removeBookmark: object;
  /** Returns the text of a scenario, exercise or experiment, which may be invalid. */
  readDocument: DocumentContent;
  /** Saves a new file, from a template if there is no text. `isCopy` adds "(copy)" to its title. */
  createDocument: SavedDocument;
  /** Saves one of the user's files. If it no longer has `revision`, it is kept, and the text becomes a new file. */
  saveDocument: SavedDocument;
  /** Adds a text that `previewDocument` found valid to the versions of one of the user's files. */
  keepDocumentVersion: object;
  /** Lists the versions of one of the user's files, newest first. */
  listDocumentVersions: { versions: DocumentVersion[] };
  /** Renames one of the user's files. A name that is taken gets a number. */
  renameDocument: { name: string };
  /** Moves one of the user's files to the trash. Its runs and results are kept. */
  deleteDocument: object;
  /** Lists the bundled experiments, followed by the user's. */
  listExperiments: { experiments: ExperimentSummary[] };
  /**
   * Saves a user's experiment, under a new name if its own is taken. `file` is its name without a folder. If
   * it is invalid, the error gives the line and column.
   */
  addExperiment: { experiment: ExperimentSummary };
  /** Creates and saves an experiment that compares ranges of election timeouts. */
  compareTimeouts: { experiment: ExperimentSummary };
  /** Lists the measurement curves from published papers that can be overlaid on experiment results. */
  listPublished: { published: PublishedLatencyCurves[] };
  /** Checks that the selected system can run an experiment, without starting it. */
  previewExperiment: ExperimentPreview;
  /**
   * Runs an experiment in a separate process, with `trials` trials per configuration. Only one can run at a
   * time. An identical interrupted run is resumed.
   */
  startExperiment: { resultsId: ResultsId };
  /** Resumes an interrupted experiment. */
  resumeExperiment: object;
  /** Stops the running experiment and keeps its completed trials. */
  stopExperiment: object;
  /**
   * Returns an experiment's results so far. `reference` is the configuration that the others are compared
   * with (default: the first).
   */
  experimentOutcome: ExperimentResults;
  /** Returns the per-trial values of the given measures. */
  experimentTrials: { points: GridPointTrials[] };
  /** Finds the file that results came from. Null if it is not in the data folder. */
  experimentOrigin: { origin: ExperimentOrigin | null };
  /** Saves how the results are drawn. Rejects if their folder is read-only. */
  saveFigureChoice: object;
  /**
   * Lists the claims (common statements about Paxos and Raft that the app can test) with
   * their latest verdicts.
   */
  listClaims: { claims: ClaimListItem[] };
  /**
   * Runs the experiments that test the claims with the given ids, or all claims if the list is
   * empty. They are simulated where possible. An identical run that was interrupted is resumed.
   */
  measureClaims: object;
  /** Opens one of the traces that were saved while testing a claim. `trace` is its index. */
  openClaimTrace: { runId: RunId };
  /**
   * Opens the trace of one trial of an experiment. If a simulated trial has no saved trace, it is simulated
   * again, which gives the same result.
   */
  openTrial: { runId: RunId };
  /** Returns the settings that the UI last saved, or null if there are none. */
  settings: { text: string | null };
  keepSettings: object;
  /** The bundled questions, exercises, experiments and claims, for the search of Help. */
  listDemonstrations: { demonstrations: Demonstration[] };
  /** Lists the help pages in reading order. */
  listHelp: { pages: HelpPageSummary[] };
  help: { markdown: string };
}
export type MethodResult<M extends MethodName> = ApiMethods[M];

/**
 * Maps each stream to its snapshot type. Only the latest snapshot is sent, at most 30 times
 * per second, and only after the previous one was acknowledged.
 */
interface ApiStreams {
  live: LiveSnapshot;
  /** The list of runs, sent whenever it changes. */
  runs: { runs: RunSummary[]; incoming?: TraceCopyInProgress[] };
  /** The stages with the results of one program, including results from the command line. */
  stages: StageOverview;
  /** The exports and imports in progress. */
  transfers: { transfers: ImportExportInProgress[] };
  /**
   * Experiment results, newest first, and the running experiment. `error` is the reason why the last
   * experiment ended early.
   */
  experiments: { results: ExperimentRunSummary[]; running: RunningExperiment | null; error: string | null };
  /**
   * Computes the plan of `quorum-lab plan`: its progress, and then the plan or the reason why there is none.
   * Unsubscribing cancels the computation.
   */
  plan: { progress: PlanProgress } | { plan: Plan } | { problem: PlanProblem };
  /** Tries to break changed rules: the progress, and then the answer. Unsubscribing cancels the search. */
  searchRules: { progress: RuleSearchProgress } | { answer: RuleAnswer };
  /** Checks an exercise's text, and sends one result or ends with the reason. Unsubscribing cancels the check. */
  checkExercise: ExerciseCheck;
  /**
   * Computes the result of `quorum-lab what-if` for a finished run, and saves it with the run: the progress, and then
   * the result or the reason why there is none. Unsubscribing cancels the computation.
   */
  whatIf: { progress: WhatIfProgress } | { result: WhatIfResult } | { reason: string };
  /**
   * Opens a range of a run with many Raft groups: the progress from 0 to 1, and then the run whose trace holds
   * that range. Unsubscribing cancels the simulation. If it fails, the stream ends with the reason.
   */
  openRange: { share: number } | { runId: RunId };
  /**
   * Checks all rules and linearizability on a saved trace, or on what a live run has recorded so far. The
   * check stops when its last subscriber leaves, and its result is cached until the trace changes. If it
   * fails, the stream ends with the reason.
   */
  checkRun: TraceCheckStatus;
  /** Validates the editor's text, and then simulates it if it is a scenario. Unsubscribing cancels both. */
  previewDocument: DocumentStatus;
}
export type StreamSnapshot<S extends StreamName> = ApiStreams[S];

/** A member of a run from server logs. */
export interface MemberName {
  node: string;
  /** The name, id or address that the logs give. */
  originalName: string;
  /** The name that the user gave, or an empty string. */
  name: string;
}
