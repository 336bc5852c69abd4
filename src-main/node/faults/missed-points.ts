import type { ProtocolId } from '../../consensus/protocols.ts';
import type { DeathPoint } from '../../trace/model/faults/death-points.ts';
import { protocolName } from '../../trace/model/protocols.ts';
import { deathPointsOf } from './death-places.ts';

/**
 * Returns an error message if the fault names a crash point that the protocol never reaches, and otherwise
 * undefined.
 */
export function missesPoint(protocol: ProtocolId, fault: object | undefined): string | undefined {
  const { point } = (fault ?? {}) as { readonly point?: DeathPoint | undefined };
  if (point === undefined || deathPointsOf(protocol).includes(point)) return undefined;
  return `a ${protocolName(protocol)} node never reaches the crash point ${point}`;
}
