import { hash } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf, uuid7, uuidFrom } from '../../../platform/lib/uuid.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { closeOf, periodeTujuan } from '../../../core/periode/periode.ts'
import { findPlace } from '../../../core/periode/periode-store.ts'
import { dateOf, lastOf } from '../../../core/periode/wib.ts'
import { createSlip } from '../../../core/perkara/citizen/slip.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { findVisitVillages, type VisitVillage } from '../../../benefits/verifikasi/public.ts'
import { listBlok, listOwnSurvei } from '../../../measures/survei/survei-store.ts'
import { listFieldOffers } from '../../../measures/survei/tawaran.ts'
import { describeFamilies, type NewTugas } from './describe-families.ts'
import { describeNeeds, readWishes } from './describe-needs.ts'
import { type Family, findFamilies, readFamilies, readSealed } from './find-families.ts'
import type { Pilihan } from '../instrumen/instrumen.ts'
import { notePonsel, type PonselRow } from '../ponsel-store.ts'
import type { Daftar, Tugas } from '../protocol.ts'
import { readUnasked } from '../read-unasked.ts'
import { hasTujuan } from '../roles.ts'
import { listOpenKejadian } from '../../../intake/kejadian/details.ts'

/** A PIN does not resist somebody who copies a phone's storage, so a list is small and short-lived. */
const MOST_FAMILIES = 200
const VALID_DAYS = 7
/** More families than an officer proposes in the days of one list. */
const SLIPS = 100
const PURPOSE: Keperluan = 'kunjungan'

/** A phone's work list. `punya`: the marks of tasks that it holds; those are neither sent nor audited again. */
export async function downloadDaftar(
  act: Act,
  wilayah: WilayahList,
  ponsel: PonselRow,
  punya: readonly string[],
): Promise<Daftar> {
  const villages = (await findOwnVillages(act)).map(({ kode_desa }) => kode_desa)
  const { families } = await findFamilies(act, villages, MOST_FAMILIES)
  const all = [
    ...(await describeFamilies(act, wilayah, families)),
    ...(await findOffers(act, wilayah, villages)).slice(0, MOST_FAMILIES - families.length),
    ...(await findLists(act, wilayah)),
  ]
  const held = new Set(punya)
  const tugas = all.map(withCap).filter(({ cap }) => !held.has(cap))
  await auditTugas(act, tugas)
  await notePonsel(act, ponsel, { hasWork: all.length > 0 })
  const tempat = await findPlace(act.tx, ponsel.kode_kabkota)
  const close = closeOf('usulan', periodeTujuan('usulan', act.now, tempat), tempat)
  const hari = todayOf(act)
  const berlaku_sampai = addDays(hari, VALID_DAYS)
  const tutup = close ? dateOf(lastOf(close)) : berlaku_sampai
  return {
    daftar_id: uuid7(act.now),
    hari,
    berlaku_sampai,
    tutup,
    urutan: all.map((one) => one.tugas_id),
    tugas,
    ...(hasTujuan(act, 'usulan') && { usulan: offerProposing(act, wilayah) }),
  }
}

function withCap(one: NewTugas): Tugas {
  return { ...one, cap: hash('sha256', JSON.stringify(one)).slice(0, 24) }
}

function offerProposing(act: Act, wilayah: WilayahList): NonNullable<Daftar['usulan']> {
  const tugas = listProposing(act, wilayah).map(withCap)
  const slip = tugas.flatMap(({ sasaran }) =>
    Array.from({ length: SLIPS }, () => createSlip(act.keystore, sasaran.kode_wilayah)),
  )
  return { tugas, slip }
}

/** One task of this officer, opened; undefined when it waits no longer. */
export async function openTugas(
  act: Act,
  wilayah: WilayahList,
  tugas_id: string,
): Promise<NewTugas | undefined> {
  const families = await describeFamilies(act, wilayah, await readFamilies(act, [tugas_id]))
  await auditTugas(act, families)
  if (families[0]) return families[0]
  const sealed = await readSealed(act, tugas_id)
  if (sealed) return describeSealed(act, sealed)
  const isAsked = (one: NewTugas): boolean => one.tugas_id === tugas_id
  const lists = [...listProposing(act, wilayah), ...(await findLists(act, wilayah))]
  const list = lists.find(isAsked)
  if (list || !hasTujuan(act, 'tawaran')) return list
  // unlike a phone, a page keeps no name, so it opens until the last day
  return describeOffers(wilayah, await listFieldOffers(act, act.actor.tugas, 0)).find(isAsked)
}

/** The form of a protected person says only how to meet her: name and address are on her case's page. */
async function describeSealed(act: Act, family: Family): Promise<NewTugas> {
  const { tugas_id, kode_desa, cases } = family
  const people = cases.map(({ individu_id }) => ({ individu_id, nama: kodeOf(tugas_id) }))
  const wishes = await readWishes(
    act,
    [family],
    people.map(({ individu_id }) => individu_id),
  )
  const { arahan, needsOf } = describeNeeds(act, family, wishes, people)
  const facts = await findFaktaBulk(
    act,
    people.map(({ individu_id }) => individu_id),
  )
  const lewati = [...facts.values()].flatMap(await readUnasked(act, cases))
  return {
    ...NOBODY,
    pesan: arahan,
    arahan,
    tugas_id,
    sasaran: {
      tujuan: 'kunjungan',
      kode_wilayah: kode_desa,
      perkara: cases.map(({ perkara_id, urutan }) => ({ perkara_id, urutan })),
    },
    judul: kodeOf(tugas_id),
    alamat: say('rute.tersegel'),
    wilayah: '',
    anggota: people.map((one) => {
      const akomodasi = needsOf(one.individu_id)
      return { ...one, keterangan: '', awal: {}, lewati, ...(akomodasi.length > 0 && { akomodasi }) }
    }),
  }
}

/** The villages that were given to this officer, with those of absent colleagues. Who was given none works in all. */
export async function findOwnVillages(act: Act): Promise<VisitVillage[]> {
  if (!hasTujuan(act, 'kunjungan')) return []
  const own = act.actor.petugas_id
  const given = (await findVisitVillages(act)).filter((one) => one.pengunjung_id !== null)
  if (given.every((one) => one.pengunjung_id !== own)) return []
  return given.filter((one) => one.pengunjung_id === own || (one.pelaksana_id ?? own) === own)
}

/** Everybody who is named in these tasks can read that they were opened for a visit. */
export async function auditTugas(act: Act, tasks: readonly NewTugas[]): Promise<void> {
  const ids = tasks.flatMap(({ sasaran }) => sasaran.perkara ?? []).map((one) => one.perkara_id)
  const { rows } = await sql<{ individu_id: string; perkara_id: string }>`
    select individu_id, perkara_id from perkara where perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  const caseOf = new Map(rows.map((row) => [row.individu_id, row.perkara_id]))
  const entries = tasks.flatMap(({ sasaran, anggota }) =>
    anggota.map(({ individu_id }) => ({
      jenis: 'individu.open',
      kode_kabkota: sasaran.kode_wilayah.slice(0, 4),
      subject_id: individu_id,
      perkara_id: caseOf.get(individu_id) ?? null,
      isi: { keperluan: PURPOSE },
    })),
  )
  await recordAuditBulk(act, entries)
}

const NOBODY = { alamat: null, telepon: null, pesan: [], titik: null, awal: {}, anggota: [], desa: [] }

/** The open events and survey areas of this officer. They name nobody. */
export async function findLists(act: Act, wilayah: WilayahList): Promise<NewTugas[]> {
  if (hasTujuan(act, 'cacah')) return findAreas(act, wilayah)
  const rows = await listOpenKejadian(act)
  return rows.map(({ perkara_id, nama, kode_kabkota }) => ({
    ...NOBODY,
    tugas_id: perkara_id,
    sasaran: { tujuan: 'bencana', kode_wilayah: kode_kabkota, kejadian_id: perkara_id },
    judul: nama,
    wilayah: wilayah.nama(kode_kabkota),
    desa: listVillages(act, wilayah, kode_kabkota),
  }))
}

/** For each regency of this officer, the task that proposes a family met on the way. */
export function listProposing(act: Act, wilayah: WilayahList): NewTugas[] {
  const regencies = hasTujuan(act, 'usulan') ? act.actor.kabkota.split(',') : []
  return regencies.map((kode_kabkota) => ({
    ...NOBODY,
    tugas_id: uuidFrom('usulan', kode_kabkota),
    sasaran: { tujuan: 'usulan', kode_wilayah: kode_kabkota },
    judul: 'Usulkan keluarga',
    wilayah: wilayah.nama(kode_kabkota),
    desa: listVillages(act, wilayah, kode_kabkota),
  }))
}

/**
 * The families that a survey found missing and that agreed to a visit, in these villages or else anywhere in the
 * officer's region. A name leaves the list in time for the phone to erase it by the day that the survey promised.
 */
export async function findOffers(
  act: Act,
  wilayah: WilayahList,
  villages: readonly string[],
): Promise<NewTugas[]> {
  if (!hasTujuan(act, 'kunjungan')) return []
  const offers = await listFieldOffers(act, villages.length > 0 ? villages : act.actor.tugas, VALID_DAYS + 1)
  return describeOffers(wilayah, offers)
}

function describeOffers(
  wilayah: WilayahList,
  offers: Awaited<ReturnType<typeof listFieldOffers>>,
): NewTugas[] {
  return offers.map(({ tugas_id, kode_desa, nama_kepala, alamat }) => ({
    ...NOBODY,
    tugas_id,
    sasaran: { tujuan: 'tawaran', kode_wilayah: kode_desa, tawaran_id: tugas_id },
    judul: nama_kepala,
    wilayah: wilayah.nama(kode_desa),
    alamat,
    pesan: [say('rute.tawaran')],
  }))
}

function listVillages({ actor }: Act, wilayah: WilayahList, kode_kabkota: string): Pilihan[] {
  return wilayah.children(kode_kabkota).flatMap((district) =>
    wilayah
      .children(district.kode)
      .filter(({ kode }) => actor.tugas.some((own) => kode.startsWith(own)))
      .map(({ kode, nama: desa }): Pilihan => [kode, `${desa}, ${district.nama}`]),
  )
}

async function findAreas(act: Act, wilayah: WilayahList): Promise<NewTugas[]> {
  const tasks: NewTugas[] = []
  for (const survei of await listOwnSurvei(act)) {
    if (survei.publication) continue
    const { survei_id, program } = survei
    for (const { blok, psu, kode_desa, tercacah, terpilih } of await listBlok(act, survei))
      if (terpilih === null)
        tasks.push({
          ...NOBODY,
          tugas_id: uuidFrom(survei_id, String(blok)),
          sasaran: { tujuan: 'cacah', kode_wilayah: kode_desa, survei_id, blok },
          judul: `Survei ${program}, blok ${blok} (${psu})`,
          wilayah: wilayah.nama(kode_desa),
          pesan: tercacah > 0 ? [`Sudah tercacah: ${tercacah} rumah.`] : [],
        })
  }
  return tasks
}
