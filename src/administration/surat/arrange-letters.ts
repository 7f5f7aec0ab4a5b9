import type { Act } from '../../platform/audit/act.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { comparePlaces, type Place, readPlace } from '../../core/penduduk/cells/read-place.ts'
import { shownName } from '../../core/penduduk/individu.ts'
import { findStatedByTeam } from './find-stated.ts'
import { findNoticeGuardians } from './letter-guardians.ts'
import type { Surat } from './surat.ts'

/** One piece of paper. */
export interface Letter {
  surat_id: string
  /** A notice of the person whom it is addressed to, or after whom their family is called. */
  first: Surat
  /** Head of the family first, the dead last; each person's oldest first. */
  notices: readonly Surat[]
  /** It is for several people, or about somebody who has died. */
  isForFamily: boolean
  /** It is one adult's own letter, and also holds the results of children whose letters she reads. */
  hasWards: boolean
  /** The adult to whom it goes, if it is only about children. */
  guardian?: { individu_id: string; nama: string }
  /** False for a case team's neutral letter, which does not say where the person lives. */
  hasAddress: boolean
  alamat: string | null
  place: Place
}

/**
 * Groups notices into letters, in the order of village, hamlet, RW and RT; those of a case team come last. A letter knows only the
 * people whose notices it holds, so it can't hint at another member.
 */
export async function arrangeLetters(act: Act, notices: readonly Surat[]): Promise<Letter[]> {
  const groups = [...Map.groupBy(notices.toSorted(compareMembers), (one) => one.surat_id).values()]
  const addressed = [...new Set(notices.flatMap((one) => (one.isOpen ? [one.individu_id] : [])))]
  const stated = new Set(await findStatedByTeam(act, notices))
  const located = [...new Set([...addressed, ...stated.values().map(({ individu_id }) => individu_id)])]
  const facts = located.length === 0 ? null : await findFaktaBulk(act, located)
  const guardians = await findNoticeGuardians(act, addressed)
  const letters = groups.flatMap((own): Letter[] => {
    const hasWards = own.some(
      (one) => one.antar !== null && own.some(({ individu_id }) => individu_id !== one.individu_id),
    )
    const first = (hasWards && own.find((one) => !guardians.has(one.kabar_id))) || own[0]
    if (!first) return []
    const adult = guardians.get(first.kabar_id)
    const reader =
      own.every((one) => guardians.get(one.kabar_id)?.individu_id === adult?.individu_id) && adult
    const hasAddress = first.isOpen || own.every((one) => stated.has(one))
    const alamat =
      (reader && reader.kode_desa === first.kode_desa && reader.alamat) ||
      (hasAddress && own.map((one) => facts?.get(one.individu_id)?.alamat).find(Boolean)) ||
      null
    const isForFamily = !hasWards && own.some((one) => one.isDead || one.individu_id !== first.individu_id)
    const letter = {
      surat_id: first.surat_id,
      first,
      notices: own,
      isForFamily,
      hasWards,
      hasAddress,
      alamat,
      place: readPlace(alamat),
    }
    return [
      reader ? { ...letter, guardian: { individu_id: reader.individu_id, nama: shownName(reader) } } : letter,
    ]
  })
  return letters.toSorted(compareLetters)
}

/** Before the children: who proposed her family has no recorded place in it. */
const NO_RELATION = 3.5

function compareMembers(a: Surat, b: Surat): number {
  return (
    Number(a.isDead) - Number(b.isDead) ||
    (a.hubungan_keluarga ?? NO_RELATION) - (b.hubungan_keluarga ?? NO_RELATION) ||
    (a.tanggal_lahir ?? '').localeCompare(b.tanggal_lahir ?? '') ||
    a.individu_id.localeCompare(b.individu_id)
  )
}

function compareLetters({ first: a, place: here }: Letter, { first: b, place: there }: Letter): number {
  if (!a.isOpen || !b.isOpen)
    return Number(b.isOpen) - Number(a.isOpen) || a.created_at.getTime() - b.created_at.getTime()
  return (
    a.desa.localeCompare(b.desa, 'id') ||
    a.kode_desa.localeCompare(b.kode_desa) ||
    comparePlaces(here, there) ||
    (a.nama_lengkap ?? '').localeCompare(b.nama_lengkap ?? '', 'id')
  )
}
