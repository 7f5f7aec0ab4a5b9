import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { Ruling } from '../../../core/kepesertaan/keputusan.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { defineOfficeAct, type OfficeInput } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { type Kejadian, readKejadian } from '../../../intake/kejadian/details.ts'
import { type EventFamily, listLiving } from '../../../intake/kejadian/event-families.ts'
import { Nilai } from '../create-anggaran.ts'
import { describeNama } from '../add-penerima.ts'
import { getCommitted } from '../check-ruling.ts'
import { MOST_HAND_OUTS } from '../divide-lines.ts'
import { findResidents } from '../find-people.ts'
import { confirmUnplanned, getUnplannedRound } from '../grant-bantuan.ts'
import { lockState, refuse, type State } from '../own-anggaran.ts'
import { insertEventGrants, isDueForAid, isShownFamily, readAidedFamilies } from './event-grants.ts'
import { aboutEventAid, lookEventBatch } from './look-event-aid.ts'

const MOST_DOUBTED = 500

const FIELDS = {
  kejadian_id: Uuid,
  anggaran_id: Uuid,
  nilai_bantuan: Nilai,
  dihitung_per: Type.Enum(['keluarga', 'orang']),
  pembagian_ke: Type.Optional(Type.Integer({ minimum: 1, maximum: MOST_HAND_OUTS })),
  /** Families that may be listed twice, and are not. Each is named by its payee's listing. */
  beri_juga: Type.Optional(Type.Array(Uuid, { maxItems: MOST_DOUBTED, uniqueItems: true })),
  /** Who is listed later is not in this batch, so both officers read the same names. */
  terdata_sampai: Type.String({ format: 'date-time' }),
}
type Batch = OfficeInput<typeof FIELDS>

/**
 * Two officers of the regency give unplanned aid to every family of an event's list that this programme has not given the
 * distribution `pembagian_ke`. A family that may be listed twice waits. Problems: as `grantBantuan`.
 */
export const grantKejadian = defineOfficeAct('anggaran', 'grantKejadian', {
  kedua: 'verifikator',
  oleh: ['kepala_opd'],
  pairs: [{ kedua: 'kepala_opd', oleh: ['verifikator'] }],
  isFromRow: true,
  about: aboutEventAid,
  correction: { by: 'endPenerima' },
  fields: FIELDS,
  async preview(act, input) {
    const { granted } = await describeBatch(act, await lockState(act, input.anggaran_id), input)
    return lookEventBatch(
      act,
      granted.filter(({ family }) => isShownFamily(act, family)),
    )
  },
  async check(act, input) {
    const state = await lockState(act, input.anggaran_id)
    getCommitted(state, (await describeBatch(act, state, input)).ruling)
  },
  async run(act, input, first) {
    const state = await lockState(act, input.anggaran_id, 'second')
    const { ruling, granted, dasar } = await describeBatch(act, state, input)
    await confirmUnplanned(act, state, ruling, {
      sk_id: input.peristiwa_id,
      nomor: dasar,
      first,
      isHandedNow: true,
    })
    await insertEventGrants(act, state.anggaran, input.pembagian_ke ?? 1, granted)
  },
})

export interface GrantedFamily {
  family: EventFamily
  nama_id: string
  nilai: number
}

async function describeBatch(
  act: Act,
  state: State,
  batch: Batch,
): Promise<{ ruling: Ruling; granted: GrantedFamily[]; dasar: string }> {
  const { anggaran } = state
  const tahap = getUnplannedRound(act, state)
  const { dasar } = await getAidableEvent(act, anggaran, batch)
  const due = (await readAidedFamilies(act, batch.kejadian_id, anggaran.kode_kabkota)).filter((one) =>
    isDueForAid(one, batch),
  )
  if (due.length === 0) throw refuse('kejadian_id', 'galat.kejadian_terbantu')
  const payees = due.map(({ members: [payee] }) => payee.individu_id)
  const residents = await withScope(act, SCOPE.decrees, () =>
    findResidents(act, anggaran, sql`i.individu_id = any (${payees}::uuid[])`),
  )
  const byId = new Map(residents.map((one) => [one.individu_id, one]))
  const granted = due.flatMap((family) => {
    const person = byId.get(family.members[0].individu_id)
    if (!person) return []
    const nilai = batch.nilai_bantuan * (batch.dihitung_per === 'orang' ? listLiving(family).length : 1)
    const nama_id = uuidFrom(batch.peristiwa_id, person.individu_id)
    const nama = {
      ...describeNama(act, state, person, { nilai }),
      nama_id,
      mulai_tahap: tahap,
      sampai_tahap: tahap,
    }
    return { family, nama_id, nilai, nama }
  })
  if (granted.some(({ nilai }) => !Value.Check(Nilai, nilai)))
    throw refuse('nilai_bantuan', 'galat.jumlah_penerima')
  const names = granted.map(({ nama }) => nama)
  const ruling = {
    nilai: anggaran.nilai,
    pagu: anggaran.pagu,
    mulai_tahap: tahap,
    keperluan: 'bencana',
    names,
  }
  return { ruling, granted, dasar }
}

async function getAidableEvent(act: Act, anggaran: Anggaran, batch: Batch): Promise<Kejadian> {
  const event = (await readKejadian(act, [batch.kejadian_id])).get(batch.kejadian_id)
  if (anggaran.kode_desa || event?.kode_kabkota !== anggaran.kode_kabkota)
    throw refuse('anggaran_id', 'galat.program_lain')
  if (event.berlaku_sampai < todayOf(act)) throw refuse('kejadian_id', 'galat.kejadian_berakhir')
  if (new Date(batch.terdata_sampai) > act.now) throw refuse('terdata_sampai', 'galat.belum_terjadi')
  if (anggaran.barang && batch.dihitung_per === 'orang')
    throw refuse('dihitung_per', 'galat.barang_per_keluarga')
  return event
}
