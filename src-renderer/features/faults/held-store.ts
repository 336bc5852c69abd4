import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { countHeldMessages } from '../../../src-main/api/index.ts';
import type { MessageDetail, MessageId } from '../../../src-main/api/index.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import type { HeldMessageWithDestination } from './held-rows.ts';
import { groupHeldByLink } from './held-rows.ts';

export type MessageReleaseAction = 'deliver' | 'drop' | 'twice';

/** The maximum number of held messages that the panel lists. The rest are only counted. */
const LISTED_MAX = 60;
const RETRY_MS = 400;

/** The messages that are held on links, oldest first, and their total count. */
export const useHeldMessagesStore = defineStore('held', () => {
  const displayed = useThrottledClusterStateStore();
  const control = useClusterControlStore();
  const run = useRunStore();

  const messages = computed<HeldMessageWithDestination[]>(() =>
    displayed.nodes
      .flatMap(({ id, held }) => held.map((message) => ({ ...message, to: id })))
      .sort((a, b) => a.sinceNs - b.sinceNs),
  );
  const total = computed(() => displayed.nodes.reduce((sum, node) => sum + countHeldMessages(node), 0));

  const named = computed(() => messages.value.slice(0, LISTED_MAX));
  /**
   * The contents of the held messages. They are loaded from the trace, because the node state contains only
   * the message types. A message that was just sent may not be in the trace yet, so missing ones are retried
   * shortly. On an error, the panel lists the messages without their details.
   */
  const details = shallowRef<ReadonlyMap<MessageId, MessageDetail>>(new Map());
  useLoader(() => (named.value.length === 0 ? null : named.value.map(({ id }) => id)), queryDetails, {
    onAnswer: (known) => (details.value = known),
    pollMs: () => (named.value.every(({ id }) => details.value.has(id)) ? null : RETRY_MS),
    showsOutdated: true,
  });
  /** The links for which the user has expanded the collapsed row of heartbeats. */
  const unfolded = ref(new Set<string>());
  const links = computed(() => groupHeldByLink(named.value, details.value, unfolded.value));

  async function queryDetails(ids: readonly MessageId[]): Promise<Map<MessageId, MessageDetail>> {
    const known = new Map<MessageId, MessageDetail>();
    for (const id of ids) {
      const detail = details.value.get(id) ?? (await run.query('message', { id }));
      if (detail) known.set(id, detail);
    }
    return known;
  }
  watch(
    () => run.runId,
    () => {
      details.value = new Map();
      unfolded.value.clear();
    },
    { flush: 'sync' },
  );

  async function release(
    released: readonly HeldMessageWithDestination[],
    how: MessageReleaseAction,
  ): Promise<void> {
    const [first] = released;
    if (first === undefined) return;
    await control.execute({ kind: 'release', node: first.to, which: released.map(({ id }) => id), how });
  }
  async function releaseAll(how: MessageReleaseAction): Promise<void> {
    const holding = displayed.nodes.filter((node) => countHeldMessages(node) > 0).map(({ id }) => id);
    for (const node of holding) await control.execute({ kind: 'release', node, which: 'all', how });
  }
  /** True while a step with no held message waits for a node to send one. */
  const isAwaitingMessage = ref(false);
  /** Delivers the oldest held message. If none is held, some systems run their clocks until one is. */
  async function step(): Promise<void> {
    isAwaitingMessage.value = total.value === 0;
    await control.execute({ kind: 'step' }).finally(() => (isAwaitingMessage.value = false));
  }
  return { messages, named, links, unfolded, total, isAwaitingMessage, release, releaseAll, step };
});
