/**
 * Tests claims (statements about Raft and Paxos) one at a time, by running each claim's experiments and
 * writing its report.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { describeEnvironment } from '../../scenarios/header.ts';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';
import type { ClaimReport, RealSystemReport } from '../model/claim.ts';
import { supportsEngine, switchExperimentEngine } from '../trials/experiment.ts';
import { getResultsFilePath, createTimestampedFolderName } from '../trials/results-location.ts';
import { getCodeIdentity } from '../trials/code-identity.ts';
import { hashExperimentInputs, hashJson } from '../trials/fingerprint.ts';
import { ResultsFile } from '../trials/results-file.ts';
import { describeUnmet } from '../trials/rule-checks.ts';
import { runExperiment, type ExperimentProgress } from '../trials/run-experiment.ts';
import type { ClaimFile, NamedClaimExperiment, RealSystemPlan } from './claim-file.ts';
import { computeRealSystemMetrics } from './real-system.ts';
import { evaluateClaim } from './evaluate-claim.ts';
import { formatRerunCommand, readClaimReport, writeClaimReport } from './reports.ts';
import type { ExperimentTrialResults } from './claim-metrics.ts';
import { createFolder } from '../../runtime/data-folder.ts';

interface ClaimTestOptions {
  readonly claims: readonly ClaimFile[];
  /** The output folder, which gets a subfolder for each experiment. */
  readonly folder: string;
  readonly threads: number;
  /**
   * The engine to use for every experiment that supports it. By default, each experiment uses the engine
   * named in its file.
   */
  readonly engine?: ScenarioEngine | undefined;
  readonly signal?: AbortSignal;
  /** Called with an experiment's results folder when the experiment starts. */
  readonly begun?: (folder: string) => void;
  /** Reports progress. `at` names the claim and the experiment. */
  readonly progress?: (at: string, progress: ExperimentProgress) => void;
}

/**
 * Returns the claims with their experiments switched to `engine`. Experiments that do not support it keep the
 * engine in their file.
 */
export function applyEngineOverride(claims: readonly ClaimFile[], engine: ScenarioEngine): ClaimFile[] {
  return claims.map((claim) => ({
    ...claim,
    parts: claim.parts.map((part) => ({
      ...part,
      experiment: supportsEngine(part.experiment, engine)
        ? switchExperimentEngine(part.experiment, engine)
        : part.experiment,
    })),
  }));
}

/**
 * Runs the experiments of each claim, skipping claims that already have a report. Resolves to the reports
 * completed before any interruption.
 */
export async function runClaimExperiments(run: ClaimTestOptions): Promise<ClaimReport[]> {
  const reports: ClaimReport[] = [];
  for (const claimed of run.claims) {
    const known = readClaimReport(run.folder, claimed.claim.id);
    const report = known ?? (await runClaim(run, claimed));
    if (report === undefined) return reports;
    reports.push(report);
  }
  return reports;
}

/** Runs the experiments of one claim and returns its report, or undefined if they are interrupted. */
async function runClaim(run: ClaimTestOptions, claimed: ClaimFile): Promise<ClaimReport | undefined> {
  const { id } = claimed.claim;
  const trialsOf = new Map<string, ExperimentTrialResults>();
  const traces: string[] = [];
  for (const part of claimed.parts) {
    const ran = await runPart(run, claimed, part, traces);
    if (ran === undefined) return undefined;
    trialsOf.set(part.name, ran);
  }
  const realSystem = claimed.real && (await runOnRealSystem(run, claimed, claimed.real, traces));
  if (claimed.real !== undefined && realSystem === undefined) return undefined;
  const report: ClaimReport = {
    ...claimed.claim,
    ...evaluateClaim(claimed, trialsOf),
    ...(realSystem && { realSystem }),
    comment: claimed.comment,
    command: formatRerunCommand(id, run.engine),
    measuredAt: new Date().toISOString(),
    traces,
  };
  writeClaimReport(run.folder, report);
  return report;
}

/** Returns undefined if interrupted. A system that fails to run is reported in a note, and does not fail the claim. */
async function runOnRealSystem(
  run: ClaimTestOptions,
  claimed: ClaimFile,
  { parts, ...system }: RealSystemPlan,
  traces: string[],
): Promise<RealSystemReport | undefined> {
  const trialsOf = new Map<string, ExperimentTrialResults>();
  const notes = [...system.notes];
  for (const part of parts) {
    try {
      const ran = await runPart(run, claimed, { ...part, name: `${part.name}-on-${system.id}` }, traces);
      if (ran === undefined) return undefined;
      trialsOf.set(part.name, ran);
      const failures = ran.trials
        .flat()
        .flatMap(({ failure, unmet }) => failure ?? unmet.map(describeUnmet)[0] ?? []);
      if (failures[0] !== undefined)
        notes.push(
          `In the experiment "${part.name}", ${failures.length} of the trials failed: ${failures[0]}`,
        );
    } catch (error) {
      notes.push(`The experiment "${part.name}" failed: ${getErrorMessage(error)}`);
    }
  }
  return { ...system, measured: computeRealSystemMetrics(claimed, trialsOf), notes };
}

/** Runs one experiment and adds the paths of its traces to `traces`. Returns undefined if interrupted. */
async function runPart(
  { folder: root, threads, signal, begun, progress }: ClaimTestOptions,
  { claim }: ClaimFile,
  { name, experiment, text }: NamedClaimExperiment,
  traces: string[],
): Promise<ExperimentTrialResults | undefined> {
  const folder = partFolder(root, claim.id, name);
  const results = ResultsFile.open(getResultsFilePath(folder), experiment, {
    text,
    ...describeEnvironment(),
  });
  try {
    begun?.(folder);
    const isWhole = await runExperiment({
      experiment,
      results,
      folder,
      threads,
      ...(signal === undefined ? {} : { signal }),
      progress: (at) => progress?.(`${claim.id}, ${name}`, at),
    });
    if (!isWhole) return undefined;
    const { counted } = results;
    const trials = experiment.points.map((_, point) => results.read(point, counted[point] ?? 0));
    for (const { trace } of trials.flat()) if (trace !== null) traces.push(path.join(folder, trace));
    return { engine: experiment.engine, trials };
  } finally {
    results.close();
  }
}

function partFolder(folder: string, id: string, part: string): string {
  return path.join(folder, `${id}.${part}`);
}

const ASKED = 'asked.sha256';

/**
 * Returns the output folder for testing these claims. To allow resuming, this is the newest folder under
 * `root` that holds an interrupted run of exactly the same claims and code. If there is none, creates a folder named
 * with a timestamp.
 */
export function findOrCreateOutputFolder(root: string, claims: readonly ClaimFile[]): string {
  const mark = hashClaims(claims);
  const known = existsSync(root) ? readdirSync(root).sort().reverse() : [];
  const left = known
    .map((name) => path.join(root, name))
    .find((folder) => {
      const file = path.join(folder, ASKED);
      const isSame = existsSync(file) && readFileSync(file, 'utf8') === mark;
      return isSame && claims.some(({ claim }) => readClaimReport(folder, claim.id) === undefined);
    });
  if (left !== undefined) return left;
  const folder = path.join(root, createTimestampedFolderName(known));
  createFolder(folder);
  writeFileSync(path.join(folder, ASKED), mark);
  return folder;
}

function hashClaims(claims: readonly ClaimFile[]): string {
  const asked = claims.map(({ parts, real, claim, figures }) => [
    claim,
    figures,
    [...parts, ...(real?.parts ?? [])].map(({ experiment }) => [
      experiment.trials,
      hashExperimentInputs(experiment),
    ]),
  ]);
  return hashJson([getCodeIdentity(), asked]);
}
