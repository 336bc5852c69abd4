/** Detects which system wrote a log from its lines. */
import { parseEtcdFacts } from './etcd-facts.ts';
import type { LogFact } from './facts.ts';
import { parseHashicorpFacts } from './hashicorp-facts.ts';
import { LogLineParser, type LogLine } from './log-line.ts';

export const SUPPORTED_LOG_SYSTEMS = ['etcd', 'hashicorp/raft'] as const;
export type LogSourceSystem = (typeof SUPPORTED_LOG_SYSTEMS)[number];

/** The number of lines to examine. A log may start with another program's crash or with container output. */
export const DETECTION_LINES_MAX = 5_000;

const READERS: Readonly<Record<LogSourceSystem, (line: LogLine) => readonly LogFact[]>> = {
  etcd: parseEtcdFacts,
  'hashicorp/raft': parseHashicorpFacts,
};

/** The fact kinds that do not identify a system, because other programs log similar lines. */
const COMMON: ReadonlySet<LogFact['kind']> = new Set<LogFact['kind']>(['stop', 'version', 'begin', 'alias']);

export function parseLogFacts(system: LogSourceSystem, line: LogLine): readonly LogFact[] {
  return READERS[system](line);
}

/** Returns the system that wrote the lines, or undefined if none of them identifies it. */
export function detectLogSystem(texts: Iterable<string>): LogSourceSystem | undefined {
  const lines = new LogLineParser(2000);
  let looked = 0;
  for (const text of texts) {
    const line = lines.read(text);
    const system =
      line &&
      SUPPORTED_LOG_SYSTEMS.find((one) => parseLogFacts(one, line).some(({ kind }) => !COMMON.has(kind)));
    if (system !== undefined) return system;
    if (++looked >= DETECTION_LINES_MAX) return undefined;
  }
  return undefined;
}
