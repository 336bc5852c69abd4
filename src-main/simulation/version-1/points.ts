import { ArmedPoints } from '../../node/faults/armed-points.ts';
import type { Seam } from '../../node/host/failpoints.ts';
import type { ActingFault } from '../../trace/model/faults/fault.ts';
import type { OldDeathPoint } from './actions.ts';

const SEAMS: Readonly<Record<OldDeathPoint, Seam['at']>> = {
  send: 'send',
  write: 'write-begin',
  written: 'write-durable',
  apply: 'apply',
  answer: 'answer',
};

interface Fate {
  readonly at: Seam['at'];
  left: number;
  readonly die: () => void;
}

/**
 * The armed crash points of a simulated process, extended with the points that only version 1 schedules use.
 */
export class PointsWithOld extends ArmedPoints {
  #fates: Fate[] = [];
  #isArmedByFaults = false;

  /** Calls `die` the `nth` time that the process reaches `point`. `die` must not return. */
  doom(point: OldDeathPoint, nth: number, die: () => void): void {
    this.#fates.push({ at: SEAMS[point], left: nth, die });
    this.armed = true;
  }

  spare(): void {
    this.#fates = [];
    this.armed = this.#isArmedByFaults;
  }

  override set(faults: readonly ActingFault[]): void {
    super.set(faults);
    this.#isArmedByFaults = this.armed;
    this.armed ||= this.#fates.length > 0;
  }

  override pass(seam: Seam): void {
    for (const fate of this.#fates) if (fate.at === seam.at && --fate.left <= 0) fate.die();
    super.pass(seam);
  }
}
