import { watch } from 'vue';
import type { LogIndex, TraceEvent } from '../../../src-main/api/index.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { getMessageEntryRanges } from '../../../src-main/explain/wording/messages.ts';
import { useFollowedItemStore } from '../following/following-store.ts';

/**
 * Calls `onChange` with the log index of the item that the user has just selected or started to follow. Calls it
 * with null if the selection has no log entry, when the selection or the following ends, or when playback starts.
 */
export function watchSelectedEntry(onChange: (index: LogIndex | null) => void): void {
  const selection = useSelectionStore();
  const following = useFollowedItemStore();
  const cursor = useCursorStore();
  const idOf = (kind: string): { id: string } | null =>
    selection.item?.kind === kind ? { id: selection.item.id } : null;
  const { answer: event, isLoading: asksEvent } = useTraceQuery('event', () => idOf('event'));
  const { answer: message, isLoading: asksMessage } = useTraceQuery('message', () => idOf('message'));

  /** Returns the log index of the selection, or undefined while it is loading. */
  function selected(): LogIndex | null | undefined {
    if (asksEvent.value || asksMessage.value) return undefined;
    if (event.value) return entryOfEvent(event.value.event);
    return message.value ? (getMessageEntryRanges(message.value)[0]?.first ?? null) : null;
  }
  watch(
    () => [selection.item?.id, selected()] as const,
    ([id, index]) => {
      if (index !== undefined && (id !== undefined || following.target === null)) onChange(index);
    },
    { immediate: true },
  );
  watch(
    () => {
      // A retried write may have produced several entries. Prefer the committed one.
      const fates = following.followed?.fates ?? [];
      return (fates.find(({ fate }) => fate === 'committed') ?? fates.at(-1))?.index;
    },
    (index, before) => {
      if (index !== undefined || before !== undefined) onChange(index ?? null);
    },
    { immediate: true },
  );
  watch(
    () => cursor.playing,
    (isPlaying) => isPlaying && onChange(null),
  );
}

function entryOfEvent(event: TraceEvent): LogIndex | null {
  switch (event.kind) {
    case 'append':
    case 'accept':
    case 'choose':
    case 'truncate':
      return event.first;
    case 'commit':
    case 'apply':
      return event.to;
    default:
      return null;
  }
}
