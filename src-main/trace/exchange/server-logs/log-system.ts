/** The systems whose logs can be read, and how a line is attributed to one of them. */
import { parseEtcdFacts } from './etcd-facts.ts';
import type { LogFact } from './facts.ts';
import { parseHashicorpFacts } from './hashicorp-facts.ts';
import type { LogLine } from './log-line.ts';

const READERS = {
  etcd: parseEtcdFacts,
  'hashicorp/raft': parseHashicorpFacts,
} as const satisfies Record<string, (line: LogLine) => readonly LogFact[]>;

export type LogSourceSystem = keyof typeof READERS;
const SYSTEMS = Object.keys(READERS) as LogSourceSystem[];

/** The supported products, for messages. */
export const SUPPORTED_SERVERS = 'etcd, Consul, Nomad, Vault or another user of hashicorp/raft';

/** The products that embed hashicorp/raft, recognised by the component that logs a line. */
const PRODUCTS: readonly (readonly [part: RegExp, product: string])[] = [
  [/^(?:agent\.server|consul)\b/, 'Consul'],
  [/^nomad\b/, 'Nomad'],
  [/^(?:storage|ha)\.raft\b/, 'Vault'],
];

/** The fact kinds that do not identify a system, because other programs log similar lines. */
const COMMON: ReadonlySet<LogFact['kind']> = new Set<LogFact['kind']>(['stop', 'version', 'begin', 'alias']);

export interface RecognizedLine {
  readonly system: LogSourceSystem;
  readonly product: string | undefined;
  readonly facts: readonly LogFact[];
  /** True if only that system writes such a line. */
  readonly isIdentifying: boolean;
}

export function parseLogFacts(system: LogSourceSystem, line: LogLine): readonly LogFact[] {
  return READERS[system](line);
}

/**
 * Returns the facts in a line and the system that wrote it, or undefined if the line has no facts.
 *
 * @param likely The system to try first.
 */
export function recognizeLine(line: LogLine, likely?: LogSourceSystem): RecognizedLine | undefined {
  let found = likely === undefined ? undefined : recognizeAs(likely, line);
  for (const system of SYSTEMS) if (system !== likely) found ??= recognizeAs(system, line);
  return found;
}

function recognizeAs(system: LogSourceSystem, line: LogLine): RecognizedLine | undefined {
  const facts = parseLogFacts(system, line);
  if (facts.length === 0) return undefined;
  const isIdentifying = facts.some(({ kind }) => !COMMON.has(kind));
  const product = isIdentifying ? PRODUCTS.find(([part]) => part.test(line.part))?.[1] : undefined;
  return { system, product, facts, isIdentifying };
}
