import { sql } from 'kysely'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { addDays } from '../../../platform/lib/date.ts'
import type { OfficeBahasa } from '../../../platform/lib/language.ts'
import { formatTanggal, formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { formatText, type TextKey, wordsIn } from '../../../platform/lib/words/words.ts'
import { sayProgram } from '../../../core/aturan/program-name.ts'
import { plainRows } from '../../../core/export/write-file.ts'
import { wordsOfStatus, wordsOfStep } from '../../../core/perkara/citizen/citizen-texts.ts'
import { findShownDue } from '../../../core/perkara/read-due.ts'
import { readSteps } from '../../../core/perkara/read-steps.ts'
import { dateOf, lastOf } from '../../../core/periode/wib.ts'
import { findAlasan } from '../../../core/aturan/find-alasan.ts'
import { REFUSED, usulan } from '../../../intake/usulan/public.ts'
import { keberatan } from '../../../oversight/keberatan/steps.ts'
import { holderActor } from '../../../administration/akses/ticket/holder.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import { listAllowed } from '../../citizen/case/sections/companion-section.tsx'
import { sayAlasan } from '../../citizen/case/words/reason-words.ts'
import type { FollowedCase } from '../case/follow-case.ts'
import { countDays } from '../list/filters.ts'
import { formatNextStep, formatRefusal, formatClientStanding } from '../list/standing-words.ts'
import type { PendampingDeps } from '../request-session.ts'
import type { PendampingPaper, PaperTable } from './send-paper.ts'

type Key = TextKey extends infer K ? (K extends `dampingan.berkas.${infer Rest}` ? Rest : never) : never

/** The tables' columns. */
const WIDTHS = {
  langkah: { tanggal: 20, kegiatan: 42, batas: 20, terlambat: 14 },
  putusan: { hal: 24, isi: 72 },
  keberatan: { tanggal: 20, tentang: 20, hasil: 20, jawaban: 36 },
  persetujuan: { tanggal: 20, cara: 20, untuk: 36, sampai: 20 },
} as const satisfies Partial<Record<Key, Partial<Record<Key, number>>>>

/** One case for the Ombudsman or a lawyer. It tells no more than her page of it, and has no scan. */
export async function writeDossier(
  deps: PendampingDeps,
  pendamping: Pendamping,
  followed: FollowedCase,
  bahasa: OfficeBahasa,
): Promise<PendampingPaper> {
  const { client, own, consents, today } = followed
  const say = (key: Key): string => formatText(bahasa, `dampingan.berkas.${key}`)
  const { kasus, pendamping: kata } = wordsIn(bahasa)
  const table = (name: keyof typeof WIDTHS, rows: readonly (readonly string[])[]): PaperTable => ({
    name: say(name),
    columns: Object.entries(WIDTHS[name]).map(([key, width]) => [say(key as Key), width]),
    rows: plainRows(rows),
  })
  const { steps, appeals, earlier } = await runAct(deps, holderActor(client), async (act) => ({
    steps: await listDatedSteps(act, followed, bahasa),
    appeals: await listAnswers(act, followed, bahasa),
    earlier: await listEarlierRefusals(act, followed, bahasa),
  }))
  const decision = [
    ...earlier,
    [kasus.alasan, own.reason ? sayAlasan(bahasa, own.reason).kata : formatRefusal(bahasa, client)],
    [kasus.perkara.penjelasan, client.isRefused ? (own.words ?? '') : ''],
    [kasus.dasar, own.reason?.dasar ?? ''],
    [say('batas_keberatan'), client.contestUntil === null ? '' : formatTanggal(bahasa, client.contestUntil)],
  ]
  const given = consents.map((one) => [
    formatTanggalOf(bahasa, one.waktu),
    kata.setuju.caraKata[one.cara],
    listAllowed(bahasa, { ...one, isShared: one.lembaga_id !== null }).join('. '),
    formatTanggal(bahasa, addDays(one.sampai, -1)),
  ])
  return {
    bahasa,
    judul: say('judul'),
    tentang: [
      [kata.warga.kolom.warga, client.nama],
      [kata.warga.kolom.desa, deps.wilayah.path(client.kode_desa).toReversed().join(', ')],
      [kasus.tiket, client.tiket],
      [kasus.status, formatClientStanding(bahasa, client)],
      [kata.terima.pendamping, `${consents.at(-1)?.nama ?? pendamping.nama}, ${pendamping.lembaga}`],
      [say('dicetak'), formatTanggal(bahasa, today)],
    ],
    tables: [
      table('langkah', steps),
      table(
        'putusan',
        decision.filter(([, text]) => text !== ''),
      ),
      table('keberatan', appeals),
      table('persetujuan', given),
    ],
    catatan: [say('catatan')],
  }
}

interface StoredStep {
  perkara_id: string
  urutan: number
  dari: string
  periode: string
  tenggat_sebelum: Date | null
}

/** The steps of her page, each beside the day by which it was due, and then the step that is awaited. */
async function listDatedSteps(
  act: Act,
  { client, own, today }: FollowedCase,
  bahasa: OfficeBahasa,
): Promise<string[][]> {
  const { rows } = await sql<StoredStep>`
    select perkara_id, urutan, dari, periode, tenggat_sebelum from peristiwa
    where perkara_id = any (${own.steps.flatMap(({ perkara_id }) => perkara_id ?? [])}::uuid[])
      and kode_kabkota = ${client.kode_kabkota}`.execute(act.tx)
  const beside = (until: string | null, day: string): string[] => {
    const jumlah = until === null ? 0 : countDays(until, day)
    return [
      until === null ? '' : formatTanggal(bahasa, until),
      jumlah > 0 ? formatText(bahasa, 'dampingan.berkas.hari', { jumlah }) : '',
    ]
  }
  const taken = own.steps.map(({ jenis, tindakan, waktu, perkara_id, urutan, dokumen }, at) => {
    const stored = rows.find((one) => one.perkara_id === perkara_id && one.urutan === urutan)
    const since = { now: own.steps[at - 1]?.waktu ?? waktu }
    // a party outside this installation was given no date
    const limit =
      stored && !dokumen
        ? findShownDue(since, {
            status: stored.dari,
            periode: stored.periode,
            tenggat: stored.tenggat_sebelum,
          })
        : null
    return [
      formatTanggalOf(bahasa, waktu),
      wordsOfStep(bahasa, jenis, tindakan),
      ...beside(limit && dateOf(lastOf(limit)), dateOf(waktu)),
    ]
  })
  const { turn } = client
  return turn && turn.party !== 'anda'
    ? [...taken, ['', formatNextStep(bahasa, client), ...beside(turn.until, today)]]
    : taken
}

/** The refusals that no longer hold, such as one that an appeal has overturned. */
async function listEarlierRefusals(
  act: Act,
  { client }: FollowedCase,
  bahasa: OfficeBahasa,
): Promise<string[][]> {
  if (!client.isHeard) return []
  const steps = await readSteps(act, usulan, client)
  return steps
    .filter(({ ke, urutan, alasan }) => REFUSED.includes(ke) && alasan !== null && urutan !== client.urutan)
    .map(({ waktu, alasan, kata }) => [
      formatText(bahasa, 'dampingan.berkas.ditolak', { tanggal: formatTanggalOf(bahasa, waktu) }),
      joinReason(sayAlasan(bahasa, findAlasan(alasan ?? '')).kata, kata ?? ''),
    ])
}

/** An officer's words often begin with the reason's own. */
function joinReason(reason: string, words: string): string {
  return words.startsWith(reason) ? words : `${reason} ${words}`.trim()
}

async function listAnswers(act: Act, { client }: FollowedCase, bahasa: OfficeBahasa): Promise<string[][]> {
  const rows: string[][] = []
  for (const contest of client.appeals) {
    const answer =
      client.isHeard && contest.tenggat === null
        ? (await readSteps(act, keberatan, contest)).at(-1)
        : undefined
    rows.push([
      formatTanggalOf(bahasa, contest.created_at),
      contest.program === null
        ? wordsIn(bahasa).kertas.keberatan.keputusan
        : sayProgram(bahasa, contest.program),
      wordsOfStatus(bahasa, contest).nama,
      answer?.kata ?? '',
    ])
  }
  return rows
}
