import { HASHICORP_ENV, isAtLeastMinor } from '../hashicorp/programs.ts';
import type { ProgramDescription } from '../installed-program.ts';

export const CONSUL_PROGRAM: ProgramDescription = {
  command: 'consul',
  variable: 'QUORUM_LAB_CONSUL',
  versionArgs: ['version'],
  env: HASHICORP_ENV,
  install:
    'Install Consul 1.7 or later, for example with "conda install -c conda-forge consul" or "brew install hashicorp/tap/consul".',
};

/** The minor version of Consul 1 that introduced each feature. */
const INTRODUCED_IN = { jsonLogs: 7, grpcTls: 14, preVote: 20, walLogStore: 20 } as const;

export function hasFeature(version: string, feature: keyof typeof INTRODUCED_IN): boolean {
  return isAtLeastMinor(version, INTRODUCED_IN[feature]);
}
