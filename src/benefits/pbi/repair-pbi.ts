import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { BPJS_JOB } from './judge-pbi.ts'
import { pbi } from './steps.ts'

/** What BPJS could not use was corrected on the person's page: it is sent again. */
export const repairPbi = defineAct(pbi, 'repairPbi', {
  correction: { final: 'dikirim' },
  ke: { didaftarkan_bpjs: {} },
  async write(act, cases) {
    for (const kode_kabkota of new Set(cases.map(({ perkara }) => perkara.kode_kabkota)))
      await enqueue(act.tx, { nama: BPJS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  },
})
