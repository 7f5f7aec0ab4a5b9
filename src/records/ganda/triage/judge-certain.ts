import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { enqueuePassing } from '../../../core/kepesertaan/passed-on.ts'
import { lockIndividuBulk } from '../../../core/penduduk/open-individu.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { requireConfirmed } from '../../../core/perkara/approval/approval.ts'
import { KodeKabkota, Uuid } from '../../../core/perkara/fields.ts'
import { PERAN_TELAAH } from '../telaah/telaah.ts'
import { aboutCertain, type CertainPair, digestOf, readCertain } from './certain-batch.ts'
import { recordsOf } from './triage-pairs.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

interface Judged extends CertainPair {
  telaah_id: string
  urutan: number
  kode_kabkota: string
}

/**
 * Says "one person" of all certain pairs that the page has counted; `daftar_pasangan` comes from that page. Each pair gets
 * a judgement of its own, so it is merged only by a second officer's, and can be undone alone. Problem perkara.berubah.
 */
export const judgePasanganPasti = defineOfficeAct('pasangan', 'judgePasanganPasti', {
  correction: { by: 'unmergeIndividu', text: 'telaah' },
  oleh: PERAN_TELAAH,
  isFromRow: true,
  about: aboutCertain,
  fields: { kode_kabkota: KodeKabkota, daftar_pasangan: Uuid },
  tanda: () => ({}),
  async run(act, { peristiwa_id, kode_kabkota, daftar_pasangan }) {
    requireConfirmed(act)
    await lockBatch(act, kode_kabkota)
    const { rows: done } = await sql`select urutan from telaah
      where telaah_id = ${peristiwa_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    if (done.length > 0) return
    const pairs = await readCertain(act, kode_kabkota)
    if (digestOf(pairs) !== daftar_pasangan) throw new Problem('perkara.berubah')
    const judged = pairs.map((pair, at) => ({
      ...pair,
      // by the first one a retry is known
      telaah_id: at === 0 ? peristiwa_id : uuidFrom(peristiwa_id, pair.pasangan_id),
      urutan: (pair.urutan ?? 0) + 1,
      kode_kabkota,
    }))
    await recordJudgements(act, judged, daftar_pasangan)
    const seconded = judged.filter(({ petugas_pertama }) => petugas_pertama !== null)
    await sql`
      update pasangan set urutan = coalesce(urutan, 0) + 1,
        status = case when pasangan_id = any (${idsOf(seconded)}::uuid[]) then 'sama' else status end
      where pasangan_id = any (${idsOf(judged)}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    if (seconded.length > 0) await mergeAll(act, seconded, kode_kabkota)
  },
})

async function lockBatch(act: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<{ individu_id: string; individu_id_lain: string }>`
    select individu_id, individu_id_lain from pasangan
    where kode_kabkota = ${kode_kabkota} and pilahan = 'pasti' and status = 'terbuka'
    order by pasangan_id for update`.execute(act.tx)
  await lockIndividuBulk(act, rows.flatMap(recordsOf))
}

async function recordJudgements(act: Act, judged: readonly Judged[], daftar_pasangan: string): Promise<void> {
  const rows = judged.map(({ pasangan_id, urutan, telaah_id, petugas_pertama, tujuan, kode_kabkota }) => ({
    pasangan_id,
    urutan,
    telaah_id,
    putusan: 'sama',
    petugas_pertama,
    petugas_id: act.actor.petugas_id,
    peran: act.actor.peran,
    tugas: requireTugas(act, tujuan.kode_desa),
    lintas: false,
    kode_kabkota,
  }))
  await insertRows(act.tx, 'telaah', rows)
  const entries = judged.flatMap((pair) => {
    const { pasangan_id, urutan, petugas_pertama, kode_kabkota } = pair
    const isi = {
      pasangan_id,
      putusan: 'sama',
      urutan,
      dikukuhkan: petugas_pertama !== null,
      daftar_pasangan,
    }
    return recordsOf(pair).map((subject_id) => ({
      jenis: 'telaah.judge_pasangan',
      kode_kabkota,
      subject_id,
      isi,
    }))
  })
  await recordAuditBulk(act, entries)
}

/** Unlike `mergeIndividu` it passes on no seal and no hold: such records are in no batch. */
async function mergeAll(act: Act, pairs: readonly Judged[], kode_kabkota: string): Promise<void> {
  const rows = pairs.map(({ pasangan_id, telaah_id, urutan, tujuan, lebur }) => ({
    penggabungan_id: uuidFrom('penggabungan', telaah_id),
    pasangan_id,
    individu_id: lebur.individu_id,
    individu_id_tujuan: tujuan.individu_id,
    urutan,
    kode_kabkota,
  }))
  await insertRows(act.tx, 'penggabungan', rows)
  await changeRows(
    act.tx,
    'individu',
    sql`
    update individu i set penggabungan_id = g.penggabungan_id, digabung_ke = g.individu_id_tujuan from penggabungan g
    where g.pasangan_id = any (${idsOf(pairs)}::uuid[]) and g.berlaku and g.kode_kabkota = ${kode_kabkota}
      and i.individu_id = g.individu_id and i.kode_kabkota = g.kode_kabkota`,
    'i',
  )
  await enqueuePassing(act, kode_kabkota)
  const entries = rows.flatMap(({ pasangan_id, penggabungan_id, individu_id, individu_id_tujuan }) =>
    [individu_id, individu_id_tujuan].map((subject_id) => ({
      jenis: 'individu.merge',
      kode_kabkota,
      subject_id,
      isi: { pasangan_id, penggabungan_id, individu_id_tujuan },
    })),
  )
  await recordAuditBulk(act, entries)
}

function idsOf(pairs: readonly Judged[]): string[] {
  return pairs.map(({ pasangan_id }) => pasangan_id)
}
