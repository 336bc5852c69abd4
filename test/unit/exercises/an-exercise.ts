/** A small exercise for tests, and what the lab does in it. */
import { parseExercise, type Exercise } from '../../../src-main/exercises/exercise.ts';
import type { AttemptGrade } from '../../../src-main/exercises/model/graded.ts';
import { playSimulated } from '../../../src-main/exercises/play.ts';

const TEXT = `format: quorum-lab/exercise
version: 1
title: A test
minutes: 1
goal: To test
misconception: None
source: None
setup: { cluster: { nodes: 3, profile: raft-paper }, workload: { clients: 2, perSecond: 50 } }
tools: [kill, restart]
OBJECTIVES
explain: None
solution:
  - kill: leader
  - wait: leader elected
`;

/** One that can be solved. */
export const EXERCISE_TEXT = TEXT.replace(
  'OBJECTIVES',
  `objectives: [{ id: only, text: Do it, moments: [{ did: kill }, { when: leader elected }] }]`,
);

/** Three nodes and two clients. @param objectives the field, and what else stands beside it */
export function anExercise(objectives: string): Exercise {
  return parseExercise('a-test.yaml', TEXT.replace('OBJECTIVES', objectives.trimEnd()));
}

/** What comes of these steps after the hand-over. */
export function played(exercise: Exercise, ...steps: object[]): Promise<AttemptGrade> {
  return playSimulated(exercise, { name: 'test', steps }, 1);
}

/** The moments of the only objective, one a line. */
export function objective(...moments: string[]): string {
  return `objectives:
  - id: only
    text: Do it
    moments:
${moments.map((moment) => `      - { ${moment} }\n`).join('')}`;
}
