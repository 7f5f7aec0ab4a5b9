import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import { recordCatatan } from '../../../core/perkara/catatan.ts'
import { Kata, KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import { handTiket, PENGUSUL, type Pengusul, type Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { referUsulan } from '../../../intake/rujukan/open-rujukan.ts'
import { type Described, enterIndividu } from '../../../intake/usulan/public.ts'
import { REAKTIVASI } from '../grounds.ts'
import { pbi } from '../steps.ts'
import { Hands, insertPbi } from '../subject.ts'

const Keperluan = Type.Enum([...REAKTIVASI])

/**
 * Somebody asks on the site that insurance works again, for themselves or for others. Nobody knows yet who asks: their
 * ticket shows that the request came in and that it has ended, and an officer calls or visits before anything changes.
 * The request stands beside any other case about the person, because refusing it would tell that there is one.
 * (`askReaktivasi` finds the person first.)
 */
export const requestReaktivasi = defineAct(pbi, 'requestReaktivasi', {
  ke: { reaktivasi_diusulkan: {} },
  fields: {
    individu_id: Uuid,
    kode_desa: KodeDesa,
    keperluan_reaktivasi: Keperluan,
    pengusul: Type.Enum([...PENGUSUL]),
    bukti: Kata,
  },
  hands: Hands,
  begin: ({ now }, { individu_id, kode_desa, keperluan_reaktivasi: jalur }) => ({
    ...{ individu_id, keluarga_id: null, kode_desa, jalur, kanal: 'web', periode: periodeOf(now) },
  }),
  async write(act, cases) {
    const rinci = { perubahan: 'reaktivasi' as const }
    await insertPbi(
      act,
      cases.map(({ perkara }) => ({ perkara, rinci })),
    )
    await recordCatatan(
      act,
      pbi,
      cases.map(({ perkara, input: { peristiwa_id: catatan_id, bukti: isi } }) => {
        return { catatan_id, perkara, jenis: 'pernyataan' as const, isi }
      }),
    )
  },
  hand: (act, cases) =>
    handTiket(
      act,
      cases.map(({ perkara: { perkara_id, kode_kabkota }, input: { peristiwa_id, pengusul } }) => {
        return { perkara_id, kode_kabkota, kiriman_id: peristiwa_id, sebagai: 'pembuat', pengusul }
      }),
    ),
})

/** A request as it comes from the site. */
export interface AskedReaktivasi extends Described {
  keperluan_reaktivasi: (typeof REAKTIVASI)[number]
  pengusul: Pengusul
  /** What the officer needs to make sure who asks, and why it is needed. */
  bukti: string
}

/** Finds each person in the register quietly, or enters them, and submits the request. */
export async function askReaktivasi(act: Act, list: readonly AskedReaktivasi[]): Promise<Receipt[]> {
  const receipts: Receipt[] = []
  for (const asked of list) {
    const { placed } = await enterIndividu(act, [asked])
    const verdicts = await requestReaktivasi.take(
      act,
      placed.map(({ perkara_id, individu_id, fakta, keperluan_reaktivasi, pengusul, bukti }) => ({
        ...{
          perkara_id,
          peristiwa_id: uuidFrom(perkara_id, 'requestReaktivasi'),
          ke: 'reaktivasi_diusulkan',
        },
        ...{ individu_id, kode_desa: fakta.kode_desa, keperluan_reaktivasi, pengusul, bukti },
      })),
    )
    // BPJS insures nobody without a NIK
    await referUsulan(
      act,
      placed
        .filter(({ isNew, fakta }) => isNew && fakta.nik === null)
        .map(({ perkara_id, individu_id }) => ({ perkara_id, individu_id, bukti: [] })),
    )
    receipts.push(
      ...verdicts.flatMap(({ perkara_id, hasil }) =>
        hasil?.tiket ? [{ perkara_id, tiket: hasil.tiket, pin: hasil.pin }] : [],
      ),
    )
  }
  return receipts
}
