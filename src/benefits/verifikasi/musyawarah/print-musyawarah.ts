import { readFileSync } from 'node:fs'
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { type Attendance, KELOMPOK, type Kelompok, QUORUM } from './musyawarah.ts'
import { findAgenda, findDecided } from './musyawarah-names.ts'
import { getMusyawarah, type MusyawarahRow } from './musyawarah-store.ts'
import { sayText } from '../../../platform/lib/language.ts'

const AGENDA = readFileSync(new URL('agenda.typ', import.meta.url), 'utf8')
const BERITA_ACARA = readFileSync(new URL('berita-acara.typ', import.meta.url), 'utf8')

const KELOMPOK_WORDS: Readonly<Record<Kelompok, string>> = {
  perempuan: 'Perempuan',
  disabilitas: 'Penyandang disabilitas atau organisasinya',
  lansia: 'Lanjut usia',
  adat: 'Masyarakat adat',
  ormas: 'Organisasi masyarakat',
}

/** The papers for a village's meeting: the agenda with the names to discuss, and the attendance sheet by group. */
export async function printAgenda(act: Act, wilayah: WilayahList, kode_desa: string): Promise<Buffer> {
  const isi = {
    ...placeOf(wilayah, kode_desa),
    ...{ tanggal: formatTanggal(dateOf(act.now)), orang: await findAgenda(act, kode_desa) },
    ...{ kelompok: KELOMPOK.map((kode) => KELOMPOK_WORDS[kode]), ...QUORUM },
  }
  return renderPdf(AGENDA, { isi: JSON.stringify(isi) })
}

/** The decisions of a recorded meeting, to be signed; for an SPTJM the statement. Problem musyawarah.tidak_ada. */
export async function printBeritaAcara(
  act: Act,
  wilayah: WilayahList,
  musyawarah_id: string,
): Promise<Buffer> {
  const row = await getMusyawarah(act, musyawarah_id)
  const said = await readMeeting(act, row)
  const isi = {
    ...placeOf(wilayah, row.kode_desa),
    ...{ nomor: said.nomor, tanggal: formatTanggal(said.tanggal), sptjm: said.dasar === 'sptjm' },
    ...{ perempuan: said.hadir_perempuan, laki_laki: said.hadir_laki_laki },
    tanpa_kuorum: sayText('kantor.lihat_verifikasi.tanpa_kuorum'),
    ...{ kuorum: said.kuorum_inklusi, izin: said.izin, beda_pendapat: said.beda_pendapat },
    kehadiran: said.kehadiran.map((one) => ({ ...one, kelompok: KELOMPOK_WORDS[one.kelompok] })),
    sepakat: await findDecided(act, row, 'daftar_akhir'),
    tidak: await findDecided(act, row, 'tidak_disepakati'),
  }
  return renderPdf(BERITA_ACARA, { isi: JSON.stringify(isi) })
}

/** "Desa Pondok Rajeg", with its district and regency. */
function placeOf(wilayah: WilayahList, kode_desa: string) {
  const [desa = kode_desa, ...above] = wilayah.path(kode_desa).toReversed()
  return { desa, tempat: above.join(', ') }
}

interface Meeting {
  dasar: 'berita_acara' | 'sptjm'
  nomor: string
  tanggal: string
  hadir_perempuan: number
  hadir_laki_laki: number
  kuorum_inklusi: boolean
  kehadiran: readonly Attendance[]
  /** Why the camat allowed the list to continue. */
  izin: string | null
}

async function readMeeting(act: Act, { musyawarah_id, kode_kabkota }: MusyawarahRow) {
  const { rows } = await sql<Meeting & { beda_pendapat_enc: Buffer | null }>`
    select m.dasar, m.nomor, m.tanggal, m.hadir_perempuan, m.hadir_laki_laki, m.kuorum_inklusi, m.beda_pendapat_enc,
      i.keterangan as izin,
      (select coalesce(jsonb_agg(jsonb_build_object('kelompok', k.kelompok, 'hadir', k.hadir, 'keterangan', k.keterangan)
          order by k.kelompok), '[]')
        from musyawarah_kelompok k where k.musyawarah_id = m.musyawarah_id and k.kode_kabkota = m.kode_kabkota) as kehadiran
    from musyawarah m
    left join musyawarah_izin i on i.musyawarah_id = m.musyawarah_id and i.kode_kabkota = m.kode_kabkota
    where m.musyawarah_id = ${musyawarah_id} and m.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const [row] = rows
  if (!row) throw new Error('a meeting went away while it was read')
  const { beda_pendapat_enc, ...said } = row
  return {
    ...said,
    beda_pendapat: beda_pendapat_enc ? await openDissent(act, musyawarah_id, beda_pendapat_enc) : '',
  }
}

async function openDissent(act: Act, musyawarah_id: string, sealed: Buffer): Promise<string> {
  const cell = { table: 'musyawarah', column: 'beda_pendapat_enc', id: musyawarah_id }
  return act.keystore.decryptField(await getSubjectKey(act, musyawarah_id), cell, sealed)
}
