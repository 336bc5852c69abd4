/** Stores a scenario's verdict in a file next to its trace, for the UI. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ScenarioVerdict } from '../../api/contract.ts';
import { scenarioVerdictSchema } from '../../api/run-summary-schema.ts';
import { tryReadJson } from '../../runtime/try-read-json.ts';
import { BUG_DESCRIPTIONS } from '../content/bug-descriptions.ts';
import type { PlantedBug } from '../../node/planted-bugs.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { RUN_FILES } from '../../trace/run-files.ts';

function noteIn(folder: string): string {
  return path.join(folder, RUN_FILES.verdict);
}

export function saveScenarioVerdict(folder: string, result: ScenarioResult, bug?: PlantedBug): void {
  const planted = bug && BUG_DESCRIPTIONS[bug].mistake;
  writeFileSync(noteIn(folder), JSON.stringify({ ...toScenarioVerdict(result), planted }));
}

/** Reads a run's verdict. Returns undefined if there is none or it cannot be read. */
export function readScenarioVerdict(folder: string): ScenarioVerdict | undefined {
  return tryReadJson(noteIn(folder), scenarioVerdictSchema);
}

export function toScenarioVerdict({
  ok,
  interrupted,
  failure,
  expectations,
  findings,
}: Pick<ScenarioResult, 'ok' | 'interrupted' | 'failure' | 'expectations' | 'findings'>): ScenarioVerdict {
  if (ok) {
    const skipped = expectations.filter((one) => one.skipped).map(({ text }) => text);
    const note =
      skipped.length > 0 ? ` Not applicable to this system: ${[...new Set(skipped)].join('; ')}.` : '';
    const met = expectations.filter((one) => !one.skipped).map(({ text }) => text);
    return { ok, text: asExpected(met, findings.length) + note };
  }
  const unjudged = expectations.filter(({ judged }) => judged === false);
  const unmet = expectations.filter(({ met, judged }) => !met && judged !== false);
  const wrong = [
    ...(failure === null ? [] : [failure.replace(/\.$/, '')]),
    ...unmet.map(({ text, measured }) => `${text} (${measured})`),
  ];
  const sentences = [
    ...(wrong.length > 0 ? [`Not as expected: ${wrong.join('; ')}.`] : []),
    ...(interrupted ? ['The run was stopped before all steps had finished.'] : []),
    ...(unjudged.length > 0 ? [`Not evaluated: ${unjudged.map(({ text }) => text).join('; ')}.`] : []),
  ];
  const [first] = unmet
    .flatMap(({ text, atMs }) => (atMs === undefined ? [] : [{ text, atNs: Math.round(atMs * 1e6) }]))
    .sort((a, b) => a.atNs - b.atNs);
  return { ok, text: sentences.join(' '), ...(first === undefined ? {} : { firstUnmet: first }) };
}

function asExpected(met: readonly string[], findings: number): string {
  if (findings > 0) return 'A rule was violated, as the scenario expects.';
  if (met.length === 0) return 'Finished. The scenario has no expectations.';
  return met.length === 1
    ? `The expectation was met: ${met[0]}.`
    : `All ${met.length} expectations were met.`;
}
