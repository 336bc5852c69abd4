/** Lists the well-known incidents and the questions of _Why?_, and runs their scenarios. */
import type { RunId } from '../../api/contract.ts';
import type { GalleryIncident, GalleryRun, WhyQuestion } from '../../api/gallery-types.ts';
import { loadEndState } from '../../explain/end-state/load-end-state.ts';
import { TaskGroup } from '../../processes/task-group.ts';
import { toFixedName } from '../../scenarios/incidents/entry-parts.ts';
import { WHY_PREFIX } from '../../scenarios/incidents/why-entry.ts';
import {
  listIncidentEntries,
  listWhyEntries,
} from '../../scenarios/catalogue/gallery-entries.precomputed.ts';
import { canSimulate } from '../../scenarios/planning/engine-obstacle.ts';
import type { RerunManager } from '../reruns/reruns.ts';
import { planScenario, type RunPlan } from '../runs/run-plans.ts';
import type { RunManager } from '../runs/runs.ts';
import { createIncidentTour } from './incident-tour.ts';

/** An incident and its fix use the same seed, so that their simulations differ only by the fix. */
const SEED = 1;

export class GalleryService {
  readonly #runs: RunManager;
  readonly #reruns: RerunManager;
  /** The finished run of each scenario, so that watching an incident again does not add another run. */
  readonly #finished = new Map<string, RunId>();
  readonly #tasks = new TaskGroup();

  constructor(runs: RunManager, reruns: RerunManager) {
    this.#runs = runs;
    this.#reruns = reruns;
  }

  list(): GalleryIncident[] {
    return listIncidentEntries()
      .toSorted((a, b) => a.title.localeCompare(b.title, 'en'))
      .map(({ name, fixedName, title, date, story, mechanism, sources, established, model, fix }) => ({
        name,
        fixedName,
        title,
        date,
        story,
        mechanism,
        sources,
        established,
        model,
        fix: { title: fix.title, text: fix.text },
      }));
  }

  listQuestions(): WhyQuestion[] {
    return listWhyEntries().map(
      ({ name, topic, group, title, answer, conclusion, sources, model, related, label, fix }) => ({
        name,
        topic,
        group,
        title,
        answer,
        conclusion,
        sources,
        model,
        related: related.map((other) => `${WHY_PREFIX}${other}`),
        label,
        fix: fix && { name: toFixedName(name), label: fix.label, text: fix.text },
      }),
    );
  }

  /**
   * Runs a scenario of an incident or of a question to the end, in the simulation if it can. Rejects if it is
   * cancelled, and if the run misses its expectations, because the notes would not be true of that run.
   */
  async run(name: string): Promise<GalleryRun> {
    const known = this.#finished.get(name);
    const isSaved = known !== undefined && this.#runs.saved.has(known);
    const runId = isSaved ? known : await this.#tasks.run((signal) => this.#record(name, signal), name);
    this.#finished.set(name, runId);
    const ask = this.#runs.queryFunctionFor(runId);
    const tour = await createIncidentTour(name, ask);
    return name.startsWith(WHY_PREFIX) ? { runId, tour, end: await loadEndState(ask) } : { runId, tour };
  }

  /** Cancels the runs of a scenario that are in progress. */
  cancel(name: string): void {
    this.#tasks.cancel(name);
  }

  async #record(name: string, signal: AbortSignal): Promise<RunId> {
    const planned = await planScenario(name);
    const plan = { ...planned, header: { ...planned.header, seed: SEED } };
    const { runId, title } = plan.header;
    if (plan.scenario && canSimulate(plan.scenario)) await this.#reruns.simulate(plan, signal);
    else await this.#runOnProcesses(plan, signal);
    const { verdict } = await this.#runs.saved.summary(runId);
    if (verdict?.ok === true) return runId;
    throw new Error(
      `The run “${title}” did not go as its notes describe. ${verdict?.text ?? 'It ended early.'} Try again.`,
    );
  }

  /** Resolves once the run has ended and its expectations have been evaluated. A cancelled run goes to the trash. */
  async #runOnProcesses(plan: RunPlan, signal: AbortSignal): Promise<void> {
    const { live, saved } = this.#runs;
    const { runId } = await this.#runs.start(plan, 0);
    if (live.has(runId) && !signal.aborted)
      await new Promise((resolve) => {
        live.whenEnded(runId, resolve);
        signal.addEventListener('abort', resolve);
      });
    // If the run has ended by itself, this only waits for its verdict.
    await live.stop(runId, 'cancelled by the user');
    if (!signal.aborted) return;
    await saved.remove(runId);
    this.#runs.changed();
    throw new Error('The run was cancelled.');
  }
}
