/** The record that holds all words for one type of fault. */
import type { WaitingFaultType } from '../../model/faults/effect-table.ts';
import type { DelayDistribution, FaultOf, FaultType } from '../../model/faults/fault.ts';
import type { FaultRow } from '../../model/queries/rows.ts';
import type { RecordedParameters } from './recorded-parameters.ts';

export type FaultSummary = Pick<FaultRow, 'type' | 'targets' | 'parameters'>;

/** The field that injects a fault in a scenario step: the fault's type in camel case. */
export type FaultKeyword<T extends string = FaultType> = T extends `${infer Word}-${infer Rest}`
  ? `${Word}${Capitalize<FaultKeyword<Rest>>}`
  : T;

/** A field of a fault's form. `name` is the key in the fault's schema. An empty optional field is not sent. */
export type FaultFormField<Name extends string = string> = { readonly name: Name; readonly label: string } & (
  | { kind: 'number'; unit: string; value: number | null; optional?: true }
  /** Displayed as a percentage and stored as a fraction from 0 to 1. */
  | { kind: 'share'; value: number | null; optional?: true }
  | { kind: 'distribution'; value: DelayDistribution }
  | { kind: 'choice'; none: string; choices: readonly string[] }
);

/** The parts from which the phrases about a recorded fault are built. */
export interface FaultWords {
  /** The nodes or the links. */
  readonly who: string;
  /** `who` after ` on `, and after ` of `. Both are empty if the fault has no recorded target. */
  readonly on: string;
  readonly of: string;
  /** `was` or `were`, and the plural ending for something that each node has one of. */
  readonly was: string;
  readonly s: string;
  /** The result of the description's `size`. Empty if the trace records none, as for a nemesis of another tool. */
  readonly size: string;
  /** `messages` or, for a fault that is limited to some types, a phrase such as `RequestVote messages`. */
  readonly messages: string;
}

/** The article for a fault that has not been mentioned, and the rest of the phrase. */
export type FaultNoun = readonly [article: '' | 'a' | 'an' | 'the', phrase: string];

type Phrase<Result = string> = (words: FaultWords, fault: FaultSummary) => Result;
type ParameterName<T extends FaultType> = Exclude<
  keyof FaultOf<T> & string,
  'type' | 'node' | 'links' | 'messages'
>;

export interface CommonParts<T extends FaultType> {
  /** The keyword, and then the words besides the titles for which the editor suggests this step. */
  readonly keywords: readonly [keyword: FaultKeyword<T>, ...aliases: string[]];
  /** Steps for the manual. The editor suggests the first one, with `leader` in place of a node's name. */
  readonly examples: readonly [string, ...string[]];
  /** The step that the editor suggests instead. */
  readonly suggestion?: string;
  /** Other forms of the step, each with the words for which the editor suggests it. */
  readonly variants?: readonly (readonly [suggestion: string, ...aliases: string[]])[];
  /** The name under the heading of the fault's group, such as `Delay` under Messages. */
  readonly title: string;
  /** The name without that heading, if the title and the group's suffix do not read well together. */
  readonly fullTitle?: string;
  /** The name in the list of faults, if a button has the same title and acts at once. */
  readonly listTitle?: string;
  /** Further words under which the list of faults finds it. */
  readonly searchWords?: string;
  /** The keyboard shortcut. */
  readonly key: string;
  /** One sentence about the effect, for the fault's form. */
  readonly does: string;
  /** The exact fault without its targets, for events: `loss of 10%`. Format values with `phrase`. */
  readonly describe: (fault: FaultOf<T>) => string;
  /** The fault within a sentence: `a bandwidth limit on all links`. */
  readonly noun: Phrase<FaultNoun>;
  /** What happened: `n1 lost power`. Empty if the clause needs a size that the trace does not record. */
  readonly clause: Phrase;
}

export interface ParameterParts<Name extends string = string> {
  readonly fields: readonly FaultFormField<Name>[];
  /** The parameters in short, for labels: `20% by 50 ms`. */
  readonly size: (read: RecordedParameters<Name>) => string;
}

export interface WaitingParts {
  /** The clause while the fault waits for a write or a crash point: `n1 was set to lose power during a write`. */
  readonly pending: Phrase;
}

/** The fault's schema and its row in the effect table decide which parts it needs besides the common ones. */
type FaultDescription<T extends FaultType> = CommonParts<T> &
  ([ParameterName<T>] extends [never] ? unknown : ParameterParts<ParameterName<T>>) &
  (T extends WaitingFaultType ? WaitingParts : unknown);

export type FaultDescriptions<Types extends FaultType> = { readonly [T in Types]: FaultDescription<T> };
