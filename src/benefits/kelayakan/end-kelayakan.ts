import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { findPembawa } from '../../core/kabar/kabar.ts'
import { dropUnaware } from '../../core/kabar/drop-unaware.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { type Case, defineAct } from '../../core/perkara/act.ts'
import { Catatan } from '../../core/perkara/fields.ts'
import { NATIONAL_PROGRAMS } from '../../core/aturan/daerah.ts'
import { insertVerifikasi, Refusal, requireOutsideReport, whyRefusalWaits } from '../verifikasi/public.ts'
import { isAnswerTimeOver, type Kelayakan } from './details.ts'
import { awaitsPersonSql } from './record-told.ts'
import { kelayakan } from './steps.ts'
import { retractNotices } from '../../core/perkara/undo/retract-notices.ts'
import type { Perkara, PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { restoreAid } from './catatan-berhenti.ts'
import { noteTindakan } from '../../core/penduduk/catatan-bantuan.ts'
import { holdLists } from '../../core/kepesertaan/lock-lists.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { PINDAH_JOB } from '../../records/individu/public.ts'
import { isPlaceLostSql, listLinesSql } from '../../core/kepesertaan/ask/list-lines.ts'
import { isRestoreWaiting } from '../../core/penduduk/find-notes.ts'

type Ended = Case<Case['perkara'] & { rinci: Kelayakan }>

/**
 * The second officer decides. Somebody can only be taken out when the time to answer has ended, however early they
 * answered; a person's own wish needs a visit or a call instead. Problems: kelayakan.belum_waktunya,
 * kelayakan.belum_dipastikan.
 */
export const confirmKelayakan = defineAct(kelayakan, 'confirmKelayakan', {
  correction: ({ ke }) => (ke === 'disetujui' ? { by: 'stopKelayakan' } : 'takeBack'),
  ke: {
    disetujui: Refusal,
    diperiksa: { bukti: Type.Optional(Catatan) },
    layak: { bukti: Type.Optional(Catatan) },
  },
  // an own wish that nobody has made sure of stays a task: only the head can send it back
  noTask: (tx) => sql`(p.jalur <> 'keinginan_sendiri' and ${awaitsPersonSql(tx)})`,
  blocked({ jalur, rinci }, act, ke) {
    if (ke !== 'disetujui') return null
    if (jalur === 'keinginan_sendiri') return rinci.ditemui_id === null ? 'kelayakan.belum_dipastikan' : null
    return isAnswerTimeOver(rinci, act) ? null : 'kelayakan.belum_waktunya'
  },
  check: (act, one) => requireOutsideReport(act, one),
  waitsFor: (act, one) => whyRefusalWaits(act, one),
  async write(act, cases) {
    await insertVerifikasi(act, kelayakan, 'penegasan', cases)
    await insertConsent(
      act,
      cases.filter(({ input }) => input.ke === 'disetujui'),
    )
    await tellEnd(
      act,
      cases.filter(({ input }) => input.ke === 'layak'),
    )
  },
  restore: reopenKelayakan,
})

async function insertConsent(act: Act, cases: readonly (Ended & { input: { alasan?: string } })[]) {
  const rows = cases.map(({ perkara: { perkara_id, urutan, jalur, kode_kabkota, rinci } }) => {
    const isOwnWish = jalur === 'keinginan_sendiri'
    return {
      ...{ perkara_id, urutan: urutan + 1, jalur, kode_kabkota },
      usul_urutan: isOwnWish ? null : rinci.usul_urutan,
      hari_tahu: isOwnWish ? null : rinci.hari_tahu,
      dipastikan_id: isOwnWish ? rinci.ditemui_id : null,
    }
  })
  await insertRows(act.tx, 'kelayakan_setuju', rows)
  for (const [alasan, same] of Map.groupBy(cases, ({ input }) => input.alasan))
    await sql`update kelayakan set alasan = ${alasan}
      where perkara_id = any (${same.map(({ perkara }) => perkara.perkara_id)}::uuid[])`.execute(act.tx)
}

/** In the person's favour one officer is enough, at any time before the aid ends. Own wishes can be taken back. */
export const stopKelayakan = defineAct(kelayakan, 'stopKelayakan', {
  correction: { by: 'openKelayakan' },
  ke: { layak: {} },
  aside: true,
  write: tellEnd,
})

/**
 * Somebody was wrongly taken out. Once a second human has confirmed it, the next decision gives the place back, and the missed months
 * are owed. After a granted appeal (`menunggu_daftar`) two have decided already. Problem
 * kelayakan.hak_kementerian where that decision is made elsewhere.
 */
export const restoreKelayakan = defineAct(kelayakan, 'restoreKelayakan', {
  correction: ({ dari }) => (dari === 'dikecualikan' ? 'takeBack' : { by: 'openKelayakan' }),
  ke: { dipulihkan: {} },
  blocked: ({ rinci: { program } }: Ended['perkara'], { luar }) =>
    luar.includes('kementerian') && ['DTKS', ...NATIONAL_PROGRAMS].includes(program)
      ? 'kelayakan.hak_kementerian'
      : null,
  async write(act, cases) {
    for (const { perkara, input } of cases) {
      const { status, individu_id, kode_kabkota } = perkara
      if (status === 'menunggu_daftar' || individu_id === null) await oweMissed(act, [{ perkara }])
      else await noteTindakan(act, 'pulih', { catatan_id: input.peristiwa_id, individu_id, kode_kabkota })
    }
  },
  async restore(act, cases) {
    for (const perkara of cases) {
      await holdLists(act, perkara.kode_kabkota)
      if (!(await isRestoreWaiting(act, perkara))) throw new Problem('perkara.sudah_dilanjutkan')
    }
  },
})

/** A second human has confirmed this step of `restoreKelayakan`. */
export async function oweRestored(act: Act, peristiwa_id: string, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<Restored>`
    select p.perkara_id, p.individu_id, p.keluarga_id, e.urutan - 1 as urutan, p.kode_kabkota from peristiwa e
    join perkara p on p.perkara_id = e.perkara_id and p.kode_kabkota = e.kode_kabkota
    where e.peristiwa_id = ${peristiwa_id} and e.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  await oweMissed(
    act,
    rows.map((perkara) => ({ perkara })),
  )
}

/** A case as it was before the step that restored its person. */
type Restored = Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'keluarga_id' | 'urutan' | 'kode_kabkota'>

/** The same after a granted appeal. A ministry that decides elsewhere gives the place back by its own list. */
export const grantKelayakan = defineAct(kelayakan, 'grantKeberatan', {
  ke: { dipulihkan: {}, menunggu_daftar: {}, dicatat_lagi: {} },
  through: 'keberatan/decideKeberatan',
  async write(act, cases) {
    await oweMissed(
      act,
      cases.filter(({ input }) => input.ke === 'dipulihkan'),
    )
    for (const { perkara, input } of cases) if (input.ke === 'dicatat_lagi') await restoreAid(act, perkara)
  },
})

/** The person stays, and is told so if they had been told that they may have to leave. */
export async function tellEnd(act: Act, cases: readonly Ended[]): Promise<void> {
  await closeKelayakan(act, cases)
  const told = cases.flatMap(({ perkara }) => {
    const { individu_id, rinci } = perkara
    return individu_id !== null && rinci.usul_urutan !== null
      ? [{ ...perkara, individu_id, kode: 'kelayakan.tetap' as const, pembawa: findPembawa(perkara) }]
      : []
  })
  await insertKabar(act, await dropUnaware(act, told))
}

/** The case has ended, so another one about the same person and programme may begin. */
export async function closeKelayakan(
  act: Act,
  cases: readonly { perkara: { perkara_id: string } }[],
): Promise<void> {
  if (cases.length === 0) return
  await sql`update kelayakan set terbuka = false
    where perkara_id = any (${cases.map(({ perkara }) => perkara.perkara_id)}::uuid[])`.execute(act.tx)
}

/** The decision that the person stays is taken back, with its notice. Problem kelayakan.sudah_ada when another case has begun since. */
export async function reopenKelayakan(act: Act, cases: readonly Perkara<Kelayakan>[]): Promise<void> {
  for (const perkara of cases.filter(({ status }) => status === 'layak')) {
    await sql`update kelayakan set terbuka = true
      where perkara_id = ${perkara.perkara_id} and kode_kabkota = ${perkara.kode_kabkota}`.execute(act.tx)
    await retractNotices(act, perkara, 'kelayakan.tetap')
  }
}

/**
 * Notes from which month on the aid is owed: that of the decision that ended it. Who left the register also lost what
 * the family received until then.
 */
async function oweMissed(act: Act, cases: readonly { perkara: Restored }[]): Promise<void> {
  for (const { perkara } of cases) {
    const { perkara_id, individu_id, urutan, kode_kabkota } = perkara
    const { rows } = await sql<{ program: string; dari: string }>`
      with akhir as (
        select k.program, coalesce(t.periode, d.periode) as dari, (select max(b.periode) from penetapan_kabkota b
          where b.kode_kabkota = k.kode_kabkota and b.periode < t.periode) as lalu
        from kelayakan k
        join peristiwa e on e.perkara_id = k.perkara_id and e.kode_kabkota = k.kode_kabkota and e.ke = 'dikecualikan'
        left join penetapan t on t.penetapan_id = e.acuan
        left join penetapan_daerah d on d.penetapan_id = e.acuan and d.kode_kabkota = e.kode_kabkota
        where k.perkara_id = ${perkara_id} and k.kode_kabkota = ${kode_kabkota} and coalesce(t.periode, d.periode) is not null
        order by e.urutan desc limit 1)
      select program, dari from akhir
      union
      select k.program, to_char(min(e.hari), 'YYYY-MM') from kelayakan k
      join peristiwa e on e.perkara_id = k.perkara_id and e.kode_kabkota = k.kode_kabkota
      where k.perkara_id = ${perkara_id} and k.kode_kabkota = ${kode_kabkota} and e.peran = 'luar' and e.kelas = 'kementerian'
        and e.ke in ('dikecualikan', 'dihentikan')
      group by k.program
      union
      select l.program, a.dari from akhir a join (${listLinesSql(kode_kabkota)}) l on l.periode = a.lalu
      where a.program = 'DTKS' and l.holder_id = ${perkara.keluarga_id ?? individu_id}::uuid
        and ${isPlaceLostSql(kode_kabkota, 'l', sql`a.dari`)}`.execute(act.tx)
    const owed = rows.map((row) => ({ ...row, perkara_id, urutan: urutan + 1, individu_id, kode_kabkota }))
    await insertRows(act.tx, 'kelayakan_utang', owed, sql`do nothing`)
    if (individu_id === null) continue
    // some of the household may have moved to another regency since
    const isi = {
      asal: kode_kabkota,
      dipulihkan: individu_id,
      keluarga_id: perkara.keluarga_id ?? individu_id,
    }
    await enqueue(act.tx, { nama: PINDAH_JOB, isi, key: perkara_id })
  }
}

export async function reopenIfFree(act: Act, ids: readonly string[]): Promise<void> {
  // another case about the same person and programme may have begun since, and only one can hold the key
  await sql`update kelayakan k set terbuka = true
      where k.perkara_id = any (${ids}::uuid[])
        and not exists (select from kelayakan o where o.kode_kabkota = k.kode_kabkota and o.terbuka
          and o.individu_id = k.individu_id and o.program = k.program)`.execute(act.tx)
}
