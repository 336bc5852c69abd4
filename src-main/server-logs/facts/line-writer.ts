/** Finds the program that wrote a line from its format, caller or component, whatever its message is. */
import { capitalize } from '../../text/words.ts';
import type { LogLine } from '../lines/log-line.ts';
import { getStringField } from './go-values.ts';
import type { LogSourceSystem } from './log-system.ts';

export interface LoggingProgram {
  readonly system: LogSourceSystem;
  readonly product: string | undefined;
}

/** Matches the packages and files that only etcd's server has. */
const ETCD_SERVER =
  /^(?:etcdmain|etcdserver|etcdhttp|rafthttp|v3rpc|v3compactor|v[23]discovery|mvcc|embed)(?:\/|$)|^(?:pkg\/osutil$|(?:wal\/wal|osutil\/interrupt_unix|traceutil\/trace|snap\/snapshotter)\.go)/;
/** Matches etcd's other packages. Other programs have packages with these names too. */
const ETCD_SHARED =
  /^(?:api|apply|auth|backend|bbolt|cindex|config|fileutil|flags|grpclog|lease|membership|netutil|osutil|raft|read|schedule|schema|snap|storage|transport|txn|v2\w+|v3\w*|verify|version|wal|zapgrpc)[/@]/;
const ETCD_CLIENT = /^clientv3\/|\/retry_interceptor\.go/;

/** Other programs have a component named `core` too. */
const VAULT_CORE = /\b(?:raft (?:cluster|leader)|security barrier|unseal|vault is)\b/;
/** These match the packages that a client does not run. */
const ETCD_FRAME = /^(?:go\.etcd\.io|github\.com\/coreos)\/etcd\/\S*?\b(?:etcdserver|etcdmain|embed)\./;
const HASHICORP_FRAME = /^github\.com\/hashicorp\/(consul|nomad|vault)\/(?:agent\/)?\1\./;

const ETCD: LoggingProgram = { system: 'etcd', product: undefined };
/** These patterns leave out the components that a client agent has too. */
const HASHICORP_SERVERS: readonly (readonly [component: RegExp, product: string])[] = [
  [/^agent\.server(?:\.|$)/, 'Consul'],
  [/^nomad(?:\.|$)/, 'Nomad'],
  [/^(?:(?:storage|ha)\.raft|core\.(?:cluster-listener|autoseal|raft))(?:\.|$)/, 'Vault'],
];

/** Returns undefined if a client, or a program that is not supported, may have written the line. */
export function findLineWriter(line: LogLine): LoggingProgram | undefined {
  const { format, part, fields } = line;
  if (format === 'cockroach') return { system: 'CockroachDB', product: undefined };
  if (format === 'fabric')
    return part.startsWith('orderer.') ? { system: 'Fabric', product: undefined } : undefined;
  // PD, TiDB and their tools share this format, but are written in Go.
  if (format === 'pingcap') return part.includes('.rs:') ? { system: 'TiKV', product: undefined } : undefined;
  if (format !== undefined) return undefined;
  if (ETCD_SERVER.test(getStringField(fields, 'caller') || part)) return ETCD;
  const product = HASHICORP_SERVERS.find(([component]) => component.test(part))?.[1];
  if (product !== undefined) return { system: 'hashicorp/raft', product };
  return part === 'core' && VAULT_CORE.test(line.message)
    ? { system: 'hashicorp/raft', product: 'Vault' }
    : undefined;
}

/** Returns the server whose code is in a frame of a Go stack trace. */
export function findFrameWriter(text: string): LoggingProgram | undefined {
  if (ETCD_FRAME.test(text)) return ETCD;
  const name = HASHICORP_FRAME.exec(text)?.[1];
  return name === undefined ? undefined : { system: 'hashicorp/raft', product: capitalize(name) };
}

/** Reads the syslog tag at the end of an origin. The clients of Consul, Nomad and Vault share their servers' tags. */
export function findTaggedWriter(origin: string): LoggingProgram | undefined {
  return /(?:^| )etcd$/.test(origin) ? ETCD : undefined;
}

export function mayBeEtcdCaller(caller: string): boolean {
  return ETCD_SERVER.test(caller) || ETCD_SHARED.test(caller);
}

/** True for a line of etcd's client library. It quotes the errors of a server that may be on any machine. */
export function isFromClientLibrary({ part, fields, level }: LogLine): boolean {
  if (level === 'info') return false;
  return part.endsWith('etcd-client') || ETCD_CLIENT.test(getStringField(fields, 'caller') || part);
}
