/**
 * Runs the longest test files first. If one started last, it would keep one worker busy while the others are
 * idle.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The slowest test files of each Vitest project, slowest first. */
const LONGEST = [
  'unit/scenarios/shipped-scenarios',
  'unit/exercises/shipped-exercises',
  'unit/window/leaderless',
  'cluster/planted-bugs',
  'cluster/examples-in-docs',
  'cluster/faults',
  'cluster/failpoints',
  'cluster/disk-faults',
  'cluster/exchange',
  'cluster/paxos-fork',
  'cluster/bad-input',
  'e2e/follow',
  'e2e/fork',
  'e2e/experiments',
  'e2e/exercise',
  'e2e/gallery',
  'e2e/stories',
  'e2e/keyboard-journey',
  'e2e/exercises-by-mouse',
];

const rankOf = ({ moduleId }: TestSpecification): number => {
  const rank = LONGEST.findIndex((name) => moduleId.endsWith(`/test/${name}.slow.test.ts`));
  return rank === -1 ? LONGEST.length : rank;
};

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const projects = [...new Set(sorted.map(({ project }) => project))];
    return projects.flatMap((project) =>
      sorted.filter((spec) => spec.project === project).sort((a, b) => rankOf(a) - rankOf(b)),
    );
  }
}
