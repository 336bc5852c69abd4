/**
 * `quorum-lab experiment claims`: runs experiments that test common claims about Paxos and Raft, and
 * prints the verdicts.
 */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { readBuiltInClaims, type ClaimFile } from '../../experiments/claims/claim-file.ts';
import { countClaimTrials } from '../../experiments/claims/claim-results.ts';
import { countReuse, describeReuse } from '../../experiments/model/result-changes.ts';
import { planRealSystems } from '../../experiments/claims/real-system.ts';
import { findRunSystem, readMeasurableSystem } from '../../scenarios/system-setup.ts';
import { getClaimResultsFolder } from '../../experiments/claims/reports.ts';
import {
  applyEngineOverride,
  findOrCreateOutputFolder,
  runClaimExperiments,
} from '../../experiments/claims/run-claims.ts';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';
import { ResultsFileError } from '../../experiments/trials/results-format.ts';
import { openDataRoot } from '../../lab/files/data-root.ts';
import { formatClaims } from './format-claims.ts';
import { runInterruptibly, createProgressReporter } from '../interruptible.ts';
import { printWithHints, printJson, UsageError, parseIntegerFlag, printNotice } from '../output.ts';
import { suggestOrList } from '../../text/nearest-name.ts';
import { parseEngineFlag } from '../run/option-flag.ts';

interface ClaimsFlags {
  engine?: string;
  system?: string;
  without?: string;
  trials?: string;
  quantiles?: string;
  against?: string[];
  only?: string[];
  out?: string;
  workers?: string;
  details?: boolean;
  json?: boolean;
}

/**
 * Returns the exit code: 0 if every claim could be evaluated, whether or not it was confirmed.
 */
export async function runClaimsCommand(flags: ClaimsFlags): Promise<number> {
  const engine = flags.engine === undefined ? undefined : parseEngineFlag(flags.engine);
  const chosen = selectClaims(flags);
  const claims = await applySystemFlag(
    engine === undefined ? chosen : applyEngineOverride(chosen, engine),
    flags.system,
    engine,
  );
  const threads = parseIntegerFlag('--workers', flags.workers ?? String(availableParallelism()), 1, 256);
  const root =
    flags.out === undefined ? getClaimResultsFolder(openDataRoot().experiments) : path.resolve(flags.out);
  const folder = findOrCreateOutputFolder(root, claims);
  const reused = countClaimTrials(folder, claims);
  const tell = createProgressReporter();
  const reports = await runInterruptibly((signal) =>
    runClaimExperiments({ claims, folder, threads, engine, signal, progress: (what, at) => tell(at, what) }),
  ).catch((error: unknown) => {
    throw error instanceof ResultsFileError ? new UsageError(error.message, { cause: error }) : error;
  });
  if (reports.length < claims.length) {
    printNotice(`Interrupted. The results so far are in ${folder}. Run the same command again to resume.`);
    return 1;
  }
  // The measurements of a real system are details, unless the user asked for that system.
  const showsDetails =
    flags.details === true || (flags.system !== undefined && reports.some(({ realSystem }) => realSystem));
  const total = countClaimTrials(folder, claims);
  const reuse = countReuse(total, total - reused);
  if (flags.json)
    printJson<'experiment claims'>({ claims: reports, results: folder, ...(reuse && { reuse }) });
  else printWithHints(formatClaims(reports, folder, showsDetails));
  if (reuse !== undefined) printNotice(describeReuse(reuse));
  return reports.some(({ verdict }) => verdict === 'unknown') ? 1 : 0;
}

/** `--system lab` leaves out the real systems. Another system must be installed, and selects the claims about it. */
async function applySystemFlag(
  claims: readonly ClaimFile[],
  id: string | undefined,
  engine: ScenarioEngine | undefined,
): Promise<readonly ClaimFile[]> {
  if (id === undefined) return planRealSystems(claims, engine);
  const system = readMeasurableSystem(id);
  if ((await findRunSystem(system)) === undefined) return claims;
  if (engine === 'simulation')
    throw new UsageError(
      `${system.name} cannot be simulated. Remove --engine simulation, or use --system lab.`,
    );
  const about = claims.filter((claimed) => claimed.system?.id === id);
  if (about.length === 0) throw new UsageError(`None of the selected claims is about ${system.name}.`);
  return planRealSystems(about, engine);
}

function selectClaims({ trials, quantiles, against, without, only = [] }: ClaimsFlags): ClaimFile[] {
  if ([trials, quantiles, against].some((flag) => flag !== undefined))
    throw new UsageError(
      'Each claim defines its own trials and statistics. Remove --trials, --quantiles and --against.',
    );
  if (without !== undefined) throw new UsageError('Each claim defines its own measures. Remove --without.');
  const all = readBuiltInClaims();
  const ids = all.map(({ claim }) => claim.id);
  const asked = only.flatMap((given) => {
    const [, list] = /^claim=(.+)$/.exec(given) ?? [];
    if (list === undefined)
      throw new UsageError(`--only ${given}: select claims by id, such as claim=${ids[0] ?? ''}.`);
    return list.split(',');
  });
  const unknown = asked.find((id) => !ids.includes(id));
  if (unknown !== undefined)
    throw new UsageError(`Unknown claim "${unknown}". ${suggestOrList(unknown, ids, 'claims')}`);
  return asked.length === 0 ? all : all.filter(({ claim }) => asked.includes(claim.id));
}
