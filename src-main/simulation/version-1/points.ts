import { ArmedCrashPoints } from '../../node/faults/armed-crash-points.ts';
import type { FailpointSite } from '../../node/host/failpoints.ts';
import type { InjectedFault } from '../../trace/model/faults/fault.ts';
import type { LegacyCrashPoint } from './actions.ts';

const SEAMS: Readonly<Record<LegacyCrashPoint, FailpointSite['at']>> = {
  send: 'send',
  write: 'write-begin',
  written: 'write-durable',
  apply: 'apply',
  answer: 'answer',
};

interface LegacyTrigger {
  readonly at: FailpointSite['at'];
  left: number;
  readonly die: () => void;
}

/**
 * The enabled crash points of a simulated process, including the legacy crash points that only version 1
 * schedules use.
 */
export class LegacyAwareCrashPoints extends ArmedCrashPoints {
  #triggers: LegacyTrigger[] = [];
  #isArmedByFaults = false;

  /**
   * Calls the `die` callback the `nth` time that the process reaches the given crash point. The callback must
   * not return.
   */
  armLegacy(point: LegacyCrashPoint, nth: number, die: () => void): void {
    this.#triggers.push({ at: SEAMS[point], left: nth, die });
    this.armed = true;
  }

  disarmLegacy(): void {
    this.#triggers = [];
    this.armed = this.#isArmedByFaults;
  }

  override set(faults: readonly InjectedFault[]): void {
    super.set(faults);
    this.#isArmedByFaults = this.armed;
    this.armed ||= this.#triggers.length > 0;
  }

  override pass(seam: FailpointSite): void {
    for (const trigger of this.#triggers) if (trigger.at === seam.at && --trigger.left <= 0) trigger.die();
    super.pass(seam);
  }
}
