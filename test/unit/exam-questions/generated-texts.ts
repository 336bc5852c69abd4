/** What the writers of exam texts share. The right answer to a text comes from a model, and never from a reader. */
import { createSeededRandom } from '../../../src-main/node/random.ts';
import type { Answer } from './ask.ts';

export interface ExamText {
  readonly tab: 'raft' | 'paxos';
  readonly text: string;
  /** What the text has besides whole states, for the statistics. */
  readonly kind: string;
  /** Returns false for an answer that is wrong for the state. */
  readonly isRight: (answer: Answer) => boolean;
}

export interface Dice {
  readonly below: (limit: number) => number;
  readonly chance: (share: number) => boolean;
  readonly pick: <Item>(items: readonly Item[]) => Item;
}

export const NUMBERS = ['', 'one', 'two', 'three', 'four', 'five'];

export function createDice(seed: number): Dice {
  const random = createSeededRandom(seed);
  const below = (limit: number) => Math.floor(random() * limit);
  return { below, chance: (share) => random() < share, pick: (items) => items[below(items.length)]! };
}

export function pickNames({ pick }: Dice, size: number, title: string): string[] {
  const toName = pick<(at: number) => string>([
    (at) => `S${at + 1}`,
    (at) => `${title[0]}${at + 1}`,
    (at) => 'ABCDE'[at]!,
    (at) => 'PQRST'[at]!,
    (at) => `${title} ${at + 1}`,
    (at) => `n${at + 1}`,
  ]);
  return Array.from({ length: size }, (_, at) => toName(at));
}

/** Returns a table, or lines of `name: cells`, on separate lines or on one. */
export function layOut(
  { pick }: Dice,
  rows: readonly (readonly string[])[],
  header?: readonly string[],
): string {
  if (header) {
    const border = pick(['\t', ' | ', '|']);
    const lines = [header, ...rows].map((cells) =>
      border === '|' ? `| ${cells.join(' | ')} |` : cells.join(border),
    );
    return (border === '|' ? lines.toSpliced(1, 0, `|${'---|'.repeat(header.length)}`) : lines).join('\n');
  }
  const [bullet, joint] = pick([
    ['', '\n'],
    ['', '\n'],
    ['- ', '\n'],
    ['', '; '],
    ['', '\n\n'],
  ]);
  return rows.map(([name, ...cells]) => `${bullet}${name}: ${cells.join(', ')}`).join(joint);
}

/** Puts the remarks before or after the data, and saves the text as some editor would. */
export function compose(
  dice: Dice,
  opening: string,
  data: string,
  remarks: readonly string[],
  question: string,
): string {
  const { pick, chance } = dice;
  const heading = pick([
    '',
    '',
    'Question 3',
    'Problem 2 (10 points)',
    'Exercise 4.1',
    'Midterm 2024, Q5 [6 marks]',
  ]);
  const ending = pick(['', '', 'Explain your answer.', 'Justify briefly. (4 points)']);
  const isBefore = chance(0.3);
  const [before, after] = [
    [opening, ...(isBefore ? remarks : [])],
    [...(isBefore ? [] : remarks), question, ending],
  ].map((sentences) => sentences.filter(Boolean).join(question.includes('\n') ? '\n' : pick(['\n', ' '])));
  const body =
    /; /.test(data) && !data.includes('\n') && after && chance(0.5) ? [`${data}. ${after}`] : [data, after];
  const text = [heading, before, ...body].filter(Boolean).join('\n');
  return pick([
    text,
    text,
    `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n`,
    text.replaceAll(': ', ':\u00a0'),
    text.replaceAll('\n', '  \n'),
  ]);
}

/** The share of texts with a remark that changes the state in a way that no answer of the lab covers. */
export const FOREIGN_SHARE = 0.05;
