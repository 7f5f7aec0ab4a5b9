/** What is wrong with a field: the key of a text, alone or with what was typed and what may be meant. */
export type FieldFault = string | { key: string; tertulis: string | number; maksud?: string | number }

/** By the name of the field. */
export type FieldFaults = Readonly<Record<string, FieldFault>>

/** The form in which the API answers a fault and a table stores it: `galat.desa_mirip=Sukamju=Sukamaju`. */
export function serializeFault(fault: FieldFault): string {
  if (typeof fault === 'string') return fault
  return [fault.key, fault.tertulis, fault.maksud].filter((part) => part !== undefined).join('=')
}
