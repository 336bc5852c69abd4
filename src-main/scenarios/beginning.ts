/** How the cluster of a scenario begins: by which protocol, and with which options. */
import { PROTOCOLS, type ProtocolId, type ProtocolOptions } from '../consensus/protocols.ts';
import { plantedBugsOf } from '../node/planted-bugs.ts';
import { nobodyLeads, protocolName } from '../trace/model/protocols.ts';
import { flawOfPlatform, flawOfProtocol } from './language/protocol-flaws.ts';
import { everyStep } from './language/step.ts';
import { sortedOut } from './options.ts';
import { readProfile, resolveOptions } from './profile.ts';
import { noSuchBug, type Scenario } from './scenario.ts';
import { FileError } from './text-file.ts';
import { placeOfField } from './yaml-file.ts';

export interface Beginning {
  readonly protocol: ProtocolId;
  readonly options: ProtocolOptions;
  /** Options of the profile, or of a scenario for another protocol, that this one does not have. */
  readonly leftOut: readonly string[];
}

/** What is to be other than the scenario says. */
export interface Instead {
  readonly protocol?: ProtocolId | undefined;
  readonly profile?: string | undefined;
}

/** Throws {@link FileError} where the scenario does what the protocol that is asked for does not have. */
export function beginningOf(scenario: Scenario, instead: Instead = {}): Beginning {
  const { cluster, bug } = scenario;
  const name = instead.profile ?? cluster.profile;
  const profile = readProfile(name, instead.protocol ?? cluster.protocol);
  const { protocol } = profile;
  const isAsWritten = protocol === (cluster.protocol ?? readProfile(cluster.profile).protocol);
  // The bug may have been asked for beside the scenario.
  const flawOfBug =
    bug === undefined || plantedBugsOf(protocol).includes(bug) ? undefined : noSuchBug(protocol, bug);
  const why = flawOfBug ?? (isAsWritten ? undefined : flawOfProtocol(protocol, scenario)?.message);
  if (why !== undefined)
    throw new FileError(`"${scenario.title}" cannot be run with ${protocolName(protocol)}: ${why}.`);
  if (isAsWritten) {
    const options = resolveOptions(profile, cluster.options);
    return { protocol, options, leftOut: profile.leftOut };
  }
  const { known, foreign } = sortedOut(cluster.options, protocol);
  const leftOut = new Set([...profile.leftOut, ...Object.keys(foreign)]);
  return { protocol, options: resolveOptions(profile, known), leftOut: [...leftOut] };
}

/**
 * Call this before a scenario starts on real processes.
 * @param source the scenario's file and text, so that the error can name the line
 * @throws FileError if a step needs something that this operating system lacks
 */
export function assertRunsHere(
  { title, steps, engines }: Scenario,
  source?: { readonly file: string; readonly text: string },
): void {
  const flaw = flawOfPlatform(steps, process.platform);
  if (flaw === undefined) return;
  const place = source === undefined ? '' : `${placeOfField(source.file, source.text, flaw.path)}: `;
  const simulate = engines.includes('simulation') ? 'in the simulation (--engine simulation), or ' : '';
  throw new FileError(
    `${place}"${title}" cannot run on real processes on this system: ${flaw.message}. Run it ${simulate}on Linux or macOS.`,
  );
}

/**
 * With which protocols a scenario is as it says: that of a planted bug with all that can have the bug and do its steps, one that expects something `under`
 * some protocols with these, and any other with its own.
 */
export function protocolsOf({ cluster, steps, expect, bug }: Scenario): ProtocolId[] {
  const { protocol: own } = cluster;
  // Steps that count on nobody's leading would wait for a leader elsewhere.
  if (bug !== undefined && own !== undefined && nobodyLeads(own)) return [own];
  if (bug !== undefined)
    return (Object.keys(PROTOCOLS) as ProtocolId[]).filter(
      (protocol) =>
        plantedBugsOf(protocol).includes(bug) && flawOfProtocol(protocol, { steps, expect }) === undefined,
    );
  const expected = [...expect, ...everyStep(steps).flatMap((step) => step.expect ?? [])];
  const named = new Set(expected.flatMap(({ under }) => under ?? []));
  return named.size > 0 ? [...named] : [readProfile(cluster.profile, cluster.protocol).protocol];
}

/** For people; undefined where nothing was. */
export function leftOutWords({ protocol, leftOut }: Omit<Beginning, 'options'>): string | undefined {
  if (leftOut.length === 0) return undefined;
  return `Left out, because ${protocolName(protocol)} does not have it: ${leftOut.join(', ')}`;
}
