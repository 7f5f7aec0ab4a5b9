import { sql } from 'kysely'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { DEMO_PAGE, type TourStep } from '../../platform/web/tour-bar.tsx'
import { PROGRAM_PAGE } from '../../benefits/program/public.ts'
import { listAnggaran } from '../../core/kepesertaan/anggaran.ts'
import { addPeriode } from '../../core/periode/wib.ts'
import type { PeranPetugas } from '../../core/petugas/petugas.ts'
import { DEMO_REGISTER } from '../../demo/simulasi/contoh.ts'
import type { Setara } from '../assembly/setara.ts'
import { findFirstMonth } from './demo-notes.ts'
import { findEndorsedBatch } from '../../benefits/pengesahan/public.ts'

/** The page on which the visitor lets a month pass, and then gets a ticket for their aid. */
export const MONTH_PAGE = `${DEMO_PAGE}/bulan`

/** Where a step leads. Without a role it is a public page. */
interface Stop {
  peran?: PeranPetugas
  path: string
  /** The proposal that the tour follows from here on, or ''. */
  perkara_id: string
}

const { kode_kabkota } = DEMO_REGISTER
/** Poor women who head a family, and get nothing. */
const LEFT_BEHIND = `/petugas/bnba?unit=individu&wilayah=${kode_kabkota}&desil=1,2,3,4&bantuan=tidak&jenis_kelamin=P&kepala_keluarga=ya&lihat=nama&keperluan=dikunjungi`
const SISTEM = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: kode_kabkota, desa: '' }

/**
 * `own`: the proposal that the tour has followed so far. Without one it takes the newest that fits the step.
 */
export async function findStop(setara: Setara, step: TourStep, own: string): Promise<Stop> {
  const follow = async (status: string): Promise<string> =>
    own || runAct(setara, SISTEM, (act) => findNewest(act, status))
  const openCase = (peran: PeranPetugas, perkara_id: string): Stop => ({
    peran,
    perkara_id,
    path: perkara_id ? `/petugas/kasus/${perkara_id}` : '/petugas',
  })
  switch (step) {
    case 'usul':
      return { path: '/usul?untuk=diri&minta=masuk_dtks', perkara_id: '' }
    case 'kunjungan':
      return openCase('petugas_lapangan', await follow('diajukan'))
    case 'verifikasi':
      return openCase('verifikator', await follow('terverifikasi_lapangan'))
    case 'bulan':
    case 'bantuan':
      return { path: MONTH_PAGE, perkara_id: await follow('layak') }
    case 'surat':
      return {
        peran: 'kepala_opd',
        path: await runAct(setara, SISTEM, (act) => findLetter(act, own)),
        perkara_id: own,
      }
    case 'penetapan':
      return { peran: 'menteri', path: '/petugas/penetapan', perkara_id: own }
    case 'program':
      // the office's own page begins with a round that waits for its approval
      return { peran: 'penandatangan', path: await runAct(setara, SISTEM, findProgram), perkara_id: own }
    case 'angka': {
      // the last month that was played in full: in a month that a visitor let pass, only one programme was paid
      const first = findFirstMonth(setara.config)
      return { path: first ? `/angka/${addPeriode(first, 1)}/${kode_kabkota}` : '/angka', perkara_id: own }
    }
    case 'nama':
      return { peran: 'verifikator', path: LEFT_BEHIND, perkara_id: own }
  }
}

interface Own {
  perkara_id: string
  keluarga_id: string | null
}

/** Nothing for a form that did not become a proposal in the tour's regency. */
export async function findOwn(setara: Setara, perkara_id: string): Promise<Own | undefined> {
  if (perkara_id === '') return undefined
  const { rows } = await runAct(setara, SISTEM, ({ tx }) =>
    sql<Own>`
      select perkara_id, keluarga_id from perkara
      where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and jenis = 'usulan'`.execute(tx),
  )
  return rows[0]
}

/** The newest direct proposal with this status, or ''. */
async function findNewest({ tx }: Act, status: string): Promise<string> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara
    where kode_kabkota = ${kode_kabkota} and jenis = 'usulan' and status = ${status}
      and jalur in ('langsung', 'khusus')
    order by created_at desc, perkara_id desc limit 1`.execute(tx)
  return rows[0]?.perkara_id ?? ''
}

/** The page of the regency's first own programme; before there is one, that of all programmes. */
async function findProgram(act: Act): Promise<string> {
  const [first] = await listAnggaran(act, kode_kabkota, sql`kode_desa is null and ditetapkan`)
  return first ? `${PROGRAM_PAGE}/${first.program}` : PROGRAM_PAGE
}

/** The letter that covers this proposal, or else the last one. */
async function findLetter({ tx }: Act, own: string): Promise<string> {
  const batch = await findEndorsedBatch({ tx }, kode_kabkota, own)
  if (!batch) throw new Problem('contoh.disiapkan')
  return `/petugas/pengesahan/${batch.pengesahan_id}`
}
