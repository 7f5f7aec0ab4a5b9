import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { findByTicket } from '../../core/perkara/citizen/find-by-number.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { say, sayCode } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { Look, Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { JenisPengaduan } from './details.ts'
import { pengaduan } from './steps.ts'
import { textCell } from './submit-pengaduan.ts'

/**
 * What an inspector sees: the complaint in the words of the person who made it, and the answers. The name of that
 * person is not known here.
 */
export async function lookPengaduan(act: Act, perkara: Perkara): Promise<Look> {
  const { perkara_id, kode_kabkota } = perkara
  const { rows } = await sql<{ jenis_pengaduan: JenisPengaduan; isi_enc: Buffer }>`
    select jenis_pengaduan, isi_enc from pengaduan
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const [row] = rows
  if (!row) throw new Problem('perkara.tidak_ada')
  const key = await getSubjectKey(act, perkara_id)
  const isi = act.keystore.decryptField(key, textCell(perkara_id), row.isi_enc)
  const steps = await readSteps(act, pengaduan, perkara)
  await recordAudit(act, {
    jenis: 'pengaduan.open',
    kode_kabkota,
    perkara_id,
    subject_id: perkara_id,
    isi: {},
  })
  const named = await lookNamed(act, isi)
  const written = steps.flatMap(({ waktu, kata }) => (kata === null ? [] : [[dateOf(waktu), kata]]))
  return {
    sections: [
      {
        title: say('label.yang_disampaikan'),
        rows: [
          [say('lihat_pengaduan.tentang'), say(`macam_pengaduan.${row.jenis_pengaduan}`)],
          [say('lihat_pengaduan.kata_katanya'), isi],
        ],
      },
      ...named,
      ...(written.length > 0 ? [{ title: say('lihat_pengaduan.yang_sudah_ditulis'), rows: written }] : []),
    ],
  }
}

const TICKET = /\b\d{4}[-\s]?[\da-z]{4}[-\s]?[\da-z]{4}\b/gi
const MOST_TICKETS = 3

/**
 * The cases whose tickets the complaint names: which officer did what, and when. Neither the person's name nor what was
 * written to them is opened.
 */
async function lookNamed(act: Act, isi: string): Promise<Section[]> {
  const sections: Section[] = []
  for (const tiket of new Set(isi.match(TICKET)?.slice(0, MOST_TICKETS))) {
    const perkara_id = await findByTicket(act, tiket)
    if (perkara_id === null) continue
    const { rows } = await sql<{ waktu: Date; ke: string; peran: string; nama: string | null }>`
      select e.waktu, e.ke, e.peran, g.nama from peristiwa e
      left join petugas g on g.petugas_id = e.petugas_id
      where e.perkara_id = ${perkara_id} and e.kode_kabkota = ${tiket.slice(0, 4)} order by e.urutan`.execute(
      act.tx,
    )
    await recordAudit(act, {
      ...{
        jenis: 'pengaduan.open_case',
        kode_kabkota: tiket.slice(0, 4),
        perkara_id,
        subject_id: null,
        isi: {},
      },
    })
    sections.push({
      title: say('lihat_pengaduan.kasus_disebut', { tiket: tiket.toUpperCase() }),
      columns: [say('lihat_pengaduan.tanggal'), say('lihat_pengaduan.menjadi'), say('label.oleh')],
      rows: rows.map(({ waktu, ke, peran, nama }) => [
        ...[dateOf(waktu), sayCode(ke)],
        [nama, sayCode(peran)].filter(Boolean).join(', '),
      ]),
    })
  }
  return sections
}
