/** Scenarios as people run them, for tests, in a folder of their own. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'vitest';
import { isMap, parseDocument } from 'yaml';
import type { ScenarioResult } from '../../src-main/scenarios/evaluate-scenario.ts';
import { shippedScenario } from '../../src-main/scenarios/scenario.ts';
import { labFor } from './the-lab.ts';

/** The longest takes a minute alone, and several of them on a small machine wait for each other. */
export const RUN_MS_MAX = 230_000;
export const SCENARIO_MS_MAX = RUN_MS_MAX + 10_000;

export interface RanScenario {
  readonly code: number;
  readonly result: ScenarioResult;
  readonly stderr: string;
}

export class ScenarioFolder {
  readonly path = mkdtempSync(path.join(tmpdir(), 'scenarios-'));

  /** Where the trace of a run is, by the name that it was given. */
  trace(name = 'run'): string {
    return path.join(this.path, `${name}.qlab`);
  }

  /** `lab run SCENARIO …`, to its end. */
  async run(scenario: string, flags: readonly string[] = [], name?: string): Promise<RanScenario> {
    const ran = await labFor(RUN_MS_MAX, 'run', scenario, '--trace', this.trace(name), '--json', ...flags);
    return { code: ran.code, result: JSON.parse(ran.stdout) as ScenarioResult, stderr: ran.stderr };
  }

  /** A shipped one, {@link paced}. */
  runPaced(name: string, flags: readonly string[] = []): Promise<RanScenario> {
    return this.run(this.write(`${name}.yaml`, paced(shippedScenario(name).text)), flags, name);
  }

  /** As {@link runPaced}: it ends well, and all that it expects is so. */
  async expectMet(name: string): Promise<void> {
    const { code, result } = await this.runPaced(name);
    expect(complaints(result)).toEqual([]);
    expect(code).toBe(0);
  }

  /** @returns the file */
  write(name: string, text: string): string {
    const file = path.join(this.path, name);
    writeFileSync(file, text);
    return file;
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}

/** Operations a second: where steps count them, fewer would only make the run longer; where steps go by time, each is work for nothing. */
const COUNTED_PER_SECOND = 100;
const TIMED_PER_SECOND = 30;

/**
 * A scenario whose clients pause. Those of the file may never do, and take all the processors that there are, so that scenarios would wait for each
 * other; `npm run campaign:scenarios` runs the files as they are. Clients that are to outbid each other go on without a pause.
 *
 * @param perSecond takes the place of a rate at the top of the file; unless said, it depends on whether any step counts operations
 */
export function paced(
  text: string,
  perSecond = /operations: \d|\d operations/.test(text) ? COUNTED_PER_SECOND : TIMED_PER_SECOND,
): string {
  if (text.includes('ballotsOutbid')) return text;
  const scenario = parseDocument(text);
  const workload = scenario.get('workload');
  if (isMap(workload)) workload.set('perSecond', perSecond);
  return String(scenario);
}

/** What went wrong; empty when all was as expected. */
export function complaints({ expectations, failure, findings, ok }: ScenarioResult): string[] {
  const unmet = expectations.filter(({ met }) => !met).map(({ text, measured }) => `${text}: ${measured}`);
  const why = [...unmet, ...(failure === null ? [] : [failure])];
  return ok ? [] : [...why, ...findings.map(({ rule, text }) => `${rule}: ${text}`), 'not ok'];
}
