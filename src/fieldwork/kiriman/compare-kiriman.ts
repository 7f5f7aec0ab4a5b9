import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { say } from '../../platform/lib/language.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { type IndividuVersi, shownName } from '../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { tellAnswer } from './instrumen/check-answers.ts'
import { type About, findAbout } from './find-about.ts'
import { answersOf, findHomes } from './find-known.ts'
import type { Blok, Jawaban } from './instrumen/instrumen.ts'
import { type Read, textOf } from './read-kiriman.ts'
import { isResearcher } from './roles.ts'

const COLUMNS = ['Pertanyaan', 'Di kiriman', 'Di register sekarang']
const PURPOSE: Keperluan = 'kunjungan'

/** Held work beside what the register has now. Researchers stay blind: they see only their own answers. */
export async function compareKiriman(act: Act, { kiriman, blocks, faults }: Read): Promise<Section[]> {
  const { sasaran, jawaban, anggota, tanggal } = kiriman
  const about = await findAbout(act, sasaran)
  const isBlind = sasaran.tujuan !== 'kunjungan' || isResearcher(act)
  const [home] = isBlind ? [] : (await findHomes(act, [about?.keluarga_id ?? []].flat())).values()
  const people = await openPeople(act, [
    ...anggota.flatMap((one) => textOf(one, 'individu_id') ?? []),
    ...(about?.cases ?? []).flatMap(({ individu_id }) => individu_id ?? []),
  ])
  const { titik: _place, ...placeless } = jawaban
  const sent = about?.isSpecial ? placeless : jawaban
  const family = blocks.filter((one) => !one.tiap_anggota).flatMap((one) => compare(one, sent, home?.jawaban))
  const members = blocks
    .filter((one) => one.tiap_anggota)
    .flatMap((blok) =>
      anggota.map((one, n) => {
        const fakta = people.get(textOf(one, 'individu_id') ?? '')
        const rows = compare(blok, one, fakta && !isBlind ? answersOf(fakta, dateOf(act.now)) : undefined)
        if (!fakta)
          return sectionOf(`Orang ke-${n + 1}${'individu_id' in one ? '' : ': belum tercatat'}`, rows, true)
        const next = {
          href: `/petugas/individu/${fakta.individu_id}`,
          text: `Buka data ${shownName(fakta)}`,
        }
        return { ...sectionOf(shownName(fakta), rows, isBlind), ...(!isBlind && { next }) }
      }),
    )
  return [
    ...(faults.length > 0
      ? [
          {
            title: 'Yang kurang atau tidak sah',
            rows: faults.map((one) => [tellPlace(blocks, one.tempat), one.pesan]),
          },
        ]
      : []),
    ...(about ? await compareCases(act, about, people) : []),
    sectionOf('Jawaban', [['Tanggal', tanggal, home?.tanggal_sumber ?? ''], ...family], isBlind),
    ...members,
  ]
}

/** The question in words, and for a member their number. */
function tellPlace(blocks: readonly Blok[], tempat: string): string {
  const [, row, nama = tempat] = /^anggota\.(\d+)\.(.+)$/.exec(tempat) ?? []
  const teks = blocks.flatMap(({ soal }) => soal).find((one) => one.nama === nama)?.teks ?? nama
  return row === undefined ? teks : `Orang ke-${Number(row) + 1}: ${teks}`
}

function sectionOf(title: string, rows: readonly Cell[][], isAlone: boolean): Section {
  return isAlone ? { title, rows: rows.map((row) => row.slice(0, 2)) } : { title, columns: COLUMNS, rows }
}

function compare({ soal }: Blok, sent: Jawaban, known: Jawaban = {}): Cell[][] {
  return soal.flatMap((one) => {
    const [left, right] = [sent[one.nama], known[one.nama]].map((nilai) =>
      nilai === undefined ? '' : tellAnswer(one, Array.isArray(nilai) ? nilai.map(String).toSorted() : nilai),
    )
    if (!left) return []
    const differs = right && right !== left
    return [[one.teks, differs ? { text: `${left} `, tag: 'beda', tone: 'warn' } : left, right ?? '']]
  })
}

/** Protected people stay without a name. The others can read that they were opened. */
async function openPeople(act: Act, ids: readonly string[]): Promise<ReadonlyMap<string, IndividuVersi>> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu where individu_id = any (${ids}::uuid[]) and protection_level = 'biasa'`.execute(
    act.tx,
  )
  const people = await findFaktaBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  await recordAuditBulk(
    act,
    [...people.values()].map(({ individu_id: subject_id, kode_desa }) => {
      return {
        jenis: 'individu.open',
        kode_kabkota: kode_desa.slice(0, 4),
        subject_id,
        isi: { keperluan: PURPOSE },
      }
    }),
  )
  return people
}

async function compareCases(
  { tx }: Act,
  { cases }: About,
  people: ReadonlyMap<string, IndividuVersi>,
): Promise<Section[]> {
  if (cases.length === 0) return []
  const { rows: steps } = await sql<{
    perkara_id: string
    urutan: number
    tindakan: string
    ke: string
    hari: string
  }>`
    select perkara_id, urutan, tindakan, ke, hari from peristiwa
    where perkara_id = any (${cases.map((one) => one.perkara_id)}::uuid[]) order by urutan`.execute(tx)
  const rows = cases.map(({ perkara_id, individu_id, urutan, status }): Cell[] => {
    const own = steps.filter((step) => step.perkara_id === perkara_id)
    const then = own.find((step) => step.urutan === urutan)?.ke
    const since = own.filter((step) => step.urutan > urutan)
    const text = people.get(individu_id ?? '')?.nama_lengkap ?? kodeOf(perkara_id)
    const now = [
      say(`status.${status}`),
      ...since.map((step) => `${formatTanggal(step.hari)}: ${say(step.tindakan)}`),
    ]
    return [{ text, href: `/petugas/kasus/${perkara_id}` }, then ? say(`status.${then}`) : '', now.join('\n')]
  })
  return [{ title: 'Kasus', columns: ['Orang', 'Di daftar kerja', 'Di register sekarang'], rows }]
}
