/** Builds the common fields of a fault's form. */
import type { FaultFormField } from './fault-description.ts';

/** @param value The default, or null for an optional field. */
export function numberField<Name extends string>(
  name: Name,
  label: string,
  unit = '',
  value: number | null = null,
): FaultFormField<Name> {
  return { kind: 'number', name, label, unit, value, ...(value === null && { optional: true }) };
}

export function shareField(value: number): FaultFormField<'share'> {
  return { kind: 'share', name: 'share', label: 'fraction of messages', value };
}
