/**
 * One failure: its HTTP status, what happened, and what to do next. Write full sentences, blame nobody, and say that
 * nothing was lost.
 */
export interface ProblemEntry {
  status: number
  pesan: string
  langkah: string
}
