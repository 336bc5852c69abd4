/** Looks up profiles, the named sets of timers and options in `resources/profiles/`. */
import type { ProtocolId } from '../consensus/protocols.ts';
import { ARTICLE_SUFFIX, type Profile } from './catalogue/profile-model.ts';
import { readProfiles } from './catalogue/profiles.precomputed.ts';
import { convertOptionsToProtocol } from './options.ts';
import { FileError } from './text-file.ts';
import { suggestOrList } from '../text/nearest-name.ts';

export type { Profile };

/** The profile of a scenario that names none. */
export const DEFAULT_PROFILE = 'raft-paper';

/** True for a profile with commonly claimed values. It works by name, but the window's menus leave it out. */
export function isArticleProfile({ name }: Pick<Profile, 'name'>): boolean {
  return name.endsWith(ARTICLE_SUFFIX);
}

export function listProfileNames(): string[] {
  return [...profiles().keys()];
}

/** Cached, because profiles are looked up whenever a scenario is validated. */
let known: ReadonlyMap<string, Profile> | undefined;

function profiles(): ReadonlyMap<string, Profile> {
  known ??= new Map(readProfiles().map((profile) => [profile.name, profile]));
  return known;
}

export function listProfiles(): Profile[] {
  return [...profiles().values()].sort(
    (a, b) => Number(b.name === 'workshop') - Number(a.name === 'workshop') || a.name.localeCompare(b.name),
  );
}

/** A profile whose options have been converted for a specific protocol. */
interface ResolvedProfile extends Profile {
  /** The profile's options that were dropped because the selected protocol does not have them. */
  leftOut: readonly string[];
}

/**
 * Returns a built-in profile, converted for `protocol` if one is given. Throws {@link FileError} if the name
 * is unknown.
 */
export function readProfile(name: string, protocol?: ProtocolId): ResolvedProfile {
  const profile = profiles().get(name);
  if (profile !== undefined) {
    const taken = protocol ?? profile.protocol;
    return {
      ...profile,
      protocol: taken,
      ...convertOptionsToProtocol(profile.options, profile.protocol, taken),
    };
  }
  throw new FileError(`Unknown profile "${name}". ${suggestOrList(name, listProfileNames(), 'profiles')}`);
}
