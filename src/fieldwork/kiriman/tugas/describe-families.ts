import type { Act } from '../../../platform/audit/act.ts'
import { findSilenced } from '../../../core/kabar/silence.ts'
import { fromIso, yearsBetween } from '../../../platform/lib/date.ts'
import { say } from '../../../platform/lib/language.ts'
import { type IndividuVersi, shownName } from '../../../core/penduduk/individu.ts'
import { takesNoCalls } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { mayBeMother } from '../../../core/penduduk/kehamilan.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { hasNik } from '../../../core/penduduk/ubahan/ubahan.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { findMissing, findQuestions } from '../../../records/individu/public.ts'
import {
  compareAddress,
  type DtsenFindings,
  findTitikBulk,
  findTries,
  readDtsenAnswers,
} from '../../../benefits/verifikasi/public.ts'
import { blocksFor, findFaults } from '../instrumen/check-answers.ts'
import { describeNeeds, readWishes } from './describe-needs.ts'
import type { Family } from './find-families.ts'
import { answersOf, findHomes, findMembers } from '../find-known.ts'
import { INSTRUMEN, type Jawaban, MEMBER_NIK, type Titik } from '../instrumen/instrumen.ts'
import type { Tugas } from '../protocol.ts'
import { readUnasked } from '../read-unasked.ts'
import { hasTujuan } from '../roles.ts'
import { listSkippedByAge, NOT_WORKING } from '../../../core/penduduk/dtsen-codes.ts'
import { asksDtsen } from '../../../core/petugas/asks-dtsen.ts'

export type NewTugas = Omit<Tugas, 'cap'>

/**
 * Families as tasks, in the order of a route. No NIK is in them. A second interview is blind: it gets only the drawn
 * people and their address. Writes no audit entry.
 */
export async function describeFamilies(
  act: Act,
  wilayah: WilayahList,
  families: readonly Family[],
): Promise<NewTugas[]> {
  const known = await readKnown(act, families)
  const tasks = families.flatMap(
    (family) => describeFamily(act, family, known, wilayah.nama(family.kode_desa)) ?? [],
  )
  const silent = await findSilenced(
    act,
    tasks.flatMap(({ telepon }) => telepon ?? []),
  )
  return tasks
    .map((one) => (silent.has(one.telepon ?? '') ? { ...one, telepon: null } : one))
    .toSorted(
      (a, b) =>
        a.sasaran.kode_wilayah.localeCompare(b.sasaran.kode_wilayah) || compareAddress(a.alamat, b.alamat),
    )
}

const ADULT_YEARS = 18

type Known = Awaited<ReturnType<typeof readKnown>>

async function readKnown(act: Act, families: readonly Family[]) {
  const isVisit = hasTujuan(act, 'kunjungan')
  const seen = isVisit ? families : []
  const keluargaIds = seen.flatMap(({ keluarga_id }) => keluarga_id ?? [])
  const members = await findMembers(act, keluargaIds)
  const people = [...members, ...families.flatMap(({ cases }) => cases)].map((one) => one.individu_id)
  const questions = new Map<string, readonly { text: string }[]>()
  const absent = new Set(seen.flatMap((family) => family.absent ?? []))
  for (const [kode_kabkota, own] of Map.groupBy(seen, ({ kode_desa }) => kode_desa.slice(0, 4))) {
    const ids = own.map(({ tugas_id }) => tugas_id)
    for (const [id, list] of await findQuestions(act, ids, kode_kabkota))
      questions.set(
        id,
        list.filter(({ individu_id }) => !absent.has(individu_id)),
      )
  }
  const withoutDtsen = new Set<string>()
  for (const kode_kabkota of new Set(seen.map(({ kode_desa }) => kode_desa.slice(0, 4))))
    if (!(await asksDtsen(act, kode_kabkota))) withoutDtsen.add(kode_kabkota)
  return {
    isVisit,
    withoutDtsen,
    dtsenOf: await readDtsenAnswers(act, seen),
    hari: dateOf(act.now),
    members: Map.groupBy(members, (one) => one.keluarga_id),
    facts: await findFaktaBulk(act, [...new Set(people)]),
    wishes: await readWishes(act, families, people),
    homes: await findHomes(act, keluargaIds),
    places: await findTitikBulk(act, keluargaIds),
    tries: await findTries(
      act,
      seen.flatMap(({ cases }) => cases),
    ),
    questions,
    unaskedOf: await readUnasked(
      act,
      seen.flatMap(({ cases }) => cases),
    ),
  }
}

function describeFamily(act: Act, family: Family, known: Known, wilayah: string): NewTugas | null {
  const { tugas_id, keluarga_id, kunjungan_id, kode_desa, cases } = family
  const { isVisit, facts } = known
  const members = (known.members.get(tugas_id) ?? []).filter(
    (one) => !family.absent?.includes(one.individu_id),
  )
  const people = [...new Set([...members, ...cases].map((one) => one.individu_id))].flatMap(
    (id) => facts.get(id) ?? [],
  )
  const [head] = people
  if (!head) return null
  const proposed = people.filter(({ individu_id }) => cases.some((one) => one.individu_id === individu_id))
  const reached = [...proposed, ...people]
  const place = known.places.get(tugas_id)
  // under an alarm the number may be the reporter's
  const isAlarmed = cases.some(({ perkara_id }) => known.wishes.alarmed.has(perkara_id))
  const called = isAlarmed ? undefined : reached.find((one) => one.telepon)
  const named = people.map((one) => ({ individu_id: one.individu_id, nama: shownName(one) }))
  const { arahan, needsOf } = describeNeeds(act, family, known.wishes, named)
  const dtsen = isVisit && !known.withoutDtsen.has(kode_desa.slice(0, 4)) ? known.dtsenOf(family) : null
  return {
    tugas_id,
    sasaran: {
      tujuan: isVisit ? 'kunjungan' : 'wawancara',
      kode_wilayah: kode_desa,
      ...(keluarga_id !== null && { keluarga_id }),
      perkara: cases.map(({ perkara_id, urutan }) => ({ perkara_id, urutan })),
      ...(kunjungan_id !== undefined && { kunjungan_id }),
    },
    judul: shownName(head),
    wilayah,
    alamat: reached.find((one) => one.alamat)?.alamat ?? null,
    telepon: called?.telepon ?? null,
    ...(called && takesNoCalls({ needs: needsOf(called.individu_id) }) && { isWrittenOnly: true }),
    ...(arahan.length > 0 && { arahan }),
    pesan: [
      ...arahan,
      ...(isVisit ? [...tellVisitor(family, known, proposed), ...remindOfHealth(people)] : []),
    ],
    ...(isVisit && !dtsen && { isWithoutDtsen: true }),
    titik: place ? positionOf(place) : null,
    awal: keepSound({ ...known.homes.get(tugas_id)?.jawaban, ...dtsen?.home }),
    anggota: people.map((fakta) => {
      const hubungan = members.find((one) => one.individu_id === fakta.individu_id)?.hubungan_keluarga ?? null
      const akomodasi = isVisit ? needsOf(fakta.individu_id) : []
      return { ...describeMember(fakta, hubungan, known, dtsen), ...(akomodasi.length > 0 && { akomodasi }) }
    }),
    desa: [],
  }
}

function describeMember(
  fakta: IndividuVersi,
  hubungan: number | null,
  { isVisit, hari, unaskedOf }: Known,
  found: DtsenFindings | null,
): Tugas['anggota'][number] {
  const { individu_id, tanggal_lahir } = fakta
  const years = tanggal_lahir ? yearsBetween(fromIso(tanggal_lahir), fromIso(hari)) : null
  const keterangan = [tellHubungan(hubungan), years !== null && `${years} tahun`].filter(Boolean).join(', ')
  const skipped = [
    ...(mayBeMother(fakta, hari) ? [] : ['hamil_bulan']),
    ...((years ?? 0) >= ADULT_YEARS ? ['kesulitan_anak'] : []),
    ...(hasNik(fakta) ? [MEMBER_NIK.nama] : []),
    ...unaskedOf(fakta),
    ...listSkippedByAge(years),
  ]
  const awal = isVisit ? answersOf(fakta, hari) : {}
  const said = Object.entries({ ...guessDtsen(fakta, awal), ...found?.of(fakta) })
  const dtsen = found && Object.fromEntries(said.filter(([nama]) => !skipped.includes(nama)))
  const lewati = isVisit ? skipped : []
  return { individu_id, nama: shownName(fakta), keterangan, awal, ...(dtsen && { dtsen }), lewati }
}

/** The family card's "none yet", "keeps the house" and "pupil or student". */
const WITHOUT_WORK = [1, 2, 3]
const AT_SCHOOL = 2

/** What the register says of the questions for DTSEN. */
function guessDtsen({ status_kawin, pekerjaan }: IndividuVersi, { kelas }: Jawaban): Jawaban {
  return {
    ...(status_kawin !== null && { status_kawin }),
    ...(kelas !== undefined && { sekolah: AT_SCHOOL }),
    ...(WITHOUT_WORK.includes(pekerjaan ?? 0) && { kedudukan: NOT_WORKING }),
  }
}

/** It names neither who nor what: a list lies on a phone, or on paper. */
function remindOfHealth(people: readonly IndividuVersi[]): string[] {
  const isRecorded = people.some(({ disabilitas, sakit_menahun }) => disabilitas?.length || sakit_menahun)
  return isRecorded ? [say('rute.kesehatan')] : []
}

function positionOf({ lintang, bujur, akurasi_m }: Titik): Titik {
  return { lintang, bujur, ...(akurasi_m !== undefined && { akurasi_m }) }
}

function tellVisitor(
  { tugas_id, cases }: Family,
  known: Known,
  proposed: readonly IndividuVersi[],
): string[] {
  const tries = cases.flatMap(({ perkara_id }) => known.tries.get(perkara_id) ?? [])
  const missed = new Set(
    tries.map(({ tanggal, cara }) => `${formatTanggal(tanggal)} (${say(`cara.${cara}`)})`),
  )
  const askedOf = (fakta: IndividuVersi) =>
    findMissing(fakta)
      .map((name) => say(name))
      .join(', ')
  const missing = [...Map.groupBy(proposed, askedOf)].flatMap(([isian, people]) => {
    const whose = proposed.length > 1 ? ` (${people.map((one) => shownName(one)).join(', ')})` : ''
    return isian === '' ? [] : [say('rute.tanyakan', { isian }) + whose]
  })
  return [
    ...(missed.size > 0 ? [say('rute.belum_ditemui', { kapan: [...missed].join(', ') })] : []),
    ...missing,
    ...(known.questions.get(tugas_id) ?? []).map(({ text }) => text),
  ]
}

const VISIT = blocksFor(INSTRUMEN, 'kunjungan')

/** An imported value that is no option of its question can't be confirmed, so it is asked anew. A contradiction stays, to be asked back. */
function keepSound(jawaban: Jawaban): Jawaban {
  const faults = findFaults(VISIT, { jawaban: { ...jawaban, hasil: 'ditemui', setuju: true }, anggota: [] })
  return Object.fromEntries(
    Object.entries(jawaban).filter(
      ([nama]) => !faults.some(({ tempat, lawan }) => tempat === nama && !lawan),
    ),
  )
}
