import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf, monthOf, previousPeriode } from '../../../core/periode/wib.ts'
import type { Download } from './download-store.ts'
import { findPlaces, type Held, type KnownDownload, type List, type Place } from '../held-places.ts'

/**
 * For each of the head's places that has gone out on another list of the month, the sentence that says on which. `held` has all
 * downloads of the programme. A download is no payment, so the row stays on the head's list, with its amount apart.
 */
export async function findEarlier(
  act: Act,
  list: List & { berkas_id: string },
  { places, downloads }: Held,
): Promise<Map<string, string>> {
  // the same link gives the same file, until the list grows: then it is a second list
  const others = downloads.filter(({ berkas_id, tempat }) => {
    const had = new Set(tempat)
    return berkas_id !== list.berkas_id || places.some(({ id }) => !had.has(id))
  })
  const ofMonth = others.filter(({ periode }) => monthOf(periode) === monthOf(list.periode))
  const earlier = new Map<string, string>()
  for (const download of new Set([...ofMonth.filter(isSure), ...ofMonth, ...findStanding(others, list)])) {
    const open = places.filter(({ id }) => !earlier.has(id))
    for (const { id } of await findCarried(act, download, open))
      earlier.set(id, formatEarlier(download, list))
  }
  return earlier
}

function isSure({ isWhole, isExact, isi_daftar }: Download): boolean {
  return isWhole && isExact && isi_daftar !== 'perubahan'
}

/** Who takes only changes goes on paying from the last whole list, and no list tells them that somebody was sealed. */
function findStanding(downloads: readonly KnownDownload[], { periode }: List): KnownDownload[] {
  const forBanks = downloads.filter(({ isi_daftar }) => isi_daftar !== 'dilindungi')
  return [...Map.groupBy(forBanks, ({ receiver, wilayah }) => `${receiver} ${wilayah}`).values()].flatMap(
    (own) => {
      const last = own.at(-1)
      if (last?.isi_daftar !== 'perubahan' || last.periode < previousPeriode(monthOf(periode))) return []
      const start = own.findLastIndex(({ isi_daftar }) => isi_daftar === 'semua')
      return own.slice(Math.max(start, 0))
    },
  )
}

/** Those of these places that a download had, or may have had. */
export async function findCarried(
  act: Act,
  download: KnownDownload,
  places: readonly Place[],
): Promise<Place[]> {
  const tempat = new Set(download.tempat)
  const isHeads = download.isi_daftar === 'dilindungi'
  const possible = places.filter(({ id }) =>
    isHeads ? tempat.has(id) || !download.isExact : !tempat.has(id),
  )
  const then = await findPlaces(act, download, {
    individuIds: possible.map(({ individu_id }) => individu_id),
    keluargaIds: possible.map(({ keluarga_id }) => keluarga_id),
    before: new Date(download.waktu.getTime() + (download.isExact ? 1 : DAY_MS)),
  })
  const had = new Set(then.filter((one) => one.kode_desa.startsWith(download.wilayah)).map(({ id }) => id))
  return possible.filter(({ id }) => had.has(id))
}

function formatEarlier(download: KnownDownload, { periode }: List): string {
  const isStanding = download.isi_daftar === 'perubahan' || monthOf(download.periode) !== monthOf(periode)
  return isStanding ? say('sudah_keluar.perubahan', describe(download)) : formatCarrier(download)
}

/** What `sudah_keluar` says of a row that this download had. */
export function formatCarrier(download: Download): string {
  const whose = download.isi_daftar === 'dilindungi' ? 'dilindungi' : 'bank'
  return say(`sudah_keluar.${whose}${isSure(download) ? '' : '.mungkin'}`, describe(download))
}

function describe({ nama, waktu }: Download): Record<'nama' | 'hari', string> {
  return { nama, hari: formatTanggal(dateOf(waktu)) }
}
