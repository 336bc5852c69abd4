import { writeRulesExperiment } from '../../../src-main/api/index.ts';
import { useViewStore } from '../../stores/view.ts';
import { useExperimentsStore } from './experiments-store.ts';

/**
 * Opens the Experiments view, and starts the comparison of changed rules with the standard ones. If that fails, for
 * example because another experiment is running, the view shows the error.
 */
export async function measureRules(...args: Parameters<typeof writeRulesExperiment>): Promise<void> {
  const experiments = useExperimentsStore();
  experiments.show('questions');
  useViewStore().show('experiments');
  await experiments.startFile(writeRulesExperiment(...args));
}
