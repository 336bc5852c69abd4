import type { Point, Size, TopologyLayout } from './layout.ts';

/** Finds positions for labels that are inside the picture and clear of node boxes and earlier labels. */
export class LabelPlacer {
  readonly #taken: (Point & Size)[];
  readonly #room: Size;

  constructor({ centres, box }: TopologyLayout, room: Size) {
    this.#taken = centres.map((centre) => ({ ...centre, ...box }));
    this.#room = room;
  }

  /** Reserves the space for a label centred on `at`. Returns false if that space is not free. */
  claim({ x, y }: Point, { width, height }: Size): boolean {
    const isInside =
      Math.min(x, this.#room.width - x) >= width / 2 && Math.min(y, this.#room.height - y) >= height / 2;
    const isFree = this.#taken.every(
      (other) =>
        Math.abs(other.x - x) >= (other.width + width) / 2 ||
        Math.abs(other.y - y) >= (other.height + height) / 2,
    );
    if (isInside && isFree) this.#taken.push({ x, y, width, height });
    return isInside && isFree;
  }

  /** Returns the centre for a label to the right of, left of, above or below a marker, or null if none is free. */
  placeBeside({ x, y }: Point, size: Size, gap: number): Point | null {
    const [dx, dy] = [size.width / 2 + gap, size.height / 2 + gap];
    const spots = [
      { x: x + dx, y },
      { x: x - dx, y },
      { x, y: y - dy },
      { x, y: y + dy },
    ];
    return spots.find((spot) => this.claim(spot, size)) ?? null;
  }

  /** Returns the free centre that is closest to `at`, or null if there is none nearby. */
  placeNear(at: Point, size: Size): Point | null {
    if (this.claim(at, size)) return at;
    for (let step = 1; step <= 12; step++) {
      for (let eighth = 0; eighth < 8; eighth++) {
        const [reach, angle] = [(step * size.height) / 2, (eighth * Math.PI) / 4];
        const spot = { x: at.x + reach * Math.sin(angle), y: at.y + reach * Math.cos(angle) };
        if (this.claim(spot, size)) return spot;
      }
    }
    return null;
  }
}
