/** Plays the operator: pastes the printed commands, and stops and starts the server where a step says so. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { until } from '../waiting.ts';
import type { RemedyCase } from './cases.ts';
import type { EtcdFixture } from './etcd-fixture.ts';
import { getClientUrl } from './etcd-setup.ts';
import { readPrintedSettings } from './member-settings.ts';
import type { PrintedStep } from './printed-steps.ts';
import type { PasteResult, Terminal } from './terminal.ts';

export const STILL_FULL = /STOP: the database is full/;

/** Returns the output of all commands. Throws if a step fails, unless the case expects a refusal or a failure. */
export async function followSteps(
  steps: readonly PrintedStep[],
  terminal: Terminal,
  fixture: EtcdFixture,
  { variables, skips, refusal, failure, spaceAlarm, mistake, shell }: RemedyCase,
): Promise<string> {
  const values = { ...listVariables(fixture), ...variables?.(fixture) };
  const mayFail = Boolean(refusal ?? failure ?? mistake);
  const results: PasteResult[] = [];
  for (const { text, command } of steps.filter((step) => !skips?.test(step.text))) {
    const previous = results.at(-1);
    if (command === '') {
      if (previous?.isOk) await superviseServer(text, fixture);
      continue;
    }
    const lines = text.startsWith('Run bash')
      ? command.replace(/(\w+)=\S+/g, (whole, name: string) =>
          name in values ? `${name}='${values[name]}'` : whole,
        )
      : command;
    const mayRepeat = /repeat this step/i.test(text);
    const result = await until(`the step "${text}" succeeds`, async () => {
      const pasted = await terminal.paste(lines);
      if (spaceAlarm && STILL_FULL.test(pasted.output)) return { ...pasted, isOk: true };
      const isPending = !pasted.isOk && (!mayFail || pasted.output.includes('etcdserver: unhealthy cluster'));
      return mayRepeat && isPending ? undefined : pasted;
    });
    // The commands that confirm a cause report the faulty member as an error.
    if (!result.isOk && !mayFail && !text.startsWith('Confirm'))
      throw new Error(`The step "${text}" failed: ${result.output}`);
    if (shell && text.startsWith('Paste the safety')) await terminal.paste(shell);
    if (result.isOk && text.startsWith('Change the settings')) editSettings(result.output, fixture, mistake);
    results.push(result);
  }
  return results.map(({ output }) => output).join('');
}

function listVariables({ healthy, faulty, peerUrl, setup, written }: EtcdFixture): Record<string, string> {
  return {
    ENDPOINT: getClientUrl(healthy, setup),
    OWN_URL: getClientUrl(faulty, setup),
    NAME: faulty.name,
    PEER_URL: peerUrl,
    DATA_DIR: faulty.folder,
    WAL_DIR: setup.settings?.(faulty)['wal-dir'] ?? '',
    STARTED_BY: written.startedBy,
    BACKUP_DIR: '.',
  };
}

function editSettings(printed: string, fixture: EtcdFixture, mistake: RemedyCase['mistake']): void {
  assert.ok(printed.includes(`Set in ${fixture.written.file} `), printed);
  const settings = readPrintedSettings(printed, fixture.setup.place ?? 'script');
  fixture.configure(fixture.faulty, mistake ? {} : settings, mistake === 'exports' ? settings : {});
}

async function superviseServer(text: string, { cluster, faulty, host }: EtcdFixture): Promise<void> {
  if (text.startsWith('Stop etcd')) return cluster.stop(faulty);
  if (!text.startsWith('Start etcd')) throw new Error(`The campaign cannot follow the step "${text}".`);
  // The data folder is also the working folder of the process.
  mkdirSync(faulty.folder, { recursive: true });
  await cluster.startAt(faulty, host);
}
