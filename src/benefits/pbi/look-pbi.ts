import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { findWords, say } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { birthOf, shownName } from '../../core/penduduk/individu.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { findCatatan } from '../../core/perkara/catatan.ts'
import { type Cell, type Look, type Section, withLead } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { getAlasan } from '../../core/aturan/alasan.ts'
import { lookVerifikasi } from '../verifikasi/public.ts'
import { KODE_ALASAN_PBI } from './alasan.ts'
import { hasReachedBpjs, isMoveReport, type Pbi } from './details.ts'
import { POOR_AND_LISTED } from './grounds.ts'
import { endableFrom } from './removal/end-limits.ts'
import { lookListing } from './poor-and-listed.ts'
import { pbi } from './steps.ts'
import { isOfOther } from './subject.ts'
import { findInsured } from './tempat.ts'
import { findHold } from './bpjs/held-rows.ts'
import { lookSuratReaktivasi } from './reaktivasi/surat-reaktivasi.ts'

/** The purpose for opening the person's data, as the person can read it. */
const PURPOSE: Keperluan = 'pbi'
const WORDS = Object.fromEntries(KODE_ALASAN_PBI.map((kode) => [kode, getAlasan(kode).kata]))

/** What officers see of these cases: the person, their insurance, what was said, and the findings. Problem perkara.tidak_ada. */
export async function lookPbi(act: Act, perkara: Perkara): Promise<Look> {
  if (isOfOther(perkara, act)) throw new Problem('perkara.tidak_ada')
  // a hospital has the patient there; who only typed a NIK must not learn whose it is, nor that this person is protected
  if (act.actor.peran === 'petugas_faskes') return { sections: [await lookNotes(act, perkara)] }
  const fakta = await openIndividu(act, subjectOf(pbi, perkara), PURPOSE)
  const unknown = say('sebutan.belum_diketahui')
  const asked =
    findWords(`permintaan_pbi.${isMoveReport(perkara) ? 'pindah' : perkara.jalur}`) ?? perkara.jalur
  const person: Section = {
    title: say('label.orangnya'),
    lead: 'person',
    rows: [
      [say('lihat_pbi.diminta'), asked],
      ...(fakta.nama_pilihan ? [[say('lihat_lindung.nama_ktp'), fakta.nama_lengkap]] : []),
      [say('label.nik'), fakta.nik ?? say('sebutan.belum_ada')],
      [say('label.lahir'), birthOf(fakta) ?? unknown],
      [say('label.alamat'), fakta.alamat ?? unknown],
      [say('label.telepon'), fakta.telepon ?? unknown],
    ],
  }
  return {
    title: shownName(fakta),
    asked,
    sections: [
      person,
      ...withLead('matter', [
        await lookInsurance(act, perkara),
        ...(await lookSuratReaktivasi(act, perkara)),
        ...(await lookSaid(act, perkara)),
      ]),
      ...(await lookVerifikasi(act, pbi, perkara)),
    ],
    needs: perkara.status === 'perlu_perbaikan' ? ['person'] : ['finding', 'criteria', 'change'],
    words: WORDS,
  }
}

async function lookInsurance(act: Act, perkara: Perkara): Promise<Section> {
  const { individu_id, kode_kabkota, jalur } = perkara
  const rinci = perkara.rinci as Pbi
  const insured = await findInsured(act, kode_kabkota, [individu_id ?? ''])
  const since = insured.get(individu_id ?? '')
  const now: Cell = since
    ? { text: '', tag: say('lihat_pbi.aktif_sejak', { hari: formatTanggal(since) }), tone: 'good' }
    : {
        text: '',
        tag: insured.size > 0 ? say('sebutan.sedang_didaftarkan') : say('lihat_pbi.tidak_aktif'),
        tone: 'warn',
      }
  const { sumber_pbi, pasangan_id, sampai_pada, dirawat_sampai } = rinci
  const isReported = jalur === 'hapus' && perkara.kanal === 'sistem'
  const hold = rinci.awaitsList ? 'daftar' : await findHold(act, perkara)
  return {
    title: say('lihat_pbi.jaminan_kesehatannya'),
    rows: [
      // a reported person may be insured without a place here
      ...(isReported && !since ? [] : [[say('label.sekarang'), now]]),
      ...(hold ? [[say('lihat_pbi.ditahan'), say(`lihat_pbi.ditahan_${hold}`)]] : []),
      ...(perkara.status === 'didaftarkan_bpjs' && act.luar.includes('bpjs')
        ? [
            [
              say('lihat_pbi.disampaikan_ke_bpjs'),
              rinci.isDelivered
                ? say('lihat_pbi.sudah_disampaikan')
                : say((await hasReachedBpjs(act, perkara)) ? 'lihat_pbi.sampaikan_lagi' : 'sebutan.belum'),
            ],
          ]
        : []),
      ...(sumber_pbi ? [[say('lihat_pbi.sebab_diusulkan'), say(`sebab_pbi.${sumber_pbi}`)]] : []),
      ...(sumber_pbi === POOR_AND_LISTED ? await lookListing(act, individu_id ?? '') : []),
      ...(pasangan_id
        ? [
            [
              say('lihat_pbi.berpasangan'),
              jalur === 'hapus' ? say('lihat_pbi.ada_penggantinya') : say('lihat_pbi.menggantikan'),
            ],
          ]
        : []),
      ...(dirawat_sampai ? [[say('lihat_pbi.dalam_perawatan_sampai'), dirawat_sampai]] : []),
      ...(jalur === 'hapus' && !isReported
        ? [
            [say('lihat_pbi.kabarnya_sampai_pada'), sampai_pada ?? say('sebutan.belum_sampai')],
            [say('lihat_pbi.paling_cepat'), endableFrom(rinci) ?? say('lihat_pbi.masa_tunggu')],
          ]
        : []),
    ],
  }
}

async function lookNotes(act: Act, perkara: Perkara): Promise<Section> {
  const notes = await findCatatan(act, pbi, perkara)
  return { title: say('lihat_pbi.keterangannya'), rows: notes.map(({ waktu, isi }) => [dateOf(waktu), isi]) }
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
      title: say('lihat_pbi.ditolak_bpjs'),
      rows: refused.map(([hari = '', kata = '']): Cell[] => [
        hari,
        kata,
        { text: say('lihat_pbi.perbaiki_datanya'), href: mend },
      ]),
    },
    await lookNotes(act, perkara),
    { title: say('label.jawaban_orangnya'), rows: saidIn('answerPbi') },
  ].filter(({ rows }) => rows.length > 0)
}
