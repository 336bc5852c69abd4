import { useCursorStore } from '../../stores/cursor.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import type { FindingListItem } from './check-rows.ts';
import { getSelectionForFinding } from './check-rows.ts';

/**
 * The longest time range to show when jumping to a rule violation. In a longer range, the events involved
 * would be too small to see.
 */
const FINDING_NS_MAX = 20e9;
const FINDING_NS_MIN = 1e6;

/**
 * Returns a function that shows a finding in the Timeline, with the cursor at the violation and the recent
 * events that led to it in view.
 */
export function useShowFindingOnTimeline(): (finding: FindingListItem) => void {
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const view = useViewStore();
  return (finding) => {
    const { atNs, evidence = [] } = finding;
    const sinceNs = Math.min(atNs, ...evidence.map((one) => one.atNs));
    cursor.pause();
    timeline.show(Math.max(sinceNs, atNs - FINDING_NS_MAX), atNs + FINDING_NS_MIN);
    cursor.seek(atNs);
    selection.item = getSelectionForFinding(finding);
    view.show('timeline');
  };
}
