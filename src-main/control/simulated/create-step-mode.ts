/** Connects step mode to the nodes and faults of a simulation. */
import { MessageStepModeController, type StepModeFaults, type SteppedNode } from '../../cluster/step-mode.ts';
import type { SimNode } from '../../simulation/engine/sim-node.ts';
import type { Simulation } from '../../simulation/engine/simulation.ts';
import type { ScheduleVersion } from '../../simulation/schedule/schedule.ts';
import { hasBehaviour } from '../../simulation/schedule/version-behaviours.ts';
import { isLinkFault } from '../../trace/model/faults/fault.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';

export function createStepMode(simulation: Simulation, version: ScheduleVersion): MessageStepModeController {
  const stepsLikeProcesses = hasBehaviour(version, 'stepsLikeProcesses');
  const toStepped = (node: SimNode): SteppedNode => ({
    id: node.id,
    links: {
      // A paused node cannot release a message, so the step goes to another node.
      heldSinceNs: () =>
        Promise.resolve(node.paused && stepsLikeProcesses ? Infinity : (node.heldSinceNs ?? Infinity)),
      release: (which, how, cause) => Promise.resolve(simulation.book.release(node.id, which, how, cause)),
    },
  });
  const nodes = {
    get present(): SteppedNode[] {
      const present = [...simulation.nodes.values()].map(toStepped);
      return stepsLikeProcesses ? present.sort((a, b) => compareNodeIds(a.id, b.id)) : present;
    },
  };
  return new MessageStepModeController(
    nodes,
    stepsLikeProcesses ? simulation.book : createVersion2Faults(simulation),
  );
}

/** Before version 3, step mode started and ended its faults one by one, and skipped nodes that were down. */
function createVersion2Faults({ book, node }: Simulation): StepModeFaults {
  return {
    get acting() {
      return book.acting;
    },
    injectAll: (faults, cause) =>
      faults
        .filter((fault) => isLinkFault(fault) || node(fault.node).alive)
        .map((fault) => book.inject(fault, cause)),
    endThose: (ids, cause) => ids.forEach((id) => book.endThose([id], cause)),
  };
}
