import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import type {
  TraceCopyInProgress,
  TimerProfileSummary,
  ProgramRequest,
  ProgramSummary,
  RunSummary,
  ScenarioSummary,
  SystemSummary,
} from '../../src-main/api/index.ts';
import { useBridge } from './bridge.ts';
import { makeStoreAppWide } from './scope.ts';

/** All known runs, newest first, and the systems, profiles and scenarios available for new runs. */
export const useRunsStore = makeStoreAppWide(
  defineStore('runs', () => {
    const bridge = useBridge();
    const runs = shallowRef<RunSummary[]>([]);
    /** External traces that are being copied into the data folder. */
    const incoming = shallowRef<TraceCopyInProgress[]>([]);
    const loaded = ref(false);
    const profiles = shallowRef<TimerProfileSummary[]>([]);
    const scenarios = shallowRef<ScenarioSummary[]>([]);
    /** The user's scenario files that have an error. */
    const invalidScenarios = shallowRef<{ name: string; problem: string }[]>([]);
    const systems = shallowRef<SystemSummary[]>([]);
    /** The user's own program, once it has been chosen. */
    const program = shallowRef<ProgramSummary | null>(null);
    const byId = computed(() => new Map(runs.value.map((run) => [run.runId, run])));

    const unsubscribe = bridge.subscribe('runs', {}, (snapshot) => {
      runs.value = [...snapshot.runs].sort((a, b) => b.startedAt.localeCompare(a.startedAt));
      incoming.value = snapshot.incoming ?? [];
      loaded.value = true;
    });

    /** Loads the systems, profiles and scenarios. Rejects with a user-readable error. */
    async function loadChoices(): Promise<void> {
      const [profileAnswer, scenarioAnswer] = await Promise.all([
        bridge.call('listProfiles', {}),
        bridge.call('listScenarios', {}),
      ]);
      profiles.value = profileAnswer.profiles;
      scenarios.value = scenarioAnswer.scenarios;
      invalidScenarios.value = scenarioAnswer.invalid ?? [];
      // Last, because the lab runs each system's program to read its version.
      const answer = await bridge.call('listSystems', {});
      systems.value = answer.systems;
      program.value = answer.program ?? null;
    }

    /** Loads the choices unless Home has, as when a link opened the app. If that fails, a form offers fewer choices. */
    function ensureChoices(): void {
      if (systems.value.length === 0) loadChoices().catch(() => undefined);
    }

    /** Lets the user choose a program in the host's file dialog. Rejects if the file cannot be run. */
    async function chooseProgram(): Promise<void> {
      program.value = (await bridge.call('chooseProgram', {})) ?? program.value;
    }

    /** Returns the fields that a request for this system needs, or null if a program must be chosen first. */
    function requestProgram(systemId: string | null): ProgramRequest | null {
      if (!systems.value.some(({ id, needsProgram }) => id === systemId && needsProgram)) return {};
      return program.value && { program: program.value.id };
    }

    /**
     * Adds or replaces a run in the list right away, using the summary from an API response instead of
     * waiting for the next pushed update.
     */
    function put(summary: RunSummary): void {
      const others = runs.value.filter((run) => run.runId !== summary.runId);
      runs.value = [summary, ...others].sort((a, b) => b.startedAt.localeCompare(a.startedAt));
    }

    function drop(runId: string): void {
      runs.value = runs.value.filter((run) => run.runId !== runId);
    }

    return {
      runs,
      incoming,
      loaded,
      byId,
      systems,
      profiles,
      scenarios,
      invalidScenarios,
      program,
      loadChoices,
      ensureChoices,
      chooseProgram,
      requestProgram,
      put,
      drop,
      unsubscribe,
    };
  }),
);
