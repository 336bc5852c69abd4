/** Determines the state of each stage, and formats the runner's summary lines. */
import type { Skip, Tally } from './tally.ts';

/** Which skipped tests are acceptable: any, only those that do not apply to this platform, or none. */
export const SKIP_POLICIES = ['anything', 'platform', 'nothing'] as const;
export type SkipPolicy = (typeof SKIP_POLICIES)[number];

/** `partial` means that some tests were skipped, `skipped` that all were. */
type State = 'passed' | 'partial' | 'skipped' | 'failed';

export interface Outcome {
  readonly stage: string;
  readonly exitCode: number;
  /** The captured output of the commands that failed. */
  readonly errors: string;
  readonly seconds: number;
  /** Undefined if the system does not report it. */
  readonly cpuSeconds: number | undefined;
  /** Absent for a stage without tests. */
  readonly tally?: Tally;
}

const isForbidden = ({ packages }: Skip, policy: SkipPolicy): boolean =>
  policy === 'nothing' || (policy === 'platform' && packages !== undefined);

export function stateOf({ exitCode, tally }: Outcome, policy: SkipPolicy): State {
  if (exitCode !== 0) return 'failed';
  if (tally === undefined) return 'passed';
  if (tally.failed.length > 0 || tally.skipped.some((skip) => isForbidden(skip, policy))) return 'failed';
  if (tally.passed === 0) return tally.skipped.length === 0 ? 'failed' : 'skipped';
  return tally.skipped.length === 0 ? 'passed' : 'partial';
}

const counts = ({ passed, failed, skipped }: Omit<Tally, 'durations'>): string =>
  `${passed} passed, ${failed.length} failed, ${skipped.length} skipped`;

export function stageLine(outcome: Outcome, policy: SkipPolicy): string {
  const { stage, seconds, cpuSeconds, tally } = outcome;
  const cpu = cpuSeconds === undefined ? '' : ` (CPU ${cpuSeconds.toFixed(1)} s)`;
  const line = `${stage.padEnd(10)}${stateOf(outcome, policy).padEnd(8)} ${seconds.toFixed(1)} s${cpu}`;
  return tally === undefined ? line : `${line}  ${counts(tally)}`;
}

/** If more files than this were skipped, their folder is shown instead. */
const NAMED_FILES_MAX = 3;

function describeSkips(skips: readonly Skip[]): string {
  const reasons = new Set(skips.map(({ reason }) => reason));
  const groups = [...reasons].map((reason) => {
    const group = skips.filter((skip) => skip.reason === reason);
    const files = new Set(group.map(({ file }) => file));
    const places =
      files.size > NAMED_FILES_MAX ? new Set([...files].map((file) => file.split('/', 2).join('/'))) : files;
    return `${group.length} in ${[...places].join(', ')} (${reason})`;
  });
  return groups.join('; ');
}

/**
 * Returns the final lines of the output. The last line has the totals, the skipped tests, and the command
 * that installs the missing software.
 */
export function closingLines(outcomes: readonly Outcome[], policy: SkipPolicy, isRoot: boolean): string[] {
  const tallies = outcomes.flatMap(({ tally }) => tally ?? []);
  const failed = tallies.flatMap((tally) => tally.failed);
  const skipped = tallies.flatMap((tally) => tally.skipped);
  const passed = tallies.reduce((sum, tally) => sum + tally.passed, 0);

  const lines = failed.map(({ file, name, reason }) => `failed: ${file}${name && ` > ${name}`}: ${reason}`);
  if (skipped.some((skip) => isForbidden(skip, policy)))
    lines.push(`Skipped tests count as failures, because QUORUM_LAB_MAY_SKIP is "${policy}".`);
  const failedStages = outcomes.filter((outcome) => stateOf(outcome, policy) === 'failed');
  if (failedStages.length > 0)
    lines.push(`failed stages: ${failedStages.map(({ stage }) => stage).join(', ')}`);
  if (tallies.length === 0) return lines;

  let last = counts({ passed, failed, skipped });
  if (skipped.length > 0) last += `: ${describeSkips(skipped)}`;
  const packages = new Set(skipped.flatMap((skip) => skip.packages ?? []));
  if (packages.size > 0)
    last += `. Install what they need (Debian): ${isRoot ? '' : 'sudo '}apt-get install ${[...packages].join(' ')}`;
  return [...lines, last];
}
