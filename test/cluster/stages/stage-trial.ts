/** Runs `raft-node.ts` in a stage, and compares the result with what its options should cause. */
import { readFileSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import path from 'node:path';
import type { FinishedStage } from '../../../src-main/lab/programs/run-stages.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { runCliWith } from '../harness/run-cli.ts';
import { MISTAKES, type ExpectedFailure, type Mistake, type Variant } from './node-options.ts';

export interface StageTrial {
  readonly stage: string;
  readonly variants?: readonly Variant[];
  readonly mistake?: Mistake;
  readonly seed?: number;
}

/** Writes the node to `folder` as JavaScript, which starts faster than TypeScript, and returns the file. */
export function writeRaftNode(folder: string): string {
  const file = path.join(folder, 'raft-node.mjs');
  const source = readFileSync(path.join(import.meta.dirname, 'raft-node.ts'), 'utf8');
  writeFileSync(file, stripTypeScriptTypes(source));
  return file;
}

interface TrialOutcome {
  /** True if a correct node passed, or a mistake failed the stage with the expected message and no other cause. */
  readonly isExpected: boolean;
  /** What the stage told the program's author first. */
  readonly said: string;
}

/** @param node The file from {@link writeRaftNode}. */
export async function runStageTrial(
  { stage, variants = [], mistake, seed = TEST_SEED }: StageTrial,
  node: string,
  traceFile: string,
  msMax = 110_000,
): Promise<TrialOutcome> {
  const expected: ExpectedFailure | undefined = mistake && MISTAKES[mistake];
  const options = [...variants, expected?.needs, mistake].filter((one) => one !== undefined);
  const { code, stdout, stderr } = await runCliWith(
    { timeout: msMax },
    'test',
    '--stage',
    stage,
    '--seed',
    String(seed),
    '--json',
    '--trace',
    traceFile,
    '--bin',
    process.execPath,
    node,
    ...options,
  );
  const [result] = stdout === '' ? [] : ((JSON.parse(stdout) as { stages?: FinishedStage[] }).stages ?? []);
  if (result === undefined) return { isExpected: false, said: `exit code ${code}: ${stdout}${stderr}` };
  const said = describeResult(result);
  const isNamed = [said, ...(result.causes ?? [])].every((text) => expected?.says.test(text));
  const isCaught = code === 1 && result.verdict === 'failed' && isNamed;
  return { isExpected: expected ? isCaught : code === 0 && result.ok, said };
}

function describeResult(result: FinishedStage): string {
  if (result.ok) return 'passed';
  const { firstFinding: finding, failure } = result;
  const accusation = result.trace !== null && result.blame === 'program' ? ` ${failure}` : '';
  if (finding !== undefined) return `${finding.rule}: ${result.reason}${accusation}`;
  return result.reason ?? '';
}
