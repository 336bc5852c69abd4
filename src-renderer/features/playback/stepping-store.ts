import { defineStore } from 'pinia';
import { ref } from 'vue';
import type {
  TimelineStepResult,
  ProtocolVocabulary,
  TimelineStepKind,
} from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useElectionsAndFaultsStore } from '../../stores/history.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineFilterStore } from '../../stores/timeline-filter.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { getSelectionForFinding } from '../../../src-main/explain/findings/check-rows.ts';
import type { SelectedItem } from '../../../src-main/explain/following/selected-item.ts';

/**
 * Moves the cursor to the next or previous item of a kind (event, message, election…), then selects and
 * announces it.
 */
export const useSteppingStore = defineStore('stepping', () => {
  const run = useRunStore();
  const when = useTimestampFormatter();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const announcer = useAnnouncer();
  const history = useElectionsAndFaultsStore();
  const filter = useTimelineFilterStore();
  const checks = useChecksStore();
  /** The item that the user last stepped to. It is shown next to the playback cursor. */
  const met = ref<(TimelineStepResult & { kind: TimelineStepKind }) | null>(null);
  let isStepping = false;

  /**
   * Finds the next or previous item of a kind, or returns null if there is none. With a filter, the match may
   * be far away, so the trace is searched one chunk at a time. Returns undefined if the cursor or the filter
   * changes during the search.
   */
  async function findStep(
    kind: TimelineStepKind,
    direction: 'next' | 'previous',
    id: string | undefined,
  ): Promise<TimelineStepResult | null | undefined> {
    const { atNs } = cursor;
    const { runId } = run;
    const passing = kind === 'event' || kind === 'message' ? filter.asked : {};
    let answer = await run.query('step', { atNs, direction, kind, ...(id && { id }), ...passing });
    while (answer !== null && 'goOnNs' in answer) {
      const { goOnNs } = answer;
      announcer.announce(`No match for the filter up to ${when.value(goOnNs)}. Still searching…`);
      answer = await run.query('step', { atNs: goOnNs, direction, kind, ...passing });
      if (run.runId !== runId || cursor.atNs !== atNs || passing.filter !== filter.asked.filter)
        return undefined;
    }
    return answer;
  }

  async function step(kind: TimelineStepKind, direction: 'next' | 'previous'): Promise<void> {
    if (isStepping || !run.runId) return;
    isStepping = true;
    cursor.pause();
    try {
      const from = met.value;
      const atNs = cursor.atNs;
      const continues = from !== null && from.atNs === atNs && from.kind === kind;
      const answer =
        kind === 'finding' && checks.findings.length > 0
          ? stepFinding(direction)
          : await findStep(kind, direction, continues ? from.id : undefined);
      if (answer === undefined) return;
      if (answer === null) {
        const where = direction === 'next' ? 'after' : 'before';
        const filtered =
          (kind === 'event' || kind === 'message') && filter.active ? ' matching the filter' : '';
        announcer.announce(`There is no ${nameOf(kind, run.words)}${filtered} ${where} ${when.value(atNs)}.`);
        return;
      }
      const item = await findItem(kind, answer);
      cursor.seek(answer.atNs);
      met.value = { ...answer, kind };
      selection.select(item.kind, item.id);
      announcer.announce(`${when.value(answer.atNs)}: ${answer.text}`);
    } catch (cause) {
      announcer.announceError(formatError(cause));
    } finally {
      isStepping = false;
    }
  }

  /**
   * Finds the next or previous rule violation. It searches the checks store instead of the trace, because not
   * all violations are stored in the trace.
   */
  function stepFinding(direction: 'next' | 'previous'): TimelineStepResult | null {
    const { atNs } = cursor;
    const found =
      direction === 'next'
        ? checks.findings.find((finding) => finding.atNs > atNs)
        : checks.findings.findLast((finding) => finding.atNs < atNs);
    return found === undefined
      ? null
      : { atNs: found.atNs, id: getSelectionForFinding(found)?.id ?? found.rule, text: found.text };
  }

  /**
   * Returns the message, election or fault that a step's event belongs to, so that the inspector shows that item
   * instead of the bare event. Queries the trace for an election or fault that the page has not loaded yet.
   */
  async function findItem(kind: TimelineStepKind, { id, ballot }: TimelineStepResult): Promise<SelectedItem> {
    const hasEvent = ({ event }: { event: string | null }): boolean => event === id;
    if (ballot !== undefined) return { kind: 'ballot', id: String(ballot) };
    if (kind === 'message') return { kind, id };
    if (kind === 'election') {
      const election =
        history.elections.find(hasEvent) ?? (await run.query('elections', {})).elections.find(hasEvent);
      if (election) return { kind, id: String(election.number) };
    }
    if (kind === 'fault') {
      const fault = history.faults.find(hasEvent) ?? (await run.query('faults', {})).faults.find(hasEvent);
      if (fault) return { kind, id: fault.id };
    }
    const isOperation =
      kind === 'finding' && checks.findings.some(({ explanation }) => explanation?.stuckAt === id);
    return { kind: isOperation ? 'operation' : 'event', id };
  }

  return { met, step };
});

function nameOf(kind: TimelineStepKind, { term, contest }: ProtocolVocabulary): string {
  if (kind === 'election') return contest;
  return kind === 'term' ? `${term} change` : kind;
}
