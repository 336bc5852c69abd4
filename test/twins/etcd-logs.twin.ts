/** The leaders of etcd as the lab recorded them on the wire, against those that it imports from etcd's logs. */
import { copyFileSync, globSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { withTrace } from '../unit/exchange/exchange-helpers.ts';
import type { Twin } from './twin.ts';

/** The recording may learn of a leader from its first message, which a paused or busy member sends late. */
const TOLERANCE_MS = 250;

export const etcdLogs: Twin = {
  name: 'etcd-logs',
  appliesTo: ({ kind }) => kind === 'etcd',
  async compare({ plan, trace, database, files }, comparisons) {
    const folder = files.file('logs');
    mkdirSync(folder);
    for (const log of globSync('**/n?.log', { cwd: plan.folder }))
      copyFileSync(path.join(plan.folder, log), path.join(folder, path.basename(log)));
    const { out } = await files.imported(folder, 'server-logs');
    const [recorded, imported] = [listLeaders(trace), withTrace(out, listLeaders)];
    const names = (leaders) => leaders.map(({ term, leader }) => `${leader} in term ${term}`);
    comparisons.equal('leaders on the wire, in the logs', names(recorded), names(imported));
    comparisons.assert('the run has a change of leader', recorded.length > 1);
    // The two traces start at different times.
    const offsetsMs = recorded.map(({ electedNs }, at) => (electedNs - imported[at]?.electedNs) / 1e6);
    comparisons.assert(
      'times of the elections on the wire, in the logs',
      Math.max(...offsetsMs) - Math.min(...offsetsMs) <= TOLERANCE_MS,
      offsetsMs,
    );
    // The role changes of the recording come from the same log lines, so the messages are compared too.
    const senders = database
      .prepare(
        `SELECT DISTINCT term, sender AS leader FROM message WHERE type = 'AppendEntries' ORDER BY term`,
      )
      .all();
    comparisons.equal('senders of AppendEntries, leaders in the logs', names(senders), names(imported));
  },
};

function listLeaders(trace) {
  return trace.query('elections', {}).elections;
}
