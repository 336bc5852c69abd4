/**
 * Manages the current course: either the built-in one or a teacher's exercise pack, which is saved for the
 * next start.
 */
import { existsSync, rmSync } from 'node:fs';
import { parseCourse, readCourse, shippedCourse, type Course } from '../exercises/course.ts';
import type { Exercise } from '../exercises/exercise.ts';
import { writeFileAtomically } from '../runtime/atomic-write.ts';

export class CourseStore {
  readonly #file: string;
  #shipped: Course | undefined;
  #pack: Course | undefined;
  #isRead = false;
  /** Why the saved pack can no longer be used. */
  #problem: string | null = null;

  constructor(file: string) {
    this.#file = file;
  }

  get problem(): string | null {
    return this.#problem;
  }

  get isOwn(): boolean {
    return this.current === this.#own;
  }

  get current(): Course {
    if (!this.#isRead) {
      this.#isRead = true;
      try {
        if (existsSync(this.#file)) this.#pack = readCourse(this.#file);
      } catch (error) {
        this.#problem = (error as Error).message;
      }
    }
    return this.#pack ?? this.#own;
  }

  /** Finds an exercise in the current or the built-in course, because an attempt may predate the pack. */
  find(name: string | undefined): Exercise | undefined {
    return [...this.current.exercises, ...this.#own.exercises].find(({ id }) => id === name);
  }

  /** Parses and saves an exercise pack. Throws a `FileError` with the line and column if it is invalid. */
  open(file: string, text: string): void {
    this.#pack = parseCourse(file, text);
    this.#isRead = true;
    this.#problem = null;
    writeFileAtomically(this.#file, text);
  }

  close(): void {
    this.#pack = undefined;
    this.#problem = null;
    rmSync(this.#file, { force: true });
  }

  /** The built-in course. It is cached, because its files do not change while the lab runs. */
  get #own(): Course {
    return (this.#shipped ??= shippedCourse());
  }
}
