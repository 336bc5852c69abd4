import { readdirSync } from 'node:fs';
import path from 'node:path';
import { createTcpConnectionFactory } from '../../node/client/tcp-connection.ts';
import { FULL_COVERAGE } from '../../trace/model/coverage/coverage.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import type { System } from '../system.ts';
import { RUN_FOLDERS } from '../../trace/run-files.ts';
import { auditDisks } from './audit.ts';

/** The lab's own nodes. They connect to each other directly, and apply faults and record events themselves. */
export const ownNodes: System = {
  id: 'lab',
  name: 'Quorum Lab',
  coverage: FULL_COVERAGE,
  abilities: {},
  async loadHost() {
    const { NodeSupervisor } = await import('./node-supervisor.ts');
    return (context) => ({
      create: (settings, copyFolder) => new NodeSupervisor(settings, copyFolder, context),
    });
  },
  clients: (protocol, options) => ({
    asksAny: isLeaderlessProtocol(protocol),
    retries: options.clientSessions,
  }),
  connect: createTcpConnectionFactory,
  audit({ traceFile, folder }, reaper, options) {
    const nodes = path.join(folder, RUN_FOLDERS.nodes);
    const disks = readdirSync(nodes).map((id) => path.join(nodes, id));
    return auditDisks(traceFile, disks.sort(), reaper, options);
  },
};
