/** Formats the point of a gallery incident, which `quorum-lab run` prints below the result. */
import { formatCliCommand } from '../../runtime/command-text.ts';
import type { IncidentScenario } from '../../scenarios/incidents/incident-entry.ts';
import { wrapSentences } from '../format-answer.ts';

export function formatIncident({ entry, isFixed }: IncidentScenario): string {
  const { name, fixedName, story, mechanism, sources, fix } = entry;
  const paragraphs = isFixed
    ? [
        wrapSentences([`The fix: ${fix.title}. ${fix.text}`]),
        `Without the fix: ${formatCliCommand(`run ${name}`)}`,
      ]
    : [
        wrapSentences([`What happened: ${story}`, `Our model: ${mechanism}`]),
        ...sources
          .slice(0, 1)
          .map(({ title, url }) => `Source: ${title}${url === undefined ? '' : `, ${url}`}`),
        `The fix: ${fix.title}.\nTo try it: ${formatCliCommand(`run ${fixedName}`)}`,
      ];
  return paragraphs.join('\n');
}
