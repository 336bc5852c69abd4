/**
 * The contract between a window and the lab. Every call names its run; the lab has no "current" trace. The same
 * contract travels over Electron's IPC and over a WebSocket. No SQL and no paths come from the window.
 */
import type { CheckProgress, TraceCheck } from '../checks/model/verdict.ts';
import type { ListedClaim } from '../experiments/model/claim.ts';
import type {
  ExperimentSummary,
  TimeoutRange,
  PointTrials,
  PublishedCurves,
  ResultsId,
  ResultsOutcome,
  ResultsSummary,
  RunningExperiment,
  TrialEngine,
} from '../experiments/model/results.ts';
import type { Student } from '../exercises/model/results.ts';
import type { ProtocolId } from '../consensus/protocols.ts';
import type { ExportFormat, ExportTable } from '../trace/model/exchange-formats.ts';
import type { LiveSnapshot } from '../trace/model/live-snapshot.ts';
import type { ForkedFrom, QueryName, TraceStatus } from '../trace/model/queries.ts';
import type { BookmarkRow } from '../trace/model/rows.ts';
import type { Command, CommandResult } from '../trace/model/commands.ts';
import type { CourseShown, ExerciseAttempt, ExerciseNote } from './exercise-shown.ts';

/** UUIDv7. */
export type RunId = string;

/** Whether this host can do a thing, and if not why, in one sentence. */
export interface Capability {
  available: boolean;
  reason?: string;
}

export interface Capabilities {
  host: 'desktop' | 'browser';
  platform: string;
  version: string;
  /** Pausing a node with SIGSTOP. */
  pause: Capability;
  /** A native open dialog; without it the window uploads the file. */
  openDialog: Capability;
  /** Reports as PDF; as HTML they can be had everywhere. */
  pdf: Capability;
  limits: { nodesMin: number; nodesMax: number; clientsMax: number; uploadBytesMax: number };
  dataFolder: string;
}

export interface RunSummary {
  runId: RunId;
  title: string;
  /** live: its cluster runs now; others as the trace says; refused: the file cannot be opened, see `error`. */
  status: 'live' | TraceStatus | 'refused';
  startedAt: string;
  durationNs: number;
  nodes: number;
  protocol: string;
  profile: string;
  events: number;
  messages: number;
  elections: number;
  fileBytes: number;
  error: string | null;
  /** How often rules were found broken; absent while it runs. */
  findings?: number;
  /** The run that this one was forked from, and at which moment of it. */
  forkedFrom?: ForkedFrom;
  /** Absent unless a scenario was run here and is over. */
  verdict?: ScenarioVerdict;
  /** How far the check of a foreign trace is; the trace can be used meanwhile. */
  verification?: Verification;
}

/** Whether a run was as its scenario expects, as `lab run` says it. */
export interface ScenarioVerdict {
  ok: boolean;
  /** In a sentence or two. */
  text: string;
  /** The expectation that was the first not to be met, and when that was seen. */
  firstUnmet?: { text: string; atNs: number };
  /** The mistake that was planted in the nodes, a sentence. */
  planted?: string;
}

/** Whether a trace from elsewhere is sound: read through once, by a process of its own. */
export type Verification =
  | { state: 'waiting' }
  | { state: 'verifying'; share: number; bytes: number; ofBytes: number }
  | { state: 'sound' }
  /** What is shown may be incomplete; the text says what is wrong. */
  | { state: 'damaged'; text: string };

/** A trace from elsewhere that is being copied into the data root. */
export interface IncomingTrace {
  name: string;
  bytes: number;
  ofBytes: number;
}

export interface Timers {
  electionTimeoutMs: { min: number; max: number };
  heartbeatMs: number;
}

export interface ProfileSummary extends Timers {
  name: string;
  title: string;
  description: string;
}

export interface ScenarioSummary {
  name: string;
  /** The heading under which it stands among others. */
  group: string;
  title: string;
  description: string;
  nodes: number;
  profile: string;
}

/** What holds for the recording of any run of processes. */
export interface RecordingAsked {
  /** The run ends in order once its trace is so large; without it only when the disk is nearly full. */
  traceBytesMax?: number;
}

export interface NewRun extends RecordingAsked {
  nodes: number;
  /** Raft unless said. */
  protocol?: ProtocolId;
  profile: string;
  /** Instead of the profile's. */
  options?: Partial<Timers>;
  title?: string;
  seed?: number;
  /** Workload clients from the start. */
  clients?: number;
}

/** How a run goes on from a moment of another one. What is left out is as it was. */
export interface ForkAsked extends RecordingAsked {
  runId: RunId;
  atNs: number;
  options?: Partial<Timers> & { preVote?: boolean; checkQuorum?: boolean };
  /** Seed of everything random after the moment. */
  seed?: number;
  /** Actions that a simulated run had planned after the moment happen as well. */
  keepFaults?: boolean;
  /** How many clients write in a fork of processes. */
  clients?: number;
}

export interface ForkAnswer {
  runId: RunId;
  /** Its cluster runs now; otherwise it was simulated to its end. */
  live: boolean;
  /** What was found to be the same in both runs, in one sentence. */
  same: string;
  /** What was there at the moment and is not in the new run, a sentence each. */
  notRestored: string[];
  /** Why a simulated run was restored on real processes instead of replayed. */
  replayMismatch?: string;
}

/** A run once more, with something else. What is left out is as it was. */
export interface AgainAsked extends RecordingAsked {
  runId: RunId;
  protocol?: ProtocolId;
  profile?: string;
  seed?: number;
}

/** The run that would begin. */
export interface AgainPlan {
  protocol: ProtocolId;
  profile: string;
  seed: number;
  nodes: number;
  /** The run is simulated to its end at once; otherwise a cluster runs. */
  simulated: boolean;
  /** A sentence for each thing that the new run cannot take from the first. */
  notes: readonly string[];
}

export interface AgainAnswer {
  runId: RunId;
  live: boolean;
  notes: readonly string[];
}

/** A run that has begun. */
export interface StartedRun {
  runId: RunId;
  /** Which options of its profile were left out, because its protocol does not have them, in a sentence. */
  leftOut?: string;
}

/** A `BookmarkRow` without the fields that say nothing. */
export interface NewBookmark {
  atNs: number;
  /** The selected event or message. */
  event?: string;
  title: string;
  note: string;
  /** The stretch of the run that is shown. */
  fromNs?: number;
  toNs?: number;
}

/** A trace on its way out or a file on its way in. */
export interface Transfer {
  id: number;
  kind: 'export' | 'import';
  /** What the file is called. */
  name: string;
  phase: 'reading' | 'recording' | 'writing';
  /** From 0 to 1. */
  share: number;
}

export interface ExportAnswer {
  /** What the file is called. */
  name: string;
  bytes: number;
  events: number;
  /** Where a browser fetches it, once; null where the host has put it where the user said. */
  download: string | null;
  /** By this name `showExport` knows the file; null where the host cannot show it in its folder. */
  shownAs: string | null;
}

/** How far the check of a trace has come, and once it is through what it says. */
export interface CheckSnapshot extends CheckProgress {
  check: TraceCheck | null;
}

export interface HelpPageSummary {
  name: string;
  title: string;
  /** The task that it helps with, such as `Start`. */
  group: string;
}

/** Method -> parameters and answer. */
export interface LabMethods {
  capabilities: { params: object; answer: Capabilities };
  listRuns: { params: object; answer: { runs: RunSummary[] } };
  listProfiles: { params: object; answer: { profiles: ProfileSummary[] } };
  listScenarios: { params: object; answer: { scenarios: ScenarioSummary[] } };
  startRun: { params: NewRun; answer: StartedRun };
  /** Runs a shipped scenario as a live run; `stopAtFinding`: the cluster is frozen as soon as something is found. */
  startScenario: {
    params: { name: string; stopAtFinding?: boolean } & RecordingAsked;
    answer: StartedRun;
  };
  /**
   * The same of a scenario of one's own. Rejects with file, line and column where it is none. `file`: what it is called, without its folder.
   */
  startOwnScenario: {
    params: { file: string; text: string; stopAtFinding?: boolean } & RecordingAsked;
    answer: StartedRun;
  };
  /** In the order of the course. */
  listExercises: { params: object; answer: CourseShown };
  /** Takes a pack, or a single exercise, in the place of the lab's course. Rejects with line and column. */
  openCourse: { params: { file: string; text: string }; answer: CourseShown };
  /** Back to the lab's own. */
  closeCourse: { params: object; answer: CourseShown };
  /** The file that is handed in, under a name or without one. */
  handInResults: { params: { name: string }; answer: { file: string; text: string } };
  /** The text of a results file that was handed in. Rejects with line and column. */
  readResults: { params: { file: string; text: string }; answer: { student: Student } };
  /** For whoever sits here next: results and recorded attempts go to the trash folder. */
  nextGroup: { params: object; answer: CourseShown };
  /** Prepares a cluster and hands it over; or, with `shown`, does the exercise for who watches. */
  startExercise: { params: { name: string; shown?: boolean } & RecordingAsked; answer: StartedRun };
  /** How far an attempt has come, live or saved; null for a run that is none. Of a live one the last moments are left out. */
  exerciseAttempt: { params: { runId: RunId }; answer: { attempt: ExerciseAttempt | null } };
  /** Notes it in the recording, which is graded by it. */
  noteInExercise: { params: { runId: RunId; note: ExerciseNote }; answer: object };
  /** Does what a button of the exercise says. Answers when that is under way; rejects with a sentence where it cannot be done. */
  pressOffer: { params: { runId: RunId; offer: string }; answer: object };
  /** Goes on from a moment of a run, which is stopped first if it is live. A run of processes gives a live one, a simulated run a saved one. */
  forkRun: { params: ForkAsked; answer: ForkAnswer };
  /** The plan of running it again. Rejects with a sentence where the other protocol cannot do what was done. */
  planAgain: { params: Omit<AgainAsked, 'traceBytesMax'>; answer: AgainPlan };
  /** Does it; the first run is stopped if it is live. */
  runAgain: { params: AgainAsked; answer: AgainAnswer };
  /** Ends the simulation that repeats this run; nothing of it is left, and its `runAgain` rejects. */
  cancelAgain: { params: { runId: RunId }; answer: object };
  /** What was done to the run, live or saved, as the text of a scenario file that does it again; `name` is one for the file. */
  scenarioOfRun: { params: { runId: RunId }; answer: { text: string; name: string } };
  /** Stops the cluster and closes the trace; answers when it is complete. */
  stopRun: { params: { runId: RunId }; answer: RunSummary };
  renameRun: { params: { runId: RunId; title: string }; answer: RunSummary };
  /** Moves the trace to the data root's trash folder. */
  deleteRun: { params: { runId: RunId }; answer: object };
  /** The host's open dialog; null where the user cancelled. */
  openTraceDialog: { params: object; answer: { runId: RunId } | null };
  /** The recorded leader crash that comes with the lab. However often it is opened, there is one copy of it. */
  openSample: { params: object; answer: { runId: RunId } };
  /** In another format, to where the user says; null where the user cancelled. `table` is for CSV. */
  exportTrace: {
    params: { runId: RunId; format: ExportFormat; table?: ExportTable; redact: boolean };
    answer: ExportAnswer | null;
  };
  /** Opens the folder that an exported file lies in. Rejects when it is there no more. */
  showExport: { params: { shownAs: string }; answer: object };
  cancelTransfer: { params: { id: number }; answer: object };
  execute: { params: { runId: RunId; command: Command }; answer: CommandResult };
  /** Every question to a trace, live or saved. */
  query: {
    params: { runId: RunId; query: QueryName; params: object };
    answer: unknown;
  };
  /** Bookmarks stand in the trace file itself, of a live run and of a saved trace alike. Asked for with the query `bookmarks`. */
  addBookmark: { params: { runId: RunId; bookmark: NewBookmark }; answer: BookmarkRow };
  changeBookmark: { params: { runId: RunId; id: string; title: string; note: string }; answer: object };
  removeBookmark: { params: { runId: RunId; id: string }; answer: object };
  /** The lab's own ones first, then those of the user. */
  listExperiments: { params: object; answer: { experiments: ExperimentSummary[] } };
  /**
   * Keeps an experiment of one's own, in the place of an earlier one from a file of the same name. Rejects with file, line and column where it
   * is none. `file`: what it is called, without its folder.
   */
  addExperiment: { params: { file: string; text: string }; answer: { experiment: ExperimentSummary } };
  /** Makes an experiment of one's own that compares ranges of election timeouts, and keeps it. */
  compareTimeouts: { params: { ranges: TimeoutRange[] }; answer: { experiment: ExperimentSummary } };
  /** Forgets one of one's own; its results stay. */
  removeExperiment: { params: { name: string }; answer: object };
  /** Curves that others have published, to lay one's own over. */
  listPublished: { params: object; answer: { published: PublishedCurves[] } };
  /** Runs an experiment in a process of its own, one at a time; `trials` at each point. Where the very same was interrupted it goes on. */
  startExperiment: {
    params: { name: string; engine: TrialEngine; trials: number };
    answer: { resultsId: ResultsId };
  };
  /** Goes on with what was interrupted. */
  resumeExperiment: { params: { resultsId: ResultsId }; answer: object };
  /** Ends the one that runs; what is done stays done. */
  stopExperiment: { params: object; answer: object };
  /** What came out, as far as it has come. `reference`: the point that the others are compared with; the first one, if absent. */
  experimentOutcome: {
    params: { resultsId: ResultsId; reference?: number | undefined };
    answer: ResultsOutcome;
  };
  /** The values of some measures, trial by trial. */
  experimentTrials: {
    params: { resultsId: ResultsId; measures: string[] };
    answer: { points: PointTrials[] };
  };
  /** What the source document claims, with the newest verdicts. */
  listClaims: { params: object; answer: { claims: ListedClaim[] } };
  /** Puts claims to the test, by their ids; none: all. Runs as an experiment does, in the simulation as far as that can be. Goes on where the same was interrupted. */
  measureClaims: { params: { claims: string[] }; answer: object };
  /** Opens one of the traces kept of a claim's trials, by its place among them. */
  openClaimTrace: { params: { claim: string; trace: number }; answer: { runId: RunId } };
  /** Opens the trace of a trial. A simulated one that left none is repeated, and comes to the same. */
  openTrial: { params: { resultsId: ResultsId; point: number; trial: number }; answer: { runId: RunId } };
  /** The documentation pages, Markdown. */
  /** The settings that a window kept last, as it wrote them; null before the first time. */
  settings: { params: object; answer: { text: string | null } };
  keepSettings: { params: { text: string }; answer: object };
  /** In the order in which people need them. */
  listHelp: { params: object; answer: { pages: HelpPageSummary[] } };
  help: { params: { name: string }; answer: { markdown: string } };
}
export type MethodName = keyof LabMethods;
export type MethodParams<M extends MethodName> = LabMethods[M]['params'];
export type MethodAnswer<M extends MethodName> = LabMethods[M]['answer'];

/** Stream -> parameters and snapshot. Latest wins; at most 30 a second; the next only after the last was acknowledged. */
export interface LabStreams {
  live: { params: { runId: RunId }; snapshot: LiveSnapshot };
  /** The list of runs whenever it changes. */
  runs: { params: object; snapshot: { runs: RunSummary[]; incoming?: IncomingTrace[] } };
  /** Exports and imports under way. */
  transfers: { params: object; snapshot: { transfers: Transfer[] } };
  /** Results of experiments, the newest first, and the one that this lab runs; `error`: why the last one came to an early end. */
  experiments: {
    params: object;
    snapshot: { results: ResultsSummary[]; running: RunningExperiment | null; error: string | null };
  };
  /**
   * Checks every rule over a saved trace, or over what a live run has recorded so far, and whether its clients saw one copy of the data. The
   * check ends with its last subscription; what it says is kept as long as the trace is unchanged. Ends with the reason when it fails.
   * `initial`: the value that was there from the beginning, of a history that was imported; as EDN or as bare text.
   */
  checkRun: { params: { runId: RunId; initial?: string }; snapshot: CheckSnapshot };
}
export type StreamName = keyof LabStreams;
export type StreamParams<S extends StreamName> = LabStreams[S]['params'];
export type StreamSnapshot<S extends StreamName> = LabStreams[S]['snapshot'];
