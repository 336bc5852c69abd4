import type { FailedConnections } from '../../formats/model/diagnosis.ts';
import { formatList } from '../wording/format.ts';

const PREDICATES = { closed: 'were closed', refused: 'were refused', 'timed-out': 'timed out' };

/** Returns a sentence such as `Connections to n2 and n3 were refused.` */
export function describeConnections({ how, peers }: FailedConnections): string {
  return `Connections to ${formatList(peers) || 'a peer'} ${PREDICATES[how]}.`;
}
