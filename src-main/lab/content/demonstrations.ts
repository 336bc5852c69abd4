/** Lists the bundled questions, exercises, experiments and claims for the search of Help. */
import path from 'node:path';
import { z } from 'zod';
import type { Demonstration } from '../../api/demonstration.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import { getExerciseProtocol } from '../../exercises/exercise-scenario.ts';
import { getResourceFolder, listResourceNames } from '../../runtime/resources.ts';
import { listWhyEntries } from '../../scenarios/catalogue/gallery-entries.precomputed.ts';
import { readYamlFile } from '../../scenarios/yaml-file.ts';

// Only the texts are read, because validating every grid point would block this process.
const experimentSchema = z.object({ title: z.string(), description: z.string() });
const claimSchema = z.object({ title: z.string(), says: z.string(), comment: z.string().default('') });

const CHANGE_A_RULE: Demonstration = {
  kind: 'page',
  name: 'change-a-rule',
  title: 'Change a rule',
  summary: 'Type your own version of a rule of Raft or Paxos, and watch it break or measure it.',
  wordings: [
    'Try my own rule',
    'Custom rule or variant of the protocol',
    'Modify the voting rule, the commit rule or the quorum size',
    'Find a counterexample for my change',
    'Is my variant correct?',
    'Try exponential backoff for the election timeout',
  ],
  details: '',
};

/** Cached, because the files ship with the lab. */
let measured: readonly Demonstration[] | undefined;

export function listDemonstrations(exercises: readonly Exercise[]): Demonstration[] {
  measured ??= [...listExperiments(), ...listClaims()];
  return [...listQuestions(), ...exercises.map(describeExercise), ...measured, CHANGE_A_RULE];
}

function listQuestions(): Demonstration[] {
  return listWhyEntries().map(({ name, topic, title, answer, conclusion, wordings, label, notes, fix }) => ({
    kind: 'question',
    name,
    topic,
    title,
    summary: answer,
    wordings: [conclusion, ...wordings],
    details: [
      label,
      fix?.text,
      ...[...notes, ...(fix?.notes ?? [])].flatMap((note) => [note.title, note.text]),
    ].join('\n'),
  }));
}

function describeExercise(exercise: Exercise): Demonstration {
  const { id, title, summary = '', goal, misconception } = exercise;
  return {
    kind: 'exercise',
    name: id,
    topic: getExerciseProtocol(exercise) === 'raft' ? 'raft' : 'paxos',
    title,
    summary,
    wordings: [goal, misconception],
    details: '',
  };
}

function listExperiments(): Demonstration[] {
  return readFolder('experiments', experimentSchema).map(({ name, title, description }) => {
    const [summary = '', ...rest] = description.split(/(?<=\.)\s+/);
    return { kind: 'experiment', name, title, summary, wordings: [summary], details: rest.join(' ') };
  });
}

function listClaims(): Demonstration[] {
  return readFolder('experiments/claims', claimSchema).map(({ name, title, says, comment }) => ({
    kind: 'claim',
    name,
    title,
    summary: says,
    wordings: [says],
    details: comment,
  }));
}

function readFolder<T>(folder: string, schema: z.ZodType<T>): (T & { name: string })[] {
  return listResourceNames(folder).map((name) => ({
    ...readYamlFile(path.join(getResourceFolder(), folder, `${name}.yaml`), schema).value,
    name,
  }));
}
