import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { phrase } from '../../platform/lib/language.ts'
import { birthOf } from '../../core/penduduk/individu.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { findCatatan } from '../../core/perkara/catatan.ts'
import type { Cell, Look, Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { getAlasan } from '../../intake/usulan/alasan.ts'
import { lookVerifikasi } from '../verifikasi/look-verifikasi.ts'
import { KODE_ALASAN_PBI } from './alasan.ts'
import { type Pbi, POOR_AND_LISTED, type SumberPbi } from './details.ts'
import { endableFrom } from './end-limits.ts'
import { lookListing } from './poor-and-listed.ts'
import { pbi } from './steps.ts'
import { isOfOther } from './subject.ts'
import { findInsured } from './tempat.ts'

/** The purpose for opening the person's data, as the person can read it. */
const PURPOSE: Keperluan = 'pbi'
const WORDS = Object.fromEntries(KODE_ALASAN_PBI.map((kode) => [kode, getAlasan(kode).kata]))

export const SUMBER: Readonly<Record<SumberPbi, string>> = {
  miskin_terdaftar: 'Miskin dan terdaftar',
  phk: 'Diberhentikan, lebih dari 6 bulan belum bekerja',
  bencana: 'Korban bencana',
  pensiun: 'Pekerja yang memasuki pensiun',
  keluarga_pekerja_meninggal: 'Keluarga pekerja yang meninggal',
  bayi: 'Bayi dari ibu yang dijamin',
  tahanan: 'Tahanan atau warga binaan',
  ppks: 'Penyandang masalah kesejahteraan sosial',
}
const ASKED: Readonly<Record<string, string>> = {
  tambah: 'Jaminan kesehatan dibayar negara',
  hapus: 'Berhenti dibayar negara',
  miskin: 'Aktif lagi: tidak mampu',
  kronis: 'Aktif lagi: penyakit menahun',
  darurat: 'Aktif lagi: darurat',
}

/** What officers see of these cases: the person, their insurance, what was said, and the findings. Problem perkara.tidak_ada. */
export async function lookPbi(act: Act, perkara: Perkara): Promise<Look> {
  if (isOfOther(perkara, act)) throw new Problem('perkara.tidak_ada')
  // a hospital has the patient there; who only typed a NIK must not learn whose it is, nor that this person is protected
  if (act.actor.peran === 'petugas_faskes') return { sections: [await lookNotes(act, perkara)] }
  const fakta = await openIndividu(act, subjectOf(pbi, perkara), PURPOSE)
  const unknown = phrase('belum diketahui')
  const person: Section = {
    title: phrase('Orangnya'),
    rows: [
      [phrase('Diminta'), phrase(ASKED[perkara.jalur] ?? perkara.jalur)],
      [phrase('NIK'), fakta.nik ?? phrase('belum ada')],
      [phrase('Lahir'), birthOf(fakta) ?? unknown],
      [phrase('Alamat'), fakta.alamat ?? unknown],
      [phrase('Telepon'), fakta.telepon ?? unknown],
    ],
  }
  return {
    title: fakta.nama_lengkap,
    sections: [
      person,
      await lookInsurance(act, perkara),
      ...(await lookSaid(act, perkara)),
      ...(await lookVerifikasi(act, pbi, perkara)),
    ],
    words: WORDS,
  }
}

async function lookInsurance(act: Act, perkara: Perkara): Promise<Section> {
  const { individu_id, kode_kabkota, jalur } = perkara
  const rinci = perkara.rinci as Pbi
  const insured = await findInsured(act, kode_kabkota, [individu_id ?? ''])
  const since = insured.get(individu_id ?? '')
  const now: Cell = since
    ? { text: '', tag: phrase('aktif sejak {hari}', { hari: formatTanggal(since) }), tone: 'good' }
    : { text: '', tag: insured.size > 0 ? phrase('sedang didaftarkan') : phrase('tidak aktif'), tone: 'warn' }
  const { sumber_pbi, pasangan_id, sampai_pada, dirawat_sampai } = rinci
  return {
    title: phrase('Jaminan kesehatannya'),
    rows: [
      [phrase('Sekarang'), now],
      ...(perkara.status === 'didaftarkan_bpjs' && act.luar.includes('bpjs')
        ? [
            [
              phrase('Disampaikan ke BPJS'),
              rinci.isDelivered ? phrase('sudah, dan dicatat dua petugas') : phrase('belum'),
            ],
          ]
        : []),
      ...(sumber_pbi ? [[phrase('Sebab diusulkan'), phrase(SUMBER[sumber_pbi])]] : []),
      ...(sumber_pbi === POOR_AND_LISTED ? await lookListing(act, individu_id ?? '') : []),
      ...(pasangan_id
        ? [
            [
              phrase('Berpasangan'),
              jalur === 'hapus' ? phrase('Ada penggantinya') : phrase('Menggantikan seorang peserta'),
            ],
          ]
        : []),
      ...(dirawat_sampai ? [[phrase('Dalam perawatan sampai'), dirawat_sampai]] : []),
      ...(jalur === 'hapus'
        ? [
            [phrase('Kabarnya sampai pada'), sampai_pada ?? phrase('belum sampai')],
            [
              phrase('Paling cepat bisa diakhiri'),
              endableFrom(rinci) ?? phrase('14 hari sesudah kabarnya sampai'),
            ],
          ]
        : []),
    ],
  }
}

async function lookNotes(act: Act, perkara: Perkara): Promise<Section> {
  const notes = await findCatatan(act, pbi, perkara)
  return { title: phrase('Keterangannya'), rows: notes.map(({ waktu, isi }) => [dateOf(waktu), isi]) }
}

/** What BPJS could not use, and where to mend it; what came with the request; what the person answered. */
async function lookSaid(act: Act, perkara: Perkara): Promise<Section[]> {
  const steps = await readSteps(act, pbi, perkara)
  const saidIn = (tindakan: string) =>
    steps.filter((one) => one.tindakan === tindakan).map(({ waktu, kata }) => [dateOf(waktu), kata ?? ''])
  const refused = perkara.status === 'perlu_perbaikan' ? saidIn('recordJawabanBpjs').slice(-1) : []
  const mend = `/petugas/individu/correctIndividu?individu_id=${perkara.individu_id}`
  return [
    {
      title: phrase('Yang tidak diterima BPJS'),
      rows: refused.map(([hari = '', kata = '']): Cell[] => [
        hari,
        kata,
        { text: phrase('Perbaiki datanya'), href: mend },
      ]),
    },
    await lookNotes(act, perkara),
    { title: phrase('Jawaban orangnya'), rows: saidIn('answerPbi') },
  ].filter(({ rows }) => rows.length > 0)
}
