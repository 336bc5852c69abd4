import { defineStore } from 'pinia';
import { ref, watch } from 'vue';
import type { CommandResult, ClientReadMode, ConsoleCommand } from '../../../src-main/api/index.ts';
import {
  CONSOLE_USAGE,
  formatMilliseconds,
  parseConsoleLine,
  stripWorkloadValuePadding,
} from '../../../src-main/api/index.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { formatCount, formatError } from '../../../src-main/explain/wording/format.ts';

interface ConsoleLine {
  number: number;
  tone: 'input' | 'ok' | 'fail' | 'unknown' | 'note';
  /** The highlighted first word: the value that was read, `ok` or `fail`. */
  lead: string;
  text: string;
  /** The id of the client operation that the line reports, if any. */
  operation: string | null;
}

/** Describes how a read was served, or returns null for the cluster's default read mode. */
function describeReadMode(how: ClientReadMode | undefined): string | null {
  switch (how) {
    case 'stale':
      return 'possibly stale';
    case 'read-index':
      return 'via ReadIndex';
    case 'lease':
      return 'via lease';
    case 'log':
      return 'via the log';
    case undefined:
      return null;
  }
}

const LINES_MAX = 200;
const HISTORY_MAX = 100;

/**
 * The input history and output of the key-value console for the open run. They are kept when the view
 * changes.
 */
export const useConsoleStore = defineStore('console', () => {
  const control = useClusterControlStore();
  const run = useRunStore();
  const selection = useSelectionStore();
  const lines = ref<ConsoleLine[]>([]);
  const typed = ref<string[]>([]);
  const busy = ref(false);
  /** The mode for a `get` that does not specify one. `default` uses the cluster's configured mode. */
  const reads = ref<ClientReadMode | 'default'>('default');
  let number = 0;

  function print(tone: ConsoleLine['tone'], lead: string, text = '', operation: string | null = null): void {
    lines.value = [...lines.value, { number: ++number, tone, lead, text, operation }].slice(-LINES_MAX);
  }

  async function enter(line: string): Promise<void> {
    const text = line.trim();
    if (!text || busy.value) return;
    typed.value = [...typed.value.filter((earlier) => earlier !== text), text].slice(-HISTORY_MAX);
    const parsed = parseConsoleLine(text, run.nodes);
    if (parsed.kind === 'clear') {
      lines.value = [];
      return;
    }
    print('input', text);
    if (parsed.kind === 'help') for (const form of CONSOLE_USAGE) print('note', '', form);
    else if (parsed.kind === 'error') print('fail', '', parsed.text);
    else await send(withReadMode(parsed.command));
  }

  /** Applies the selected read mode to a `get` that does not specify its own. */
  function withReadMode(command: ConsoleCommand): ConsoleCommand {
    if (command.kind !== 'get' || command.read !== undefined || command.stale === true) return command;
    if (reads.value === 'default') return command;
    if (reads.value !== 'stale') return { ...command, read: reads.value };
    const asked = command.node ?? selection.nodeId;
    return { ...command, stale: true, ...(asked === null ? {} : { node: asked }) };
  }

  async function send(command: ConsoleCommand): Promise<void> {
    busy.value = true;
    try {
      printResult(command, await control.execute(command));
    } catch (cause) {
      control.dismiss();
      print('fail', 'fail', formatError(cause));
    } finally {
      busy.value = false;
    }
  }

  function printResult(command: ConsoleCommand, result: CommandResult): void {
    const operation = result.operation;
    if (!operation) return print('note', '', result.text);
    const parts: string[] = [];
    if (operation.index !== null) parts.push(`index ${formatCount(operation.index)}`);
    parts.push(formatMilliseconds(operation.tookMs));
    if (operation.node) parts.push(operation.node);
    if (command.kind === 'get') {
      const how = describeReadMode(command.stale === true ? 'stale' : command.read);
      if (how !== null) parts.push(how);
    }
    if (operation.error) parts.push(operation.error);
    if (operation.outcome !== 'ok')
      return print(operation.outcome, operation.outcome, parts.join(' · '), operation.id);
    if (command.kind !== 'get') return print('ok', 'ok', parts.join(' · '), operation.id);
    print(
      'ok',
      operation.value === null ? 'no such key' : stripWorkloadValuePadding(operation.value),
      parts.join(' · '),
      operation.id,
    );
  }

  watch(
    () => run.runId,
    () => {
      lines.value = [];
    },
  );
  return { lines, typed, busy, reads, enter };
});
