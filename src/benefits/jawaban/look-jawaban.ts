import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import type { Cell, FindChoices, Look, LookCase, Section, Tone } from '../../core/perkara/look.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { OfficeSection } from '../../core/petugas/home.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { EFEK, TASKS } from './efek.ts'
import { IS_WAITING, PROGRAM_OF_CASE } from './find-stored.ts'
import {
  countStops,
  JAWABAN_PAGE,
  type Jawaban,
  MINISTRY_PROGRAMS,
  nameProgram,
  pageOfJawaban,
} from './jawaban.ts'
import { listJawaban } from './jawaban-store.ts'
import { findTasks } from './tasks.ts'

export const TAHAP: Readonly<Record<Jawaban['tahap'], { tag: string; tone: Tone }>> = {
  dibandingkan: { tag: 'sedang dibandingkan', tone: 'info' },
  gagal: { tag: 'tidak terbaca', tone: 'bad' },
  siap: { tag: 'belum dicatat', tone: 'warn' },
  dicatat: { tag: 'sedang diterapkan', tone: 'info' },
  selesai: { tag: 'sudah diterapkan', tone: 'good' },
  ditarik: { tag: 'sedang ditarik kembali', tone: 'info' },
  batal: { tag: 'ditarik kembali', tone: 'info' },
}
const CAKUPAN: Readonly<Record<Jawaban['cakupan'], string>> = {
  lengkap: 'Daftar lengkap',
  sebagian: 'Jawaban tentang sebagian orang',
  satu: 'Jawaban tentang satu orang',
}
const TASKS_SHOWN = 25
const PURPOSE: Keperluan = 'diperiksa'

export const JAWABAN_SECTION: OfficeSection = {
  path: JAWABAN_PAGE,
  isDerived: true,
  tanpa: 'kementerian',
  nama: 'menu.jawaban',
  keterangan: 'menu.jawaban.petunjuk',
  peran: ['verifikator', 'kepala_opd'],
}

/** The tasks that recorded answers have left, and the latest answers. */
export async function lookJawaban(act: Act): Promise<Look> {
  const tasks = await findTasks(act, TASKS_SHOWN)
  const nameOf = await namePeople(act, tasks)
  const open = Object.keys(TASKS).flatMap((efek): Section[] => {
    const own = tasks.filter((one) => one.efek === efek)
    const [first] = own
    if (!first) return []
    const rows = own.map((task): Cell[] => [
      ...nameOf(task),
      { text: `${task.program}, ${formatTanggal(task.tanggal)}`, href: pageOfJawaban(task) },
      {
        text: 'Tutup',
        href: `${JAWABAN_PAGE}/closeTugasJawaban?tugas_id=${task.jawaban_id}&nomor_tugas=${task.nomor}`,
      },
    ])
    const count = first.jumlah > own.length ? `${own.length} terlama dari ${first.jumlah}` : first.jumlah
    return [{ title: `${EFEK[first.efek]} (${count})`, columns: ['Orang', 'Desa', 'Jawaban', 'Tugas'], rows }]
  })
  const answers = (await listJawaban(act)).map((jawaban): Cell[] => [
    { text: tellJawaban(jawaban), href: pageOfJawaban(jawaban) },
    dateOf(jawaban.waktu),
    { text: '', ...TAHAP[jawaban.tahap] },
  ])
  return {
    sections: [
      { title: 'Jawaban terakhir', columns: ['Jawaban', 'Dikirim', 'Keadaan'], rows: answers },
      ...open,
    ],
  }
}

/** "Daftar lengkap: Program Keluarga Harapan (PKH), Kabupaten Bogor, 25 November 2026". */
export function tellJawaban({ cakupan, program, kode_wilayah, tanggal }: Jawaban): string {
  return `${CAKUPAN[cakupan]}: ${nameProgram(program)}, ${loadWilayah().nama(kode_wilayah)}, ${formatTanggal(tanggal)}`
}

interface About {
  individu_id: string | null
  perkara_id: string | null
  kode_desa: string | null
}

/**
 * Two cells for each of these people: the name, as a link to their case or page, and the village. Each can read that they were
 * shown. Of a sealed person neither is.
 */
export async function namePeople(act: Act, list: readonly About[]): Promise<(one: About) => Cell[]> {
  const { rows } = await sql<{ individu_id: string; nama_lengkap: string; kode_kabkota: string }>`
    select individu_id, nama_lengkap, kode_kabkota from individu
    where individu_id = any (${list.flatMap(({ individu_id }) => individu_id ?? [])}::uuid[]) and nama_lengkap is not null`.execute(
    act.tx,
  )
  await recordAuditBulk(
    act,
    rows.map(({ individu_id, kode_kabkota }) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id: individu_id,
      isi: { keperluan: PURPOSE },
    })),
  )
  const names = new Map(rows.map((row) => [row.individu_id, row.nama_lengkap]))
  return ({ individu_id, perkara_id, kode_desa }) => {
    const desa = loadWilayah().nama(kode_desa ?? '')
    if (individu_id === null) return ['', desa]
    const href = perkara_id ? `/petugas/kasus/${perkara_id}` : `/petugas/individu/${individu_id}`
    const text = names.get(individu_id)
    return text === undefined
      ? [{ text: `Orang yang dilindungi ${kodeOf(individu_id)}`, href }, '']
      : [{ text, href }, desa]
  }
}

/** Only the answer whose page led here, with what it does: the second officer reads this on the card. */
export const chooseJawaban: FindChoices = async (act, chosen = '') => {
  const { rows } =
    await sql<Jawaban>`select * from jawaban_kementerian where jawaban_id::text = ${chosen}`.execute(act.tx)
  return rows.map((jawaban) => {
    const { masuk = 0, perkara = 0 } = jawaban.ringkasan?.jumlah ?? {}
    const counts = `${masuk} masuk, ${countStops(jawaban)} berhenti, ${perkara} kasus terjawab`
    return { value: jawaban.jawaban_id, text: `${tellJawaban(jawaban)} (${counts})` }
  })
}

export const chooseProgramJawaban: FindChoices = async () =>
  MINISTRY_PROGRAMS.map(({ program, nama }) => ({ value: program, text: nama }))

/** The page of a case, with the way to type the ministry's answer while the case waits for it. */
export function withTypedJawaban(look: LookCase): LookCase {
  return async (act, perkara, wilayah) => {
    const shown = await look(act, perkara, wilayah)
    const { perkara_id, individu_id, kode_kabkota } = perkara
    if (act.actor.peran !== 'verifikator' || !act.luar.includes('kementerian') || individu_id === null)
      return shown
    const { rows } = await sql<{ program: string }>`
      select ${PROGRAM_OF_CASE} as program from perkara p
      left join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
      left join kelayakan k on k.perkara_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota
      where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} and ${IS_WAITING}`.execute(
      act.tx,
    )
    const program_jawaban = MINISTRY_PROGRAMS.find(({ program }) => program === rows[0]?.program)?.program
    if (program_jawaban === undefined) return shown
    const query = new URLSearchParams({
      individu_id,
      perkara_id,
      program_jawaban,
      tanggal_jawaban: dateOf(act.now),
    })
    const next = { href: `${JAWABAN_PAGE}/typeJawaban?${query}`, text: 'Ketik jawaban kementerian' }
    return {
      ...shown,
      sections: [...shown.sections, { title: 'Jawaban kementerian belum dicatat', rows: [], next }],
    }
  }
}
