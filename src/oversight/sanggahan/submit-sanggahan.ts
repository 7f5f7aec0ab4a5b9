import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findNamed } from '../../core/penduduk/search/find-same.ts'
import { type Case, defineAct } from '../../core/perkara/act.ts'
import { KodeDesa, Tanggal, CitizenText, Catatan } from '../../core/perkara/fields.ts'
import { handTiket, TiketAndPin } from '../../core/perkara/citizen/tiket.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { ALASAN_SANGGAHAN, KODE_SANGGAHAN } from './alasan.ts'
import { sealText } from './isi.ts'
import { findInduk, findNomor, type OpenSanggahan } from './limits.ts'
import { enqueueFollow, findOpen } from './open-store.ts'
import { sanggahan } from './steps.ts'

const Nama = Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' })
const FIELDS = {
  kanal: Type.Enum(['web', 'kertas', 'sms', 'loket', 'suara']),
  alasan_sanggahan: Type.Enum([...KODE_SANGGAHAN]),
  /** The person objected to, as far as the objector knows. */
  sasaran: Type.Object({
    nama_lengkap: Nama,
    tanggal_lahir: Type.Optional(Type.Union([Tanggal, Type.Null()])),
    kode_desa: KodeDesa,
  }),
  /** The objector: encrypted, and never shown to anybody. */
  pembuat: Type.Object({
    nama_lengkap: Nama,
    telepon: Type.Optional(Type.Union([Type.String({ maxLength: 20 }), Type.Null()])),
  }),
  cerita: Type.Optional(CitizenText(Catatan)),
}
type Sent = Static<Type.TObject<typeof FIELDS>>

/**
 * Submits an objection. It changes nothing for the person. The objector gets the same receipt whether the person is
 * in the register or not, sealed, or already objected to. Problem sanggahan.terlalu_banyak when this objector already
 * has three open objections this month.
 */
export const submitSanggahan = defineAct(sanggahan, 'submitSanggahan', {
  correction: { by: 'closeSanggahan' },
  ke: { diajukan: {} },
  fields: FIELDS,
  hands: TiketAndPin,
  async begin(act, { kanal, alasan_sanggahan, sasaran }) {
    const { kode_desa, nama_lengkap, tanggal_lahir = null } = sasaran
    const found = await findNamed(act, { kode_desa, nama_lengkap, tanggal_lahir })
    return {
      ...{
        jalur: ALASAN_SANGGAHAN[alasan_sanggahan].arah,
        individu_id: found?.individu_id ?? null,
        keluarga_id: null,
      },
      ...{ kode_desa, periode: periodeOf(act.now), kanal },
    }
  },
  async write(act, cases) {
    const rows = await placeAll(act, cases)
    await insertRows(act.tx, 'sanggahan', rows)
    if (rows.some((row) => row.induk_id !== null)) await enqueueFollow(act)
    await handTiket(act, cases.map(tiketOf))
  },
  hand: (act, cases) => handTiket(act, cases.map(tiketOf)),
})

/** The rows of new objections, with their place number and the objection that they follow. */
async function placeAll(act: Act, cases: readonly Case<Case['perkara'], Sent & Case['input']>[]) {
  const pembuat = cases.map(({ input }) => pembuatIndex(act, input))
  const open = await findOpen(act, { pembuat, individu: cases.map(({ perkara }) => perkara.individu_id) })
  return cases.map(({ perkara: { perkara_id, individu_id, periode, kode_kabkota }, input }) => {
    const { alasan_sanggahan } = input
    const one = { perkara_id, individu_id, alasan_sanggahan, pembuat_bi: pembuatIndex(act, input), periode }
    const nomor = findNomor(open, one)
    if (nomor === null) throw new Problem('sanggahan.terlalu_banyak')
    const placed: OpenSanggahan = { ...one, nomor, induk_id: findInduk(open, one) }
    open.push(placed)
    return { ...placed, isi_enc: sealText(act, perkara_id, input), kode_kabkota }
  })
}

/**
 * Identifies an objector for the limits: by telephone number if given, else by name and village. It is a keyed hash,
 * so it reveals no name.
 */
function pembuatIndex(act: Act, { pembuat, sasaran }: Pick<Sent, 'pembuat' | 'sasaran'>): Buffer {
  const who = pembuat.telepon ?? `${normalizeNama(pembuat.nama_lengkap).norm}/${sasaran.kode_desa}`
  return act.keystore.blindIndex('telepon', `sanggahan/${who}`)
}

function tiketOf({ perkara, input }: Pick<Case, 'perkara' | 'input'>) {
  const { perkara_id, kode_kabkota } = perkara
  return { perkara_id, kode_kabkota, kiriman_id: input.peristiwa_id, sebagai: 'pembuat' as const }
}
