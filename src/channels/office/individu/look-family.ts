import type { Act } from '../../../platform/audit/act.ts'
import type { KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { say, sayText } from '../../../platform/lib/language.ts'
import { tellDesil } from '../../../core/penduduk/desil.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import {
  type Family,
  findRank,
  formatWaiting,
  lookHunian,
  lookKepesertaan,
  lookSerumah,
  type Member,
  peopleOf,
  tellSource,
} from '../../../records/individu/public.ts'
import { ageOn } from '../../../core/penduduk/age.ts'
import { lookWelfare } from '../../../benefits/pelayanan/look-welfare.ts'
import { formatPayments } from '../../../benefits/pembayaran/public.ts'
import type { Aid } from '../../../administration/loket/family-aid.ts'
import { personHref } from './person-page.tsx'
import { shownName } from '../../../core/penduduk/individu.ts'
import { lookLedger } from './family-ledger.ts'
import { lookReportedDeaths } from './reported-deaths.ts'
import { findSerumah } from '../../../core/penduduk/hunian/serumah.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

/** Where the family lives, whether it is listed, and its decile. */
export async function lookSummary(act: Act, family: Family, wilayah: WilayahList): Promise<Section> {
  const { members, person } = family
  const { individu_id, kode_desa } = members[0] ?? person
  const known = (name: 'alamat' | 'telepon'): string | undefined =>
    peopleOf(family).flatMap(({ fakta }) => fakta[name] || [])[0]
  const place = [known('alamat') ?? [], wilayah.path(kode_desa).slice(-2).toReversed()].flat()
  const rows: [string, Cell | undefined][] = [
    [say('alamat'), place.join(', ')],
    [say('no_kk'), (await findNoKkBulk(act, [individu_id])).get(individu_id)],
    [say('telepon'), known('telepon')],
    [say('keluarga.terdaftar'), formatListing(members)],
    ...(await lookRank(act, family)),
    ...(await lookReportedDeaths(act, family)),
  ]
  return {
    title: say('keluarga.jumlah', { jumlah: members.length }),
    rows: rows.flatMap(([name, cell]) => (cell ? [[name, cell]] : [])),
  }
}

function formatListing(members: readonly Member[]): Cell {
  const jumlah = members.filter(({ terdaftar_sejak }) => terdaftar_sejak !== null).length
  if (jumlah === 0) return { text: '', tag: say('keluarga.belum_terdaftar'), tone: 'info' }
  const tag = say('keluarga.sebagian_terdaftar', { jumlah, semua: members.length })
  return { text: '', tag, tone: jumlah === members.length ? 'good' : 'info' }
}

async function lookRank(act: Act, { keluarga_id, kode_kabkota, person }: Family): Promise<[string, Cell][]> {
  const { rank, counted } = await findRank(act, keluarga_id, kode_kabkota)
  const told = rank?.desil
    ? `${tellDesil(rank)} (${tellSource(rank.sumber)}, ${formatTanggal(rank.tanggal)})`
    : say('keluarga.tanpa_desil')
  const row: [string, Cell] = [say('kolom.desil'), formatWaiting(told, counted)]
  if (!isVillageRegister(act) || person.isSealed) return [row]
  const obstacle = counted ? 'desil_menunggu' : rank?.desil ? null : 'tanpa_desil'
  const letter = { text: say('surat_desil.cetak'), href: `/petugas/keluarga/${keluarga_id}/desil.pdf` }
  return [row, [say('surat_desil'), obstacle ? sayText(`masalah.desa.${obstacle}.pesan`) : letter]]
}

/** Each member, with the way to their own page under the same purpose. */
export function lookMembers(act: Act, { members }: Family, keperluan: KeperluanOrang): Section {
  const today = dateOf(act.now)
  const unknown = say('sebutan.belum_diketahui')
  return {
    title: say('kolom.keluarga'),
    columns: [
      say('label.nama'),
      say('lihat_individu.hubungan'),
      say('lihat_individu.umur'),
      say('label.nik'),
      say('label.terdaftar_sejak'),
    ],
    rows: members.map(({ individu_id, fakta, hubungan_keluarga, terdaftar_sejak }) => [
      { text: shownName(fakta), href: personHref(individu_id, keperluan) },
      tellHubungan(hubungan_keluarga),
      fakta.tanggal_lahir === null ? unknown : String(ageOn(today, fakta.tanggal_lahir)),
      fakta.nik ?? say('sebutan.belum_ada'),
      terdaftar_sejak === null ? say('sebutan.belum_terdaftar') : formatPeriode(terdaftar_sejak),
    ]),
  }
}

/** The house and the history. Neighbours in the village office read only who else lives in the house. */
export async function lookBackground(act: Act, family: Family, aid: Aid): Promise<Section[]> {
  const { keluarga_id, kode_kabkota } = family
  const serumah = keluarga_id === null ? [] : await findSerumah(act, { keluarga_id, kode_kabkota })
  const others = await lookSerumah(act, serumah, kode_kabkota)
  if (NEIGHBOURS.includes(act.actor.peran)) return others
  const people = peopleOf(family).flatMap(({ records }) => records)
  const housemates = { records: [], keluarga_id: undefined, serumah, kode_kabkota }
  const folded = [
    ...(serumah.length > 0 ? await lookKepesertaan(act, housemates) : []),
    ...(await lookLedger(act, family, aid)),
    ...formatPayments(
      [...aid.payments, ...aid.local.flatMap((one) => one.payments)].toSorted((a, b) =>
        b.tanggal.localeCompare(a.tanggal),
      ),
    ),
  ]
  return [
    ...(await lookHunian(act, family)),
    ...others,
    ...(await lookWelfare(act, { keluarga_id, people, kode_kabkota, withheld: aid.withheld })),
    ...folded.map((section): Section => ({ ...section, isFolded: true })),
  ]
}
