/** Configures and starts the servers of a Consul cluster. */
import {
  carryHashicorpRaft,
  getRaftId,
  listGossipPeers,
  writeConfigFile,
  type HashicorpServer,
} from '../hashicorp/carrier.ts';
import { getRaftMultiplier } from '../hashicorp/traits.ts';
import { findProgram } from '../installed-program.ts';
import type { CarriedCluster, Carrier, Place, Wire } from '../wire/external-system.ts';
import { LOOPBACK } from '../wire/listening.ts';
import { CONSUL_PROGRAM, hasFeature } from './program.ts';
import { readCommand } from './transactions.ts';

const OFF = -1;

export async function carryConsul(wire: Wire, cluster: CarriedCluster): Promise<Carrier> {
  const found = await findProgram(CONSUL_PROGRAM);
  if ('missing' in found) throw new Error(found.missing);
  return carryHashicorpRaft(wire, cluster, {
    raftByte: 1,
    // A follower forwards `consul snapshot` to the leader in this way.
    halfClosingByte: 5,
    hasPreVote: hasFeature(found.version, 'preVote'),
    readCommand,
    findCaller: ({ remoteAddress }, servers) => servers.find(({ host }) => host === remoteAddress)?.id,
    launch(server, servers) {
      const config = createConfig(server, servers, getRaftMultiplier(cluster.options), found.version);
      const file = writeConfigFile(server, config);
      return { program: found.file, args: ['agent', '-config-file', file], env: CONSUL_PROGRAM.env };
    },
  });
}

/** Returns the contents of a server's configuration file. */
export function createConfig(
  server: HashicorpServer & Place,
  servers: readonly HashicorpServer[],
  multiplier: number,
  version: string,
): object {
  return {
    server: true,
    node_name: server.id,
    node_id: getRaftId(server),
    data_dir: server.folder,
    bootstrap_expect: servers.length,
    // By default, Consul binds to all interfaces.
    bind_addr: server.host,
    advertise_addr: LOOPBACK,
    serf_lan: LOOPBACK,
    client_addr: LOOPBACK,
    ports: {
      http: server.port,
      server: server.rpcPort,
      serf_lan: server.gossipPort,
      https: OFF,
      serf_wan: OFF,
      dns: OFF,
      grpc: OFF,
      ...(hasFeature(version, 'grpcTls') && { grpc_tls: OFF }),
    },
    retry_join: listGossipPeers(server, servers),
    retry_interval: '200ms',
    performance: { raft_multiplier: multiplier },
    autopilot: { cleanup_dead_servers: false },
    // All clients come from one address, and each request in flight needs its own connection. Zero means no
    // limit. With a limit above that on open files, Consul 1.8 and later refuse to start.
    limits: { http_max_conns_per_client: 0 },
    connect: { enabled: false },
    disable_update_check: true,
    disable_anonymous_signature: true,
    log_json: true,
  };
}
