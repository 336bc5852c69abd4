/**
 * Recognises the initialisation of Vault. It runs a temporary Raft node to store its keys, and stops that node without
 * a message. The cluster begins to serve only at the first unseal, which may be much later.
 */
import type { LogFact } from '../facts/facts.ts';
import type { FactLine } from '../reading/server-log.ts';
import type { ServerLogSummary } from '../servers/log-survey.ts';

const LAST_STEP = 'root token generated';
/** The initialisation ends within this many lines of the temporary node's election. */
const LINES_MAX = 500;
const PROCESS_KINDS: readonly LogFact['kind'][] = [
  'self',
  'alias',
  'version',
  'settings',
  'begin',
  'complaint',
];

/** Returns the position of the line that ends the initialisation, if the log also shows a later unseal. */
export function findInitializationEnd(log: ServerLogSummary): number | undefined {
  const elected = log.milestones.find(({ fact }) => fact.kind === 'role');
  if (log.product !== 'Vault' || elected === undefined) return undefined;
  const unsealed = log.milestones.find(({ fact, line }) => fact.kind === 'start' && line > elected.line);
  const last = Math.min(unsealed?.line ?? 0, elected.line + LINES_MAX);
  let position = 0;
  for (const { source } of log.lines()) {
    if (++position >= last) break;
    if (position > elected.line && source.text.includes(LAST_STEP)) return position;
  }
  return undefined;
}

/** Removes the facts of the temporary Raft node from the lines up to that position. */
export function* ignoreInitialization(lines: Iterable<FactLine>, end: number): Generator<FactLine> {
  let position = 0;
  for (const line of lines)
    yield ++position > end
      ? line
      : { ...line, facts: line.facts.filter(({ kind }) => PROCESS_KINDS.includes(kind)) };
}
