import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { type Person, requireOffered, tellFact } from '../individu/public.ts'
import { tellPhone } from '../../core/kabar/follow-phone.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { openWish, type Perubahan, saveResult } from './details.ts'
import { isFromButton } from './from-button.ts'
import { isFakta, isSmall, type KolomLaporan, readNilai } from './kolom.ts'
import { readAddress, readChanges } from './read-back.ts'
import { perubahan } from './steps.ts'
import { admitChosen, getSubject, WHO } from './subject.ts'
import { findWish, PROTECTION_FIELDS } from '../../core/perkara/protection/protection-wish.ts'
import { storeAsked } from './store-asked.ts'
import type { ProtectionWish } from '../../core/form/protection-question.ts'
import { awaitsFindingSql } from './awaits-finding.ts'

/** How the officer made sure, and what is stored. Without `nilai` it is what the person asked for. */
const CHANGE = {
  nilai: Type.Optional(Type.String({ minLength: 1, maxLength: 2000 })),
  menurut: Type.Enum(['warga', 'dokumen', 'kunjungan']),
  bukti: Kata,
}

interface Settled {
  perkara: Perkara<Perubahan>
  input: {
    individu_id?: string
    nilai?: string
    menurut?: 'warga' | 'dokumen' | 'kunjungan'
    bukti?: string
  }
}

/**
 * The village settles a small difference, or passes on what it doubts. Problems: perubahan.bukan_kecil when the value would make it
 * another name, masukan.tidak_sah when it can't be read.
 */
export const settlePerubahan = defineAct(perubahan, 'settlePerubahan', {
  correction: ({ ke }) => (ke === 'diubah' ? { by: 'correctIndividu' } : 'takeBack'),
  ke: { diubah: CHANGE, diperiksa: {} },
  async check(act, one) {
    if (one.input.ke === 'diperiksa') return
    const { kolom } = one.perkara.rinci
    const known = await findFakta(act, (await getSubject(act, one.perkara)).individu_id)
    const { nilai = (await openWish(act, one.perkara.perkara_id)).benar } = one.input
    if (!isSmall(kolom, known.nama_lengkap, nilai)) throw new Problem('perubahan.bukan_kecil')
    await requireReadable(act, one)
  },
  write: (act, cases) => changeAll(act, cases),
})

/**
 * The Dinas Sosial corrects the fact; or lets the civil registry correct its own first; or proposes to refuse, which a second human
 * confirms before the person hears of it. What is no single fact is changed by its own act first: problem perubahan.belum_berubah.
 */
export const checkPerubahan = defineAct(perubahan, 'checkPerubahan', {
  noTask: awaitsFindingSql,
  correction: ({ ke }) => (ke === 'diubah' ? { by: 'correctIndividu' } : 'takeBack'),
  ke: {
    diubah: { ...CHANGE, ...PROTECTION_FIELDS },
    menunggu_dukcapil: { kata: Kata },
    usul_ditolak: { kata: Kata },
  },
  fields: WHO,
  admit: admitChosen,
  async check(act, { perkara, input }) {
    if (input.ke !== 'diubah') return
    await requireReadable(act, { perkara, input })
    await requireOffered(act, await getSubject(act, perkara), input, perkara.perkara_id)
  },
  write: (act, cases) => changeAll(act, cases),
})

type Taken = Settled & { input: { ke: string; peristiwa_id: string } & ProtectionWish }

async function changeAll(act: Act, cases: readonly Taken[]): Promise<void> {
  for (const one of cases.filter(({ input }) => input.ke === 'diubah'))
    await storeAsked(act, one.perkara, await getSubject(act, one.perkara), one.input, () => change(act, one))
}

async function requireReadable(act: Act, one: Settled): Promise<void> {
  const person = await getSubject(act, one.perkara)
  const { kolom } = one.perkara.rinci
  if (!isFakta(kolom)) {
    if ((await readAnswer(act, one.perkara, kolom, person)) === '')
      throw new Problem('perubahan.belum_berubah')
    return
  }
  const { benar, tujuan = person.kode_desa } = await openWish(act, one.perkara.perkara_id)
  if (kolom === 'alamat' && tujuan !== person.kode_desa) throw new Problem('perubahan.desa_lain')
  if (readNilai(kolom, one.input.nilai ?? benar, dateOf(act.now)) === null)
    throw new Problem('masukan.tidak_sah', {}, undefined, { nilai: 'galat.pattern' })
}

/** What has changed in the matter since it was asked. The button under goods reports a missing payment as "something else". */
async function readAnswer(act: Act, perkara: Perkara, kolom: KolomLaporan, person: Person): Promise<string> {
  const isAboutGoods = kolom === 'lainnya' && isFromButton(await openWish(act, perkara.perkara_id))
  return (await readChanges(act, isAboutGoods ? 'pembayaran' : kolom, person, perkara.created_at)).join('; ')
}

/** Writes the new value as a new version of the person's facts. What the person then reads comes from the register. */
async function change(act: Act, one: Settled): Promise<void> {
  const { perkara, input } = one
  const { kolom } = perkara.rinci
  const person = await getSubject(act, perkara)
  if (!isFakta(kolom)) return saveResult(act, perkara, await readAnswer(act, perkara, kolom, person))
  const { benar, bukti } = await openWish(act, perkara.perkara_id)
  const { nilai = benar, menurut = 'warga' } = input
  const fakta = readNilai(kolom, nilai, dateOf(act.now))
  if (fakta === null) throw new Problem('masukan.tidak_sah', {}, undefined, { nilai: 'galat.pattern' })
  const { individu_id } = person
  await changeIndividu(act, {
    ...{ individu_id, fakta, sumber: menurut, tanggal_sumber: dateOf(act.now) },
    bukti: input.bukti ?? (bukti || 'Keberatannya dikabulkan.'),
  })
  await tellPhone(act, individu_id, fakta)
  const hasil =
    kolom === 'alamat'
      ? await readAddress(act, individu_id)
      : tellFact(kolom, await findFakta(act, individu_id), String)
  await saveResult(act, perkara, hasil)
}

/**
 * Two humans who had no part in the refusal find that the person is right: the fact becomes what they asked for. What is no
 * single fact is worked on again.
 */
export const grantPerubahan = defineAct(perubahan, 'grantKeberatan', {
  ke: { diubah: {}, diperiksa: {} },
  through: 'keberatan/decideKeberatan',
  async check(act, one) {
    if (one.input.ke === 'diubah') await requireReadable(act, one)
  },
  async write(act, cases) {
    // this step has no form, and two officers have found that she is who asks
    for (const { perkara, input } of cases)
      await changeAll(act, [{ perkara, input: { ...input, ...(await findWish(act, perubahan, perkara)) } }])
  },
})

/** Other open corrections of the same fact of the same person. */
export async function findTwins(act: Act, { perkara_id, individu_id, rinci }: Perkara): Promise<string[]> {
  const { rows } = await sql<{ perkara_id: string }>`
    select p.perkara_id from perkara p
    join perubahan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.individu_id = ${individu_id}::uuid and p.perkara_id <> ${perkara_id} and p.tenggat is not null
      and u.kolom = ${(rinci as Perubahan).kolom}
    order by p.created_at, p.perkara_id`.execute(act.tx)
  return rows.map((row) => row.perkara_id)
}
