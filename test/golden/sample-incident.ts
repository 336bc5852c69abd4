/**
 * `npm run rewrite -- incident`: imports the logs of a real etcd cluster whose leader had a slow disk, and replaces
 * the shipped sample incident.
 */
import { SAMPLE_LOGS } from '../../src-main/cli/definitions/constants.ts';
import { packSample } from './record-sample.ts';

/** Users' tours name the sample by its id. */
const RUN_ID = '01a2e101-d498-7742-a461-d2841d4a1475';

packSample(
  'incident',
  (trace) => ['trace', 'import', SAMPLE_LOGS, '--out', trace],
  (database) => database.prepare('UPDATE run SET title = ?, run_id = ?').run('Sample: etcd logs', RUN_ID),
).ship();
