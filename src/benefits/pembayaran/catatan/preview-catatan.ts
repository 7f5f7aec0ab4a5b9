import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { formatBantuan } from '../../../records/individu/public.ts'
import type { Catatan, Said } from './catatan-store.ts'
import { findChanges, type Holder, idOf, type Place } from './find-changes.ts'
import { describeBundles, type Bundle } from './tell-catatan.ts'
import { isAboutAct } from './act-notes.ts'
import { findNames, findVillages } from './find-names.ts'
import { findPaid } from '../recorded/find-transfers.ts'
import { lookSent } from '../../../core/perkara/unggahan/look-unggahan.ts'
import { lookSentDeciles } from '../../penetapan/public.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { findListedRecipients } from '../../../intake/impor/public.ts'

/** Names in one table of a page. A larger change is told by its counts too. */
const MOST_NAMED = 200

/** The notes, and who is added to a list, taken off it or replaced on it when they count. */
export async function previewConfirm(act: Act, notes: readonly Catatan[]): Promise<Section[]> {
  const changes: Section[] = []
  const earlier: Section[] = []
  for (const [kode_kabkota, own] of Map.groupBy(notes, (note) => note.kode_kabkota)) {
    const { added, removed, joined, replaced } = await findChanges(act, kode_kabkota, own)
    const before = new Map(replaced.map((one) => [one.after, one.before.individu_id]))
    changes.push(
      ...(await lookPlaces(act, 'keluar', removed)),
      ...(await lookPlaces(act, 'bergabung', joined)),
      ...(await lookPlaces(act, 'diganti', [...before.keys()], before)),
      ...(await lookPlaces(act, 'masuk', await nameAsListed(act, own, added))),
    )
    if (own.some(({ jenis }) => jenis === 'lama')) earlier.push(await lookEarlier(act, kode_kabkota))
  }
  const bundles = await describeBundles(act, notes)
  changes.push(...lookEffects(bundles))
  changes.push(...lookIdentities(bundles))
  changes.push(...lookActs(notes, 'disetujui'))
  const unchanged = { title: say('catatan_bantuan.akibat'), rows: [[say('catatan_bantuan.tanpa_perubahan')]] }
  changes.unshift(...(await lookFiles(act, notes)))
  return [lookNotes(bundles), ...(changes.length > 0 ? changes : [unchanged]), ...earlier]
}

/** A village's head compares the page with the paper, so a family stands under the member whom these files name. */
async function nameAsListed(act: Act, notes: readonly Catatan[], places: Place[]): Promise<Place[]> {
  if (!isVillageRegister(act)) return places
  const listed = await findListedRecipients(
    act,
    notes.map(({ bundel_id }) => bundel_id),
  )
  return places.map((place) => {
    const named = listed.find(
      (one) => one.keluarga_id === place.keluarga_id && one.programs.includes(place.program),
    )
    return place.keluarga_id && named ? { ...place, individu_id: named.individu_id } : place
  })
}

/** The differences that the senders of these notes' files saw. */
async function lookFiles(act: Act, notes: readonly Catatan[]): Promise<Section[]> {
  const files = notes.filter(({ individu_id, jenis }) => individu_id === null || jenis.startsWith('jawaban_'))
  if (files.length === 0) return []
  return [
    ...(await lookSent(act, sql`unggahan_id = any (${files.map(({ bundel_id }) => bundel_id)}::uuid[])`)),
    ...(await lookSentDeciles(
      act,
      sql`catatan_id = any (${files.map(({ catatan_id }) => catatan_id)}::uuid[])`,
    )),
  ]
}

export async function previewRefuse(act: Act, notes: readonly Catatan[]): Promise<Section[]> {
  const effect = { title: say('catatan_bantuan.akibat'), rows: [[say('catatan_bantuan.bila_ditolak')]] }
  const others = notes.some(({ jenis }) => !isAboutAct(jenis)) ? [effect] : []
  return [lookNotes(await describeBundles(act, notes)), ...others, ...lookActs(notes, 'keliru')]
}

/** What follows from each kind of act among the notes: when it is confirmed, with what to do instead; or when it is wrong. */
function lookActs(notes: readonly Catatan[], when: 'disetujui' | 'keliru'): Section[] {
  const kinds = [...new Set(notes.map(({ jenis }) => jenis).filter(isAboutAct))]
  if (kinds.length === 0) return []
  const rows = kinds.flatMap((jenis) => [
    ...(when === 'disetujui' ? [[say(`catatan_bantuan.disetujui.${jenis}`)]] : []),
    [say(`catatan_bantuan.keliru.${jenis}`)],
  ])
  return [{ title: say('catatan_bantuan.akibat'), rows }]
}

function lookEffects(bundles: readonly Bundle[]): Section[] {
  const rows = bundles.flatMap(({ effects }) => effects)
  const columns = [say('label.program'), say('ubahan.tanpa'), say('ubahan.dengan')]
  return rows.length === 0 ? [] : [{ title: say('ubahan.akibat'), columns, rows }]
}

function lookNotes(bundles: readonly Bundle[]): Section {
  return {
    title: say('catatan_bantuan.dipilih'),
    columns: [say('catatan_bantuan.tentang'), say('catatan'), say('catatan_bantuan.oleh')],
    rows: bundles.map(({ title, lines, by }) => [title, lines.join('\n'), by]),
  }
}

/** `before`: who was paid for each place until now. */
async function lookPlaces(
  act: Act,
  change: 'masuk' | 'keluar' | 'bergabung' | 'diganti',
  places: readonly Place[],
  before: ReadonlyMap<Place, string> = new Map(),
): Promise<Section[]> {
  if (places.length === 0) return []
  const named = places.toSorted((a, b) => a.kode_desa.localeCompare(b.kode_desa)).slice(0, MOST_NAMED)
  const ids = named.flatMap((place) => [place.individu_id, before.get(place) ?? place.individu_id])
  const nameOf = await findNames(act, ids)
  const villageOf = await findVillages(act, named)
  const rows = named.map((place): Cell[] => {
    const [nama, old] = [nameOf(place.individu_id), before.get(place)]
    const who = old ? say('catatan_bantuan.menjadi', { semula: nameOf(old), nama }) : nama
    const isHidden = nama === nameOf(null)
    return [who, formatBantuan(place.program), isHidden ? '' : (villageOf.get(place.kode_desa) ?? '')]
  })
  const counts = [...Map.groupBy(places, ({ program }) => program)].map(([program, own]) =>
    say('catatan_bantuan.per_program', { bantuan: formatBantuan(program), jumlah: own.length }),
  )
  const rest = places.length - named.length
  return [
    {
      title: say(`catatan_bantuan.${change}`, { rincian: counts.join(', ') }),
      columns: [say('nama'), say('label.program'), say('catatan_bantuan.desa')],
      rows: rest > 0 ? [...rows, [say('catatan_bantuan.lainnya', { jumlah: rest }), '', '']] : rows,
    },
  ]
}

/** The name and NIK that lists show, beside those that they will. */
function lookIdentities(bundles: readonly Bundle[]): Section[] {
  const rows = bundles.flatMap(({ identities }) => identities)
  if (rows.length === 0) return []
  return [
    {
      title: say('catatan_bantuan.identitas_berubah'),
      columns: [say('catatan_bantuan.semula'), say('catatan_bantuan.sesudahnya')],
      rows,
    },
  ]
}

/** Of the earlier facts, those that one officer typed in, newest first: a mistake or a favour is most likely among them. */
async function lookEarlier(act: Act, kode_kabkota: string): Promise<Section> {
  const { rows } = await sql<
    Omit<Holder & Said, 'catatan_id' | 'sumber' | 'jumlah'> & { pencatat: string | null }
  >`
    select b.individu_id, b.keluarga_id, b.program, b.status, b.tanggal_sumber, g.nama as pencatat
    from kepesertaan b left join petugas g on g.petugas_id = b.petugas_id
    where b.kode_kabkota = ${kode_kabkota} and b.warisan and b.sumber = 'petugas'
    order by b.created_at desc, b.kepesertaan_id limit ${MOST_NAMED}`.execute(act.tx)
  const paid = await findPaid(act, kode_kabkota, rows)
  const nameOf = await findNames(
    act,
    [...paid.values()].map(({ individu_id }) => individu_id),
  )
  return {
    title: say('catatan_bantuan.lama_diketik'),
    columns: [say('catatan'), say('catatan_bantuan.oleh')],
    rows: rows.map((row) => [
      say('catatan_bantuan.satu', {
        nama: nameOf(paid.get(idOf(row))?.individu_id ?? null),
        bantuan: formatBantuan(row.program),
        keadaan: say(`keadaan_bantuan.${row.status}`),
        tanggal: formatTanggal(row.tanggal_sumber),
      }),
      row.pencatat ?? '',
    ]),
  }
}
