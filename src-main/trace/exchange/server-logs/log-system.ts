/** Detects which system wrote a log from its lines. */
import { etcdFacts } from './etcd-facts.ts';
import type { Fact } from './facts.ts';
import { hashicorpFacts } from './hashicorp-facts.ts';
import { LogLines, type LogLine } from './log-line.ts';

export const LOG_SYSTEMS = ['etcd', 'hashicorp/raft'] as const;
export type LogSystem = (typeof LOG_SYSTEMS)[number];

/** The number of lines to examine. A log may start with another program's crash or with container output. */
export const LOOKED_AT_LINES = 5_000;

const READERS: Readonly<Record<LogSystem, (line: LogLine) => readonly Fact[]>> = {
  etcd: etcdFacts,
  'hashicorp/raft': hashicorpFacts,
};

/** The fact kinds that do not identify a system, because other programs log similar lines. */
const COMMON: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>(['stop', 'version', 'begin', 'alias']);

export function factsOf(system: LogSystem, line: LogLine): readonly Fact[] {
  return READERS[system](line);
}

/** Returns the system that wrote the lines, or undefined if none of them identifies it. */
export function systemOf(texts: Iterable<string>): LogSystem | undefined {
  const lines = new LogLines(2000);
  let looked = 0;
  for (const text of texts) {
    const line = lines.read(text);
    const system =
      line && LOG_SYSTEMS.find((one) => factsOf(one, line).some(({ kind }) => !COMMON.has(kind)));
    if (system !== undefined) return system;
    if (++looked >= LOOKED_AT_LINES) return undefined;
  }
  return undefined;
}
