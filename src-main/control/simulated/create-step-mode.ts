/** Connects step mode to the nodes and faults of a simulation. */
import { MessageStepModeController, type SteppedNode } from '../../cluster/step-mode.ts';
import type { SimNode } from '../../simulation/engine/sim-node.ts';
import type { Simulation } from '../../simulation/engine/simulation.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';

export function createStepMode(simulation: Simulation): MessageStepModeController {
  const toStepped = (node: SimNode): SteppedNode => ({
    id: node.id,
    links: {
      // A paused node cannot release a message, so the step goes to another node.
      heldSinceNs: () => Promise.resolve(node.paused ? Infinity : (node.heldSinceNs ?? Infinity)),
      release: (which, how, cause) => Promise.resolve(simulation.book.release(node.id, which, how, cause)),
    },
  });
  const nodes = {
    get present(): SteppedNode[] {
      return [...simulation.nodes.values()].map(toStepped).sort((a, b) => compareNodeIds(a.id, b.id));
    },
  };
  return new MessageStepModeController(nodes, simulation.book);
}
