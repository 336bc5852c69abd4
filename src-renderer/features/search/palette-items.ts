/**
 * The items that the command palette can find: commands, runs, incidents, scenarios, nodes, findings, settings and the
 * results of Help's search.
 */
import type { ComputedRef } from 'vue';
import { computed } from 'vue';
import { HAS_LAB } from '../../bridge/replay.ts';
import { computeMatchScore, rankMatches } from '../../commands/match.ts';
import {
  getCommandAvailability,
  listShownShortcuts,
  registeredCommands,
  runCommand,
} from '../../commands/registry.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useViewStore, type ViewName } from '../../stores/view.ts';
import { formatDateTime } from '../../../src-main/explain/wording/format.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { useShowFindingOnTimeline } from '../checks/finding-on-timeline.ts';
import { useGalleryStore } from '../gallery/gallery-store.ts';
import { useGalleryRunnerStore } from '../gallery/runner-store.ts';
import { useHelpStore } from '../help/help-store.ts';
import type { HelpSearchResult } from '../help/search-index.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';
import { QUESTIONS } from '../runs/scenario-search.ts';
import { sortCommands } from './command-order.ts';
import { describeKind, useOpenDemonstration } from './open-demonstration.ts';

interface CommandPaletteItem {
  readonly id: string;
  readonly title: string;
  readonly kind: string;
  /** Secondary text, shown in a smaller font. */
  readonly more?: string;
  readonly keys?: readonly string[];
  /** Why the item is currently unavailable. */
  readonly notNow?: string;
  choose(): unknown;
}

const ROWS_MAX = 60;
const HELP_MAX = 8;
const SETTINGS = [
  'Theme: dark or light',
  'Density: projector',
  'Motion: reduced',
  ...(HAS_LAB ? ['Maximum trace size'] : []),
];

/** Returns the items that match the query, best match first. Unavailable items come last. */
export function useCommandPaletteItems(typed: () => string): ComputedRef<CommandPaletteItem[]> {
  const help = useHelpStore();
  const view = useViewStore();
  const toHelpItem = useHelpItem();
  const named = useNamedItems();
  return computed(() => {
    const wanted = typed();
    const commands = currentCommandItems(view.name);
    // With an empty query, list all commands and nothing else.
    const isEmpty = wanted.trim() === '';
    const items = isEmpty ? commands : [...commands, ...named.value];
    const fitting = rankMatches(wanted, items, ({ title, kind }) => `${title} ${kind}`);
    const now = fitting.filter(({ notNow }) => notNow === undefined);
    const later = fitting.filter(({ notNow }) => notNow !== undefined);
    const found = help.find(wanted, HELP_MAX);
    // A question whose title has the typed words precedes the runs and scenarios that have them too, but no command.
    const isNamed =
      found[0]?.demonstration?.kind === 'question' && computeMatchScore(wanted, found[0].title) !== null;
    const pages = found.map(toHelpItem);
    const first = isNamed ? [...now.filter((item) => commands.includes(item)), ...pages.slice(0, 1)] : [];
    return [...new Set([...first, ...now, ...pages, ...later])].slice(0, isEmpty ? undefined : ROWS_MAX);
  });
}

function useHelpItem(): (hit: HelpSearchResult) => CommandPaletteItem {
  const view = useViewStore();
  const openDemonstration = useOpenDemonstration();
  return (hit) => {
    const common = { id: `help:${hit.id}`, title: hit.title, more: hit.around };
    const { demonstration } = hit;
    if (demonstration)
      return { ...common, kind: describeKind(demonstration), choose: () => openDemonstration(demonstration) };
    const { title, pageTitle, page, section } = hit;
    return {
      ...common,
      title: section === undefined ? pageTitle : `${title}, in ${pageTitle}`,
      kind: 'Help',
      choose: () => view.showHelp(page, section),
    };
  };
}

function currentCommandItems(view: ViewName): CommandPaletteItem[] {
  return sortCommands(registeredCommands.value, view)
    .filter(({ id }) => id !== 'window.palette')
    .flatMap(({ id, title, group }): CommandPaletteItem[] => {
      const state = getCommandAvailability(id);
      if (state === false) return [];
      const keys = listShownShortcuts(id);
      const command = { id: `command:${id}`, title, kind: group, keys, choose: () => runCommand(id) };
      return [state === true ? command : { ...command, notNow: state }];
    });
}

function useNamedItems(): ComputedRef<CommandPaletteItem[]> {
  const runs = useRunsStore();
  const run = useRunStore();
  const library = useRunLibraryStore();
  const connection = useConnectionStore();
  const cluster = useClusterState();
  const selection = useSelectionStore();
  const checks = useChecksStore();
  const view = useViewStore();
  const gallery = useGalleryStore();
  const runner = useGalleryRunnerStore();
  const showFinding = useShowFindingOnTimeline();
  const openRuns = computed(() =>
    runs.runs
      .filter(({ status, runId }) => status !== 'refused' && runId !== run.runId)
      .map(({ runId, title, startedAt }): CommandPaletteItem => {
        const more = `started ${formatDateTime(startedAt)}`;
        return { id: `run:${runId}`, title, kind: 'Run', more, choose: () => library.open(runId) };
      }),
  );
  // Help's search lists the questions.
  const scenarios = computed(() =>
    runs.scenarios
      .filter(({ group }) => group !== QUESTIONS)
      .map(({ name, title, description }): CommandPaletteItem => {
        const scenario = {
          id: `scenario:${name}`,
          title: `Run “${title}”`,
          kind: 'Scenario',
          more: description,
        };
        const choose = (): unknown => library.startScenario(name, { stopAtFinding: false });
        return connection.state === 'lost'
          ? { ...scenario, choose, notNow: 'the connection to the lab is lost.' }
          : { ...scenario, choose };
      }),
  );
  const incidents = computed(() =>
    gallery.incidents.map((incident): CommandPaletteItem => ({
      id: `incident:${incident.name}`,
      title: `Watch “${incident.title}”`,
      kind: 'Incident',
      more: incident.mechanism,
      ...(runner.obstacle !== null && { notNow: runner.obstacle }),
      choose: () => gallery.watchIncident(incident),
    })),
  );
  const nodes = computed(() =>
    cluster.nodes.map(({ id }): CommandPaletteItem => ({
      id: `node:${id}`,
      title: id,
      kind: 'Node',
      choose: () => {
        if (!view.needsRun) view.show('cluster');
        selection.select('node', id);
      },
    })),
  );
  const findings = computed(() =>
    checks.findings.map((finding, at): CommandPaletteItem => ({
      id: `finding:${at}`,
      title: finding.text,
      kind: 'Violation',
      choose: () => showFinding(finding),
    })),
  );
  const settings = SETTINGS.map((title): CommandPaletteItem => ({
    id: `setting:${title}`,
    title,
    kind: 'Settings',
    choose: () => (view.settingsOpen = true),
  }));
  return computed(() => [
    ...(run.runId === null ? [] : [...nodes.value, ...findings.value]),
    ...openRuns.value,
    ...incidents.value,
    ...scenarios.value,
    ...settings,
  ]);
}
