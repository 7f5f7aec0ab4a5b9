import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { retractKabar } from '../../../core/kabar/retract-kabar.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { type Case, defineAct } from '../../../core/perkara/act.ts'
import { KodeDesa } from '../../../core/perkara/fields.ts'
import type { Begun } from '../../../core/perkara/perkara-store.ts'
import { BPJS_JOB } from '../judge-pbi.ts'
import { pbi } from '../steps.ts'
import { insertPbi } from '../subject.ts'
import { insureBeside, takePlaces } from '../tempat.ts'

// A death or a move is a fact that two officers have established. So it needs no hearing and no regent's letter.

/** BPJS is asked to end a dead person's insurance. */
export const reportDeceased = defineAct(pbi, 'reportDeceased', {
  ke: { didaftarkan_bpjs: { alasan: Type.Enum(['meninggal']) } },
  fields: { kode_desa: KodeDesa },
  begin: beginReport,
  write: writeReports,
})

/** BPJS is told that somebody has left the regency, and stays insured. The case is about the record that was left behind. */
export const reportMoved = defineAct(pbi, 'reportMoved', {
  ke: { didaftarkan_bpjs: {} },
  fields: { kode_desa: KodeDesa },
  begin: beginReport,
  write: writeReports,
})

/** BPJS was told of a death that has been taken back. The person waits for no free place. */
export const restoreAlive = defineAct(pbi, 'restoreAlive', {
  ke: { didaftarkan_bpjs: {} },
  through: 'individu/tellKematian',
  async write(act, cases) {
    const restored = cases.map(({ perkara }) => perkara)
    for (const { perkara_id, individu_id, kode_kabkota } of restored) {
      if (individu_id === null) continue
      const seated = await takePlaces(act, kode_kabkota, [{ individu_id, perkara_id }])
      if (seated.size === 0) await insureBeside(act, kode_kabkota, 'di_luar', [{ individu_id, perkara_id }])
    }
    await retractKabar(act, restored, ['pbi.berakhir'])
    await enqueueFiles(act, cases)
  },
})

function beginReport(
  { now }: Act,
  { individu_id, kode_desa }: { individu_id?: string; kode_desa: string },
): Begun {
  return {
    jalur: 'hapus',
    individu_id: individu_id ?? null,
    keluarga_id: null,
    kode_desa,
    periode: periodeOf(now),
    kanal: 'sistem',
  }
}

async function writeReports(act: Act, cases: readonly Pick<Case, 'perkara'>[]): Promise<void> {
  await insertPbi(
    act,
    cases.map(({ perkara }) => ({ perkara, rinci: { perubahan: 'hapus' } })),
  )
  await enqueueFiles(act, cases)
}

async function enqueueFiles({ tx }: Act, cases: readonly Pick<Case, 'perkara'>[]): Promise<void> {
  for (const kode_kabkota of new Set(cases.map(({ perkara }) => perkara.kode_kabkota)))
    await enqueue(tx, { nama: BPJS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}
