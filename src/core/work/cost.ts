/** The kinds under which the inbox shows all work, in its order. Each has the text `kantor.golongan.<kind>`. */
export const WORK_KINDS = [
  'bahaya',
  'jawab',
  'kunjungan',
  'putusan',
  'perubahan',
  'identitas',
  'persetujuan',
  'bulan',
  'pembayaran',
  'surat',
  'berkas',
  'kantor',
] as const
export type WorkKind = (typeof WORK_KINDS)[number]

/** What a source of work or a queue of cases asks of an office. */
export interface WorkCost {
  kind: WorkKind
  /**
   * A task needs a human decision, and somebody is harmed if it waits. A batch is one such decision for many rows. An
   * opportunity blocks nobody's aid: it is never late, and is neither in the menu's count nor in a reminder.
   */
  class: 'task' | 'batch' | 'opportunity'
  /** What one item is about. */
  unit: 'family' | 'file' | 'village' | 'round' | 'office'
  /** For one thing, or one row of a batch. An assumption: change it only after a timing in an office. */
  minutes: number
}

/** Opening a batch and deciding it, besides reading its rows. */
const BATCH_MINUTES = 5

/** The assumed minutes of an item that stands for `jumlah` things, of which the officer reads `drawn`. */
export function minutesOf(
  cost: WorkCost,
  { jumlah = 1, drawn }: { jumlah?: number; drawn?: number },
): number {
  return cost.class === 'batch' ? BATCH_MINUTES + cost.minutes * (drawn ?? jumlah) : cost.minutes * jumlah
}
