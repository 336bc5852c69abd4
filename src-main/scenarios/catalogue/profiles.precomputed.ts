/** The format of the files in `resources/profiles`, and their loader. */
import path from 'node:path';
import { z } from 'zod';
import { getProtocol } from '../../consensus/protocols.ts';
import { getResourceFolder, listResourceNames } from '../../runtime/resources.ts';
import { optionsSchema } from '../options-schema.ts';
import { resolveProfileOptions } from '../options.ts';
import { readYamlFile } from '../yaml-file.ts';
import { ARTICLE_SUFFIX, type Profile } from './profile-model.ts';

const sourced = z.strictObject({ source: z.string().min(1), options: optionsSchema });

const profileSchema = z
  .strictObject({
    format: z.literal('quorum-lab/profile'),
    version: z.literal(1, 'this version of Quorum Lab supports only version 1 profiles'),
    title: z.string().min(1),
    description: z.string(),
    protocol: z.literal('raft'),
    /** The timer and protocol options, for a profile that is not modelled on a real system such as etcd. */
    options: optionsSchema.optional(),
    /**
     * For a profile that models a real system: the system's actual defaults (`shipped`), and the values
     * of the common claims that Quorum Lab tests (`documented`).
     */
    shipped: sourced.optional(),
    documented: sourced.optional(),
    /** How the system's Raft library behaves, whatever its timers are. It applies to both variants. */
    behaviour: sourced.optional(),
  })
  .refine(({ options, shipped }) => (options === undefined) !== (shipped === undefined), {
    error: 'a profile must have exactly one of "options" and "shipped"',
  });

/** Returns the profiles, sorted by name. Throws `FileError` if a file is invalid. */
export function readProfiles(): readonly Profile[] {
  return listResourceNames('profiles')
    .flatMap(profilesIn)
    .sort((a, b) => a.name.localeCompare(b.name));
}

function profilesIn(name: string): Profile[] {
  const { value } = readYamlFile(path.join(getResourceFolder(), 'profiles', `${name}.yaml`), profileSchema);
  const { title, description, protocol, options, shipped, documented, behaviour } = value;
  const common = { protocol, description };
  // Options that the profile omits get the defaults from the paper that describes the protocol.
  const paper = { protocol, options: getProtocol(protocol).options.defaults };
  const resolved = resolveProfileOptions(paper, behaviour?.options, shipped?.options ?? options);
  const cite = (source: string): string =>
    behaviour === undefined ? source : `${source}. Behaviour: ${behaviour.source}`;
  const profile = {
    ...common,
    name,
    title,
    source: shipped ? cite(shipped.source) : null,
    options: resolved,
  };
  if (documented === undefined) return [profile];
  const { source } = documented;
  return [
    profile,
    {
      ...common,
      name: `${name}${ARTICLE_SUFFIX}`,
      title: `${title} (commonly claimed values)`,
      source: cite(source),
      description: `${source}.`,
      options: resolveProfileOptions(paper, behaviour?.options, documented.options),
    },
  ];
}
