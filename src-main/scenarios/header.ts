/** Builds the run header: the metadata that a trace stores before its first event. */
import { cpus, release, type } from 'node:os';
import { v7 as uuid } from 'uuid';
import { getAppVersion } from '../runtime/version.ts';
import type { ProtocolId, ProtocolOptions } from '../consensus/protocols.ts';
import type { UserProgram } from '../node/node-messages.ts';
import type { PlantedBug } from '../node/planted-bugs.ts';
import { getSystem } from '../systems/systems.ts';
import { SYSTEM_NAME_KEY, type RunSystem } from '../trace/model/coverage/run-system.ts';
import type { RunHeader } from '../trace/trace-messages.ts';
import { createInitialNodeIds, type FirstNode } from './language/names.ts';

export interface RunHeaderInput {
  title: string;
  /** Defaults to Raft. */
  protocol?: ProtocolId;
  /** Defaults to the lab's own nodes. */
  system?: RunSystem | undefined;
  /** The user's program, which may decide what the trace records. The header does not store it. */
  program?: UserProgram | undefined;
  profile: string;
  options: ProtocolOptions;
  nodes: number;
  firstNode?: FirstNode | undefined;
  seed: number;
  scenario?: string | undefined;
  /** The planted bug. It is recorded with the options so that the run is not mistaken for a bug-free one. */
  bug?: PlantedBug;
}

/** Returns the Quorum Lab and runtime versions and a description of this machine. */
export function describeEnvironment(): Pick<RunHeader, 'versions' | 'machine'> {
  const versions: Record<string, string> = { 'quorum-lab': getAppVersion(), node: process.versions.node };
  if (process.versions['electron']) versions['electron'] = process.versions['electron'];
  const processors = cpus();
  return {
    versions,
    machine: {
      os: `${type()} ${release()}`,
      cpu: processors[0]?.model.trim() ?? 'unknown',
      cores: processors.length,
    },
  };
}

export function createRunHeader(plan: RunHeaderInput): RunHeader {
  const system = getSystem(plan.system?.id);
  const options = { ...plan.options, ...(plan.system && system.getVersionOptions?.(plan.system.version)) };
  const { versions, machine } = describeEnvironment();
  return {
    runId: uuid(),
    title: plan.title,
    protocol: plan.protocol ?? 'raft',
    profile: plan.profile,
    options: plan.bug === undefined ? options : { ...options, bug: plan.bug },
    nodes: createInitialNodeIds(plan.nodes, plan.firstNode),
    seed: plan.seed,
    startedAt: new Date().toISOString(),
    scenario: plan.scenario ?? null,
    versions: plan.system === undefined ? versions : { ...versions, [SYSTEM_NAME_KEY]: system.name },
    machine,
    ...(plan.system === undefined ? {} : { system: plan.system }),
    coverage: (plan.program && system.getCoverage?.(plan.program)) ?? system.coverage,
  };
}

/** Separates the protocol options in a run header from the planted bug and the names that are stored with them. */
export function readRecordedOptions(stored: object): { options: ProtocolOptions; bug: string | undefined } {
  const { bug, imported: _, ...options } = stored as ProtocolOptions & { bug?: string; imported?: object };
  return { options, bug };
}

export const SEED_MAX = 2 ** 48;

/** Returns a random seed, for runs that do not specify one. The tests fix it with `QUORUM_LAB_RUN_SEED`. */
export function generateRandomSeed(): number {
  return Number(process.env['QUORUM_LAB_RUN_SEED']) || Math.floor(Math.random() * 1_000_000);
}
