import { sql } from 'kysely'
import { kelayakan } from '../kelayakan/steps.ts'
import { pbi } from '../pbi/steps.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { usulan } from '../../intake/usulan/steps.ts'

const THROUGH = 'jawaban/takeBackJawaban'

/** The answer that ended a proposal was recorded by mistake, so the proposal waits where it stood before. */
export const reopenUsulan = defineAct(usulan, 'takeBackDecision', {
  ke: { disahkan: {}, dikirim: {}, perlu_perbaikan: {}, menunggu_nik: {}, padan: {}, qa: {}, lolos: {} },
  through: THROUGH,
})

export const reopenKelayakan = defineAct(kelayakan, 'takeBackDecision', {
  ke: { disahkan: {} },
  through: THROUGH,
  async write(act, cases) {
    // another case about the same person and programme may have begun since, and only one can hold the key
    await sql`update kelayakan k set terbuka = true
      where k.perkara_id = any (${cases.map(({ perkara }) => perkara.perkara_id)}::uuid[])
        and not exists (select from kelayakan o where o.kode_kabkota = k.kode_kabkota and o.terbuka
          and o.individu_id = k.individu_id and o.program = k.program)`.execute(act.tx)
  },
})

export const reopenPbi = defineAct(pbi, 'takeBackDecision', { ke: { disahkan: {} }, through: THROUGH })
