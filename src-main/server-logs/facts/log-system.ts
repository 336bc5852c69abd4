/** The systems whose logs can be read, and how a line is attributed to one of them. */
import { parseCockroachFacts } from './cockroachdb-facts.ts';
import {
  parseDgraphFacts,
  parseFabricFacts,
  parsePdFacts,
  parseSwarmFacts,
  readDgraphWarnings,
} from './embedded-etcd-facts.ts';
import { getStringField } from './go-values.ts';
import { readTikvWarnings } from './tikv-warnings.ts';
import { parseEtcdFacts } from './etcd-facts.ts';
import { isFromEtcdPackage } from './etcd-server-facts.ts';
import { readEtcdWarnings } from './etcd-warnings.ts';
import { readFatalWarnings, readWriteWarning } from './common-warnings.ts';
import { readHashicorpWarnings } from './hashicorp-warnings.ts';
import type { WarningReader } from './warning-table.ts';
import type { LogFact, WarningFact } from './facts.ts';
import { parseHashicorpFacts } from './hashicorp-facts.ts';
import { parseInfluxFacts } from './influxdb-facts.ts';
import type { LogLine } from '../lines/log-line.ts';
import { parseRaftRsFacts } from './raft-rs-facts.ts';
import { readRejectionWarning } from './rejection-warnings.ts';
import { parseShutdownFacts } from './shutdown-facts.ts';
import { isStartError } from './start-errors.ts';
import { parseTikvFacts } from './tikv-facts.ts';

interface LineReader {
  readonly parseFacts: (line: LogLine) => readonly LogFact[];
  readonly readWarnings?: WarningReader;
}

const READERS = {
  etcd: { parseFacts: parseEtcdFacts, readWarnings: readEtcdWarnings },
  'hashicorp/raft': {
    parseFacts(line) {
      const facts = parseInfluxFacts(line);
      return facts.length > 0 ? facts : parseHashicorpFacts(line);
    },
    readWarnings: readHashicorpWarnings,
  },
  'raft-rs': { parseFacts: parseRaftRsFacts },
  TiKV: { parseFacts: parseTikvFacts, readWarnings: readTikvWarnings },
  CockroachDB: { parseFacts: parseCockroachFacts },
  PD: { parseFacts: parsePdFacts, readWarnings: readEtcdWarnings },
  Fabric: { parseFacts: parseFabricFacts },
  Dgraph: { parseFacts: parseDgraphFacts, readWarnings: readDgraphWarnings },
  'Docker Swarm': { parseFacts: parseSwarmFacts },
  /** Stands for a program that its lines do not show. */
  unknown: { parseFacts: () => [] },
} as const satisfies Record<string, LineReader>;

export type LogSourceSystem = keyof typeof READERS;
/** The systems that log in many formats, and so are recognised by their messages. */
const KNOWN_BY_MESSAGE: readonly LogSourceSystem[] = ['etcd', 'hashicorp/raft', 'raft-rs'];

/** The supported products, for messages. */
export const SUPPORTED_SERVERS =
  'etcd, Consul, Nomad, Vault, TiKV, PD, CockroachDB, Fabric, Dgraph, Docker Swarm, InfluxDB meta nodes or another user of hashicorp/raft or raft-rs';

/** The products of a system, recognised by the component that logs a line. */
const PRODUCTS: Partial<Record<LogSourceSystem, readonly (readonly [part: RegExp, product: string])[]>> = {
  'hashicorp/raft': [
    [/^(?:agent\.server|consul)\b/, 'Consul'],
    [/^nomad\b/, 'Nomad'],
    [/^(?:storage|ha)\.raft\b/, 'Vault'],
    [/^metastore$/, 'InfluxDB'],
  ],
  // Zero and Alpha are separate Raft groups that use the same ids.
  Dgraph: [
    [/^(?:zero|raft|tablet)\.go$/, 'Dgraph Zero'],
    [/^(?:draft|groups)\.go$/, 'Dgraph Alpha'],
  ],
};

/** The fact kinds that do not identify a system, because other programs log similar lines. */
const COMMON: ReadonlySet<LogFact['kind']> = new Set<LogFact['kind']>([
  'stop',
  'version',
  'settings',
  'begin',
  'alias',
  'identity',
]);

export interface RecognizedLine {
  /** Undefined if any program could have written the line. */
  readonly system: LogSourceSystem | undefined;
  readonly product: string | undefined;
  readonly facts: readonly LogFact[];
  /** True if only that system writes such a line. */
  readonly isIdentifying: boolean;
}

const FROM_ANY_PROGRAM = { system: undefined, product: undefined, isIdentifying: false } as const;
const FROM_ETCD = { system: 'etcd', product: undefined, isIdentifying: true } as const;

/** True if a voter logs every vote request that it receives. hashicorp/raft does not log granted votes. */
export function logsEveryVote(system: LogSourceSystem): boolean {
  return system !== 'hashicorp/raft';
}

/** True if idle Raft groups stop their timers, so that a running leader may not notice that it was replaced. */
export function suspendsIdleGroups(system: LogSourceSystem): boolean {
  return system === 'TiKV' || system === 'CockroachDB';
}

/** True if a member always has the same id, and no member of another cluster of the same product has it. */
export function hasUniqueIds(system: LogSourceSystem): boolean {
  return system === 'etcd' || system === 'PD' || system === 'Dgraph' || system === 'Docker Swarm';
}

/** True if every Raft message names the server that logged it. TiKV names only the replica. */
export function namesWriterInRaftLines(system: LogSourceSystem): boolean {
  return system !== 'hashicorp/raft' && system !== 'TiKV';
}

/**
 * Returns the facts in a line and the system that wrote it, or undefined if the line has no facts.
 *
 * @param likely The system to try first.
 */
export function recognizeLine(line: LogLine, likely?: LogSourceSystem): RecognizedLine | undefined {
  const owner = findSystemOfFormat(line);
  const first = owner ?? likely;
  let found = first && recognizeAs(first, line);
  if (owner === undefined)
    for (const system of KNOWN_BY_MESSAGE) if (system !== first) found ??= recognizeAs(system, line);
  if (line.isFatal || isStartError(line) || found?.facts.some(isFatalWarning))
    return addWarnings(line, found, readFatalWarnings(line));
  const rejection = found?.facts.length ? undefined : readRejectionWarning(line);
  if (rejection !== undefined) return addWarnings(line, found, [rejection]);
  if (found !== undefined) return found;
  const failedWrite = readWriteWarning(line);
  if (failedWrite !== undefined) return addWarnings(line, undefined, [failedWrite]);
  const facts = parseShutdownFacts(line);
  return facts.length === 0 ? undefined : { ...FROM_ANY_PROGRAM, facts };
}

/** Returns the system that a line must come from if it has facts, because no other one uses its format. */
function findSystemOfFormat({ format, part, fields }: LogLine): LogSourceSystem | undefined {
  switch (format) {
    case 'cockroach':
      return 'CockroachDB';
    case 'fabric':
      return 'Fabric';
    case 'glog':
      return 'Dgraph';
    case 'logfmt':
      return /^(?:node\/)?raft$/.test(getStringField(fields, 'module')) ? 'Docker Swarm' : undefined;
    case 'pingcap':
      // Other tools of TiDB embed etcd too, and mark its lines with a component.
      return /\.go(?::\d+)?$/.test(part) ? ('component' in fields ? undefined : 'PD') : 'TiKV';
    default:
      return undefined;
  }
}

function recognizeAs(system: LogSourceSystem, line: LogLine): RecognizedLine | undefined {
  const { parseFacts, readWarnings }: LineReader = READERS[system];
  const found = parseFacts(line);
  const warnings = readWarnings?.(line);
  // Only Dgraph's lines without facts show its product.
  if (found.length === 0 && warnings === undefined && system !== 'Dgraph') return undefined;
  const isIdentifying =
    system === 'CockroachDB' ||
    warnings?.isIdentifying === true ||
    found.some((fact) => !COMMON.has(fact.kind) || 'seal' in fact);
  const products = isIdentifying || system === 'Dgraph' ? PRODUCTS[system] : undefined;
  const product = products?.find(([part]) => part.test(line.part))?.[1];
  const facts = warnings === undefined ? found : [...found, ...warnings.facts];
  return facts.length === 0 && product === undefined ? undefined : { system, product, facts, isIdentifying };
}

function isFatalWarning(fact: LogFact): boolean {
  return fact.kind === 'complaint' && fact.about === 'fatal';
}

function addWarnings(
  line: LogLine,
  found: RecognizedLine | undefined,
  warnings: readonly WarningFact[],
): RecognizedLine {
  const facts = found?.facts ?? [];
  const isNew = ({ about }: WarningFact): boolean =>
    !facts.some((fact) => fact.kind === 'complaint' && fact.about === about);
  // Such a line may be all that an excerpt has of a server.
  const writer = found ?? (isFromEtcdPackage(line) ? FROM_ETCD : FROM_ANY_PROGRAM);
  const all = [...facts, ...warnings.filter(isNew)];
  // The cause of a crash is recorded before the crash.
  return {
    ...writer,
    facts: [...all.filter((fact) => !isFatalWarning(fact)), ...all.filter(isFatalWarning)],
  };
}
