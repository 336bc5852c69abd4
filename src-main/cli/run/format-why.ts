/** Formats the answer to a question of _Why?_ and the end of its run, which `quorum-lab run` prints below the result. */
import type { EndNode, EndState } from '../../api/end-state.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { toFixedName } from '../../scenarios/incidents/entry-parts.ts';
import type { WhyScenario } from '../../scenarios/incidents/why-entry.ts';
import { wrapSentences } from '../format-answer.ts';
import { formatTextTable } from '../table.ts';

export function formatWhy({ entry, fix }: WhyScenario, end: EndState | undefined): string {
  const { title, answer, sources } = entry;
  const source = sources.map((one) => one.title).join('; ');
  return [
    `${title}\n${wrapSentences([answer, ...(fix ? [fix.text] : []), `Source: ${source}.`])}`,
    end && formatEndState((fix ?? entry).label ?? 'At the end', end),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Returns the hint that names the run with the rule, or without it, if the question has two runs. */
export function offerOtherSide({ entry, fix }: WhyScenario): string[] {
  const { name, label } = entry;
  const other = fix ? { label, name } : entry.fix && { ...entry.fix, name: toFixedName(name) };
  return other ? [`${other.label}: ${formatCliCommand(`run ${other.name}`)}`] : [];
}

function formatEndState(label: string, { positions, nodes, calls, committed }: EndState): string {
  const nodeRows = nodes.map(({ id, state, cells }) => [id, state, ...cells.map(formatCell)]);
  const callRows = calls.map(({ call, reply, fate }) => [call, reply, fate]);
  return [
    formatTextTable([['', label, ...positions], ...nodeRows]),
    positions.length > 0 && `In brackets: the node knows that it is ${committed}.`,
    calls.length > 0 && `\n${formatTextTable([['Call', 'Reply', 'Result'], ...callRows])}`,
  ]
    .filter(Boolean)
    .join('\n');
}

function formatCell(cell: EndNode['cells'][number]): string {
  if (cell === null) return '';
  if (cell === 'snapshot') return '[snapshot]';
  return cell.isCommitted ? `[${cell.term} ${cell.value}]` : ` ${cell.term} ${cell.value}`;
}
