/** Tests reading user files in the encodings that editors and spreadsheets produce. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readScenario } from '../../../../src-main/scenarios/scenario.ts';
import { readText } from '../../../../src-main/scenarios/text-file.ts';
import { parseScheduleActions } from '../../../../src-main/simulation/schedule/read.ts';

const SCENARIO = `format: quorum-lab/scenario
version: 1
title: Accents
cluster: { nodes: 1, profile: raft-paper }
steps:
  - put: { key: é, value: 1 }
  - put: { key: è, value: 2 }
  - end: run
`;

let folder: string;
beforeEach(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-text-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function saved(bytes: Uint8Array | string): string {
  const file = path.join(folder, 'mine');
  writeFileSync(file, bytes);
  return file;
}

it.each([
  ['UTF-8', Buffer.from(SCENARIO)],
  [
    'UTF-8 with a byte order mark and CRLF line endings',
    Buffer.from(`\ufeff${SCENARIO.replaceAll('\n', '\r\n')}`),
  ],
  ['UTF-16', Buffer.from(`\ufeff${SCENARIO}`, 'utf16le')],
])('a scenario in %s distinguishes two keys that differ by an accent', (_, bytes) => {
  const { scenario } = readScenario(saved(bytes));
  expect(scenario.steps.flatMap(({ put }) => put?.key ?? [])).toEqual(['é', 'è']);
});

it('a scenario in another encoding is rejected with its name and how to fix it', () => {
  expect(() => readScenario(saved(Buffer.from(SCENARIO, 'latin1')))).toThrow(
    /mine: is not text in UTF-8\. If it is a text file, save it as UTF-8\.$/,
  );
});

it('a byte order mark in JSON is ignored', () => {
  const actions = [{ atNs: 5, kind: 'fault', fault: { type: 'kill', node: '@0' }, forNs: 7 }];
  expect(parseScheduleActions(readText(saved(`\ufeff${JSON.stringify(actions)}`)))).toEqual(actions);
});
