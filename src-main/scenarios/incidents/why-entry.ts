/** The questions of _Why?_: the format of `resources/scenarios/why/NAME.yaml`, and its loader. */
import { z } from 'zod';
import { commonEntrySchema, noteSchema, prose, EntryFolder, title, toFixedName } from './entry-parts.ts';

/** The start of the name of every question's scenario. */
export const WHY_PREFIX = 'why/';

/** A note cannot define aliases, because that would add a step to only one of the two runs. */
const notes = z.array(noteSchema.omit({ let: true })).min(1);

const whySchema = commonEntrySchema
  .extend({
    /** The protocol that the question is listed under. */
    topic: z.enum(['raft', 'paxos']),
    /** The heading that the question is listed under, within its topic. A group's first question decides its place. */
    group: title,
    /** Sorts the questions of a topic, from the basic ones to the special ones. */
    order: z.number(),
    /** Two or three sentences. The `title` is the question. */
    answer: prose,
    /** The answer in a few words, as the title of the last step. */
    conclusion: title,
    /** Other ways to ask, and the names that the papers use. Only searches read them. */
    wordings: z.array(title).min(1),
    /** The names of other questions, without the folder. */
    related: z.array(z.string()).min(1),
    /** Where the run differs from the paper in a way that a viewer could notice. */
    model: z.array(prose).default([]),
    /** Names the run without the rule, such as "Without Prepare". Only a question with a `fix` has it. */
    label: title.optional(),
    notes,
    /** The run with the rule. It has the same steps. */
    fix: z
      .strictObject({
        /** Such as "With Prepare". It must fit after "Watch". */
        label: title,
        /** What happens differently in this run. */
        text: prose,
        /** Deep-merged into the scenario. */
        with: z.looseObject({ steps: z.never('both runs must have the same steps').optional() }),
        notes,
      })
      .optional(),
  })
  .refine(({ label, fix }) => (label === undefined) === (fix === undefined), {
    message: 'a question needs both "label" and "fix", or neither',
  });

export interface WhyEntry extends z.infer<typeof whySchema> {
  /** The name of the scenario without the rule, or of the only scenario, such as `why/two-phases`. */
  readonly name: string;
}

/** One of the scenarios of a question. */
export interface WhyScenario {
  readonly entry: WhyEntry;
  /** The entry's fix, if this is the scenario with the rule. */
  readonly fix: WhyEntry['fix'];
}

export const WHY_FOLDER: EntryFolder<z.infer<typeof whySchema>> = new EntryFolder(WHY_PREFIX, whySchema);

/** Returns the names of a question's scenarios. */
export function listWhyScenarioNames({ name, fix }: WhyEntry): string[] {
  return fix === undefined ? [name] : [name, toFixedName(name)];
}

/** Returns the question that a scenario name belongs to, or undefined if there is none. */
export function findWhyEntry(scenarioName: string): WhyScenario | undefined {
  const entry = WHY_FOLDER.find(scenarioName);
  if (entry === undefined || !listWhyScenarioNames(entry).includes(scenarioName)) return undefined;
  return { entry, fix: entry.name === scenarioName ? undefined : entry.fix };
}
