import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findPerson } from '../individu/public.ts'
import { findNamed, findSameBulk, findSameForPublic } from '../../core/penduduk/search/find-same.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { defineAct, defineOfficeAct } from '../../core/perkara/act.ts'
import { Catatan, KodeDesa, Tanggal, Uuid, CitizenText } from '../../core/perkara/fields.ts'
import { handTiket, PENGUSUL, type Receipt, TiketAndPin } from '../../core/perkara/citizen/tiket.ts'
import { BRANCHES, branchOf } from './branch.ts'
import { MATTER, type Matter, sealWish } from './details.ts'
import { isFakta, KOLOM_PERUBAHAN, type KolomPerubahan, readNilai } from './kolom.ts'
import { perubahan } from './steps.ts'
import { noteWish, PROTECTION_FIELDS } from '../../core/perkara/protection/protection-wish.ts'
import { recordCatatan } from '../../core/perkara/catatan.ts'
import { hasWish, isSecret } from '../../core/form/protection-question.ts'
import type { Need } from '../../core/form/need-question.ts'
import { type NewEntry, recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { withholdCase } from '../../core/kabar/withheld.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import { enqueueRecount } from '../../core/kepesertaan/enqueue-recount.ts'

const Text = CitizenText(Type.String({ maxLength: 2000 }))
/** What is wrong, what is right, what shows it. Only the first is needed: nothing right means that nothing should stand there. */
const WISH = {
  kolom: Type.Enum([...KOLOM_PERUBAHAN]),
  benar: Type.Optional(Text),
  salah: Type.Optional(Text),
  bukti: Type.Optional(CitizenText(Catatan)),
  ...PROTECTION_FIELDS,
}

const FIELDS = {
  kanal: Type.Enum(['web', 'kertas', 'sms', 'loket', 'suara', 'pendamping']),
  /** Without it, the person was not found in the register; an officer looks for them. */
  individu_id: Type.Optional(Uuid),
  jalur: Type.Enum([...BRANCHES]),
  kode_desa: KodeDesa,
  nama_lengkap: Type.String({ minLength: 1, maxLength: 200 }),
  tanggal_lahir: Type.Union([Tanggal, Type.Null()]),
  pengusul: Type.Optional(Type.Enum([...PENGUSUL])),
  ...WISH,
  rincian: Type.Optional(MATTER),
}
type Sent = Static<Type.TObject<typeof FIELDS>>

/** Submits a correction. (`requestPerubahan` finds the person first; `startPerubahan` is the door of the village office.) */
export const submitPerubahan = defineAct(perubahan, 'submitPerubahan', {
  ke: { diajukan: {} },
  fields: FIELDS,
  through: 'individu/startPerubahan',
  hands: TiketAndPin,
  begin: ({ now }, { individu_id = null, jalur, kode_desa, kanal }) => ({
    ...{ individu_id, keluarga_id: null, jalur, kode_desa, kanal, periode: periodeOf(now) },
  }),
  async write(act, cases) {
    const rows = cases.map(({ perkara: { perkara_id, kode_kabkota }, input }) => {
      const { salah = '', benar = '', bukti = '', kolom, nama_lengkap, tanggal_lahir, rincian } = input
      return {
        ...{ perkara_id, kolom, kode_kabkota },
        isi_enc: sealWish(act, perkara_id, {
          ...rincian,
          nama_lengkap,
          tanggal_lahir,
          salah,
          benar,
          bukti,
          ...(hasWish(input) && { hasWish: true }),
        }),
      }
    })
    await insertRows(act.tx, 'perubahan', rows)
    // that job finds the reported payment which the case disputes
    for (const { perkara, input } of cases)
      if (input.kolom === 'pembayaran' || input.rincian?.program)
        await enqueueRecount(act, perkara.kode_kabkota, 'aduan')
    const wishes = cases.flatMap(({ perkara, input }) => noteWish(perkara, input))
    if (wishes.length > 0) await recordCatatan(act, perubahan, wishes)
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
export interface Koreksi extends Pick<Sent, 'kanal' | 'pengusul' | 'rincian' | 'tersegel' | 'nama_pilihan'> {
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
  isAboutAid?: boolean
  needs?: readonly Need[]
}

/**
 * Finds the person quietly and submits the correction. The maker learns nothing about the register: whoever is not found, or is
 * protected, gets the same receipt, and the Dinas Sosial reads the case instead of the village.
 */
export async function requestPerubahan(act: Act, list: readonly Koreksi[]): Promise<Receipt[]> {
  const inputs = []
  const asked: NewEntry[] = []
  for (const one of list) {
    const { fakta, perkara_id, individu_id, isAboutAid, needs = [], ...wish } = one
    const { nama_lengkap, tanggal_lahir } = fakta
    const person = await describeSubject(act, individu_id ?? (await findSubject(act, one)), one)
    const hasMoved = person ? person.kode_desa !== fakta.kode_desa : wish.rincian?.ikut === undefined
    const jalur = branchOf(
      { ...wish, isAboutAid, hasMoved: hasMoved || (wish.rincian?.ikut ?? 'tidak') !== 'tidak' },
      person,
    )
    // a report from her page names no number: its facts are the register's
    const nomor = isAboutAid ? null : readPhoneNumber(fakta.telepon ?? '')
    const isReport = isAboutAid || (jalur === 'laporan_khusus' && wish.kanal !== 'sms')
    if (person && (isSecret(wish) || isReport))
      await withholdCase(act, { perkara_id, individu_id: person.individu_id, nomor })
    if (person && needs.length > 0)
      asked.push({
        akomodasi_id: uuidFrom(perkara_id, 'akomodasi'),
        individu_id: person.individu_id,
        kode_kabkota: person.kode_desa.slice(0, 4),
        perkara_id,
        taraf: 'kasus',
        needs,
      })
    inputs.push({
      ...wish,
      ...(person && { individu_id: person.individu_id }),
      perkara_id,
      peristiwa_id: uuidFrom(perkara_id, 'submitPerubahan'),
      ke: 'diajukan' as const,
      jalur,
      kode_desa: (person ?? fakta).kode_desa,
      nama_lengkap,
      tanggal_lahir,
      rincian: matterOf(one),
    })
  }
  const verdicts = await submitPerubahan.take(act, inputs)
  await recordNeeds(act, asked)
  return verdicts.flatMap(({ perkara_id, hasil }) => (hasil ? [{ perkara_id, ...hasil }] : []))
}

/** A street belongs to the village that was named with it. For a matter, the officer must find and call the person. */
function matterOf({ kolom, fakta: { kode_desa, nik, telepon }, rincian }: Koreksi): Matter {
  if (isFakta(kolom) && kolom !== 'alamat') return {}
  return {
    ...(kolom === 'alamat' && { tujuan: kode_desa }),
    ...(nik && { nik }),
    ...(telepon && { telepon }),
    ...rincian,
  }
}

/**
 * The person by the facts that are right, or by what stands there instead of them. A name that only one person of the village has is
 * enough, because an officer makes sure who asks before anything changes. Who has moved is looked for where they lived.
 * A protected person whose secret the request does not show comes last: the village sees no request about nobody either,
 * and her case team must get it.
 */
async function findSubject(
  act: Act,
  { fakta: told, kolom, salah, rincian, ...wish }: Koreksi,
): Promise<string | null> {
  const fakta = {
    ...told,
    kode_desa: rincian?.asal ?? told.kode_desa,
    nama_pilihan: wish.nama_pilihan ?? null,
  }
  const before = isFakta(kolom) ? readNilai(kolom, salah, dateOf(act.now)) : null
  const known = { ...fakta, ...(salah.trim() !== '' && before) }
  const findBy = async (find: typeof findSameBulk) => (await find(act, [fakta, known])).find(Boolean)
  const { kode_desa, nama_lengkap } = known
  const isOpen = act.actor.peran === 'pembuat' && !isSecret(wish)
  const found =
    (await findBy(isOpen ? findSameForPublic : findSameBulk)) ??
    (await findNamed(act, { kode_desa, nama_lengkap, tanggal_lahir: null })) ??
    (isOpen ? await findBy(findSameBulk) : null)
  return found?.individu_id ?? null
}

/** Null for nobody who lives in this regency. Who is recorded as dead may say that this is wrong. */
async function describeSubject(act: Act, subject: string | null, { kolom, fakta }: Koreksi) {
  const states = ['ditandai', 'pembayaran', 'hapus'].includes(kolom) ? ['hidup', 'meninggal'] : ['hidup']
  const { rows } = await sql<{
    individu_id: string
    kode_desa: string
    isSealed: boolean
    nama_lengkap: string | null
  }>`
    select individu_id, kode_desa, nama_lengkap, protection_level = 'tersegel' as "isSealed" from individu
    where individu_id = ${subject}::uuid and kode_kabkota = ${fakta.kode_desa.slice(0, 4)}
      and status_hidup = any (${states}::text[])`.execute(act.tx)
  return rows[0] ?? null
}

/** At the counter or from paper: the village office writes down what a person wants to have corrected, and hands over the ticket. */
export const startPerubahan = defineOfficeAct('individu', 'startPerubahan', {
  correction: { by: 'perubahan/withdrawPerubahan' },
  oleh: ['operator_desa'],
  fields: { individu_id: Uuid, kanal: Type.Enum(['loket', 'kertas', 'suara']), ...WISH },
  hands: TiketAndPin,
  async run(act, { peristiwa_id, individu_id, kanal, ...wish }) {
    const person = await findPerson(act, individu_id)
    const { nama_lengkap, tanggal_lahir } = await findFakta(act, person.individu_id)
    const jalur = branchOf({ ...wish, benar: wish.benar ?? '', hasMoved: false }, { ...person, nama_lengkap })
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
