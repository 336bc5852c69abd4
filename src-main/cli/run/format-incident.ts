/** Formats the point of a gallery incident, which `quorum-lab run` prints below the result. */
import { formatCliCommand } from '../../runtime/command-text.ts';
import type { IncidentScenario } from '../../scenarios/incidents/incident-entry.ts';
import { wrapSentences } from '../format-answer.ts';

export function formatIncident({ entry, isFixed }: IncidentScenario): string {
  const { story, mechanism, sources, fix } = entry;
  if (isFixed) return wrapSentences([`The fix: ${fix.title}. ${fix.text}`]);
  return [
    wrapSentences([`What happened: ${story}`, `Our model: ${mechanism}`]),
    ...sources.slice(0, 1).map(({ title, url }) => `Source: ${title}${url === undefined ? '' : `, ${url}`}`),
    `The fix: ${fix.title}.`,
  ].join('\n');
}

/** Returns the hint that names the same incident with its fix, or without it. */
export function offerOtherVersion({ entry: { name, fixedName }, isFixed }: IncidentScenario): string {
  return isFixed
    ? `Without the fix: ${formatCliCommand(`run ${name}`)}`
    : `To try the fix: ${formatCliCommand(`run ${fixedName}`)}`;
}
