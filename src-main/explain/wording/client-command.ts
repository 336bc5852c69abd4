/** Says how to reach a real system with its own command-line client. */
import type { NodeId } from '../../consensus/replica.ts';

/** The commands need no quotes or variables, so they work in every shell. */
const COMMANDS: ReadonlyMap<string, (urls: readonly string[]) => string> = new Map([
  ['etcd', (urls: readonly string[]) => `etcdctl --endpoints=${urls.join(',')} put greeting hello`],
  ['consul', ([url]) => `consul kv put -http-addr=${url} greeting hello`],
  ['nomad', ([url]) => `nomad var put -address=${url} -force greeting value=hello`],
]);

interface ClientAccess {
  /** Each member with its client URL, in one line. */
  readonly addresses: string;
  /** A command that writes a key which no workload uses. */
  readonly command: string;
}

/** Returns undefined if the system has no such client, or if no member has a port. */
export function describeClientAccess(
  system: string,
  members: readonly { readonly id: NodeId; readonly port: number | null }[],
): ClientAccess | undefined {
  const urls = members.flatMap(({ id, port }) => (port ? [{ id, url: `http://127.0.0.1:${port}` }] : []));
  const format = COMMANDS.get(system);
  if (format === undefined || urls.length === 0) return undefined;
  return {
    addresses: urls.map(({ id, url }) => `${id} ${url}`).join(', '),
    command: format(urls.map(({ url }) => url)),
  };
}
