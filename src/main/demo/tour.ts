import { sql } from 'kysely'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { PeranPetugas } from '../../core/petugas/petugas.ts'
import { DEMO_REGISTER } from '../../demo/simulasi/contoh.ts'
import type { Setara } from '../assembly/setara.ts'

/** The steps of the tour, in their order. */
export const TOUR_STEPS = ['usul', 'kunjungan', 'verifikasi', 'surat', 'penetapan', 'angka'] as const
export type TourStep = (typeof TOUR_STEPS)[number]

/** Where a step leads. Without a role it is a public page. */
interface Stop {
  peran?: PeranPetugas
  path: string
}

const { kode_kabkota } = DEMO_REGISTER
const SISTEM = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: kode_kabkota, desa: '' }

/** Looks at the register as it is now, so that the tour finds the proposal that the visitor has just sent. */
export async function findStop(setara: Setara, step: TourStep): Promise<Stop> {
  const look = (find: (act: Act) => Promise<string>) => runAct(setara, SISTEM, find)
  switch (step) {
    case 'usul':
      return { path: '/usul?untuk=diri&minta=masuk_dtks' }
    case 'kunjungan':
      return { peran: 'petugas_lapangan', path: await look((act) => findNewest(act, 'diajukan')) }
    case 'verifikasi':
      return { peran: 'verifikator', path: await look((act) => findNewest(act, 'terverifikasi_lapangan')) }
    case 'surat':
      return { peran: 'kepala_opd', path: await look(findLetter) }
    case 'penetapan':
      return { peran: 'menteri', path: '/petugas/penetapan' }
    case 'angka':
      return { path: '/angka' }
  }
}

/** The page of the newest direct proposal with this status; the officer's home page when there is none. */
async function findNewest({ tx }: Act, status: string): Promise<string> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara
    where kode_kabkota = ${kode_kabkota} and jenis = 'usulan' and status = ${status}
      and jalur in ('langsung', 'khusus')
    order by created_at desc, perkara_id desc limit 1`.execute(tx)
  return rows[0] ? `/petugas/kasus/${rows[0].perkara_id}` : '/petugas'
}

async function findLetter({ tx }: Act): Promise<string> {
  const { rows } = await sql<{ pengesahan_id: string }>`
    select pengesahan_id from pengesahan
    where kode_kabkota = ${kode_kabkota} and kegiatan = 'usulan' and status in ('disahkan', 'dikirim')
    order by periode desc limit 1`.execute(tx)
  if (!rows[0]) throw new Problem('contoh.disiapkan')
  return `/petugas/pengesahan/${rows[0].pengesahan_id}`
}
