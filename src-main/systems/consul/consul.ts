import { explainMissingAddresses } from '../hashicorp/addresses.ts';
import { HttpConnection } from '../hashicorp/http-connection.ts';
import {
  adaptHashicorpOptions,
  HASHICORP_ABILITIES,
  HASHICORP_COVERAGE,
  listHashicorpNotes,
} from '../hashicorp/traits.ts';
import { findProgram } from '../installed-program.ts';
import { defineExternalSystem } from '../wire/external-system.ts';
import { performOperation } from './operations.ts';
import { CONSUL_PROGRAM, hasFeature } from './program.ts';

const name = 'Consul';

/** A real Consul, from the program that is installed on this machine. */
export const consul = defineExternalSystem({
  id: 'consul',
  name,
  profile: 'consul-documented',
  coverage: HASHICORP_COVERAGE,
  abilities: HASHICORP_ABILITIES,
  syncsInOneProcess: true,
  notes: listHashicorpNotes(name),
  async find() {
    const found = await findProgram(CONSUL_PROGRAM);
    if ('missing' in found) return found;
    const missing = hasFeature(found.version, 'jsonLogs')
      ? await explainMissingAddresses(name)
      : `${found.file} is Consul ${found.version}. ${CONSUL_PROGRAM.install}`;
    return missing === undefined ? found : { missing };
  },
  settableOptions: ['electionTimeoutMs'],
  adaptOptions: (options, members) => adaptHashicorpOptions(name, options, members),
  getVersionOptions: (version) => ({
    preVote: hasFeature(version, 'preVote'),
    syncsPerAppend: hasFeature(version, 'walLogStore') ? 1 : 2,
  }),
  carry: async (wire, cluster) => (await import('./carrier.ts')).carryConsul(wire, cluster),
  connect: () => (member, events) => new HttpConnection(member, events, performOperation, 'read-index'),
});
