import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { isProtected } from '../../core/perkara/case-team.ts'
import { birthOf, type IndividuFakta } from '../../core/penduduk/individu.ts'
import { CODE_WORDS } from '../../core/penduduk/cells/code-tables.ts'
import { JOBS_ON_CARD } from '../../core/penduduk/cells/jobs-on-card.ts'
import { HUBUNGAN, tellHubungan } from '../../core/penduduk/keluarga/keluarga.ts'
import { findNoKkBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { splitAddress } from '../../core/penduduk/cells/split-address.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { LAST_CLASS, schoolYear } from '../../core/penduduk/sekolah.ts'
import { findChosenPlaces } from '../../records/individu/public.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { askOnce } from './ask-once.ts'
import type { TemplatColumn } from './columns.ts'
import { ITEMS, isIncluded, type Penyerahan } from './penyerahan-store.ts'
import { type CaseItem, readFindings, readRequests } from './read-findings.ts'
import { readPregnancies } from './read-pregnancies.ts'
import { hidesPersonSql } from '../../core/perkara/secret.ts'
import { fotoIdsSql } from '../../intake/usulan/public.ts'
import { type DtsenRecord, readDtsenRecords, type TypedPerson } from './dtsen/read-dtsen.ts'

/** One person of a hand-over, as it leaves. Nothing in it tells whether they are protected. */
export interface LeavingRow {
  cells: Readonly<Partial<Record<TemplatColumn, string>>>
  photos: readonly LeavingFoto[]
  /** The number of their family in the hand-over. */
  nomor_keluarga?: number
  /** Of somebody who is proposed: whose variables for DTSEN go with the row. */
  typed?: TypedPerson
}

export interface LeavingFoto {
  foto_id: string
  /** Its file in the hand-over. */
  nama: string
}

interface Item extends CaseItem {
  nomor: number
  nomor_keluarga: number
  nomor_surat: string | null
  hubungan_keluarga: number | null
  keluarga_id: string | null
  kode_desa: string
  isProtected: boolean
  foto_ids: string[]
}

/** The person of case `p`, or somebody of their family, is sealed: the home must not be found by it. */
const isHomeHidden = sql`exists (select from individu s
  where s.kode_kabkota = p.kode_kabkota and s.protection_level = 'tersegel' and s.individu_id = p.individu_id)
  or exists (select from anggota_keluarga o
    join individu s on s.individu_id = o.individu_id and s.kode_kabkota = o.kode_kabkota
    where o.keluarga_id = a.keluarga_id and o.kode_kabkota = p.kode_kabkota and o.sampai is null
      and s.protection_level = 'tersegel')`

async function findItems(act: Act, penyerahan: Penyerahan, nomor_keluarga: number | null): Promise<Item[]> {
  const { rows } = await sql<Item>`
    select p.perkara_id, p.individu_id, p.jenis, b.nomor, b.nomor_keluarga, l.nomor_surat, a.hubungan_keluarga,
      a.keluarga_id, p.kode_desa, ${isProtected} as "isProtected", not ${hidesPersonSql()} and not (${isHomeHidden}) as "hasPlace",
      ${fotoIdsSql(isHomeHidden)} as foto_ids
    from ${ITEMS}
    left join pengesahan l on l.pengesahan_id = b.pengesahan_id and l.kode_kabkota = b.kode_kabkota
    left join anggota_keluarga a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    where h.penyerahan_id = ${penyerahan.penyerahan_id} and h.kode_kabkota = ${penyerahan.kode_kabkota}
      and (${nomor_keluarga}::int is null or b.nomor_keluarga = ${nomor_keluarga}) and ${isIncluded}
    order by b.nomor`.execute(act.tx)
  return rows
}

function photosOf({ nomor, foto_ids }: Item): LeavingFoto[] {
  return foto_ids.map((foto_id, n) => ({ foto_id, nama: `${String(nomor).padStart(4, '0')}-${n + 1}.jpg` }))
}

/** The photos that leave with a hand-over. It opens nobody's data. */
export async function listPhotos(act: Act, penyerahan: Penyerahan): Promise<LeavingFoto[]> {
  return (await findItems(act, penyerahan, null)).flatMap(photosOf)
}

/**
 * The people of a hand-over, or of one of its families. Each can read that their data were taken. Telephone numbers and officers' own
 * words never leave: they may tell where somebody hides, and leaving them out for a few would mark these.
 */
export async function readRows(
  act: Act,
  wilayah: Pick<WilayahList, 'nama'>,
  penyerahan: Penyerahan,
  nomor_keluarga: number | null = null,
): Promise<LeavingRow[]> {
  const { kode_kabkota } = penyerahan
  const items = await findItems(act, penyerahan, nomor_keluarga)
  const ids = items.map(({ perkara_id }) => perkara_id)
  const own = items.map(({ individu_id }) => individu_id)
  const merged = await findAkarBulk(act, own)
  const people = own.map((individu_id) => merged.get(individu_id) ?? individu_id)
  const facts = await findFaktaBulk(act, people)
  const cards = await findNoKkBulk(act, people)
  const chosen = await findChosenPlaces(act, kode_kabkota, ids)
  const bornOf = new Map(
    items.map(({ perkara_id }, n) => [perkara_id, facts.get(people[n] ?? '')?.tanggal_lahir]),
  )
  const requests = askByFamily(items, await readRequests(act, kode_kabkota, items), bornOf)
  const findings = await readFindings(act, kode_kabkota, items)
  const hari = dateOf(penyerahan.waktu)
  const pregnancies = await readPregnancies(act, kode_kabkota, [...facts.values()], hari)
  await noteTaken(act, kode_kabkota, items)
  return items.flatMap((item, n) => {
    const fakta = facts.get(people[n] ?? '')
    const place = item.isProtected ? chosen.get(item.perkara_id) : fakta
    // erased since
    if (!fakta || !place) return []
    const photos = photosOf(item)
    const cells = {
      nomor: String(item.nomor),
      nomor_surat: item.nomor_surat ?? '',
      nik: fakta.nik ?? '',
      no_kk: cards.get(fakta.individu_id) ?? '',
      nama_lengkap: fakta.nama_lengkap,
      jenis_kelamin: fakta.jenis_kelamin ?? '',
      tempat_lahir: fakta.tempat_lahir ?? '',
      tanggal_lahir: birthOf(fakta) ?? '',
      nama_ibu_kandung: fakta.nama_ibu_kandung ?? '',
      hubungan_keluarga: item.hubungan_keluarga === null ? '' : tellHubungan(item.hubungan_keluarga),
      ...describePlace(place, wilayah),
      ...tellLife(fakta, hari),
      tanggal_mulai_hamil: pregnancies.get(fakta.individu_id) ?? '',
      ...requests.get(item.perkara_id),
      ...findings.get(item.perkara_id),
      foto: photos.map(({ nama }) => nama).join(' '),
    }
    const told = { ...fakta, alamat: place.alamat, kode_desa: place.kode_desa }
    const typed = { ...item, fakta: told, no_kk: cells.no_kk || null, family: item.nomor_keluarga }
    return [{ cells, photos, nomor_keluarga: item.nomor_keluarga, ...(item.jenis === 'usulan' && { typed }) }]
  })
}

/** DTSEN's variables of those whom these rows propose, each person once. */
export function readTypedRows(
  act: Act,
  { waktu }: Penyerahan,
  rows: readonly LeavingRow[],
): Promise<DtsenRecord[]> {
  const people = new Map(rows.flatMap(({ typed }) => (typed ? [[typed.fakta.individu_id, typed]] : [])))
  return readDtsenRecords(act, [...people.values()], dateOf(waktu))
}

function describePlace(
  { alamat, kode_desa }: Pick<IndividuFakta, 'alamat' | 'kode_desa'>,
  wilayah: Pick<WilayahList, 'nama'>,
): LeavingRow['cells'] {
  const { rt, rw } = splitAddress(alamat)
  return {
    alamat: alamat ?? '',
    rt: rt && rt.padStart(3, '0'),
    rw: rw && rw.padStart(3, '0'),
    kode_desa,
    desa: wilayah.nama(kode_desa),
    kecamatan: wilayah.nama(kode_desa.slice(0, 6)),
    kabkota: wilayah.nama(kode_desa.slice(0, 4)).replace(/^Kabupaten /i, 'Kab. '),
    provinsi: wilayah.nama(kode_desa.slice(0, 2)),
  }
}

/** Marriage, work, school and health on a day. What is not known stays empty. */
export function tellLife(fakta: IndividuFakta, hari: string): LeavingRow['cells'] {
  const { disabilitas, disabilitas_berat = null, mulai_sekolah } = fakta
  const kelas = mulai_sekolah ? schoolYear(hari) - mulai_sekolah + 1 : 0
  return {
    status_kawin: CODE_WORDS.status_kawin[(fakta.status_kawin ?? 0) - 1] ?? '',
    pekerjaan_kk: JOBS_ON_CARD[(fakta.pekerjaan ?? 0) - 1] ?? '',
    pekerjaan: CODE_WORDS.pekerjaan[(fakta.pekerjaan ?? 0) - 1] ?? '',
    pendidikan: CODE_WORDS.pendidikan[(fakta.pendidikan ?? 0) - 1] ?? '',
    kelas: kelas >= 1 && kelas <= LAST_CLASS ? String(kelas) : '',
    disabilitas: disabilitas === null ? '' : disabilitas.join(', ').replaceAll('_', ' ') || 'TIDAK',
    disabilitas_berat: disabilitas_berat === null ? '' : disabilitas_berat ? 'YA' : 'TIDAK',
    sakit_menahun: fakta.sakit_menahun ? 'YA' : '',
    hamil: (fakta.hamil_sampai ?? '') >= hari ? 'YA' : '',
  }
}

/** A family's programmes go to its head, or else to its oldest member. `bornOf` is undefined for who was erased. */
function askByFamily(
  items: readonly Item[],
  requests: ReadonlyMap<string, LeavingRow['cells']>,
  bornOf: ReadonlyMap<string, string | null | undefined>,
): ReadonlyMap<string, LeavingRow['cells']> {
  const rankOf = ({ hubungan_keluarga, perkara_id }: Item) =>
    hubungan_keluarga === HUBUNGAN.kepala_keluarga ? '0' : (bornOf.get(perkara_id) ?? '9')
  const proposals = items.filter(
    ({ jenis, perkara_id }) => jenis === 'usulan' && bornOf.get(perkara_id) !== undefined,
  )
  const asked = new Map(requests)
  for (const own of Map.groupBy(proposals, ({ nomor_keluarga }) => nomor_keluarga).values()) {
    const members = own.toSorted((one, other) => rankOf(one).localeCompare(rankOf(other)))
    const cells = askOnce(members.map(({ perkara_id }) => requests.get(perkara_id) ?? {}))
    for (const [n, { perkara_id }] of members.entries()) asked.set(perkara_id, cells[n] ?? {})
  }
  return asked
}

async function noteTaken(act: Act, kode_kabkota: string, items: readonly Item[]): Promise<void> {
  const isi = { keperluan: 'penyerahan' satisfies Keperluan }
  await recordAuditBulk(
    act,
    items.map(({ individu_id: subject_id, perkara_id }) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id,
      perkara_id,
      isi,
    })),
  )
}
