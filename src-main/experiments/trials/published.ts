/**
 * Loads reference curves that were digitized from charts in published papers. They are stored in
 * `resources/experiments/published/`.
 */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { getResourceFolder } from '../../runtime/resources.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { readYamlFile } from '../../scenarios/yaml-file.ts';
import { suggestOrList } from '../../text/nearest-name.ts';
import type { CdfCurve } from '../statistics/cdf.ts';

export interface PublishedCurve {
  /** The quantiles between the minimum and the maximum, in ascending order. */
  readonly quantiles: CdfCurve;
  readonly min: number;
  readonly max: number;
  readonly mean: number;
}

const curveForm = z.strictObject({
  min: z.number(),
  /** Maps a percentile to its value. */
  quantiles: z.record(z.string().regex(/^\d{1,2}$/), z.number()),
  max: z.number(),
  mean: z.number(),
});

const publishedSchema = z.strictObject({
  format: z.literal('quorum-lab/published'),
  version: z.literal(1),
  title: z.string().min(1),
  source: z.string().min(1),
  licence: z.string().min(1),
  description: z.string(),
  unit: z.literal('ms'),
  curves: z.record(z.string(), curveForm),
});

/** A set of published curves with their source and licence. */
export interface PublishedCurveSet {
  readonly title: string;
  readonly source: string;
  readonly licence: string;
  readonly curves: ReadonlyMap<string, PublishedCurve>;
}

/** Returns a publication's curves, keyed by name. Throws {@link FileError} if the publication is unknown. */
export function readPublishedCurves(name: string): ReadonlyMap<string, PublishedCurve> {
  return readPublishedCurveSet(name).curves;
}

/** Returns the names of all built-in publications. */
export function listPublishedCurveSets(): string[] {
  return readdirSync(publishedFolder())
    .map((file) => file.replace(/\.yaml$/, ''))
    .sort();
}

/** Loads a publication. Throws {@link FileError} if the name is unknown. */
export function readPublishedCurveSet(name: string): PublishedCurveSet {
  const known = listPublishedCurveSets();
  if (!known.includes(name))
    throw new FileError(`Unknown published curves "${name}". ${suggestOrList(name, known, 'curves')}`);
  const { value } = readYamlFile(path.join(publishedFolder(), `${name}.yaml`), publishedSchema);
  const { title, source, licence } = value;
  return { title, source, licence, curves: curvesOf(value.curves) };
}

function publishedFolder(): string {
  return path.join(getResourceFolder(), 'experiments', 'published');
}

function curvesOf(curves: z.infer<typeof publishedSchema>['curves']): Map<string, PublishedCurve> {
  return new Map(
    Object.entries(curves).map(([curve, { quantiles, ...rest }]) => [
      curve,
      {
        ...rest,
        quantiles: Object.entries(quantiles)
          .map(([percent, ms]) => ({ share: Number(percent) / 100, value: ms }))
          .sort((one, other) => one.share - other.share),
      },
    ]),
  );
}
