/**
 * Reads and writes claim reports, each of which says whether a statement about Raft or Paxos was confirmed. A
 * report is stored next to the experiment results it was computed from.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';
import { upgradeClaimReport } from '../migrate/upgrade-claim-report.ts';
import type { ClaimReport, ClaimListItem } from '../model/claim.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { saveFinishedText } from '../../runtime/finished-work.ts';
import { parseTrialTracePath } from '../trials/trial.ts';
import { findClaimChanges } from './claim-results.ts';
import { readBuiltInClaims, requiresRealProcesses, type ClaimFile } from './claim-file.ts';

function fileIn(folder: string, id: string): string {
  return path.join(folder, `${id}.json`);
}

/**
 * Writes a report atomically. Trace paths are stored relative to the folder, so that the folder can be moved.
 */
export function writeClaimReport(folder: string, report: ClaimReport): void {
  const traces = report.traces.map((trace) => path.relative(folder, trace));
  const file = fileIn(folder, report.id);
  saveFinishedText(file, `${JSON.stringify({ ...report, traces }, undefined, 2)}\n`);
}

/** Returns a claim's report, or undefined if it is missing or unreadable. */
export function readClaimReport(folder: string, id: string): ClaimReport | undefined {
  const file = fileIn(folder, id);
  if (!existsSync(file)) return undefined;
  try {
    // The file was written by `writeClaimReport`, so it is not validated.
    const report = upgradeClaimReport(JSON.parse(readFileSync(file, 'utf8')) as ClaimReport);
    return { ...report, traces: report.traces.map((trace) => path.join(folder, trace)) };
  } catch {
    return undefined;
  }
}

export function getClaimResultsFolder(experiments: string): string {
  return path.join(experiments, 'claims');
}

/**
 * Returns the latest report of every built-in claim. Claims that have never been measured have the verdict
 * `unknown`.
 *
 * @param experiments The root folder of all results.
 */
export function listClaimReports(experiments: string): ClaimListItem[] {
  const root = getClaimResultsFolder(experiments);
  const folders = existsSync(root) ? readdirSync(root).sort().reverse() : [];
  return readBuiltInClaims().map((claimed): ClaimListItem => {
    const { claim, comment } = claimed;
    const listed = { ...claim, comment, needsProcesses: requiresRealProcesses(claimed) };
    for (const folder of folders) {
      const report = readClaimReport(path.join(root, folder), claim.id);
      // Override the title and description stored in the report with the current ones from the claim file
      // (`listed`).
      if (report === undefined) continue;
      const traceTitles = report.traces.map((trace) => titleOfTrace(claimed, trace));
      return { ...report, ...listed, ...findClaimChanges(path.join(root, folder), claim.id), traceTitles };
    }
    return {
      ...listed,
      verdict: 'unknown',
      when: 'not measured yet',
      measured: [],
      command: formatRerunCommand(claim.id),
      measuredAt: null,
      traces: [],
      traceTitles: [],
    };
  });
}

/**
 * Returns a title for a trace stored under `<claim>.<part>/traces/`. The experiment's name is included only
 * if the claim has several.
 */
function titleOfTrace({ claim, parts, system }: ClaimFile, file: string): string {
  const trial = parseTrialTracePath(file);
  const name = path.basename(path.dirname(path.dirname(file))).slice(claim.id.length + 1);
  const part = parts.find((one) => name === one.name || name === `${one.name}-on-${system?.id ?? ''}`);
  if (trial === undefined || part === undefined) return path.basename(file, '.qlab');
  const { labels } = part.experiment.points[trial.point] ?? { labels: {} };
  const where = Object.entries(labels).map(([parameter, value]) => `${parameter} ${value}`);
  return [...(parts.length > 1 ? [name] : []), ...where, `trial ${trial.number}`].join(', ');
}

/**
 * Returns the CLI command that tests a claim again. The command must be run in the Quorum Lab folder.
 *
 * @param engine The engine, if it overrides the one in the claim's file.
 */
export function formatRerunCommand(id: string, engine?: ScenarioEngine): string {
  const by = engine === undefined ? '' : ` --engine ${engine}`;
  return formatCliCommand(`experiment claims --only claim=${id}${by}`);
}
