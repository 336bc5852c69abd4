import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { ClientReadMode, ConsoleCommand, NodeId } from '../../../../src-main/api/index.ts';
import { CONSOLE_USAGE, parseConsoleLine, quoteConsoleWord } from '../../../../src-main/api/index.ts';
import { formatError } from '../../../../src-main/explain/wording/format.ts';
import { useClusterControlStore } from '../../../stores/control.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useSelectionStore } from '../../../stores/selection.ts';
import { useTraceQuery } from '../../../stores/trace-query.ts';
import { LINES_MAX, type TypedLine } from './console-lines.ts';

const HISTORY_MAX = 100;

/** A command for the input field, in three parts. The middle one is selected, so that typing replaces it. */
type Draft = readonly [before: string, selected: string, after: string];

/** What the user has typed into the console of the open run. It is kept when the view changes. */
export const useConsoleStore = defineStore('console', () => {
  const control = useClusterControlStore();
  const run = useRunStore();
  const selection = useSelectionStore();
  const typed = shallowRef<readonly TypedLine[]>([]);
  const history = ref<string[]>([]);
  /** The mode for a `get` that does not specify one. `default` uses the cluster's configured mode. */
  const reads = ref<ClientReadMode | 'default'>('default');
  /** The time of the last `clear`. Earlier operations are not shown. */
  const clearedNs = ref(-1);
  /** Set until the input field has taken it and the focus. `any` keeps the text in the field. */
  const draft = shallowRef<Draft | 'any' | null>(null);
  let number = 0;

  const saved = useTraceQuery('manualOperations', () => (run.live || !run.hasClients ? null : { limit: 1 }));
  /** True if the console has something to show for a saved run. */
  const hasSavedLines = computed(
    () => !run.live && (typed.value.length > 0 || Boolean(saved.answer.value?.operations.length)),
  );

  /** Sends a line without waiting for earlier ones. Resolves when its client has an outcome. */
  async function enter(line: string): Promise<void> {
    const text = line.trim();
    if (!text) return;
    history.value = [...history.value.filter((earlier) => earlier !== text), text].slice(-HISTORY_MAX);
    const parsed = parseConsoleLine(text, run.nodes);
    if (parsed.kind === 'clear') {
      typed.value = [];
      clearedNs.value = run.endNs;
    } else if (parsed.kind === 'help') add({ text, note: CONSOLE_USAGE.join('\n') });
    else if (parsed.kind === 'error') add({ text, error: parsed.text });
    else await send(text, withReadMode(parsed.command));
  }

  /** Applies the selected read mode to a `get` that does not specify its own. */
  function withReadMode(command: ConsoleCommand): ConsoleCommand {
    if (command.kind !== 'get' || command.read !== undefined || command.stale === true) return command;
    if (reads.value === 'default') return command;
    if (reads.value !== 'stale') return { ...command, read: reads.value };
    const asked = command.node ?? selection.nodeId;
    return { ...command, stale: true, ...(asked === null ? {} : { node: asked }) };
  }

  async function send(text: string, command: ConsoleCommand): Promise<void> {
    const line = add({ text, command });
    const outcome = await control.execute(command, 'asker').then(
      ({ operation }) => operation && { result: operation },
      (cause: unknown) => ({ error: formatError(cause) }),
    );
    typed.value = typed.value.map((one) => (one === line ? { ...line, ...outcome } : one));
  }

  function add(fields: Omit<TypedLine, 'number' | 'atNs'>): TypedLine {
    const line = { ...fields, number: ++number, atNs: run.endNs };
    typed.value = [...typed.value, line].slice(-LINES_MAX);
    return line;
  }

  /** Drafts a command for one node, with the key that was used last. */
  function draftFor(kind: 'put' | 'get', node: NodeId): void {
    const key = quoteConsoleWord(typed.value.findLast(({ command }) => command)?.command?.key ?? 'lamp');
    // By default, a follower would reject the read. A stale read shows the value that it has.
    const isLocal = reads.value === 'default' && !run.isProgram;
    draft.value =
      kind === 'put'
        ? ['put ', `${key} on`, ` --to ${node}`]
        : ['get ', key, ` ${isLocal ? '--stale' : '--to'} ${node}`];
  }

  watch(
    () => run.runId,
    () => {
      typed.value = [];
      clearedNs.value = -1;
    },
  );
  return { typed, history, reads, clearedNs, draft, hasSavedLines, enter, draftFor };
});
