/** Runs scenarios through the CLI, as a user does, in a temporary folder. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'vitest';
import { isMap, parseDocument } from 'yaml';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { withRelaxedTimers } from './relaxed-timers.ts';
import { runCliWith } from './run-cli.ts';

/**
 * The timeout of a scenario run. The longest scenario takes a minute when it runs alone, and longer when
 * concurrent scenarios compete for the CPU on a small machine.
 */
export const RUN_MS_MAX = 230_000;
export const SCENARIO_MS_MAX = RUN_MS_MAX + 10_000;

export interface ScenarioOutcome {
  readonly code: number;
  readonly result: ScenarioResult;
  readonly stderr: string;
}

export class ScenarioFolder {
  readonly path = mkdtempSync(path.join(tmpdir(), 'scenarios-'));

  /** Returns the path of the trace of the run with this name. */
  trace(name = 'run'): string {
    return path.join(this.path, `${name}.qlab`);
  }

  /** Runs `quorum-lab run SCENARIO …` and waits for it to exit. */
  async run(scenario: string, flags: readonly string[] = [], name?: string): Promise<ScenarioOutcome> {
    const ran = await runCliWith(
      { timeout: RUN_MS_MAX },
      'run',
      scenario,
      '--trace',
      this.trace(name),
      '--json',
      ...flags,
    );
    return { code: ran.code, result: JSON.parse(ran.stdout) as ScenarioResult, stderr: ran.stderr };
  }

  /** Runs a bundled scenario with {@link withRateLimit} and {@link withRelaxedTimers}. */
  runPaced(name: string, flags: readonly string[] = [], perSecond?: number): Promise<ScenarioOutcome> {
    const text = withRelaxedTimers(withRateLimit(loadBuiltInScenario(name).text, perSecond));
    return this.run(this.write(`${name}.yaml`, text), flags, name);
  }

  /** Calls {@link runPaced} and asserts that the run succeeds and meets all its expectations. */
  async expectMet(name: string): Promise<void> {
    const { code, result } = await this.runPaced(name);
    expect(listFailures(result)).toEqual([]);
    expect(code).toBe(0);
  }

  /** Writes a file in the folder and returns its path. */
  write(name: string, text: string): string {
    const file = path.join(this.path, name);
    writeFileSync(file, text);
    return file;
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}

/**
 * Client rate limits in operations per second. Scenarios whose steps wait for a number of operations get the
 * higher rate, so that they finish sooner. Scenarios with timed steps get the lower rate, because extra
 * operations only waste CPU time.
 */
const COUNTED_PER_SECOND = 100;
const TIMED_PER_SECOND = 30;

/**
 * Returns the scenario with a rate limit on its clients. Unlimited clients can use every CPU and slow down
 * concurrent scenarios. `npm run campaign -- scenarios` runs the files unchanged. Scenarios that depend on
 * competing proposers are not limited.
 *
 * @param perSecond Replaces the rate of the top-level workload. The default depends on whether any step
 *   counts operations.
 */
export function withRateLimit(
  text: string,
  perSecond = /operations: \d|\d operations/.test(text) ? COUNTED_PER_SECOND : TIMED_PER_SECOND,
): string {
  if (text.includes('ballotsOutbid')) return text;
  const scenario = parseDocument(text);
  const workload = scenario.get('workload');
  if (isMap(workload)) workload.set('perSecond', perSecond);
  return String(scenario);
}

/** Returns the reasons why a scenario failed, or an empty list if it passed. */
export function listFailures({ expectations, failure, findings, ok }: ScenarioResult): string[] {
  const unmet = expectations.filter(({ met }) => !met).map(({ text, measured }) => `${text}: ${measured}`);
  const why = [...unmet, ...(failure === null ? [] : [failure])];
  return ok ? [] : [...why, ...findings.map(({ rule, text }) => `${rule}: ${text}`), 'not ok'];
}
