import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findPerson } from '../individu/open-person.ts'
import { findNamed, findSameBulk } from '../../core/penduduk/find-same.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { defineAct, defineOfficeAct } from '../../core/perkara/act.ts'
import { Catatan, KodeDesa, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { handTiket, type Receipt } from '../../core/perkara/tiket.ts'
import { sealWish } from './details.ts'
import { isFakta, isSmall, KOLOM_PERUBAHAN, type KolomPerubahan, readNilai } from './kolom.ts'
import { perubahan } from './steps.ts'

const Text = Type.String({ maxLength: 2000 })
/** What is wrong, what is right, what shows it. Only the first is needed: nothing right means that nothing should stand there. */
const WISH = {
  kolom: Type.Enum([...KOLOM_PERUBAHAN]),
  benar: Type.Optional(Text),
  salah: Type.Optional(Text),
  bukti: Type.Optional(Catatan),
}

const FIELDS = {
  kanal: Type.Enum(['web', 'kertas', 'sms', 'loket', 'suara', 'pendamping']),
  /** Without it, the person was not found in the register; an officer looks for them. */
  individu_id: Type.Optional(Uuid),
  jalur: Type.Enum(['desa', 'langsung', 'khusus']),
  kode_desa: KodeDesa,
  nama_lengkap: Type.String({ minLength: 1, maxLength: 200 }),
  tanggal_lahir: Type.Union([Tanggal, Type.Null()]),
  pengusul: Type.Optional(Type.Enum(['diri', 'keluarga', 'lain'])),
  ...WISH,
}
type Sent = Static<Type.TObject<typeof FIELDS>>

/** Submits a correction. (`requestPerubahan` finds the person first; `startPerubahan` is the door of the village office.) */
export const submitPerubahan = defineAct(perubahan, 'submitPerubahan', {
  ke: { diajukan: {} },
  fields: FIELDS,
  through: 'individu/startPerubahan',
  hands: Type.Object({ tiket: Type.String(), pin: Type.Union([Type.String(), Type.Null()]) }),
  begin: ({ now }, { individu_id = null, jalur, kode_desa, kanal }) => ({
    ...{ individu_id, keluarga_id: null, jalur, kode_desa, kanal, periode: periodeOf(now) },
  }),
  async write(act, cases) {
    const rows = cases.map(({ perkara: { perkara_id, kode_kabkota }, input }) => {
      const { salah = '', benar = '', bukti = '', kolom, ...who } = input
      return {
        ...{ perkara_id, kolom, kode_kabkota },
        isi_enc: sealWish(act, perkara_id, { ...who, salah, benar, bukti }),
      }
    })
    await insertRows(act.tx, 'perubahan', rows)
    await handTiket(act, cases.map(tiketOf))
  },
  hand: (act, cases) => handTiket(act, cases.map(tiketOf)),
})

function tiketOf({
  perkara: { perkara_id, kode_kabkota },
  input: { peristiwa_id, pengusul },
}: {
  perkara: { perkara_id: string; kode_kabkota: string }
  input: { peristiwa_id: string } & Pick<Sent, 'pengusul'>
}) {
  return {
    perkara_id,
    kode_kabkota,
    kiriman_id: peristiwa_id,
    sebagai: 'pembuat' as const,
    pengusul: pengusul ?? null,
  }
}

/** A correction as somebody asks for it who is not an officer. */
export interface Koreksi extends Pick<Sent, 'kanal' | 'pengusul'> {
  /** Chosen by the caller: a request sent twice with one id is one case. */
  perkara_id: string
  /** The person, as the maker describes them. */
  fakta: IndividuFakta
  /** Who it is, when the maker acts for somebody with their consent. */
  individu_id?: string
  kolom: KolomPerubahan
  salah: string
  benar: string
  bukti: string
}

/**
 * Finds the person quietly and submits the correction. The maker learns nothing about the register: whoever is not found, or is
 * protected, gets the same receipt, and the Dinas Sosial reads the case instead of the village.
 */
export async function requestPerubahan(act: Act, list: readonly Koreksi[]): Promise<Receipt[]> {
  const inputs = []
  for (const { fakta, perkara_id, individu_id, ...wish } of list) {
    const { nama_lengkap, tanggal_lahir, kode_desa } = fakta
    const subject = individu_id ?? (await findSubject(act, fakta, wish))
    const found = subject === null ? null : await describeSubject(act, subject, kode_desa, wish)
    const said = { ...wish, nama_lengkap, tanggal_lahir, ...(found ?? NOBODY), ke: 'diajukan' as const }
    const peristiwa_id = uuidFrom(perkara_id, 'submitPerubahan')
    inputs.push({ ...said, perkara_id, peristiwa_id, kode_desa: found?.kode_desa ?? kode_desa })
  }
  const verdicts = await submitPerubahan.take(act, inputs)
  return verdicts.flatMap(({ perkara_id, hasil }) => (hasil ? [{ perkara_id, ...hasil }] : []))
}

const NOBODY = { jalur: 'khusus' } as const

/**
 * The person by the facts that are right, or by what stands there instead of them. A name that only one person of the village has is
 * enough, because an officer makes sure who asks before anything changes.
 */
async function findSubject(
  act: Act,
  fakta: IndividuFakta,
  wish: Pick<Koreksi, 'kolom' | 'salah'>,
): Promise<string | null> {
  const before = isFakta(wish.kolom) ? readNilai(wish.kolom, wish.salah, dateOf(act.now)) : null
  const known = { ...fakta, ...(wish.salah.trim() !== '' && before) }
  const [same] = (await findSameBulk(act, [fakta, known])).filter((one) => one !== null)
  const { kode_desa, nama_lengkap } = known
  const found = same ?? (await findNamed(act, { kode_desa, nama_lengkap, tanggal_lahir: null }))
  return found?.individu_id ?? null
}

/** The person's village, and who settles the correction; null for nobody who lives in this regency. */
async function describeSubject(
  act: Act,
  subject: string,
  kode_desa: string,
  wish: Pick<Koreksi, 'kolom' | 'benar'>,
) {
  const { rows } = await sql<{ individu_id: string; kode_desa: string; isSealed: boolean }>`
    select individu_id, kode_desa, protection_level = 'tersegel' as "isSealed" from individu
    where individu_id = ${subject} and kode_kabkota = ${kode_desa.slice(0, 4)}
      and status_hidup = 'hidup'`.execute(act.tx)
  const [person] = rows
  if (!person) return null
  const { individu_id } = person
  return { individu_id, kode_desa: person.kode_desa, jalur: await branchOf(act, person, wish) }
}

async function branchOf(
  act: Act,
  { individu_id, isSealed }: { individu_id: string; isSealed: boolean },
  { kolom, benar }: Pick<Koreksi, 'kolom' | 'benar'>,
): Promise<Sent['jalur']> {
  if (isSealed) return 'khusus'
  const known = kolom === 'nama_lengkap' ? (await findFakta(act, individu_id)).nama_lengkap : null
  return isSmall(kolom, known, benar) ? 'desa' : 'langsung'
}

/** At the counter or from paper: the village office writes down what a person wants to have corrected, and hands over the ticket. */
export const startPerubahan = defineOfficeAct('individu', 'startPerubahan', {
  oleh: ['operator_desa'],
  fields: { individu_id: Uuid, kanal: Type.Enum(['loket', 'kertas', 'suara']), ...WISH },
  hands: Type.Object({ tiket: Type.String(), pin: Type.Union([Type.String(), Type.Null()]) }),
  async run(act, { peristiwa_id, individu_id, kanal, ...wish }) {
    const person = await findPerson(act, individu_id)
    const { nama_lengkap, tanggal_lahir } = await findFakta(act, person.individu_id)
    const jalur = await branchOf(act, person, { kolom: wish.kolom, benar: wish.benar ?? '' })
    const who = { individu_id: person.individu_id, kode_desa: person.kode_desa, nama_lengkap, tanggal_lahir }
    const ids = { perkara_id: uuidFrom('perkara', peristiwa_id), peristiwa_id }
    const [made] = await submitPerubahan.take(act, [
      { ...ids, ...who, ...wish, kanal, jalur, pengusul: 'diri', ke: 'diajukan' },
    ])
    if (!made?.hasil) throw new Error('a correction without a receipt')
    const { tiket, pin } = made.hasil
    return { tiket, pin }
  },
})
