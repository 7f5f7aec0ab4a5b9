import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { findRecord } from '../../records/individu/public.ts'
import { lookUnknown } from '../../core/perkara/look-unknown.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { type Catatan, findCatatan } from '../../core/perkara/catatan.ts'
import { type Cell, type Look, type Section, withLead } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import { formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { nameOfProgram } from '../../core/aturan/load-programs.ts'
import { suggestRefusalWords } from '../../intake/usulan/public.ts'
import { hideMeeting, lookTemuan, lookVerifikasi, visitToday } from '../verifikasi/public.ts'
import { ANSWER_DAYS, type Kelayakan } from './details.ts'
import { findPlaces } from './find-places.ts'
import { lookRule } from './look-rule.ts'
import { readPernyataan } from './pernyataan.ts'
import { kelayakan } from './steps.ts'
import { shownName } from '../../core/penduduk/individu.ts'
import { isRestoreWaiting } from '../../core/penduduk/find-notes.ts'

/** Roles that examine and decide. The village office sees whom it is about, and helps the person to answer. */
const READERS: readonly string[] = ['verifikator', 'petugas_lapangan', 'kepala_opd', 'pusdatin']

/** What somebody may leave, by name. */
export function nameOfTarget(program: string): string {
  return program === 'DTKS' ? say('lihat_kelayakan.dtks') : nameOfProgram(program)
}

/** What an officer sees: whom and what it is about, when the person was told, and the findings. */
export async function lookKelayakan(act: Act, perkara: Perkara): Promise<Look> {
  const rinci = perkara.rinci as Kelayakan
  const { individu_id } = perkara
  const person =
    individu_id === null ? null : await openIndividu(act, individu_id, 'diperiksa', perkara.perkara_id)
  const isReader = READERS.includes(act.actor.peran)
  const rule =
    isReader && individu_id !== null ? await lookRule(act, { ...perkara, individu_id }, rinci) : null
  const about: Section = {
    title: say('lihat_kelayakan.yang_diperiksa'),
    rows: [
      [say('lihat_kelayakan.layak_untuk'), nameOfTarget(rinci.program)],
      // the village office does not read who is pregnant or disabled
      ...(rinci.komponen !== null && isReader
        ? [
            [
              say('lihat_kelayakan.dihitung_sebagai'),
              say('lihat_kelayakan.satu_bagian', { bagian: say(`komponen_program.${rinci.komponen}`) }),
            ],
          ]
        : []),
      [say('lihat_kelayakan.diperiksa_karena'), rule?.why ?? say(`asal_kelayakan.${rinci.sumber_kelayakan}`)],
      [say('lihat_kelayakan.bantuannya_sekarang'), await tellPlace(act, perkara, rinci)],
      ...tellNotice(rinci),
      ...(await lookWaiting(act, perkara)),
      ...(await tellOwed(act, { records: [individu_id], kode_kabkota: perkara.kode_kabkota })),
    ],
  }
  const notes = isReader ? await findCatatan(act, kelayakan, perkara) : []
  const said = isReader ? [...notes.map(tellCatatan), ...(await readAnswers(act, perkara))] : []
  const wish = notes.find(({ jenis }) => jenis === 'pernyataan')
  const unknown =
    individu_id === null && wish && act.actor.peran === 'verifikator'
      ? await lookUnknown(act, perkara, readPernyataan(wish.isi), 'diperiksa')
      : null
  return {
    ...(person && { title: shownName(person) }),
    asked: nameOfTarget(rinci.program),
    sections: [
      ...withLead('matter', [about, ...(rule?.sections ?? [])]),
      ...withLead('matter', said.length > 0 ? [{ title: say('label.yang_disampaikan'), rows: said }] : []),
      ...(unknown ? [unknown.section] : []),
      ...(await lookVerifikasi(act, kelayakan, perkara)),
      ...(await lookTemuan(act, { ...perkara, keluarga_id: null })),
    ],
    choices: { ...unknown?.choices, ...(await hideMeeting(act, perkara)) },
    words: suggestRefusalWords(),
    values: act.actor.peran === 'petugas_lapangan' ? visitToday(act) : {},
  }
}

/** Whether the person still has what they may leave. */
async function tellPlace(act: Act, { individu_id, status }: Perkara, { program }: Kelayakan): Promise<Cell> {
  if (['dikecualikan', 'dihentikan', 'dicatat_berhenti'].includes(status))
    return say('lihat_kelayakan.berakhir')
  if (status === 'menunggu_daftar') return say('lihat_kelayakan.kembali_dicantumkan')
  if (['dilanjutkan', 'dibatalkan', 'dicatat_lagi'].includes(status))
    return say('lihat_kelayakan.lihat_halaman_orangnya')
  if (status === 'dipulihkan') return say('lihat_kelayakan.kembali_ditetapkan')
  if (individu_id === null) return say('lihat_kelayakan.jalan_bila_ada')
  const places = await findPlaces(act, await findRecord(act, individu_id))
  if (places.includes(program)) return say('lihat_kelayakan.jalan_terus')
  return { text: say('lihat_kelayakan.tanpa_bantuan'), tag: say('sebutan.tidak_ada'), tone: 'warn' }
}

/** What the person answered to the proposal that they leave. */
async function readAnswers(act: Act, perkara: Perkara): Promise<Cell[][]> {
  const steps = await readSteps(act, kelayakan, perkara)
  return steps.flatMap(({ tindakan, waktu, kata }) =>
    tindakan === 'answerKelayakan' && kata !== null
      ? [[`${say('label.jawaban_orangnya')}, ${formatTanggal(dateOf(waktu))}`, kata]]
      : [],
  )
}

function tellCatatan({ jenis, isi }: Catatan): Cell[] {
  return [
    jenis === 'pernyataan' ? say('lihat_kelayakan.permintaannya') : say('label.keterangan_tambahan'),
    isi,
  ]
}

/** Whether the person knows of the proposal, and until when they may answer. */
function tellNotice({ usul_urutan, hari_tahu, jawab_sampai }: Kelayakan): Cell[][] {
  if (usul_urutan === null) return []
  if (hari_tahu === null || jawab_sampai === null)
    return [
      [
        say('lihat_kelayakan.suratnya'),
        {
          text: say('lihat_kelayakan.waktu_menjawab', { hari: ANSWER_DAYS }),
          tag: say('sebutan.belum_sampai'),
          tone: 'warn',
        },
      ],
    ]
  return [
    [say('lihat_kelayakan.suratnya_sampai'), formatTanggal(hari_tahu)],
    [say('label.boleh_menjawab_sampai'), formatTanggal(jawab_sampai)],
  ]
}

async function lookWaiting(act: Act, perkara: Perkara): Promise<Cell[][]> {
  if (perkara.status !== 'dipulihkan' || !(await isRestoreWaiting(act, perkara))) return []
  return [[say('keadaan_catatan.menunggu'), say('keadaan_catatan.serahkan')]]
}

/** The months of aid that are owed to a person with these records, until they become arrears of a place. */
export async function tellOwed(
  { tx }: Pick<Act, 'tx'>,
  { records, kode_kabkota }: { records: readonly (string | null)[]; kode_kabkota: string },
): Promise<Cell[][]> {
  const { rows } = await sql<{ program: string; dari: string; sampai: string | null }>`
    select program, dari, sampai from kelayakan_utang
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and disusulkan is null and (sampai is null or sampai >= dari) order by dari, program`.execute(tx)
  return rows.map(({ program, dari, sampai }) => {
    const until = sampai === null ? say('lihat_kelayakan.penetapan_berikutnya') : formatPeriode(sampai)
    return [
      `${say('lihat_kelayakan.terutang')}: ${nameOfTarget(program)}`,
      say('lihat_kelayakan.rentang', { dari: formatPeriode(dari), until }),
    ]
  })
}
