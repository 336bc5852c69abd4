/** The cloud regions for which measured latencies are available. */
export const REGIONS = [
  'virginia',
  'oregon',
  'ireland',
  'frankfurt',
  'tokyo',
  'singapore',
  'sydney',
  'sao-paulo',
] as const;
export type Region = (typeof REGIONS)[number];

/** The minimum, mean and maximum one-way latency. */
interface OneWayLatency {
  readonly minMs: number;
  readonly meanMs: number;
  readonly maxMs: number;
}

/**
 * Measured round-trip times in milliseconds (minimum, mean, maximum). They were measured in June 2019 with
 * ping over VPC peering, between virtual machines in the AWS regions us-east-1 (virginia), us-west-2
 * (oregon), eu-west-1 (ireland), eu-central-1 (frankfurt), ap-northeast-1 (tokyo), ap-southeast-1
 * (singapore), ap-southeast-2 (sydney) and sa-east-1 (sao-paulo).
 *
 * Source: Richard Imaoka, "Using ping to test AWS VPC network latency across different regions", 2019-06-10,
 * the table of results.
 */
const ROUND_TRIPS: Readonly<Record<string, readonly [min: number, mean: number, max: number]>> = {
  'virginia oregon': [72.062, 72.115, 72.229],
  'virginia ireland': [75.873, 75.975, 76.196],
  'virginia frankfurt': [87.845, 87.959, 88.928],
  'virginia tokyo': [152.546, 152.693, 152.954],
  'virginia singapore': [226.458, 226.586, 227.522],
  'virginia sydney': [198.766, 198.82, 199.157],
  'virginia sao-paulo': [140.798, 140.855, 141.002],
  'oregon ireland': [131.68, 131.737, 131.847],
  'oregon frankfurt': [157.882, 157.993, 158.226],
  'oregon tokyo': [99.347, 99.467, 99.597],
  'oregon singapore': [163.128, 163.188, 163.245],
  'oregon sydney': [137.919, 137.986, 138.092],
  'oregon sao-paulo': [184.442, 184.524, 184.626],
  'ireland frankfurt': [24.69, 24.893, 27.299],
  'ireland tokyo': [217.768, 217.856, 218.055],
  'ireland singapore': [175.112, 175.214, 175.671],
  'ireland sydney': [258.969, 259.148, 260.803],
  'ireland sao-paulo': [179.769, 179.883, 180.6],
  'frankfurt tokyo': [229.141, 231.089, 231.571],
  'frankfurt singapore': [170.64, 170.72, 171.291],
  'frankfurt sydney': [283.419, 283.567, 283.896],
  'frankfurt sao-paulo': [228.142, 228.214, 228.279],
  'tokyo singapore': [71.978, 72.12, 73.087],
  'tokyo sydney': [106.388, 106.454, 106.589],
  'tokyo sao-paulo': [273.047, 273.182, 274.608],
  'singapore sydney': [187.403, 187.683, 191.223],
  'singapore sao-paulo': [340.515, 340.949, 347.95],
  'sydney sao-paulo': [315.025, 315.08, 315.151],
};

/**
 * Returns the one-way latency between two regions, as half of the round-trip time.
 *
 * @throws If both regions are the same.
 */
export function getLatencyBetweenRegions(from: Region, to: Region): OneWayLatency {
  const trip = ROUND_TRIPS[`${from} ${to}`] ?? ROUND_TRIPS[`${to} ${from}`];
  if (trip === undefined) throw new Error(`no latency was measured from ${from} to ${to}`);
  const [min, mean, max] = trip;
  return { minMs: min / 2, meanMs: mean / 2, maxMs: max / 2 };
}
