/** What students hand in, and what a group has come to. */
import type { GradedRun } from './graded.ts';

export interface Student {
  /** Drawn by the lab, so that nobody has to give a name. */
  readonly seat: string;
  /** What was typed: a name, or a number of the course. */
  readonly name: string;
  /** The Quorum Lab that graded the attempts. */
  readonly lab: string;
  readonly attempts: readonly GradedRun[];
}

export interface ObjectiveResult {
  readonly id: string;
  readonly met: boolean;
}

/** All attempts of one student at one exercise. */
export interface ResultRow {
  readonly seat: string;
  /** What was typed, or nothing. */
  readonly name: string;
  readonly exercise: string;
  /** Of the Quorum Lab that graded it. */
  readonly version: string;
  readonly solved: boolean;
  /** Of the attempt that came furthest. */
  readonly objectives: readonly ObjectiveResult[];
  /** Those for who was early. */
  readonly bonus: readonly ObjectiveResult[];
  readonly asked: number;
  /** Of the first guess. */
  readonly right: number;
  readonly hints: number;
  /** How often the lab did it in place of the student. */
  readonly shown: number;
  readonly resets: number;
  readonly stuckMs: number;
  readonly tookMs: number | null;
  readonly runId: string;
}
