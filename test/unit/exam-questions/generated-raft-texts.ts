/** Writes exam texts on Raft from known states. */
import type { GivenNode } from '../../../src-main/scenarios/given-logs/given-nodes.ts';
import { generatePossibleLogs, listSmallCases } from '../scenarios/given-logs/raft-model.ts';
import {
  compose,
  createDice,
  FOREIGN_SHARE,
  layOut,
  NUMBERS,
  pickNames,
  type Dice,
  type ExamText,
} from './generated-texts.ts';
import { ENTRIES_MAX, fitsRemarks, rank, TERM_MAX, type enumerateClusters } from './raft-roles-model.ts';

type Log = readonly number[];

const OPENINGS = [
  '',
  '',
  'Consider a Raft cluster of # servers.',
  'The figure shows the logs of # nodes. Each number is the term of an entry.',
  'A #-node cluster has the following logs:',
  'Assume no membership changes.',
];
const QUESTIONS = [
  '',
  'Who can win?',
  'Which servers could be elected leader?',
  'Is this configuration possible?',
  'Which entries are safe to apply?',
  'How many can win?\na) 1\nb) 2\nc) 3',
];
const FOREIGN = [
  '@ is a non-voting learner.',
  '@ has already voted in this term.',
  'The logs are written from right to left.',
  '@ then loses its last entry.',
  'A winner needs all votes.',
  '@ cannot reach the others.',
  'Who can win without the vote of @?',
  'Two of the servers are down.',
];
const SMALL_LOGS = listSmallCases(1, ENTRIES_MAX, TERM_MAX).map(([log]) => log!);

export function writeRaftText(seed: number, listStates: ReturnType<typeof enumerateClusters>): ExamText {
  const dice = createDice(seed);
  const { pick, chance, below } = dice;
  const form = pick(['logs', 'logs', 'roles', 'roles', 'last entries', 'unknown logs'] as const);
  const size = form === 'roles' ? 3 : pick([3, 5]);
  const names = pickNames(dice, size, pick(['Server', 'Node']));
  const { logs, isPossible: hasHistory } = pickLogs(dice, seed, size, form, listStates);
  const known = form === 'unknown logs' ? size - 1 - below((size - 1) / 2) : size;
  const [leader, down] = [form === 'roles' ? below(3) : -1, chance(0.25) ? below(size) : -1];
  const given = logs.map((log, at): GivenNode => ({
    last: { index: log.length, term: log.at(-1) ?? 0 },
    ...(at === leader && {
      role: 'leader',
      ...(chance(0.8) && { term: Math.max(1, (log.at(-1) ?? 0) + below(2)) }),
    }),
  }));
  const isPossible =
    form === 'roles' ? listStates(logs).some((state) => fitsRemarks(state, given)) : hasHistory;
  const remarks: string[] = [];
  const labels = names.map((name, at) => {
    const { term } = given[at]!;
    if (at !== leader && at !== down) return name;
    const marks = [
      ...(at === leader ? [term ? pick([`leader, term ${term}`, `leader of term ${term}`]) : 'leader'] : []),
      ...(at === down ? [pick(['down', 'crashed'])] : []),
    ];
    if (at < known && chance(0.5)) return `${name} (${marks.join(', ')})`;
    if (at === leader)
      remarks.push(
        pick([
          `${name} is the leader${term ? ` in term ${term}` : ''}.`,
          `The leader${term ? ` of term ${term}` : ''} is ${name}.`,
        ]),
      );
    if (at === down)
      remarks.push(pick([`${name} has crashed.`, `Suppose that ${name} is offline.`, `${name} fails.`]));
    return name;
  });
  const isListed = chance(0.5);
  if (known < size && !isListed) remarks.unshift(`The cluster has ${NUMBERS[size]} servers.`);
  const isForeign = chance(FOREIGN_SHARE);
  if (isForeign) remarks.push(pick(FOREIGN).replace('@', pick(names)));
  const data =
    form === 'last entries'
      ? writeLastEntries(dice, labels, logs)
      : writeLogs(dice, labels.slice(0, isListed ? size : known), logs.slice(0, known));
  const opening = pick(OPENINGS).replace('#', pick([NUMBERS[size]!, String(size)]));
  const canWin = logs.map(
    (own, at) =>
      at !== down && 2 * logs.filter((log, voter) => voter !== down && rank(log) <= rank(own)).length > size,
  );
  return {
    tab: 'raft',
    text: compose(dice, opening, data, remarks, pick(QUESTIONS)),
    kind: isForeign ? 'foreign remark' : form,
    isRight(answer) {
      const { title = '' } = answer;
      if (isForeign || answer.names.toSorted().join() !== names.toSorted().join()) return false;
      if (/impossible|cannot be the current leader/.test(title)) return !isPossible;
      const isWhole = form === 'logs' || form === 'roles';
      if (isWhole ? !isPossible || title !== 'These logs are possible' : /possible/.test(title)) return false;
      return answer.names.every((name, at) => {
        const claim = answer.canWin?.[at];
        return claim === canWin[names.indexOf(name)] || (claim === undefined && form === 'unknown logs');
      });
    },
  };
}

/** Small logs may be impossible, as the model decides. The others come from a history, or have a planted mistake. */
function pickLogs(
  { pick, chance }: Dice,
  seed: number,
  size: number,
  form: string,
  listStates: ReturnType<typeof enumerateClusters>,
): { logs: Log[]; isPossible: boolean } {
  while (form === 'roles' || (form === 'logs' && size === 3 && chance(0.5))) {
    const logs = [pick(SMALL_LOGS), pick(SMALL_LOGS), pick(SMALL_LOGS)];
    const isPossible = listStates(logs).length > 0;
    if (logs.flat().length > 1 && (isPossible || form === 'logs')) return { logs, isPossible };
  }
  const logs = generatePossibleLogs(seed, size, 4);
  const isPossible = form !== 'logs' || chance(0.8);
  return { logs: isPossible ? logs : logs.with(0, [...logs[0]!, 9, 8]), isPossible };
}

/** A name without a log is unknown. */
function writeLogs(dice: Dice, labels: readonly string[], logs: readonly Log[]): string {
  const { pick } = dice;
  const indexes = Array.from({ length: Math.max(2, ...logs.map(({ length }) => length)) }, (_, at) => at + 1);
  const [empty, unknown] = [pick(['-', 'empty', '[]']), pick(['?', 'unknown'])];
  const hasLongLog = logs.some(({ length }) => length > 1);
  const [write, header] = pick<[(log: Log) => string[], string[]?]>([
    [(log) => [log.join(' ') || empty]],
    [(log) => [log.join(', ') || empty]],
    [(log) => [`[${log.join(', ')}]`]],
    [(log) => [log.map((term) => `T${term}`).join(' ') || empty]],
    [(log) => [log.map((term, at) => (hasLongLog ? `(${at + 1},${term})` : term)).join(' ') || empty]],
    [(log) => indexes.map((index) => String(log[index - 1] ?? '')), ['Server', ...indexes.map(String)]],
    [(log) => [log.join(' ') || empty], ['Node', 'Log']],
  ]);
  return layOut(
    dice,
    labels.map((label, at) => [label, ...(logs[at] ? write(logs[at]) : [unknown])]),
    header,
  );
}

function writeLastEntries(dice: Dice, labels: readonly string[], logs: readonly Log[]): string {
  const [write, header, legend = ''] = dice.pick<
    [(index: number, term: number) => unknown[], string[]?, string?]
  >([
    [(index, term) => [index, term], ['Server', 'Last index', 'Last term']],
    [(index, term) => [term, index], ['Node', 'lastLogTerm', 'lastLogIndex']],
    [(index, term) => [`last index ${index}`, `last term ${term}`]],
    [(index, term) => [`lastLogTerm=${term}`, `lastLogIndex=${index}`]],
    [(index, term) => [`(${index}, ${term})`], undefined, 'Last entries as (index, term):\n'],
    [
      (index, term) => [`<${term},${index}>`],
      undefined,
      'Only the last entry of each log is shown, as (term, index).\n',
    ],
  ]);
  const rows = logs.map((log, at) => [labels[at]!, ...write(log.length, log.at(-1) ?? 0).map(String)]);
  return legend + layOut(dice, rows, header);
}
