import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { listAllLines, type Ruling } from '../../core/kepesertaan/keputusan.ts'
import { findAkar } from '../../core/penduduk/merged-store.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineOfficeAct, type Proposer } from '../../core/perkara/act.ts'
import { Dasar, Uuid } from '../../core/perkara/fields.ts'
import { findPerson } from '../../records/individu/public.ts'
import { describeNama } from './add-penerima.ts'
import { openRounds } from './book-rounds.ts'
import { getCommitted } from './check-ruling.ts'
import { Nilai } from './create-anggaran.ts'
import { recordAbout } from './draft-store.ts'
import { findResidents } from './find-people.ts'
import { insertFrozen } from './freeze-keputusan.ts'
import { BY_TWO, lockState, refuse, type State } from './own-anggaran.ts'
import { confirmFrozen } from './record-keputusan.ts'

interface Aid {
  peristiwa_id: string
  individu_id: string
  nilai_bantuan: number
  guna_bantuan: string
  nomor_permohonan: string
}

/**
 * Two officers give one unplanned aid. It is owed once, in the month in which it is confirmed; after the programme's year, in its last.
 * Problems: anggaran.lewat_pagu, anggaran.beku, masukan.tidak_sah.
 */
export const grantBantuan = defineOfficeAct('anggaran', 'grantBantuan', {
  ...BY_TWO,
  isFromRow: true,
  correction: { by: 'endPenerima' },
  fields: {
    individu_id: Uuid,
    anggaran_id: Uuid,
    nilai_bantuan: Nilai,
    guna_bantuan: Type.Enum(['kebakaran', 'bencana', 'pemakaman', 'berobat', 'terlantar', 'lain']),
    nomor_permohonan: Dasar,
  },
  async check(act, input) {
    const state = await lockState(act, input.anggaran_id)
    await findPerson(act, input.individu_id)
    getCommitted(state, await describeAid(act, state, input))
  },
  async run(act, input, first) {
    const state = await lockState(act, input.anggaran_id, 'second')
    const paper = { sk_id: input.peristiwa_id, nomor: input.nomor_permohonan, first }
    await confirmUnplanned(act, state, await describeAid(act, state, input), paper)
  },
})

/** Stores unplanned aid as a decree of its two officers, and books it. */
export async function confirmUnplanned(
  act: Act,
  state: State,
  aid: Ruling,
  {
    sk_id,
    nomor,
    first,
    isHandedNow = false,
  }: { sk_id: string; nomor: string; first: Proposer | null; isHandedNow?: boolean },
): Promise<void> {
  const penyusun_id = first?.petugas_id ?? ''
  const names = aid.names.map((one) => ({ ...one, petugas_id: penyusun_id }))
  const frozen = await insertFrozen(act, state, { ...aid, names, sk_id, penyusun_id })
  const paper = { nomor, tanggal: todayOf(act), usul_id: sk_id, petugas_pertama: penyusun_id }
  const confirmed = await confirmFrozen(act, state, { ...frozen, ...paper }, { isHandedNow })
  await openRounds(act, confirmed, [aid.mulai_tahap])
  await recordAbout(act, state.anggaran, 'grant_bantuan', names)
}

/** The round in which unplanned aid of today is owed. Problems: anggaran.beku, masukan.tidak_sah. */
export function getUnplannedRound(act: Act, { anggaran, frozen }: State): number {
  if (!anggaran.mendadak) throw refuse('anggaran_id', 'galat.anggaran_terencana')
  if (frozen) throw new Problem('anggaran.beku')
  const [today, tahun] = [todayOf(act), anggaran.mulai.slice(0, 4)]
  if (today < tahun) throw refuse('anggaran_id', 'galat.tahun_nanti')
  return today.startsWith(tahun) ? Number(today.slice(5, 7)) : anggaran.jumlah_tahap
}

async function describeAid(act: Act, state: State, aid: Aid): Promise<Ruling> {
  const { anggaran, signed } = state
  const tahap = getUnplannedRound(act, state)
  const [person] = await findResidents(
    act,
    anggaran,
    sql`i.individu_id = ${await findAkar(act, aid.individu_id)}`,
  )
  if (person?.status_hidup !== 'hidup')
    throw refuse(
      'individu_id',
      person?.status_hidup === 'meninggal' ? 'galat.calon_meninggal' : 'galat.calon_tidak_ada',
    )
  const { individu_id } = person
  const lines = listAllLines(anggaran, signed)
  const isGiven = signed.some(
    ({ nomor, names }) =>
      nomor === aid.nomor_permohonan &&
      names.some((one) => one.individu_id === individu_id && lines[one.mulai_tahap - 1]?.has(individu_id)),
  )
  if (isGiven) throw refuse('nomor_permohonan', 'galat.permohonan_dipakai')
  await getSubjectKey(act, individu_id)
  const own = { nama_id: aid.peristiwa_id, mulai_tahap: tahap, sampai_tahap: tahap }
  const nama = { ...describeNama(act, state, person, { nilai: aid.nilai_bantuan }), ...own }
  return {
    nilai: anggaran.nilai,
    pagu: anggaran.pagu,
    mulai_tahap: tahap,
    keperluan: aid.guna_bantuan,
    names: [nama],
  }
}
