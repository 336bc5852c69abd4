/**
 * The parameters of the API's methods and streams. Every call from the UI is validated against its schema, and
 * this is the only place where API input is checked. `contract.ts` describes each method and its result.
 */
import { CHANGEABLE_RULE_NAMES } from '../consensus/changed-rules/catalog.ts';
import { EXPRESSION_LENGTH_MAX } from '../consensus/changed-rules/expression.ts';
import { z } from 'zod';
import { GIVEN_ENTRIES_MAX, GIVEN_LOGS_MAX, GIVEN_TERM_MAX } from '../scenarios/given-logs/given-logs.ts';
import {
  EXPERIMENT_FILE_CHARS_MAX,
  ELECTION_TIMEOUT_LIMITS_MS,
  TRIALS_MAX,
} from '../experiments/model/results.ts';
import { commandSchema } from '../trace/model/commands/command-schema.ts';
import { EXPORT_FORMATS, EXPORT_TABLES } from '../formats/model/exchange-formats.ts';
import { GIVEN_NAME_LENGTH_MAX } from '../formats/model/given-names.ts';
import { PROTOCOL_IDS } from '../trace/model/protocols/protocols.ts';
import { id, nothing, ns, querySchemas, span, type QueryName } from '../trace/model/queries/query-schemas.ts';
import { NOTE_LENGTH_MAX } from '../trace/model/note-text.ts';
import { SQL_LIMITS } from '../trace/model/queries/sql.ts';
import { REPORT_FORMATS, REPORT_SECTION_NAMES } from '../formats/model/report-formats.ts';
import {
  DOCUMENT_CHARS_MAX,
  HEADLINE_CHARS_MAX,
  SCENARIO_CHARS_MAX,
  SETTINGS_CHARS_MAX,
  MAX_EXERCISE_FILE_CHARS,
} from './limits.ts';
import { figureChoiceSchema } from '../experiments/model/figure-choice-schema.ts';
import { RUN_ID } from './links.ts';
import { planRequestSchema } from './plan-schema.ts';
import { STAGE_OUTCOMES } from './stage-types.ts';
import { DOCUMENT_KINDS } from '../text/file-formats.ts';

// Turn off Zod's code generation, because even its test for `eval` support would violate the UI's content
// security policy.
z.config({ jitless: true });

const runId = z.string().regex(RUN_ID, 'the run id must be a UUID');
const title = z.string().trim().min(1).max(120);
const exercise = z.string().regex(/^[a-z0-9-]{1,64}$/);
const experiment = z.string().regex(/^[a-z0-9-]{1,64}$/);
const stage = z.string().regex(/^[a-z0-9-]{1,64}$/);
const incident = z
  .string()
  .regex(
    /^(incidents|why)\/[a-z0-9-]{1,64}$/,
    'a scenario of the gallery is named incidents/NAME or why/NAME',
  );
const programKey = z.string().regex(/^[0-9a-f]{16}$/);
const claim = z.string().regex(/^[A-Za-z0-9-]{1,64}$/);
const point = z.number().int().min(0).max(10_000);
const TIMEOUT_MS_MAX = 600_000;
const timeoutMs = z
  .number()
  .min(10, 'must be at least 10 ms')
  .max(TIMEOUT_MS_MAX, `must be at most ${TIMEOUT_MS_MAX} ms`);

const documentKind = z.enum(DOCUMENT_KINDS);
const documentName = z.string().regex(/^(bugs\/|incidents\/|stages\/|why\/)?[a-z0-9-]{1,64}$/);
const documentText = z
  .string()
  .max(DOCUMENT_CHARS_MAX, `the editor takes at most ${DOCUMENT_CHARS_MAX} characters`);
const document = { kind: documentKind, name: documentName };

const workshopFile = z.strictObject({
  file: z.string().min(1).max(255),
  text: z
    .string()
    .max(MAX_EXERCISE_FILE_CHARS, `the file must have at most ${MAX_EXERCISE_FILE_CHARS} characters`),
});

const query = z
  .strictObject({
    runId,
    query: z.enum(Object.keys(querySchemas) as [QueryName]),
    params: z.unknown(),
  })
  .transform((call, context) => {
    const parsed = querySchemas[call.query].safeParse(call.params);
    if (parsed.success) return { runId: call.runId, query: call.query, params: parsed.data };
    for (const issue of parsed.error.issues) {
      context.addIssue({ code: 'custom', message: issue.message, path: ['params', ...issue.path] });
    }
    return z.NEVER;
  });

const bookmarkId = z.uuid('the id of a note must be a UUID');
const bookmarkFields = {
  title: z.string().trim().min(1, 'a note needs a title').max(120),
  note: z.string().max(NOTE_LENGTH_MAX),
};

const resultsId = z
  .string()
  .max(200)
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]*(\/[A-Za-z0-9][A-Za-z0-9._-]*){1,2}$/, 'invalid results id');
const timeout = z.number().min(ELECTION_TIMEOUT_LIMITS_MS.min).max(ELECTION_TIMEOUT_LIMITS_MS.max);
const timeoutRange = z
  .strictObject({ minMs: timeout, maxMs: timeout })
  .refine(({ minMs, maxMs }) => minMs <= maxMs, 'the minimum timeout must not exceed the maximum');
const measure = z.string().regex(/^[A-Za-z][A-Za-z0-9]{0,40}$/);

const recording = {
  /**
   * Stops a run on real processes gracefully when its trace reaches this size. By default, it stops only when
   * the disk is nearly full. The minimum is 1 MB, because even an empty trace takes tens of kilobytes.
   */
  traceBytesMax: z
    .number()
    .int()
    .min(1_000_000, 'the trace size limit must be at least 1 MB')
    .max(Number.MAX_SAFE_INTEGER)
    .optional(),
};

const seed = z.number().int().min(0, 'the seed must not be negative').max(Number.MAX_SAFE_INTEGER).optional();
const system = z.string().regex(/^[a-z0-9-]{1,64}$/, 'a system is named by its id, such as lab');
/** The id of the user's own program, for a system that needs one. */
const program = z.uuid('a program is named by the id that the lab gave it, never by a path').optional();
const timers = {
  electionTimeoutMs: z.strictObject({ min: timeoutMs, max: timeoutMs }).optional(),
  heartbeatMs: z.number().min(1, 'must be at least 1 ms').max(TIMEOUT_MS_MAX).optional(),
};

/** The options that the window can set. */
const clusterOptions = z.strictObject({
  ...timers,
  preVote: z.boolean().optional(),
  checkQuorum: z.boolean().optional(),
});
/** The lab checks the expressions, so that a mistake gets its hint. */
const rules = z.partialRecord(z.enum(CHANGEABLE_RULE_NAMES), z.string().max(10 * EXPRESSION_LENGTH_MAX));
const clusterSize = z
  .number()
  .int()
  .min(1, 'a cluster must have 1 to 9 nodes')
  .max(9, 'a cluster must have 1 to 9 nodes');
const incidentNumber = z.number().int().min(1);

/** The settings of a rerun. Omitted settings keep their original values. */
const again = {
  runId,
  /** A change of system also changes the default profile to that system's own. */
  system: system.optional(),
  program,
  protocol: z.enum(PROTOCOL_IDS).optional(),
  profile: z.string().min(1).max(64).optional(),
  /** Overrides the options of the original run, or those of the new profile. */
  options: clusterOptions.optional(),
  seed,
};

const scenarioFile = {
  file: z.string().min(1).max(255),
  text: z
    .string()
    .max(SCENARIO_CHARS_MAX, `a scenario file must have at most ${SCENARIO_CHARS_MAX} characters`),
};

const scenarioRun = {
  /** The system to run instead of the one that the scenario names. */
  system: system.optional(),
  program,
  /** Whether to freeze the cluster at the first rule violation. */
  stopAtFinding: z.boolean().optional(),
  ...recording,
};

const experimentSelection = {
  name: experiment,
  engine: z.enum(['simulation', 'process']),
  /** The indexes of the grid points to run. Default: all. */
  points: z.array(z.number().int().min(0)).min(1, 'at least one configuration is required').optional(),
  system: system.optional(),
  without: z.array(measure).max(100).optional(),
};

const methodSchemas = {
  capabilities: nothing,
  listRuns: nothing,
  listProfiles: nothing,
  listSystems: nothing,
  chooseProgram: nothing,
  listScenarios: nothing,
  listUnsupportedScenarios: z.strictObject({ system }),
  startRun: z.strictObject({
    nodes: clusterSize,
    /** Defaults to the lab's own nodes. */
    system: system.optional(),
    program,
    /** Defaults to Raft. */
    protocol: z.enum(PROTOCOL_IDS).optional(),
    profile: z.string().min(1).max(64),
    /** Overrides the profile's options. */
    options: clusterOptions.optional(),
    rules: rules.optional(),
    title: title.optional(),
    seed,
    /** The initial number of workload clients. */
    clients: z.number().int().min(0).max(256).optional(),
    ...recording,
  }),
  planAgain: z.strictObject(again),
  runAgain: z.strictObject({ ...again, ...recording }),
  cancelAgain: z.strictObject({ runId }),
  listWhatIfs: z.strictObject({ runId }),
  openTypicalRuns: z.strictObject({
    runId,
    incident: incidentNumber.nullable(),
    change: z.string().regex(/^[a-z-]{1,64}$/),
  }),
  scenarioOfRun: z.strictObject({ runId }),
  draftExercise: z.union([z.strictObject({ runId }), workshopFile.pick({ text: true })]),
  changeExerciseSteps: workshopFile.pick({ text: true }).extend({
    change: z.union([
      z.strictObject({
        add: z.string().max(100),
        command: z.string().max(10_000).optional(),
        replacesLast: z.boolean().optional(),
      }),
      z.strictObject({ remove: z.string().max(100) }),
    ]),
  }),
  startScenario: z.strictObject({
    name: documentName,
    ...scenarioRun,
  }),
  startGivenLogs: z.strictObject({
    logs: z
      .array(z.array(z.int().min(1).max(GIVEN_TERM_MAX)).max(GIVEN_ENTRIES_MAX).readonly())
      .min(1)
      .max(GIVEN_LOGS_MAX)
      .readonly(),
    ...recording,
  }),
  openPreview: z.strictObject({ text: documentText, seed: seed.unwrap() }),
  simulateRunFile: z.strictObject({ format: z.enum(['scenario', 'schedule']), text: documentText }),
  scenarioProgress: nothing,
  cancelScenario: nothing,
  runStages: z.strictObject({ program: program.unwrap(), stage: stage.optional() }),
  stopStages: nothing,
  clearStageResults: z.strictObject({ key: programKey }),
  openStageTrace: z.strictObject({ key: programKey, stage, outcome: z.enum(STAGE_OUTCOMES) }),
  listExercises: nothing,
  startExercise: z.strictObject({
    name: exercise,
    /** Prefers the user's file to an exercise of the same name in the open pack. */
    isMine: z.boolean().optional(),
    shown: z.boolean().optional(),
    ...recording,
  }),
  exerciseAttempt: z.strictObject({ runId }),
  openCourse: workshopFile,
  closeCourse: nothing,
  importExercise: workshopFile,
  makePack: z.strictObject({
    title: z.string().trim().min(1).max(80),
    showAfterMinutes: z.int().min(0).max(600),
    exercises: z.array(exercise).min(1).max(100),
  }),
  handInResults: z.strictObject({
    name: z.string().trim().max(80, 'the name must have at most 80 characters'),
  }),
  readResults: workshopFile,
  nextGroup: nothing,
  noteInExercise: z.strictObject({
    runId,
    note: z.discriminatedUnion('kind', [
      z.strictObject({
        kind: z.literal('answer'),
        question: exercise,
        choice: z.number().int().min(1).max(6),
      }),
      z.strictObject({ kind: z.literal('point'), event: id }),
      z.strictObject({
        kind: z.literal('hint'),
        hint: z.number().int().min(1).max(4),
        objective: exercise.optional(),
      }),
      z.strictObject({ kind: z.literal('stuck'), on: z.boolean() }),
    ]),
  }),
  pressOffer: z.strictObject({ runId, offer: exercise }),
  undoExerciseFault: z.strictObject({ runId }),
  startOwnScenario: z.strictObject({ ...scenarioFile, ...scenarioRun }),
  /** Omitted settings keep their original values. */
  forkRun: z.strictObject({
    runId,
    atNs: ns,
    options: clusterOptions.optional(),
    /** The seed for all random choices after the fork point. */
    seed,
    /** False to leave out the original's later faults and client actions. */
    repeats: z.boolean().optional(),
    /** The number of workload clients, if the fork runs on real processes. */
    clients: z.number().int().min(0).max(256).optional(),
    ...recording,
  }),
  stopRun: z.strictObject({ runId }),
  noteRunOpened: z.strictObject({ runId }),
  noteRunHeadline: z.strictObject({ runId, headline: z.string().max(HEADLINE_CHARS_MAX) }),
  renameRun: z.strictObject({ runId, title }),
  deleteRun: z.strictObject({ runId }),
  measureStorage: nothing,
  planCleanup: z.strictObject({ olderThanDays: z.number().int().min(0).optional() }),
  freeSpace: z.strictObject({ planId: z.string().max(40) }),
  openTraceDialog: nothing,
  openSample: z.strictObject({ name: z.enum(['leader-crash', 'incident']).optional() }),
  openBundledTour: nothing,
  listIncidents: nothing,
  listWhyQuestions: nothing,
  runIncident: z.strictObject({ name: incident }),
  cancelIncident: z.strictObject({ name: incident }),
  openTour: workshopFile,
  tourOfRun: z.strictObject({ runId }),
  exportTrace: z.strictObject({
    runId,
    format: z.enum(EXPORT_FORMATS),
    table: z.enum(EXPORT_TABLES).optional(),
    compressed: z.boolean().optional(),
    redact: z.boolean(),
  }),
  exportReport: z.strictObject({
    runId,
    format: z.enum([...REPORT_FORMATS, 'pdf']),
    sections: z.array(z.enum(REPORT_SECTION_NAMES)).max(REPORT_SECTION_NAMES.length),
    redact: z.boolean(),
    range: z.strictObject(span).optional(),
  }),
  showExport: z.strictObject({ shownAs: z.string().max(64) }),
  checkLogSources: z.strictObject({ runId }),
  listMemberNames: z.strictObject({ runId }),
  nameMembers: z.strictObject({
    runId,
    names: z
      .array(z.strictObject({ node: id, name: z.string().min(1).max(GIVEN_NAME_LENGTH_MAX) }))
      .max(1_000),
  }),
  listImportGroups: z.strictObject({ runId }),
  importGroup: z.strictObject({ runId, group: z.string().min(1).max(100) }),
  cancelTransfer: z.strictObject({ id: z.number().int().min(0) }),
  execute: z.strictObject({ runId, command: commandSchema }),
  query,
  runSql: z.strictObject({
    runId,
    sql: z.string().max(SQL_LIMITS.charsMax, `a query can have at most ${SQL_LIMITS.charsMax} characters`),
    /** Lifts the limit on rows, for an export. */
    allRows: z.boolean().optional(),
  }),
  cancelSql: z.strictObject({ runId }),
  describeSql: z.strictObject({ runId }),
  addBookmark: z.strictObject({
    runId,
    bookmark: z.strictObject({
      atNs: ns,
      /** The selected event or message. */
      event: id.optional(),
      ...bookmarkFields,
      /** The start of the visible time range. */
      fromNs: ns.optional(),
      toNs: ns.optional(),
    }),
  }),
  changeBookmark: z.strictObject({ runId, id: bookmarkId, ...bookmarkFields }),
  removeBookmark: z.strictObject({ runId, id: bookmarkId }),
  listExperiments: nothing,
  listPublished: nothing,
  readDocument: z.strictObject({ ...document, isBuiltIn: z.boolean() }),
  createDocument: z.strictObject({
    kind: documentKind,
    text: documentText.optional(),
    isCopy: z.boolean().optional(),
  }),
  saveDocument: z.strictObject({ ...document, text: documentText, revision: z.string().max(64) }),
  keepDocumentVersion: z.strictObject({ ...document, text: documentText }),
  listDocumentVersions: z.strictObject(document),
  renameDocument: z.strictObject({ ...document, to: title }),
  deleteDocument: z.strictObject(document),
  addExperiment: z.strictObject({
    file: z.string().min(1).max(255),
    text: z
      .string()
      .max(
        EXPERIMENT_FILE_CHARS_MAX,
        `an experiment file must have at most ${EXPERIMENT_FILE_CHARS_MAX} characters`,
      ),
  }),
  compareTimeouts: z.strictObject({ ranges: z.array(timeoutRange).min(2).max(6) }),
  previewExperiment: z.strictObject(experimentSelection),
  startExperiment: z.strictObject({
    ...experimentSelection,
    trials: z
      .number()
      .int()
      .min(1, 'at least one trial is required')
      .max(TRIALS_MAX, `at most ${TRIALS_MAX} trials are allowed`),
  }),
  resumeExperiment: z.strictObject({ resultsId }),
  stopExperiment: nothing,
  experimentOutcome: z.strictObject({ resultsId, reference: point.optional() }),
  experimentTrials: z.strictObject({ resultsId, measures: z.array(measure).min(1).max(8) }),
  experimentOrigin: z.strictObject({ resultsId }),
  saveFigureChoice: z.strictObject({ resultsId, choice: figureChoiceSchema }),
  listClaims: nothing,
  measureClaims: z.strictObject({ claims: z.array(claim).max(100) }),
  openClaimTrace: z.strictObject({
    claim,
    trace: z.number().int().min(0).max(1_000),
  }),
  openTrial: z.strictObject({
    resultsId,
    point,
    trial: z.number().int().min(1).max(TRIALS_MAX),
  }),
  settings: nothing,
  keepSettings: z.strictObject({ text: z.string().max(SETTINGS_CHARS_MAX) }),
  listDemonstrations: nothing,
  listHelp: nothing,
  help: z.strictObject({ name: z.string().regex(/^[a-z0-9-]{1,64}$/) }),
};
export type MethodName = keyof typeof methodSchemas;
export type MethodParams<M extends MethodName> = Parsed<typeof methodSchemas>[M];

const streamSchemas = {
  live: z.strictObject({ runId }),
  runs: nothing,
  stages: z.strictObject({ key: programKey.optional() }),
  transfers: nothing,
  experiments: nothing,
  plan: planRequestSchema,
  searchRules: z.strictObject({ protocol: z.enum(PROTOCOL_IDS), rules }),
  checkExercise: workshopFile.pick({ text: true }),
  whatIf: z.strictObject({
    runId,
    /** Defaults to the worst incident of server logs, and to the whole of a run that the lab recorded. */
    incident: incidentNumber.optional(),
    /** The cluster's timers in the form of `plan --timers`, for logs that do not state them. */
    timers: z.string().max(100).optional(),
    /** The user's own change, which is tried in place of the usual ones. */
    change: z
      .strictObject({
        nodes: clusterSize.optional(),
        protocol: again.protocol,
        profile: again.profile,
        options: again.options,
      })
      .optional(),
  }),
  previewDocument: z.strictObject({ kind: documentKind, text: documentText, seed: seed.unwrap() }),
  openRange: z.strictObject({ runId, group: z.number().int().min(0) }),
  /** `initial` is the initial value for an imported history, as EDN or plain text. */
  checkRun: z.strictObject({ runId, initial: z.string().max(65_536).optional() }),
};
export type StreamName = keyof typeof streamSchemas;
export type StreamParams<S extends StreamName> = Parsed<typeof streamSchemas>[S];

type Parsed<Schemas> = { [Name in keyof Schemas]: z.infer<Schemas[Name]> };

/** Thrown when a call does not match its schema. The message names the method and the field. */
export class InvalidCallError extends Error {}

export type ParsedCall = { [M in MethodName]: { method: M; params: MethodParams<M> } }[MethodName];
export type ParsedSubscription = { [S in StreamName]: { stream: S; params: StreamParams<S> } }[StreamName];

/** Validates a call from the UI. Throws {@link InvalidCallError} if it is invalid. */
export function parseCall(method: unknown, params: unknown): ParsedCall {
  if (typeof method !== 'string' || !Object.hasOwn(methodSchemas, method)) {
    throw new InvalidCallError(`The lab has no method ${JSON.stringify(String(method).slice(0, 40))}.`);
  }
  const name = method as MethodName;
  return { method: name, params: parse(methodSchemas[name], name, params) } as ParsedCall;
}

/** Validates a subscription from the UI. Throws {@link InvalidCallError} if it is invalid. */
export function parseSubscription(stream: unknown, params: unknown): ParsedSubscription {
  if (typeof stream !== 'string' || !Object.hasOwn(streamSchemas, stream)) {
    throw new InvalidCallError(`The lab has no stream ${JSON.stringify(String(stream).slice(0, 40))}.`);
  }
  const name = stream as StreamName;
  return { stream: name, params: parse(streamSchemas[name], name, params) } as ParsedSubscription;
}

function parse(schema: z.ZodType, name: string, params: unknown): unknown {
  const result = schema.safeParse(params);
  if (result.success) return result.data;
  const issue = result.error.issues[0];
  const place = issue && issue.path.length > 0 ? ` (${issue.path.join('.')})` : '';
  throw new InvalidCallError(`${name}${place}: ${issue?.message ?? 'invalid value'}.`);
}
