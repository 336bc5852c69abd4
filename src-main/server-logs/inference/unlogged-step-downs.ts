/**
 * Adds the role change that follows a leader's warning that it steps down. The role change has a line of its own,
 * but at level INFO, which many logs leave out.
 */
import { IS_LEADER, type LogFact } from '../facts/facts.ts';
import type { FactLine, ServerLog } from '../reading/server-log.ts';

/** A logged role change follows its reason within this time and this number of lines. */
const FOLLOWS_WITHIN_US = 5_000_000;
const FOLLOWS_WITHIN_LINES = 1_000;
/** The calls of a former leadership can still meet a newer term for this long, even after another election. */
const LATE_REPORT_US = 15_000_000;
export const BECOMES_FOLLOWER: LogFact = { kind: 'role', to: 'follower', term: undefined };
const STEPS_DOWN: LogFact = { kind: 'because', reason: 'its log gives no reason', stepsDown: true };

export function addUnloggedStepDowns(log: ServerLog): ServerLog {
  return { ...log, lines: () => completeStepDowns(markLostLeaderships(log.lines())) };
}

/** A report of a lost leadership can come late. It marks the step-down only if no earlier line has shown that. */
function* markLostLeaderships(lines: Iterable<FactLine>): Generator<FactLine> {
  let [hasRoles, mayLead, isStopping] = [false, true, false];
  let steppedDownUs = -Infinity;
  for (const line of lines) {
    const isLate = line.atUs - steppedDownUs < LATE_REPORT_US;
    const isLoss: boolean = !hasRoles && mayLead && !isLate && line.facts.some(reportsLostLeadership);
    // Nomad also reports the loss when it shuts down as the leader.
    const facts: readonly LogFact[] = isLoss
      ? [IS_LEADER, ...(isStopping ? [] : [STEPS_DOWN]), ...line.facts]
      : line.facts;
    for (const fact of facts) {
      if (isStepDown(fact)) steppedDownUs = line.atUs;
      isStopping ||= fact.kind === 'stop';
      hasRoles ||= fact.kind === 'role';
      if (fact.kind === 'because') mayLead = false;
      else if (fact.kind === 'status' && fact.isLeader) mayLead = true;
    }
    yield isLoss ? { ...line, facts } : line;
  }
}

export function reportsLostLeadership(fact: LogFact): boolean {
  return fact.kind === 'status' && fact.hasLostLeadership === true;
}

function* completeStepDowns(lines: Iterable<FactLine>): Generator<FactLine> {
  // The warning and the lines after it, until it is known whether the role change is logged.
  const held: FactLine[] = [];
  const release = (isLogged: boolean): FactLine[] =>
    held
      .splice(0)
      .map((line, at) => (at > 0 || isLogged ? line : { ...line, facts: [...line.facts, BECOMES_FOLLOWER] }));
  for (const line of lines) {
    const warning = held.at(0);
    if (warning !== undefined) {
      const role = line.facts.find((fact) => fact.kind === 'role');
      const isLate = line.atUs - warning.atUs > FOLLOWS_WITHIN_US || held.length > FOLLOWS_WITHIN_LINES;
      if (role !== undefined || isLate) yield* release(role?.to === 'follower');
    }
    if (held.length > 0 || line.facts.some(isStepDown)) held.push(line);
    else yield line;
  }
  yield* release(false);
}

export function isStepDown(fact: LogFact): boolean {
  return fact.kind === 'because' && (fact.isAlone ?? fact.stepsDown) === true;
}
