import { sql } from 'kysely'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { findKeptVersions } from '../../../core/penduduk/identitas-penerima.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { findHeld, findPlaces, findWhose, type KnownDownload, type Place } from '../held-places.ts'
import { findCards } from '../payees/place-cards.ts'
import type { Removal, Split } from '../payees/recipients.ts'
import { findReceiver } from '../recorded/sent-rounds.ts'
import type { Part } from './split-list.ts'

/** A place as a download gave it to its receiver. */
interface Copied extends Place {
  download: KnownDownload
}

/**
 * The rows that this receiver has and must stop paying, because their payee is sealed or their place is the head's. Each ends
 * as a mover's does, and says only what the receiver had. As the system.
 */
export async function findSealedRemovals(act: Act, part: Part, { held }: Split): Promise<Removal[]> {
  if (part.isi_daftar === 'dilindungi') return []
  const standing = await findStanding(act, part, held)
  if (standing.length === 0) return []
  const ids = standing.map(({ individu_id }) => individu_id)
  const [versions, kept] = [await findVersionsBulk(act, ids), await findKeptVersions(act, ids)]
  const cardOf = await findCards(act, standing)
  const removals: Removal[] = []
  for (const place of standing) {
    const own = versions.get(place.individu_id) ?? []
    const had = await findVersionSent(act, place, own)
    if (!had || (await wasWithheld(act, place))) continue
    const unconfirmed = kept.get(place.individu_id)
    const { nik, nama_lengkap } = unconfirmed && unconfirmed.versi < had.versi ? unconfirmed : had
    // a card begins with the district that issued it
    const [card, district] = [cardOf(place), own.at(-1)?.kode_desa.slice(0, 6) ?? '']
    const no_kk = !had.kode_desa.startsWith(district) && card?.startsWith(district) ? null : card
    removals.push({ ...place, fakta: { ...had, nik, nama_lengkap }, no_kk })
  }
  return removals
}

async function findStanding(act: Act, part: Part, held: readonly string[]): Promise<Copied[]> {
  const whose = await findWhose(act, part, held)
  if (!whose.individuIds) return []
  const isHidden = ({ id, isSealed }: Place): boolean => isSealed || held.includes(id)
  const isInside = ({ kode_desa }: Place): boolean => kode_desa.startsWith(part.wilayah)
  const downloads = await findOwnDownloads(act, part)
  const copies = new Map<string, Copied>()
  for (const own of Map.groupBy(downloads, ({ periode, urutan }) => `${periode} ${urutan}`).values())
    for (const place of own[0] ? await findPlaces(act, own[0], whose) : []) {
      const download = own.findLast((one) => covers(one, place) && !one.tempat.includes(place.id))
      if (download) copies.set(place.id, { ...place, download })
    }
  for (const place of await findPlaces(act, part, whose))
    if (isInside(place) && !isHidden(place)) copies.delete(place.id)
  const isEnded = (place: Copied): boolean =>
    downloads.some(
      (one) =>
        one.periode > place.download.periode &&
        one.periode < part.periode &&
        covers(one, place) &&
        (endsAll(one) || !one.tempat.includes(place.id)),
    )
  // a month that has gone out stays the receiver's, and a whole list ends only rows of the list before
  const isDue = ({ download: { periode } }: Copied): boolean =>
    part.isi_daftar === 'perubahan' ? periode < part.periode : periode === part.periode_lalu
  return [...copies.values()].filter((one) => isInside(one) && isHidden(one) && isDue(one) && !isEnded(one))
}

/** This receiver's, from the last earlier list that left it nothing stale. Oldest list first. */
async function findOwnDownloads(act: Act, part: Part): Promise<KnownDownload[]> {
  const receiver = await findReceiver(act, part)
  const region = part.wilayah.startsWith(part.kode_kabkota) ? part.wilayah : part.kode_kabkota
  const own = (await findHeld(act, part, '')).downloads
    .filter((one) => one.receiver === receiver && one.isi_daftar !== 'dilindungi')
    .filter(({ wilayah }) => region.startsWith(wilayah) || wilayah.startsWith(region))
    .toSorted((a, b) => a.periode.localeCompare(b.periode))
  const start = own.findLast(
    (one) => one.periode < part.periode && endsAll(one) && region.startsWith(one.wilayah),
  )
  return own.filter(({ periode }) => periode >= (start?.periode ?? '') && periode <= part.periode)
}

function covers({ wilayah }: KnownDownload, { kode_desa }: Place): boolean {
  return kode_desa.startsWith(wilayah)
}

function endsAll({ isi_daftar, hasRemovals }: KnownDownload): boolean {
  return isi_daftar === 'semua' || hasRemovals
}

/** Her facts at the time of the download. A later address may be her shelter's. */
async function findVersionSent(
  { tx }: Act,
  { individu_id, download }: Copied,
  versions: readonly IndividuVersi[],
): Promise<IndividuVersi | undefined> {
  const { rows } = await sql<{ versi: number | null }>`select min(versi) as versi from individu_versi
    where kode_kabkota = ${download.kode_kabkota} and individu_id = ${individu_id} and created_at >= ${download.waktu}`.execute(
    tx,
  )
  return versions.find(({ versi }) => versi === rows[0]?.versi) ?? versions.at(-1)
}

/** Then the download had ended her row, or lacked it. */
async function wasWithheld({ tx }: Act, { individu_id, download }: Copied): Promise<boolean> {
  const { rows } = await sql`select susulan_id from susulan
    where kode_kabkota = ${download.kode_kabkota} and program = ${download.program} and individu_id = ${individu_id}
      and periode = ${monthOf(download.periode)} and sebab = 'ditahan' and waktu <= ${download.waktu}`.execute(
    tx,
  )
  return rows.length > 0
}
