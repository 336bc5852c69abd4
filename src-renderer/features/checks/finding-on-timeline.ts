import { useAnnouncer } from '../../stores/announcer.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import type { FindingListItem } from '../../../src-main/explain/findings/check-rows.ts';
import { getSelectionForFinding } from '../../../src-main/explain/findings/check-rows.ts';
import { useChecksStore } from './checks-store.ts';

/**
 * The longest time range to show when jumping to a rule violation. In a longer range, the events involved
 * would be too small to see.
 */
const FINDING_NS_MAX = 20e9;
const FINDING_NS_MIN = 1e6;
/** How much time to show before an event that has no evidence. */
const CONTEXT_NS = 200e6;

type FindingPlace = Pick<FindingListItem, 'atNs' | 'event' | 'evidence' | 'explanation'>;

/**
 * Returns a function that shows a finding in the Timeline, with the cursor at the violation and the recent
 * events that led to it in view.
 */
export function useShowFindingOnTimeline(): (finding: FindingPlace) => void {
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const view = useViewStore();
  return (finding) => {
    const { atNs, evidence = [] } = finding;
    const sinceNs = Math.min(
      evidence.length > 0 ? atNs : Math.max(0, atNs - CONTEXT_NS),
      ...evidence.map((one) => one.atNs),
    );
    cursor.pause();
    timeline.show(Math.max(sinceNs, atNs - FINDING_NS_MAX), atNs + FINDING_NS_MIN);
    cursor.seek(atNs);
    selection.item = getSelectionForFinding(finding);
    view.show('timeline');
  };
}

/**
 * Returns a function that checks the open run and shows its first finding. If there is none, it shows the first
 * error of the user's program.
 */
export function useShowFirstFinding(): () => Promise<void> {
  const run = useRunStore();
  const checks = useChecksStore();
  const announcer = useAnnouncer();
  const show = useShowFindingOnTimeline();

  async function findFirst(): Promise<FindingPlace | undefined> {
    await checks.whole();
    const [first] = checks.findings;
    if (first) return first;
    const whole = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
    const [mistake] = (await run.query('events', { ...whole, limit: 1, filter: { kinds: ['mistake'] } }))
      .events;
    return mistake && { atNs: mistake.event.atNs, event: mistake.id };
  }

  return async () => {
    const { runId } = run;
    announcer.announce('Checking the run for its first violation…');
    try {
      const first = await findFirst();
      if (run.runId !== runId) return;
      if (first) show(first);
      announcer.announce(
        first ? 'This is the first violation.' : 'The checks found no violation in this run.',
      );
    } catch (cause) {
      if (run.runId === runId) announcer.announceError(formatError(cause));
    }
  };
}
