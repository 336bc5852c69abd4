/**
 * Reads a recording in its order and says which objectives of an exercise were met, and why not. Nothing but the events counts, so live and
 * afterwards it says the same.
 */
import type { NodeId } from '../consensus/replica.ts';
import type { Since } from '../scenarios/performing/conditions.ts';
import { eventId, type Nanoseconds, type TraceEvent } from '../trace/model/events.ts';
import { isChange } from '../trace/model/reducer.ts';
import { doneBy, type Done, type Place } from './acts.ts';
import { Attempt } from './attempt.ts';
import { Culprit } from './culprit.ts';
import type { Exercise } from './exercise.ts';
import { Help } from './help.ts';
import type { InPanel, Moment } from './moments.ts';
import type { Graded, GradedObjective, OfferAnswer } from './model/graded.ts';
import { Questions } from './questions.ts';
import { awaitedWords, panelWords, standingWords } from './reasons.ts';
import { offersNow } from './tools.ts';

type Operator = Extract<TraceEvent, { kind: 'operator' }>;
type Fields = Readonly<Record<string, unknown>>;

interface LastDone {
  readonly command: string;
  /** How often it was asked for again since. */
  again: number;
  readonly goneOnTo: string;
  readonly before: { readonly at: number; readonly begun: Place; readonly since: Since };
}

/** So many moments may end with one event. */
const MOMENTS_AT_ONCE = 20;

export class Grader {
  readonly #exercise: Exercise;
  readonly #attempt: Attempt;
  readonly #questions: Questions;
  readonly #help = new Help();
  readonly #culprit: Culprit;
  /** Which of the exercise's bugs it is. */
  #drawn: number | null = null;
  /** What counts as having happened in this attempt; absent until the cluster is handed over. */
  #handedOver: (Since & Pick<Place, 'atNs'>) | undefined;
  #played: string | null = null;
  /** A run that went on from another one, in which nobody sat. */
  #isForked = false;
  #isIncomplete = false;
  /** The run is being ended, which is nobody's doing. */
  #isOver = false;
  #failed: (Place & { readonly reason: string }) | undefined;
  /** One for each objective that was met, in their order. */
  readonly #met: { readonly place: Place; readonly overNs: Nanoseconds }[] = [];
  /** The place of the moment that is awaited. */
  #at = 0;
  /** When the moment before was over. */
  #begun: Place = { event: '', atNs: 0 };
  #since: Since = { position: 0, acknowledged: 0 };
  /** How often what is awaited several times has come about. */
  #times = 0;
  /** Since when what is awaited is so without a break. */
  #held: Place | undefined;
  /** The act that the last moment was, which may still be refused. */
  #lastDone: LastDone | undefined;
  /** Why the objective had to begin again. */
  #lapse = '';

  constructor(exercise: Exercise) {
    this.#exercise = exercise;
    this.#attempt = new Attempt(exercise);
    this.#culprit = new Culprit(exercise);
    this.#questions = new Questions(exercise, (objective) =>
      exercise.objectives.some(({ id }, place) => id === objective && place < this.#met.length),
    );
  }

  /** A button that was pressed when it is not there; a window would not have offered it. */
  untimely: string | undefined;

  /** Every event in order; what changes nothing may be left out. */
  take(event: TraceEvent): void {
    if (this.#isOver || !isChange(event.kind)) return;
    this.passTo(event.atNs);
    const { leader } = this.#attempt;
    // Only what somebody asks for can be a button's doing, and most events are none of that.
    const offers = event.kind === 'operator' ? this.#offers : this.#exercise.offers;
    this.#attempt.take(event, offers);
    if (event.kind === 'gap' && this.#handedOver !== undefined) this.#isIncomplete = true;
    this.#culprit.take(event);
    const inPanel = event.kind === 'operator' ? this.#hear(event) : undefined;
    if (this.#handedOver === undefined || !this.#isOpen) return;
    this.#questions.look(this.#attempt, this.#handedOver, event.atNs);
    if (this.#moment === undefined) return;
    // Who has solved it may play on.
    const never = this.#solved === undefined ? this.#exercise.never : [];
    const broken = never.find((one) => this.#attempt.holds(one, this.#handedOver ?? this.#since));
    if (broken !== undefined) {
      this.#failed = { ...placeOf(event), reason: `“${broken.sentence}” must not come about. Begin again.` };
      return;
    }
    const done = event.kind === 'operator' ? (inPanel ?? doneBy(event, offers)) : undefined;
    if (event.kind === 'operator' && event.refused !== undefined) return this.#takeBack(event);
    const { during, label } = this.#exercise.offers[done?.offer ?? ''] ?? {};
    if (during?.every((one) => one !== this.#exercise.objectives[this.#met.length]?.id) === true)
      this.untimely ??= label;
    if (event.kind === 'operator' && this.#lastDone?.command === JSON.stringify(event.command))
      this.#lastDone.again++;
    for (let count = 0; count < MOMENTS_AT_ONCE && this.#look(event, done, leader); count++);
  }

  /** Time has gone on with nothing else: a stretch may be over, and an act may come too late. */
  passTo(atNs: Nanoseconds): void {
    this.#help.passTo(atNs);
    if (this.#handedOver === undefined || !this.#isOpen) return;
    this.#questions.passTo(atNs);
    const moment = this.#moment;
    if (moment === undefined) return;
    const { for: forMs, within, none } = moment;
    const from = this.#held ?? (none === undefined ? undefined : this.#begun);
    if (forMs !== undefined && from !== undefined && atNs - from.atNs >= forMs * 1e6)
      return this.#next(from, from.atNs + forMs * 1e6);
    if (within !== undefined && atNs - this.#begun.atNs > within * 1e6)
      this.#again({ ...this.#begun, atNs }, `That took longer than ${within / 1000} s.`);
  }

  answerTo(offer: string): OfferAnswer | undefined {
    return this.#attempt.answerTo(offer);
  }

  get graded(): Graded {
    const { id, objectives } = this.#exercise;
    const graded = objectives.map(({ id: name, text, explain = 'Done.' }, place): GradedObjective => {
      const met = this.#met[place];
      const common = { id: name, text };
      if (this.#failed !== undefined) return { ...common, verdict: 'failed', ...this.#failed };
      if (met !== undefined) return { ...common, verdict: 'met', reason: explain, ...met.place };
      return { ...common, verdict: 'not-yet', reason: this.#reason(place), event: null, atNs: null };
    });
    const last = this.#solved;
    const beganNs = this.#handedOver?.atNs ?? null;
    return {
      ...{ exercise: id, drawn: this.#drawn, solved: last !== undefined, played: this.#played, beganNs },
      tookMs: last === undefined ? null : Math.round((last.overNs - (beganNs ?? 0)) / 1e6),
      objectives: graded.filter((_, place) => objectives[place]?.bonus !== true),
      bonus: graded.filter((_, place) => objectives[place]?.bonus === true),
      questions: this.#questions.graded,
      help: this.#help.taken,
    };
  }

  /** What is awaited, and what is so instead. */
  #reason(place: number): string {
    if (this.#handedOver === undefined) return 'The cluster is being prepared.';
    if (this.#isForked) return 'This run went on from another one, and counts for no exercise.';
    if (this.#isIncomplete) return 'Part of the recording is missing, so nobody can tell.';
    if (place > this.#met.length) return 'The objective before comes first.';
    const objective = this.#exercise.objectives[place];
    const moment = this.#moment;
    if (objective === undefined || moment === undefined) return '';
    const looksFor = panelWords(moment);
    if (looksFor !== undefined) return `${this.#lapse} ${looksFor}`.trim();
    const miss = objective.misses.find(({ when }) => this.#attempt.holds(when, this.#since));
    const next = awaitedWords(moment, this.#exercise, this.#attempt.named);
    const stands = miss?.say ?? standingWords(this.#attempt.state);
    return [this.#lapse, next, stands].filter((part) => part !== '').join(' ');
  }

  /** The last objective that it takes, once it is met. */
  get #solved() {
    const { objectives } = this.#exercise;
    return this.#failed === undefined
      ? this.#met[objectives.filter(({ bonus }) => !bonus).length - 1]
      : undefined;
  }

  /** Of two buttons that do the same it is the one that is there. */
  get #offers(): Exercise['offers'] {
    const objective = this.#exercise.objectives[this.#met.length]?.id;
    return { ...offersNow(this.#exercise, { isReady: true, objective }), ...this.#exercise.offers };
  }

  get #isOpen(): boolean {
    return !this.#isForked && !this.#isIncomplete && this.#failed === undefined;
  }

  /** Counts every moment that was over. */
  get #place(): string {
    return `${this.#met.length} ${this.#at}`;
  }

  get #moment(): Moment | undefined {
    return this.#exercise.objectives[this.#met.length]?.moments[this.#at];
  }

  /** @returns what was rightly said above the view */
  #hear(event: Operator): Done | undefined {
    const command = event.command as Fields;
    if (command['kind'] === 'end') this.#isOver = true;
    if (command['kind'] === 'fork') this.#isForked = true;
    this.#help.hear(command, event.atNs);
    if (command['kind'] === 'answer') return this.#answer(command);
    if (command['kind'] === 'point') return this.#point(command);
    if (command['kind'] !== 'hand-over' || command['exercise'] !== this.#exercise.id) return undefined;
    const { played, drawn } = command;
    this.#played = typeof played === 'string' ? played : null;
    this.#drawn = typeof drawn === 'number' ? drawn : null;
    this.#attempt.bug = this.#exercise.bugs?.[(this.#drawn ?? 0) - 1]?.bug;
    this.#handedOver = { ...this.#attempt.now, atNs: event.atNs };
    this.#begin(placeOf(event));
    return undefined;
  }

  #answer({ question, choice }: Fields): Done | undefined {
    const isRight = this.#questions.answer(question, choice);
    if (isRight === true) return doneInPanel('answer');
    if (isRight === false) this.#lapse = 'That is not it.';
    return undefined;
  }

  #point({ event, of }: Fields): Done | undefined {
    const culprit = this.#drawn === null ? undefined : this.#culprit.of(this.#drawn);
    if (culprit === undefined || this.#moment?.did !== 'point') return undefined;
    // Only the lab need not say which it means.
    const isRight = event === undefined ? this.#played !== null : [event, of].includes(culprit.of);
    if (isRight) return { ...doneInPanel('point'), place: culprit };
    const [node = 'That node'] = String(event).split('/');
    this.#lapse = `Not this one: ${node} followed the rules there, as far as it could know. Try the finding’s other events, and their causes.`;
    return undefined;
  }

  #begin(place: Place, times = 0): void {
    this.#begun = place;
    this.#since = this.#attempt.now;
    this.#times = times;
    this.#held = undefined;
  }

  /** @returns whether a moment was over with it, so that the next one is looked at */
  #look(event: TraceEvent, done: Done | undefined, leaderBefore: NodeId | undefined): boolean {
    const moment = this.#moment;
    if (moment === undefined) return false;
    const { did, when, none, while: meanwhile, for: forMs, times = 1, as } = moment;
    const isMeanwhile = meanwhile === undefined || this.#attempt.holds(meanwhile, this.#since);
    if (did !== undefined) {
      const node = done && nodeWanted(did, done, leaderBefore);
      if (done === undefined || node === undefined) return false;
      if (!isMeanwhile) {
        this.#lapse = `That was done while it was not so that “${meanwhile?.sentence ?? ''}”.`;
        return false;
      }
      if (as !== undefined && node !== null) this.#attempt.named.set(as, node);
      const [at, begun, since] = [this.#at, this.#begun, this.#since];
      this.#next(done.place ?? placeOf(event), event.atNs);
      const command = JSON.stringify((event as Operator).command);
      this.#lastDone = { command, again: 0, goneOnTo: this.#place, before: { at, begun, since } };
      // One act is one moment.
      return false;
    }
    if (!isMeanwhile) {
      this.#again(placeOf(event), `It is no longer so that “${meanwhile?.sentence ?? ''}”.`);
      return false;
    }
    if (none !== undefined) {
      if (!this.#attempt.holds(none, this.#since)) return false;
      // The stretch without it begins anew.
      this.#held = placeOf(event);
      this.#since = this.#attempt.now;
      return false;
    }
    if (when === undefined) return false;
    if (!this.#attempt.holds(when, this.#since)) {
      this.#held = undefined;
      return false;
    }
    this.#held ??= placeOf(event);
    if (forMs !== undefined) return false;
    if (this.#times + 1 < times) {
      this.#begin(placeOf(event), this.#times + 1);
      return false;
    }
    this.#next(placeOf(event), event.atNs);
    return true;
  }

  /** What was asked for, and is told as refused, was not done. */
  #takeBack(event: Operator): void {
    if (this.#lastDone?.command !== JSON.stringify(event.command)) return;
    const { again, goneOnTo, before } = this.#lastDone;
    // Of a double click the second one is refused.
    if (again > 0) {
      this.#lastDone.again--;
      return;
    }
    this.#lastDone = undefined;
    // What it was to lead to has come about all the same.
    if (goneOnTo !== this.#place) return;
    if (before.at > this.#at) this.#met.pop();
    [this.#at, this.#begun, this.#since] = [before.at, before.begun, before.since];
    this.#lapse = `That was refused: ${event.refused ?? ''}`;
  }

  /** @param overNs when the moment was over, from which the next one counts */
  #next(place: Place, overNs: Nanoseconds): void {
    this.#lapse = '';
    this.#at++;
    this.#begin({ ...place, atNs: overNs });
    if (this.#moment !== undefined) return;
    this.#met.push({ place, overNs });
    this.#at = 0;
  }

  /** The objective begins anew. */
  #again(place: Place, reason: string): void {
    if (this.#at === 0 && this.#times === 0) return;
    this.#lapse = reason;
    this.#at = 0;
    this.#begin(place);
  }
}

/** @returns undefined where something else was to be done, and null where it was done to no node */
function nodeWanted(
  did: NonNullable<Moment['did']>,
  { act, nodes, offer }: Done,
  leaderBefore: NodeId | undefined,
): NodeId | null | undefined {
  if (typeof did === 'string') return offer === did || act === did ? (nodes[0] ?? null) : undefined;
  for (const [wanted, who] of Object.entries(did)) {
    if (act !== wanted) continue;
    const node = nodes.find((one) => {
      if (who === 'leader') return one === leaderBefore;
      return who === 'follower' ? one !== leaderBefore : one === who;
    });
    if (node !== undefined) return node;
  }
  return undefined;
}

function doneInPanel(name: InPanel): Done {
  return { act: undefined, nodes: [], offer: name };
}

function placeOf(event: TraceEvent): Place {
  return { event: eventId(event), atNs: event.atNs };
}
