export interface DiagnosticResult {
  /** `needed`: clusters cannot run without it. `optional`: without it a feature is unavailable or slower. */
  weight: 'needed' | 'optional';
  /** What was checked. */
  what: string;
  /** True if the check passed. */
  ok: boolean;
  /** What the check found. */
  found: string;
  /** What to do if `ok` is false. */
  remedy?: string;
}
