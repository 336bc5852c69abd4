import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { omitDefaultOptions } from '../../scenarios/options.ts';
import { readProfile } from '../../scenarios/profile.ts';
import { adaptToSystem, listOverruledOptions } from '../../scenarios/system-setup.ts';
import { FileError } from '../../scenarios/text-file.ts';
import type { System } from '../../systems/system.ts';
import { InvalidChangeError, type IncidentModel } from './incident-model.ts';
import type { StepFault } from './record-step-faults.ts';
import { validateDraft, type ScenarioDraft } from './scenario-draft.ts';
import type { Variant } from './variant.ts';
import { listVariants, type ClusterChange, type Variants } from './variants.ts';

/**
 * Like {@link listVariants}, with the options that a real system runs with. A usual change that the lab cannot set
 * on that system is skipped.
 *
 * @throws FileError or InvalidChangeError if the system cannot run the incident, or the user's change.
 */
export function moveToSystem(
  system: System,
  draft: ScenarioDraft,
  model: IncidentModel,
  change: ClusterChange | undefined,
  faults: readonly StepFault[],
): Variants {
  const isOwnProfile = draft.cluster.profile.startsWith(system.id);
  const { profile, options } = resolveClusterSetup(validateDraft(draft), {
    system: system.id,
    profile: isOwnProfile ? draft.cluster.profile : undefined,
  });
  const cluster = {
    ...draft.cluster,
    profile,
    options: omitDefaultOptions(options, readProfile(profile).options),
  };
  const { baseline, changes, skipped, untried } = listVariants({ ...draft, cluster }, model, change, faults);
  const unsupported = changes.flatMap((variant) => {
    const reason = findObstacle(system, variant);
    if (reason !== undefined && change !== undefined) throw new InvalidChangeError(reason);
    return reason === undefined ? [] : { name: variant.name, title: variant.title, reason };
  });
  return {
    baseline,
    changes: changes.filter(({ name }) => !unsupported.some((one) => one.name === name)),
    skipped,
    untried: [...untried, ...unsupported],
  };
}

function findObstacle(system: System, { draft, options, settings }: Variant): string | undefined {
  try {
    const actual = adaptToSystem(system, draft.cluster.protocol ?? 'raft', options, settings.nodes);
    const [name] = listOverruledOptions(Object.keys(actual), options, actual);
    return name && `The lab cannot run ${system.name} with this value of ${name}.`;
  } catch (error) {
    if (error instanceof FileError) return error.message;
    throw error;
  }
}
