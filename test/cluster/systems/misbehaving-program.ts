/** Runs a scenario on `misbehaving.mjs`, a user's program that makes the named mistake. */
import path from 'node:path';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';

export const bin = (mistake) => [
  '--bin',
  process.execPath,
  path.join(import.meta.dirname, '../programs/misbehaving.mjs'),
  mistake,
];
export const PUT_AND_GET =
  '{ put: { key: x, value: text, node: n1, only: true } }, { get: { key: x, node: n1, only: true } }';

export function writeScenario(folder, name, steps) {
  const cluster = 'cluster: { nodes: 3, profile: workshop, awaitLeader: false }\npatience: 60s';
  const rest = `steps: [${steps}, { end: run }]\nexpect: [{ noFinding: true }, { gaps: 0 }]`;
  return folder.write(
    `${name}.yaml`,
    `format: quorum-lab/scenario\nversion: 1\ntitle: ${name}\n${cluster}\n${rest}`,
  );
}

export async function runMisbehaving(folder, mistake, steps = PUT_AND_GET, flags = []) {
  const { result } = await folder.run(
    writeScenario(folder, mistake, steps),
    [...flags, ...bin(mistake)],
    mistake,
  );
  const database = openDatabase(folder.trace(mistake), { readonly: true });
  const query = "SELECT body FROM event WHERE kind IN ('mistake', 'notice', 'process-ready') ORDER BY at_ns";
  const events = database
    .prepare(query)
    .pluck()
    .all()
    .map((body) => JSON.parse(body));
  database.close();
  const mistakes = new Set(events.filter(({ kind }) => kind === 'mistake').map(({ about }) => about));
  return { result, events, mistakes: [...mistakes].sort() };
}
