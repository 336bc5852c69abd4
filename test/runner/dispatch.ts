/**
 * The entry point of `npm run campaign` and `npm run rewrite`. Runs the named script with the remaining arguments. The
 * script runs in this process, so it receives signals and sets the exit code itself. If the name is missing or unknown,
 * lists the names and exits with 2.
 */
import { randomInt } from 'node:crypto';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { SCRIPTS } from './scripts.ts';

const [command, name, ...args] = process.argv.slice(2) as [keyof typeof SCRIPTS, ...string[]];
const scripts = SCRIPTS[command];

if (name !== undefined && Object.hasOwn(scripts, name)) {
  const { run, env, isSeeded } = scripts[name]!;
  const file = path.resolve(import.meta.dirname, '../..', run[0]);
  Object.assign(process.env, env);
  if (isSeeded) {
    const seed = (process.env['QUORUM_LAB_SEED'] ||= String(randomInt(1, 1_000_000)));
    console.error(`The default seed is ${seed}. To repeat this campaign, set QUORUM_LAB_SEED=${seed}.`);
  }
  const preset = run.slice(1).map((word) => (word === '$SEED' ? process.env['QUORUM_LAB_SEED']! : word));
  process.argv.splice(1, Infinity, file, ...preset, ...args);
  await import(pathToFileURL(file).href);
} else {
  if (name !== undefined) console.error(`Unknown name "${name}".`);
  console.error(`Usage: npm run ${command} -- NAME [ARGUMENT…]\n`);
  const width = Math.max(...Object.keys(scripts).map(({ length }) => length));
  for (const [known, { summary }] of Object.entries(scripts))
    console.error(`  ${known.padEnd(width)}  ${summary}`);
  process.exitCode = 2;
}
