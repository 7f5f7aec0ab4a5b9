import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { groupFamilies, type Member } from '../../../core/perkara/families.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { comparePlaces, type Place, readPlace } from '../../../core/penduduk/cells/read-place.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

/** A family of the village with a listed member, under its head or its oldest member. */
export interface CardFamily extends Member {
  nama: string
  alamat: string | null
  place: Place
  /** What its cards are printed with: the hamlet, without one the RW, or '' when the address names neither. */
  tempat: string
  /** Its card, while that opens. */
  kartu: Kartu | null
}

interface Kartu {
  perkara_id: string
  keluarga_id: string
  /** Whom it is addressed to. */
  individu_id: string
  anggota: string[]
  created_at: Date
}

interface Villager extends Member {
  isDead: boolean
  isListed: boolean
}

/** In the order of a walk through the village. Protected people are left out for every role. Writes no audit entry. */
export async function listCardFamilies(act: Act, kode_desa: string): Promise<CardFamily[]> {
  const people = await listVillagers(act, kode_desa)
  const byId = new Map(people.map((one) => [one.individu_id, one]))
  const families = groupFamilies(people.filter(({ isDead }) => !isDead))
  const heads = families.filter((family) => family.some(({ isListed }) => isListed)).map(([head]) => head)
  const facts = await findFaktaBulk(
    act,
    heads.map(({ individu_id }) => individu_id),
  )
  const open = (await listCards(act, kode_desa)).filter((kartu) => isOpen(kartu, byId))
  const cards = new Map(open.map((kartu) => [kartu.keluarga_id, kartu]))
  const cardFamilies = heads.flatMap((head): CardFamily[] => {
    const fakta = facts.get(head.individu_id)
    if (!fakta) return []
    const { alamat } = fakta
    const place = readPlace(alamat)
    const tempat = place.dusun ? `dusun ${place.dusun}` : place.rw && `rw ${place.rw}`
    return [{ ...head, nama: shownName(fakta), alamat, place, tempat, kartu: cards.get(head.family) ?? null }]
  })
  return cardFamilies.toSorted(
    (a, b) => comparePlaces(a.place, b.place) || a.nama.localeCompare(b.nama, 'id'),
  )
}

/** The rule of `buka_tiket()`: everybody for whom it was printed is still in the household, or has died; its addressee lives. */
function isOpen(kartu: Kartu, people: ReadonlyMap<string, Villager>): boolean {
  return kartu.anggota.every((id) => {
    const one = people.get(id)
    return one?.isDead ? id !== kartu.individu_id : one?.family === kartu.keluarga_id
  })
}

/** A village's own register can't know who is listed, and its own aid goes to others too. */
async function listVillagers({ tx, luar }: Act, kode_desa: string): Promise<Villager[]> {
  const { rows } = await sql<Villager>`
    select coalesce(a.keluarga_id, i.individu_id) as family, i.individu_id, i.nama_lengkap as nama,
      left(i.tanggal_lahir::text, 4) as lahir, a.hubungan_keluarga as hubungan, i.kode_desa, i.kode_kabkota,
      i.status_hidup = 'meninggal' as "isDead", i.terdaftar_sejak is not null or ${isVillageRegister({ luar })} as "isListed"
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.kode_desa = ${kode_desa} and i.kode_kabkota = ${kode_desa.slice(0, 4)} and i.protection_level = 'biasa'
      and (i.status_hidup = 'meninggal' or i.status_hidup = 'hidup' and i.digabung_ke is null)`.execute(tx)
  return rows
}

async function listCards({ tx }: Act, kode_desa: string): Promise<Kartu[]> {
  const { rows } = await sql<Kartu>`
    select k.perkara_id, k.keluarga_id, p.individu_id, k.anggota, p.created_at
    from perkara p join kartu_akses k on k.perkara_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota
    where p.kode_desa = ${kode_desa} and p.kode_kabkota = ${kode_desa.slice(0, 4)} and k.diganti_pada is null`.execute(
    tx,
  )
  return rows
}
