import type { ExerciseAttempt } from '../../../src-main/api/index.ts';
import type { ViewName } from '../../stores/view.ts';

/** How an exercise's text refers to each view. Older exercise files call the SQL view "Query". */
const VIEW_MENTIONS: readonly (readonly [ViewName, RegExp])[] = [
  ['summary', /\bSummary\b/],
  ['timeline', /\btimeline\b/i],
  ['latency', /\bLatency\b/],
  ['checks', /\bChecks\b/],
  ['query', /\b(SQL|Query)\b/],
];

/** Returns the views that an exercise needs: the cluster, and every view that its text sends the student to. */
export function listLessonTabs({ asksForEvent, hints, explain, graded }: ExerciseAttempt): ViewName[] {
  const steps = [...graded.objectives, ...graded.bonus, ...hints].map(({ text }) => text);
  const text = [...steps, graded.solved ? explain : '', asksForEvent ? 'Timeline Checks' : ''].join(' ');
  return ['cluster', ...VIEW_MENTIONS.filter(([, mention]) => mention.test(text)).map(([name]) => name)];
}
