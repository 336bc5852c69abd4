/** Everything that the UI may import from the main process. Code in `src-main` imports the modules themselves. */
export * from './bridge.ts';
export type * from '../trace/model/commands/commands.ts';
export * from './contract.ts';
export type * from './demonstration.ts';
export type * from './end-state.ts';
export * from './exercise-types.ts';
export type * from './gallery-types.ts';
export type * from './rule-answer.ts';
export { planPlayback } from './plan-playback.ts';
export {
  CHANGEABLE_RULES,
  isStandardExpression,
  listChangeableRules,
  type ChangeableRuleName,
  type ChangedRules,
} from '../consensus/changed-rules/catalog.ts';
export { findRuleMistake, listChangedRules } from '../consensus/changed-rules/changed-rules.ts';
export * from './limits.ts';
export type * from './replay-page.ts';
export * from './stage-types.ts';
export * from './storage.ts';
export * from './tour.ts';
export * from '../trace/model/state/live-snapshot.ts';
export type * from '../trace/model/protocols/ballot-progress.ts';
export type * from '../trace/model/protocols/ballots.ts';
export type * from '../trace/model/queries/run-metrics.ts';
export * from '../trace/model/queries/log-window.ts';
export type * from '../trace/model/queries/queries.ts';
export { batchQueries } from '../trace/model/queries/batch-queries.ts';
export type { TraceQueryFunction } from '../trace/model/queries/query-function.ts';
export type * from '../trace/model/queries/timeline-rows.ts';
export type * from '../trace/model/queries/rows.ts';
export { getMeasuredEndNs } from '../trace/model/outages/outage-tracker.ts';
export { getLeaderlessTimeMs } from '../trace/model/elections/leaderless-periods.ts';
export * from '../trace/model/state/state.ts';
export {
  CONSOLE_USAGE,
  formatConsoleLine,
  parseConsoleLine,
  quoteConsoleWord,
  type ConsoleCommand,
} from '../trace/model/commands/console-line.ts';
export { getImportFormat } from '../trace/model/coverage/imported.ts';
export * from '../formats/model/import-summary.ts';
export type * from '../formats/model/incidents.ts';
export type * from '../formats/model/slowdowns.ts';
export type * from '../formats/model/story.ts';
export { getNoteText, NOTE_LENGTH_MAX, toStoredText } from '../trace/model/note-text.ts';
export * from '../formats/model/diagnosis.ts';
export * from '../formats/model/report-formats.ts';
export { readSourceLines } from '../trace/model/source-lines.ts';
export * from '../trace/model/coverage/certainty.ts';
export * from '../trace/model/coverage/coverage.ts';
export { formatSystem, getNamedSystem, isUserProgram } from '../trace/model/coverage/run-system.ts';
export {
  readDisplayNames,
  toDisplayNames,
  toNodeIds,
  type DisplayNames,
} from '../trace/model/display-names.ts';
export { GIVEN_NAME_LENGTH_MAX } from '../formats/model/given-names.ts';
export { measureColumns } from '../text/measure-columns.ts';
export { toShownInfo } from '../trace/model/coverage/shown-info.ts';
export * from '../trace/model/coverage/rule-outcome.ts';
export { countHeldMessages } from '../trace/model/state/held-messages.ts';
export type * from '../trace/model/queries/lifecycles.ts';
export type * from '../trace/model/events.ts';
export { EVENT_KINDS, parseEventId } from '../trace/model/events.ts';
export { isVoter } from '../consensus/members.ts';
export * from '../trace/model/state/members.ts';
export * from '../trace/model/state/message-sampler.ts';
export { createInitialClusterState } from '../trace/model/state/reducer.ts';
export { readElectionTimer, type ElectionTimerReading } from '../trace/model/state/election-timer.ts';
export * from '../trace/model/quorums.ts';
export * from '../text/amounts.ts';
export * from '../text/words.ts';
export * from '../trace/model/fates/write-fate.ts';
export type * from '../trace/model/queries/manual-operations.ts';
export * from '../trace/wording/format-write.ts';
export * from '../text/time-format.ts';
export * from '../text/utc-time.ts';
export { addBomIfNeeded, formatCsvRow } from '../text/csv.ts';
export { getFaultName } from '../trace/model/faults/inferred.ts';
export { getOptionsAt } from '../trace/model/actions/options-at.ts';
export { loadRunActions } from '../trace/model/actions/run-actions.ts';
export { describeForkedRange } from '../trace/wording/describe-forked-range.ts';
export { describeCommand } from '../trace/wording/describe-command.ts';
export type { FileProblem } from '../text/file-problem.ts';
export { parseVerbatimJson } from '../text/exact-json.ts';
export { isRecord } from '../text/records.ts';
export { readDeclaredFormat, readIntendedFormat } from '../text/file-formats.ts';
export { replaceUnprintable } from '../text/replace-unprintable.ts';
export { TextDecodingError, decodeTextFile } from '../text/text-decoding.ts';
export type * from '../checks/model/verdict.ts';
export { isDiskFinding } from '../checks/model/recorded-findings.ts';
export { toRunVerdict, type RunVerdict } from '../checks/model/run-verdict.ts';
export type { ExplainedOperation, ViolationExplanation } from '../checks/model/linearizability/explain.ts';
export * from '../experiments/model/caveats.ts';
export * from '../experiments/model/changed-rules.ts';
export * from '../experiments/model/result-changes.ts';
export * from '../experiments/model/grid-point-names.ts';
export * from '../experiments/model/lower-bounds.ts';
export * from '../experiments/model/measure-amounts.ts';
export * from '../experiments/model/real-run.ts';
export * from '../experiments/model/results.ts';
export { keepPlanScrapeLines } from '../formats/model/scrape-lines.ts';
export type * from '../experiments/model/plan.ts';
export type * from '../experiments/model/what-if.ts';
export * from '../experiments/model/plan-request.ts';
export { planRequestSchema } from './plan-schema.ts';
export * from '../experiments/figure/crop-figure.ts';
export * from '../experiments/figure/draw-figure.ts';
export type { Drawing } from '../experiments/figure/drawing.ts';
export * from '../experiments/figure/experiment-figure.ts';
export * from '../experiments/figure/figure-svg.ts';
export const loadFigurePdf = () => import('../experiments/figure/figure-pdf.ts');
export * from '../experiments/figure/figure.ts';
export * from '../experiments/figure/grid-parameters.ts';
export * from '../experiments/figure/place-labels.ts';
export * from '../experiments/figure/point-titles.ts';
export * from '../experiments/figure/trial-sample.ts';
export { formatSeriesName } from '../experiments/figure/plot-statistic.ts';
export {
  drawMarker,
  drawSwatch,
  getSeriesDashes,
  listMarkerShares,
  SWATCH_WIDTH,
} from '../experiments/figure/series-marks.ts';
export * from '../experiments/questions/create-question.ts';
export { getEventSize, getSharedSize, listCases } from '../experiments/questions/question-cases.ts';
export * from '../experiments/questions/question-draft.ts';
export * from '../experiments/questions/question-error.ts';
export * from '../experiments/questions/question-events.ts';
export * from '../experiments/questions/question.ts';
export * from '../experiments/questions/question-options.ts';
export { QUESTION_SETUP_LIMITS } from '../experiments/questions/validate-question.ts';
export * from '../experiments/questions/write-question-file.ts';
export * from '../experiments/questions/write-rules-experiment.ts';
export * from '../experiments/model/choose-statistic.ts';
export * from '../experiments/model/figure-choice.ts';
export * from '../experiments/model/trial-events.ts';
export * from '../experiments/statistics/cdf.ts';
export * from '../experiments/statistics/sample.ts';
export { interpolateMedian } from '../runtime/quantile.ts';
export type { LogIndex, NodeId, OperationId, Role, Term } from '../consensus/replica.ts';
export * from '../formats/model/exchange-formats.ts';
export type { RunComparisonScope } from '../trace/model/queries/run-outline.ts';
export * from '../trace/model/queries/divergence.ts';
export * from '../trace/model/queries/table-page.ts';
export { countEdits, findNearestName } from '../text/nearest-name.ts';
export * from '../trace/model/groups.ts';
export * from '../trace/model/group-outages.ts';
export * from '../trace/model/faults/fault.ts';
export { faultSchema } from '../trace/model/faults/fault-schema.ts';
export * from '../trace/model/faults/links.ts';
export * from '../trace/model/faults/regions.ts';
export { canCommit } from '../trace/model/elections/can-commit.ts';
export { findFailoverPeriod } from '../trace/model/elections/find-failover.ts';
export * from '../trace/model/faults/effects.ts';
export { explainMissingFault, getAbilities, type Ability } from '../trace/model/coverage/abilities.ts';
export { findFaultConflict } from '../trace/model/faults/conflicts.ts';
export * from '../trace/wording/describe-fault.ts';
export * from '../trace/wording/faults/catalogue.ts';
export type { FaultFormField } from '../trace/wording/faults/fault-description.ts';
export { parseRecordedFault } from '../trace/model/faults/recorded-fault.ts';
export {
  hasBallots,
  isLeaderlessProtocol,
  getMessageTypeInfo,
  getMessageGroups,
  MESSAGE_TYPES,
  PROTOCOL_IDS,
  getProtocolName,
  PROTOCOL_INFO,
  getVocabulary,
} from '../trace/model/protocols/protocols.ts';
export { RAFT_VOCABULARY } from '../trace/model/protocols/protocol-vocabulary.ts';
export type { ProtocolVocabulary } from '../trace/model/protocols/protocol-vocabulary.ts';
export type { ProtocolId } from '../consensus/protocols.ts';
export type { MessageType } from '../trace/model/protocols/protocols.ts';
export * from '../experiments/model/claim.ts';
export {
  dropRepeatedRuns,
  formatQuestion,
  getChoiceText,
  getExerciseTitles,
  tallyAnswers,
} from '../exercises/model/answers.ts';
export { findScenarioObstacle, getScenarioOfRanges } from '../trace/wording/scenario-obstacle.ts';
export { findExerciseObstacle } from '../exercises/model/exercise-obstacle.ts';
export type * from '../exercises/model/graded.ts';
export { NODE_DECISION_KINDS } from '../exercises/model/node-decisions.ts';
export type * from '../exercises/model/results.ts';
export {
  mergeSubmissionsByStudent,
  buildStudentResultRows,
  formatResultsAsCsv,
  findSubmissionWarnings,
} from '../exercises/model/result-rows.ts';
export {
  describeUnreadable,
  isRepairedBy,
  type UnreadableResults,
} from '../exercises/model/unreadable-results.ts';
export { hasChangedRule } from '../trace/model/run-rules.ts';
export { describeChangedRules, listChangedRuleNotes } from '../trace/wording/describe-changed-rules.ts';
export { listSuspendedChecks } from '../checks/model/suspended-checks.ts';
export { MISSING_EVENTS_NOTE } from '../trace/model/missing-events.ts';
export type * from './document-types.ts';
export { DOCUMENT_KINDS, type DocumentKind } from '../text/file-formats.ts';
export { WRITE_PARTS } from '../trace/model/writes/write-path.ts';
export type { WritePart } from '../trace/model/writes/write-path.ts';
export { hasGivenLogs } from '../trace/model/state/given-logs-state.ts';
export type * from '../trace/model/state/given-logs-state.ts';
export { IS_ANSWERED } from '../trace/model/state/answers.ts';
export type { GivenEntry } from '../scenarios/given-logs/broken-rules.ts';
export {
  describeHistoryLimits,
  describeHistoryTerm,
  describeLargerCluster,
} from '../scenarios/given-logs/describe-history.ts';
export { answerLogs, describeRemarks, type LogsAnswer } from '../scenarios/given-logs/answer-logs.ts';
export { describeVoters } from '../scenarios/given-logs/describe-outlook.ts';
export { listBlamedEntries, searchLargerCluster } from '../scenarios/given-logs/find-history.ts';
export { listWholeLogs } from '../scenarios/given-logs/given-nodes.ts';
export { judgeQuestion, type QuestionVerdict } from '../scenarios/given-logs/judge-question.ts';
export { describeRenaming, toNodeId, type GivenLogs } from '../scenarios/given-logs/given-logs.ts';
export {
  appendEmptyLogs,
  parsePastedLogs,
  type PastedLogs,
} from '../scenarios/given-logs/pasted/parse-pasted-logs.ts';
