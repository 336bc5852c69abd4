import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import {
  planPlayback,
  type Harm,
  type HarmRun,
  type RunId,
  type Tour,
  type TourStep,
} from '../../../src-main/api/index.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useWhyPlayerStore } from '../gallery/why-player-store.ts';
import { useRuleSearchStore } from './rule-search-store.ts';

export const RUN_LABELS = ['With your rule', 'With the standard rule'] as const;

/** Has one note for each numbered step. The last note is shown beside the tables of both runs. */
function createTour(harm: Harm, run: HarmRun, runId: RunId): Tour {
  const still = {
    chapter: '',
    runId,
    view: 'cluster',
    play: null,
    range: null,
    event: null,
    highlight: [],
    hide: [],
  } as const;
  const notes = run.steps.map(({ title, text, difference, endNs, nodes }, at): TourStep => ({
    ...still,
    title,
    text: difference === undefined ? text : text.replace(difference, (marked) => `\n\n${marked}\n\n`).trim(),
    atNs: endNs,
    play: planPlayback(run.steps[at - 1]?.endNs ?? 0, endNs),
    highlight: nodes.map((node) => ({ node })),
  }));
  const text = [harm.changed, harm.standard]
    .map(({ outcome }, at) => `${RUN_LABELS[at]}: ${outcome}`)
    .join('\n\n');
  const last = { ...still, title: harm.headline, text, atNs: notes.at(-1)?.atNs ?? 0 };
  return { title: RUN_LABELS[run === harm.changed ? 0 : 1], steps: [...notes, last], offersExercise: false };
}

/** Plays the counterexample of the last answer in the player of _Why?_. */
export const useRulePlayerStore = defineStore('rule-player', () => {
  const bridge = useBridge();
  const runs = useRunsStore();
  const search = useRuleSearchStore();
  const player = useWhyPlayerStore();
  const { attempt } = useActionWithError();
  const harm = computed(() => search.answer?.harm ?? search.answer?.membershipHarm ?? undefined);
  const isRecording = ref(false);
  /** The saved run of each file, so that watching it again does not add another run. */
  const recorded = new Map<string, RunId>();

  async function record({ file }: HarmRun): Promise<RunId> {
    const known = recorded.get(file.text);
    if (known !== undefined && runs.byId.has(known)) return known;
    isRecording.value = true;
    const { runId } = await bridge
      .call('simulateRunFile', { ...file })
      .finally(() => (isRecording.value = false));
    recorded.set(file.text, runId);
    return runId;
  }

  async function watchRun(isStandard: boolean): Promise<void> {
    const shown = harm.value;
    if (shown === undefined) return;
    const run = isStandard ? shown.standard : shown.changed;
    await attempt(async () => {
      const runId = await record(run);
      await player.play(
        createTour(shown, run, runId),
        {
          subject: `rule/${runId}`,
          labels: RUN_LABELS,
          ends: [shown.changed, shown.standard].flatMap(({ end }) => end ?? []),
          ending: isStandard
            ? { label: 'Back to your rule', command: 'go.change-a-rule' }
            : { label: 'Watch the standard rule', command: 'rules.watch-standard' },
        },
        run.end,
      );
    });
  }

  return { harm, isRecording, watchRun };
});
