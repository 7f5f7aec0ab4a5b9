import { sql } from 'kysely'
import type { Cell, Choice, Look, Section } from '../../../core/perkara/look.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { inForce } from '../../../core/petugas/petugas-store.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { say } from '../../../platform/lib/language.ts'
import {
  type Lembaga,
  type ListedPendamping,
  listLembaga,
  listPendamping,
  stopOf,
  type Term,
} from './read-lembaga.ts'

export const LEMBAGA_PAGE = '/petugas/lembaga'

/** The organisations of the head's regency and their companions, by a part of the name. The id of either shows that one, with every act on it. */
export async function lookLembaga(act: Act, find: string): Promise<Look> {
  const today = dateOf(act.now)
  const all = await listLembaga(act)
  if (all.length === 0) return { sections: [{ title: say('noun.lembaga'), rows: [[say('lembaga.kosong')]] }] }
  const people = await listPendamping(act)
  const lembaga = all.find(({ lembaga_id }) => lembaga_id === find)
  const pendamping = people.find(({ pendamping_id }) => pendamping_id === find)
  if (pendamping)
    return { sections: [formatPendampingActs(pendamping), formatPeople([pendamping], all, today)] }
  if (lembaga) {
    const tables = [formatOrganisations([lembaga], today), formatPeople(people, [lembaga], today)]
    return { sections: [formatLembagaActs(lembaga), ...tables] }
  }
  const isFound = ({ nama }: Term) => nama.toLowerCase().includes(find.trim().toLowerCase())
  return {
    sections: [
      formatOrganisations(all.filter(isFound), today),
      formatPeople(people.filter(isFound), all, today),
    ],
  }
}

function formatOrganisations(list: readonly Lembaga[], today: string): Section {
  const columns = ['nama_lembaga', 'dasar', 'lembaga.wilayah', 'lembaga.batas', 'keadaan', 'pendamping_id']
  const wilayah = loadWilayah()
  return {
    title: say('lembaga.daftar'),
    columns: columns.map((key) => say(key)),
    rows: list.map((one) => [
      { text: one.nama, href: `${LEMBAGA_PAGE}?cari=${one.lembaga_id}` },
      one.dasar,
      one.kecamatan.map((kode) => wilayah.nama(kode)).join(', '),
      linkTo('changeLembaga', one, say('lembaga.sehari', { jumlah: one.batas_harian })),
      formatState(one, stopOf(one, today), say('lembaga.berlaku')),
      stopOf(one, today) ? '' : linkTo('invitePendamping', one),
    ]),
  }
}

function formatPeople(people: readonly ListedPendamping[], of: readonly Lembaga[], today: string): Section {
  const rows = people.flatMap((one): Cell[][] => {
    const lembaga = of.find(({ lembaga_id }) => lembaga_id === one.lembaga_id)
    if (!lembaga) return []
    const stop = stopOf(one, today) ?? stopOf(lembaga, today)
    const name = { text: one.nama, href: `${LEMBAGA_PAGE}?cari=${one.pendamping_id}` }
    const state = formatState(one, stop, say(`cara_masuk.${one.cara_masuk}`))
    const place = one.koordinator ? { text: lembaga.nama, tag: say('lembaga.koordinator') } : lembaga.nama
    return [[name, place, state, stop ? '' : linkTo('renewPendamping', one)]]
  })
  const columns = ['nama', 'lembaga_id', 'keadaan', 'kolom.bantu']
  return { title: say('pendamping_id'), columns: columns.map((key) => say(key)), rows }
}

function formatState({ sampai }: Term, stop: ReturnType<typeof stopOf>, working: string): Cell {
  const text = sampai ? `${say('lembaga.hari_terakhir', { hari: formatTanggal(addDays(sampai, -1)) })} ` : ''
  return stop ? { text, tag: say(`lembaga.${stop}`), tone: 'warn' } : { text, tag: working }
}

function formatLembagaActs(one: Lembaga): Section {
  const pause = one.isSuspended ? 'restoreLembaga' : 'suspendLembaga'
  return formatActs(one, ['invitePendamping', 'changeLembaga', pause, 'endLembaga'])
}

function formatPendampingActs(one: ListedPendamping): Section {
  const pause = one.isSuspended ? 'restorePendamping' : 'suspendPendamping'
  const lead = one.koordinator ? 'relieveCoordinator' : 'appointCoordinator'
  return formatActs(one, ['renewPendamping', lead, pause, 'endPendamping'])
}

function formatActs(one: Lembaga | ListedPendamping, acts: readonly string[]): Section {
  return {
    title: one.nama,
    rows: acts.map((tindakan) => [linkTo(tindakan, one)]),
    next: { href: LEMBAGA_PAGE, text: say('lembaga.semua') },
  }
}

function linkTo(tindakan: string, one: Lembaga | ListedPendamping, text: string = say(tindakan)): Cell {
  const id = 'pendamping_id' in one ? `pendamping_id=${one.pendamping_id}` : `lembaga_id=${one.lembaga_id}`
  const known =
    tindakan === 'changeLembaga' && 'batas_harian' in one ? `&batas_harian=${one.batas_harian}` : ''
  return { text, hiddenText: one.nama, href: `${LEMBAGA_PAGE}/${tindakan}?${id}${known}` }
}

export async function chooseLembaga(act: Act): Promise<Choice[]> {
  return (await listLembaga(act)).map(({ lembaga_id, nama }) => ({ value: lembaga_id, text: nama }))
}

export async function choosePendamping(act: Act): Promise<Choice[]> {
  const names = new Map((await listLembaga(act)).map(({ lembaga_id, nama }) => [lembaga_id, nama]))
  return (await listPendamping(act)).map(({ pendamping_id, lembaga_id, nama }) => ({
    value: pendamping_id,
    text: `${nama}, ${names.get(lembaga_id) ?? ''}`,
  }))
}

/** The current districts of the officer's regencies. */
export async function chooseKecamatan({ actor }: Act): Promise<Choice[]> {
  return actor.kabkota
    .split(',')
    .flatMap((kode) => loadWilayah().children(kode))
    .toSorted((a, b) => a.nama.localeCompare(b.nama, 'id'))
    .map(({ kode, nama }) => ({ value: kode, text: say('kecamatan', { nama }) }))
}

/** All officers of these regencies who are no companion yet. */
export async function chooseOfficers({ tx, actor }: Act): Promise<Choice[]> {
  const { rows } = await sql<Choice>`
    select p.petugas_id as value, p.nama as text from petugas p
    where exists (select from penugasan g where g.petugas_id = p.petugas_id and ${inForce('g')}
        and left(g.kode_wilayah, 4) = any (${actor.kabkota.split(',')}::text[]))
      and not exists (select from pendamping d where d.petugas_id = p.petugas_id)
    order by p.nama, p.petugas_id`.execute(tx)
  return rows
}
