import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordShown } from '../../records/ganda/search/search-candidates.ts'
import { say } from '../../platform/lib/language.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import type { Cell, Choice, Look } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import type { Sanggahan } from './details.ts'
import { type Told, readTexts } from './isi.ts'
import { SERIES_DAYS, SERIES_COUNT } from './limits.ts'
import { sanggahan } from './steps.ts'

/**
 * Roles that examine an objection. The village office types in objections that come on paper, but can't read them
 * afterwards, because they are neighbours of both people.
 */
const READERS: readonly string[] = ['verifikator', 'petugas_lapangan']
/** What the person whose data it is about reads. */
const PURPOSE: Keperluan = 'diperiksa'

/** What an officer sees of an objection besides its steps: never the objector, nor the channel. */
export async function lookSanggahan(act: Act, perkara: Perkara): Promise<Look> {
  if (!READERS.includes(act.actor.peran)) return { sections: [] }
  const { perkara_id, kode_kabkota, individu_id, status } = perkara
  const followers = await findFollowers(act, perkara)
  const [isi, ...others] = await readTexts(act, [perkara_id, ...followers])
  if (!isi) return { sections: [] }
  await recordAudit(act, {
    jenis: 'sanggahan.open',
    kode_kabkota,
    perkara_id,
    subject_id: perkara_id,
    isi: {},
  })
  const fakta = individu_id === null ? null : await openIndividu(act, individu_id, PURPOSE, perkara_id)
  // a visitor goes into the house; she needs the story only to find somebody whom the register lacks
  const said =
    fakta && act.actor.peran === 'petugas_lapangan'
      ? [
          [say('nama_fakta.alamat'), fakta.alamat ?? say('sebutan.tidak_disebut')],
          [say('lihat_sanggahan.cerita'), say('lihat_sanggahan.cerita_tertutup')],
        ]
      : listStories(isi, others)
  const answers = (await readSteps(act, sanggahan, perkara)).flatMap(({ tindakan, kata }) => {
    if (kata && tindakan === 'verifySanggahan') return [[say('verifySanggahan'), kata]]
    return tindakan === 'answerSanggahan' && kata ? [[say('lihat_sanggahan.jawaban'), kata]] : []
  })
  return {
    title: isi.sasaran.nama_lengkap,
    sections: [
      {
        title: say('label.yang_disampaikan'),
        rows: [...sayText(perkara, isi), ...said, ...answers, ...(await warnOfMany(act, perkara))],
      },
    ],
    ...(individu_id === null &&
      status === 'diajukan' && {
        choices: { individu_id: await findNamesakes(act, perkara_id, isi.sasaran) },
      }),
  }
}

function sayText({ rinci, individu_id }: Perkara, { sasaran }: Told): Cell[][] {
  const { alasan_sanggahan, jawab_sampai } = rinci as Sanggahan
  return [
    [say('label.sebab'), say(`sebab_sanggahan.${alasan_sanggahan}`)],
    [say('tanggal_lahir'), sasaran.tanggal_lahir ?? say('sebutan.tidak_disebut')],
    [
      say('lihat_sanggahan.dikenali_dalam_data'),
      individu_id === null ? say('sebutan.belum') : say('lihat_sanggahan.ya'),
    ],
    ...(jawab_sampai === null ? [] : [[say('label.boleh_menjawab_sampai'), jawab_sampai]]),
  ]
}

function listStories({ cerita = '' }: Told, others: readonly Told[]): Cell[][] {
  return [
    [say('lihat_sanggahan.cerita'), cerita.trim() === '' ? say('lihat_sanggahan.tanpa_cerita') : cerita],
    ...others.flatMap((one) =>
      one.cerita?.trim() ? [[say('lihat_sanggahan.disampaikan_orang_lain'), one.cerita]] : [],
    ),
  ]
}

const MOST_FOLLOWERS = 20

/** Objections that wait for the result of this one. */
async function findFollowers(act: Act, { perkara_id, kode_kabkota }: Perkara): Promise<string[]> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from sanggahan
    where induk_id = ${perkara_id} and nomor is not null and kode_kabkota = ${kode_kabkota}
    order by perkara_id limit ${MOST_FOLLOWERS}`.execute(act.tx)
  return rows.map((row) => row.perkara_id)
}

/**
 * Many objections to one person within a few days may be an attack. The officer gets a warning; nothing else changes.
 */
async function warnOfMany(act: Act, { individu_id }: Perkara): Promise<Cell[][]> {
  const { rows } = await sql<{ n: number }>`
    select count(*)::int as n from perkara
    where individu_id = ${individu_id}::uuid and jenis = 'sanggahan'
      and created_at > jam() - make_interval(days => ${SERIES_DAYS}::int)`.execute(act.tx)
  if ((rows[0]?.n ?? 0) < SERIES_COUNT) return []
  const text = say('lihat_sanggahan.sering_disanggah', { kali: SERIES_COUNT, hari: SERIES_DAYS })
  return [[say('lihat_sanggahan.perhatian'), { text, tag: say('lihat_sanggahan.beruntun'), tone: 'warn' }]]
}

const MOST_CHOICES = 8

/** People with this name in the village, without sealed people and merged records. */
async function findNamesakes(
  act: Act,
  perkara_id: string,
  { kode_desa, nama_lengkap }: Told['sasaran'],
): Promise<Choice[]> {
  const { rows } = await sql<{ individu_id: string; nama_lengkap: string; tanggal_lahir: string | null }>`
    select individu_id, nama_lengkap, tanggal_lahir from individu
    where kode_desa = ${kode_desa} and nama_norm collate "C" = ${normalizeNama(nama_lengkap).norm}
      and protection_level = 'biasa' and digabung_ke is null
    order by tanggal_lahir, individu_id limit ${MOST_CHOICES}`.execute(act.tx)
  await recordShown(
    act,
    rows.map(({ individu_id }) => ({ individu_id, kode_desa, perkara_id })),
    'cari',
  )
  return rows.map((row) => ({
    value: row.individu_id,
    text: say('label.nama_lahir', {
      nama: row.nama_lengkap,
      lahir: row.tanggal_lahir ?? say('sebutan.tidak_diketahui'),
    }),
  }))
}
