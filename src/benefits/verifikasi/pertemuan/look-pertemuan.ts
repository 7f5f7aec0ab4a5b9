import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf, lastOf } from '../../../core/periode/wib.ts'
import { findInterpreters } from '../../../core/petugas/find-interpreters.ts'
import { linkCases } from '../../../core/perkara/case-names.ts'
import type { Cell, Look, Section } from '../../../core/perkara/look.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import {
  findComing,
  findPertemuan,
  findTold,
  type Janji,
  type Pertemuan,
  type Stored,
} from '../../../intake/usulan/public.ts'
import { WAITING } from '../kunjungan/visit-villages.ts'
import {
  AT_STAKE,
  type Awaited,
  isUnheard,
  listUnarranged,
  listUnmet,
  meetingAddress,
} from './meeting-work.ts'
import { findHeldRefusal, lookHeldRefusal } from './held-refusal.ts'
import { MEETING } from './record-meetings.ts'
import { findUnmet } from './unmet-needs.ts'

const READERS: readonly string[] = ['petugas_lapangan', 'verifikator', 'kepala_opd']

/** On a case: what was arranged, how its meetings went, and what is still to be met. */
export async function lookPertemuan(act: Act, perkara: PerkaraRow): Promise<Section[]> {
  const { perkara_id, jenis, status, jalur } = perkara
  const isInVillage = jenis === 'usulan' && status === 'daftar_awal'
  if (!READERS.includes(act.actor.peran)) return isInVillage ? lookForVillage(act, perkara) : []
  const meetings = (await findPertemuan(act, 'hasil', [perkara_id])).get(perkara_id) ?? []
  const unmet = (await findUnmet(act, [perkara])).get(perkara_id) ?? []
  const isAwaited = jenis === 'usulan' && WAITING.includes(`${status} ${jalur}`)
  const isRefused = unmet.length > 0 && (await isUnheard(act, perkara))
  const isAtStake = AT_STAKE[jenis]?.includes(status) === true
  const sent = isAtStake || isInVillage ? await lookHeldRefusal(act, perkara, unmet.length > 0) : []
  const isHeld =
    isRefused || (unmet.length > 0 && (isAtStake || (await findHeldRefusal(act, perkara)) !== undefined))
  const mayRecord = isHeld && act.actor.peran === 'petugas_lapangan'
  const rows = [
    ...(isHeld
      ? [
          [
            say('pertemuan.belum'),
            {
              text: say(isRefused ? 'pertemuan.ditolak_desa' : 'pertemuan.ditahan'),
              tag: formatNeeds(unmet),
              tone: 'warn',
            } as const,
          ],
        ]
      : []),
    ...sent,
    ...(isHeld && !mayRecord ? [[say('pertemuan.siapa_menemui'), say('pertemuan.petugas_lapangan')]] : []),
    ...(isAwaited ? await lookJanji(act, perkara, unmet) : []),
    ...meetings.toReversed().map((one) => [formatTanggal(one.tanggal), formatMeeting(one)]),
  ]
  const next = {
    href: meetingAddress(perkara_id),
    text: say('recordPertemuan'),
  }
  return rows.length === 0 ? [] : [{ title: say('pertemuan.judul'), rows, ...(mayRecord && { next }) }]
}

async function lookForVillage(act: Act, perkara: PerkaraRow): Promise<Section[]> {
  if (act.actor.peran !== 'operator_desa') return []
  const rows = await lookHeldRefusal(act, perkara, (await findUnmet(act, [perkara])).size > 0)
  return rows.length === 0 ? [] : [{ title: say('ditunda.judul'), rows }]
}

async function lookJanji(act: Act, perkara: PerkaraRow, unmet: readonly Need[]): Promise<Cell[][]> {
  const janji = (await findComing(act, [perkara.perkara_id])).get(perkara.perkara_id)
  const rows: Cell[][] = janji ? [[say('pertemuan.janji'), formatJanji(janji)]] : []
  if (unmet.includes('isyarat') && !janji?.juru_bahasa) {
    const { names } = await findInterpreters(act, perkara.kode_kabkota)
    rows.push([say('pertemuan.juru_kantor'), names.join('; ') || say('pertemuan.juru_belum_ada')])
  }
  if ((janji || unmet.length > 0) && (await findTold(act, perkara)).isDayOnly)
    rows.push([say('pertemuan.halamannya'), say('pertemuan.hari_saja')])
  return rows
}

/** Empty choices, with which a visitor's form leaves out its questions about a meeting when no need waits for one. */
export async function hideMeeting(act: Act, perkara: PerkaraRow): Promise<NonNullable<Look['choices']>> {
  if (act.actor.peran !== 'petugas_lapangan' || (await findUnmet(act, [perkara])).size > 0) return {}
  return Object.fromEntries(Object.keys(MEETING).map((name) => [name, []]))
}

/** For officers. */
export function formatJanji({
  tanggal,
  pukul,
  tempat,
  tautan_video,
  juru_bahasa,
  nama_pendamping,
}: Stored<Janji>): string {
  const parts = [
    `${[formatTanggal(tanggal), pukul, tempat].filter(Boolean).join(', ')}.`,
    juru_bahasa && say('pertemuan.juru', { nama: juru_bahasa }),
    nama_pendamping && say('arahan.pendampingnya', { siapa: nama_pendamping }),
    tautan_video && say('pertemuan.tautan', { tautan: tautan_video }),
  ]
  return parts.filter(Boolean).join(' ')
}

function formatMeeting({ isFound, asked, met, helper, isSelf, isVideo }: Pertemuan): string {
  const missed = isFound && met ? asked.filter((need) => !met.includes(need)) : []
  const parts = [
    isFound ? say(isVideo ? 'pertemuan.video' : 'pertemuan.ditemui') : say('pertemuan.tidak_ditemukan'),
    met === null && asked.length > 0 && say('pertemuan.tidak_dicatat'),
    met?.length &&
      say(isFound ? 'pertemuan.terpenuhi' : 'pertemuan.disiapkan', { kebutuhan: formatNeeds(met) }),
    missed.length > 0 && say('pertemuan.tidak_terpenuhi', { kebutuhan: formatNeeds(missed) }),
    helper && say('pertemuan.dibantu', { nama: helper }),
    isSelf !== null && say(isSelf ? 'pertemuan.sendiri' : 'pertemuan.dijawabkan'),
  ]
  return parts.filter(Boolean).join(' ')
}

export function formatNeeds(needs: readonly Need[]): string {
  return needs.map((need) => say(`akomodasi.${need}`)).join('; ')
}

/** The two lists of work, for the page of visits. */
export async function lookMeetingWork(act: Act): Promise<Section[]> {
  if (!READERS.includes(act.actor.peran)) return []
  return [
    ...(await lookAwaited(act, say('tugas.janji'), await listUnarranged(act))),
    ...(await lookAwaited(act, say('tugas.belum_terpenuhi'), await listUnmet(act))),
  ]
}

/** It names no need: a list is read over shoulders, and may have somebody who hides. */
async function lookAwaited(act: Act, title: string, list: readonly Awaited[]): Promise<Section[]> {
  if (list.length === 0) return []
  const linkOf = await linkCases(act, list, 'kunjungan')
  const rows = list.map(({ perkara_id, due, href }) => {
    const link = linkOf(perkara_id)
    return [typeof link === 'string' ? link : { ...link, href }, formatTanggal(dateOf(lastOf(due)))]
  })
  return [{ title, columns: [say('pertemuan.siapa'), say('pertemuan.batas')], rows }]
}
