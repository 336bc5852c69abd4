/** Writes exam texts on Paxos from known states. */
import type { AcceptorState, Step } from '../../../src-main/explain/exam-questions/acceptors.ts';
import type { Answer } from './ask.ts';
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
import {
  adopt,
  generateLegalRows,
  generateStates,
  listChoices,
  listSubsets,
  plantMistake,
  VALUES,
  type Acceptor,
} from './paxos-model.ts';

const OPENINGS = [
  '',
  '',
  'Consider a Paxos cluster with # acceptors.',
  'The table shows the state of # acceptors.',
  'Single-decree Paxos runs on # acceptors:',
  'Assume that no messages are in flight.',
];
const QUESTIONS = [
  '',
  'Is this state possible?',
  'Has a value been chosen?',
  'Which value must the next proposer send?',
  'What can be chosen? Why?',
  'Is a value chosen?\na) yes\nb) no',
];
const FOREIGN = [
  'A quorum needs all acceptors.',
  '@ lost its disk and forgot everything.',
  'Lower ballots win.',
  '@ later accepts (9, z).',
  'The vote of @ counts twice.',
  'An Accept for (9, z) is still in flight.',
  '@ lies about its state.',
  'Two more acceptors join.',
];

export function writePaxosText(seed: number): ExamText {
  const dice = createDice(seed);
  const { pick, chance } = dice;
  const size = pick([3, 3, 5]);
  const names = pickNames(dice, size, 'Acceptor');
  const form = pick(['states', 'states', 'partial', 'steps'] as const);
  const words = pick([
    VALUES,
    ['plum', 'fig', 'vine'],
    ['x=5', 'x=7', 'b=1'],
    ['X', 'Y', 'Z'],
    ['10', '20', '30'],
    ['"red wine"', '"tea"', '"milk"'],
  ]);
  const spell = (value: string) => words[VALUES.indexOf(value)]!;
  // The pairs are in one round, so that no ballot fits between two of them.
  const ballot = pick<(number: number) => string>([
    String,
    String,
    String,
    (one) => `2.${one}`,
    (one) => `1.n${one}`,
    (one) => `(1,${one})`,
    (one) => `(3, P${one})`,
  ]);
  const written =
    form === 'steps'
      ? writeSteps(dice, seed, names, spell, ballot)
      : writeStates(dice, seed, names, spell, ballot, form === 'partial');
  const isForeign = chance(FOREIGN_SHARE);
  const remarks = [
    ...written.remarks,
    ...(chance(0.15) ? [`${names[0]} ${pick(['has crashed', 'is down'])}.`] : []),
    ...(isForeign ? [pick(FOREIGN).replace('@', pick(names))] : []),
  ];
  const opening = pick(OPENINGS).replace('#', pick([NUMBERS[size]!, String(size)]));
  return {
    tab: 'paxos',
    text: compose(dice, opening, written.data, remarks, pick(QUESTIONS)),
    kind: isForeign ? 'foreign remark' : form,
    isRight: (answer) =>
      !isForeign &&
      answer.names.length === size &&
      written.isRight(answer, (value) => spell(value).replaceAll('"', '')),
  };
}

interface Written {
  readonly data: string;
  readonly remarks: readonly string[];
  readonly isRight: (answer: Answer, show: (value: string) => string) => boolean;
}

function writeStates(
  dice: Dice,
  seed: number,
  names: readonly string[],
  spell: (value: string) => string,
  ballot: (number: number) => string,
  isPartial: boolean,
): Written {
  const { pick, chance } = dice;
  const known = generateStates(
    seed,
    isPartial ? names.length - pick([1, (names.length - 1) / 2]) : names.length,
    3,
  );
  const none = pick(['none', '-', '⊥', 'nil']);
  const pair = pick<(number: string, value: string) => string>([
    (n, v) => `(${n}, ${v})`,
    (n, v) => `<${n},${v}>`,
  ]);
  const proposal = ({ accepted }: AcceptorState) =>
    accepted ? pair(ballot(accepted.ballot), spell(accepted.value)) : none;
  const promise = ({ promised }: AcceptorState, label: string) =>
    promised === undefined ? [] : [`${label}${promised ? ballot(promised) : none}`];
  const fields = ({ accepted }: AcceptorState, first: string, second: string) => [
    `${first}${accepted ? ballot(accepted.ballot) : none}`,
    `${second}${accepted ? spell(accepted.value) : none}`,
  ];
  const hasPromises = known.every(({ promised }) => promised !== undefined);
  const [write, header] = pick<[(state: AcceptorState) => string[], string[]?]>([
    [(state) => [...promise(state, 'promised '), `accepted ${proposal(state)}`]],
    [
      (state) =>
        state.promised === undefined
          ? [proposal(state)]
          : [`accepted ${proposal(state)}`, ...promise(state, 'promised ')],
    ],
    [(state) => [...promise(state, 'n_p='), ...fields(state, 'n_a=', 'v_a=')]],
    [(state) => [...promise(state, 'minProposal '), ...fields(state, 'acceptedProposal ', 'acceptedValue ')]],
    hasPromises
      ? [(state) => [...promise(state, ''), proposal(state)], ['Acceptor', 'Promised', 'Accepted']]
      : [(state) => [...promise(state, 'promised '), proposal(state)]],
  ]);
  const isListed = chance(0.5);
  const missing = names.slice(known.length);
  const rows = [
    ...known.map((state, at) => [names[at]!, ...write(state)]),
    ...(isListed ? missing.map((name) => [name, pick(['?', 'unknown', 'no reply'])]) : []),
  ];
  const count = pick([
    `There are ${NUMBERS[names.length]} acceptors, and ${NUMBERS[known.length]} reply.`,
    `${missing.join(' and ')} did not respond.`,
    `The cluster has ${names.length} acceptors.`,
  ]);
  const options: AcceptorState[] = [
    {},
    ...[1, 2, 3, 4].flatMap((one) => VALUES.map((value) => ({ accepted: { ballot: one, value } }))),
  ];
  const completions = missing.reduce<AcceptorState[][]>(
    (all) => all.flatMap((states) => options.map((one) => [...states, one])),
    [known],
  );
  return {
    data: layOut(dice, rows, header),
    remarks: isPartial && !isListed ? [count] : [],
    isRight({ title = '', next = [] }, show) {
      const choices = new Set(completions.flatMap((states) => [...listChoices(states)]));
      if (choices.size === 0) return title === 'This state is impossible';
      const [value] = [...choices].filter(Boolean).map(show);
      const outcome =
        value === undefined
          ? 'nothing is chosen yet'
          : `${value} ${choices.has('') ? 'may already be' : 'is'} chosen`;
      const reports = known.map(({ accepted }): Acceptor => [
        0,
        accepted?.ballot ?? 0,
        accepted?.value ?? '',
      ]);
      const forced = new Set(
        listSubsets(reports)
          .filter(({ length }) => 2 * length > names.length)
          .map((quorum) => adopt(quorum) && show(adopt(quorum))),
      );
      const [, duty] = /must send (.*), (?:and|which)/.exec(title) ?? [];
      return (
        title.replace('which', `and ${duty}`).endsWith(`and ${outcome}`) &&
        (duty === undefined || [...forced].join() === duty) &&
        forced.symmetricDifference(new Set(next.map((one) => one ?? ''))).size === 0
      );
    },
  };
}

function writeSteps(
  dice: Dice,
  seed: number,
  names: readonly string[],
  spell: (value: string) => string,
  ballot: (number: number) => string,
): Written {
  const legal = generateLegalRows(seed, names.length, 2);
  const hasMistake = legal.flat().length > 0 && dice.chance(0.4);
  const rows = hasMistake ? plantMistake(seed, legal, 2) : legal;
  const notations: ((step: Step) => string)[] = [
    (step) =>
      step.value ? `accept(${ballot(step.ballot)}, ${spell(step.value)})` : `prepare(${ballot(step.ballot)})`,
    (step) =>
      step.value ? `accept(${ballot(step.ballot)}, ${spell(step.value)})` : `promise(${ballot(step.ballot)})`,
    (step) => (step.value ? `a${step.ballot}v${spell(step.value)}` : `p${step.ballot}`),
    (step) => (step.value ? `Accept ${step.ballot} ${spell(step.value)}` : `Prepare ${step.ballot}`),
  ];
  const [write, joint] = [dice.pick(notations), dice.pick([' ', ', ', ' -> '])];
  const isAccepted = (step: Step) =>
    2 *
      rows.filter((row) => row.some((one) => one.ballot === step.ballot && one.value === step.value)).length >
    names.length;
  const chosen = rows.flat().find((step) => step.value && isAccepted(step))?.value;
  return {
    data: layOut(
      dice,
      rows.map((row, at) => [names[at]!, row.map(write).join(joint) || 'none']),
    ),
    remarks: [],
    isRight: ({ title = '' }, show) =>
      hasMistake
        ? /illegal|mistakes|Only one value/.test(title)
        : title.endsWith(`, and ${chosen ? `${show(chosen)} is chosen` : 'nothing is chosen yet'}`),
  };
}
