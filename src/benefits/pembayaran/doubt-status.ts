import { headingKey } from '../../platform/lib/formats/table-head.ts'
import { say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import type { Verdict } from '../../core/table/table-columns.ts'
import { UNPAID } from '../../core/table/table-titles.ts'
import { findKeadaan } from './keadaan.ts'

/** Under such a heading a bare no says the same. */
const ABOUT_PAYING = /status|^sts|^ket|flag|hasil|realisasi|cair|salur|bayar|ambil|transaksi/
const NO = /^(tidak|tdk|belum|blm|t|n|no|false)$/i
const WORDS_TOLD = 3

function saysUnpaid(word: string, judul: string): boolean {
  if (findKeadaan(word) === 'dibayar') return false
  return UNPAID.test(word.replaceAll('_', ' ')) || (NO.test(word) && ABOUT_PAYING.test(headingKey(judul)))
}

/** In a list without a status, a column that says who was not paid is asked: "paid" for all rows would be untrue. */
export function doubtStatus<C extends string>(status: C): Verdict<C> {
  return {
    columns: [],
    others: [],
    doubt: ({ judul, words }, { names }) =>
      !names.includes(status) && words.some(({ text }) => saysUnpaid(text, judul)) ? [status] : [],
    effect({ judul, words }, as, { meant }) {
      const unpaid = as === status ? words.filter(({ text }) => saysUnpaid(meant(text), judul)) : []
      if (unpaid.length === 0) return ''
      const quoted = unpaid.slice(0, WORDS_TOLD).map(({ text }) => `"${text}"`)
      const kata = [...quoted, ...(unpaid.length > WORDS_TOLD ? ['…'] : [])].join(', ')
      return say('tabel.pembayaran.akibat', { kata, jumlah: sumBy(unpaid, ({ rows }) => rows) })
    },
  }
}
