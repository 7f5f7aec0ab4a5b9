import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { takersOf } from '../../../core/perkara/act.ts'
import type { FindChoices, Look } from '../../../core/perkara/look.ts'
import { acceptSelisih } from './accept-selisih.ts'
import { INSURED, KUASA, ORDERS, REPORTS } from '../require-logged.ts'
import { listOpen, type Selisih } from './selisih-store.ts'

/** The open differences of the officer's regions, with the way to accept one. */
export async function lookSelisih(act: Act): Promise<Look> {
  const isProposer = takersOf(acceptSelisih, act.luar).kedua === act.actor.peran
  const rows = (await listOwn(act)).map(({ selisih_id, waktu, text }) => [
    text,
    formatTanggal(dateOf(waktu)),
    isProposer
      ? { text: say('selisih.usulkan'), href: `/petugas/selisih/acceptSelisih?selisih_id=${selisih_id}` }
      : say('selisih.menunggu'),
  ])
  const columns = [say('selisih_id'), say('selisih.sejak'), say('selisih.berikutnya')]
  return { sections: rows.length === 0 ? [] : [{ title: say('selisih.terbuka'), columns, rows }] }
}

export const chooseSelisih: FindChoices = async (act) =>
  (await listOwn(act)).map(({ selisih_id: value, text }) => ({ value, text }))

export async function listOwn(act: Act): Promise<(Selisih & { text: string })[]> {
  const own = (await listOpen(act)).filter(
    ({ kode_wilayah }) =>
      kode_wilayah === NASIONAL || act.actor.tugas.some((kode) => kode_wilayah.startsWith(kode)),
  )
  if (own.length === 0) return []
  const { rows } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah where kode = any (${own.map((one) => one.kode_wilayah)}::text[])`.execute(
    act.tx,
  )
  return own.map((one) => {
    const wilayah = rows.find(({ kode }) => kode === one.kode_wilayah)?.nama ?? ''
    const hal = [INSURED, KUASA, ORDERS, REPORTS].includes(one.bagian) ? one.bagian : one.hal
    return { ...one, text: say(`selisih.hal.${hal}`, { wilayah, bagian: one.bagian }) }
  })
}
