/** Runs a command with `--out`, and stores its folder without the details of this machine. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { requireNothingOfThisMachine } from '../golden/forget-machine.ts';
import { MEDIANS_FILE, OUT_COMMANDS } from './stored-releases.ts';

const MACHINE = JSON.stringify({ os: 'unknown', cpu: 'unknown', cores: 1 });

/** @param cli The script of the command line. */
export function recordOutFolder(cli: string, name: keyof typeof OUT_COMMANDS, parent: string): void {
  const out = path.join(parent, name);
  const printed = execFileSync(process.execPath, [cli, ...OUT_COMMANDS[name], '--json', '--out', out]);
  if (name === 'experiment') {
    const { points } = JSON.parse(printed.toString()) as { points: { p50: number }[] };
    writeFileSync(path.join(parent, MEDIANS_FILE), `${JSON.stringify(points.map(({ p50 }) => p50))}\n`);
  }
  for (const entry of readdirSync(out, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    if (entry.name === 'results.db') forgetMachine(file);
    if (entry.isFile()) requireNothingOfThisMachine(file, readFileSync(file, 'latin1'));
  }
}

function forgetMachine(file: string): void {
  const database = openDatabase(file);
  database.prepare('UPDATE experiment SET machine = ?').run(MACHINE);
  database.exec('VACUUM');
  database.close();
}
