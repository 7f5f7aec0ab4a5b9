import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertReturning } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { NOT_ASKED } from '../../core/penduduk/individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Catatan, KodeDesa, Uuid } from '../../core/perkara/fields.ts'
import { proposeIndividu, skipVisit, submitPendataan, type UsulIndividu } from '../usulan/public.ts'
import { PROTECTION_FIELDS } from '../../core/perkara/protection/protection-wish.ts'
import { isSecret } from '../../core/form/protection-question.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { NEEDS } from '../../core/form/need-question.ts'
import { recordEmergencies } from './emergency-store.ts'
import { DAMAGE, type Damage, type Emergency, URGENT_NEEDS } from './emergency.ts'

/** A tent, a family, a page of the paper list (print-sheet.ts). */
export const MOST_PEOPLE = 12

const Orang = Type.Object({
  nama_lengkap: Type.String({ minLength: 2, maxLength: 200, pattern: '[A-Za-z]' }),
  jenis_kelamin: Type.Optional(Type.Enum(['P', 'L'])),
  umur: Type.Optional(Type.Integer({ minimum: 0, maximum: 110 })),
  nik: Type.Optional(Type.String({ pattern: '^[0-9]{16}$' })),
  kebutuhan_mendesak: Type.Optional(Type.Array(Type.Enum([...URGENT_NEEDS]), { uniqueItems: true })),
  akomodasi: Type.Optional(Type.Array(Type.Enum([...NEEDS]), { uniqueItems: true })),
  keterangan: Type.Optional(Type.String({ maxLength: 200 })),
  /** Of the same family as whoever stands before them in the list. */
  satu_keluarga: Type.Optional(Type.Boolean()),
  ...PROTECTION_FIELDS,
})

/**
 * Adds people to the list of an event, from a phone or from paper: a name is enough. Each becomes a proposal on the
 * ministry's path, which the regency verifies within days. Problem kejadian.tutup.
 */
export const addPeople = defineOfficeAct('pendataan', 'addPeople', {
  isFromRow: true,
  correction: { by: 'usulan/withdrawUsulan' },
  oleh: ['petugas_lapangan', 'operator_desa', 'verifikator', 'pusdatin'],
  fields: {
    kejadian_id: Uuid,
    kode_desa: KodeDesa,
    tempat_sekarang: Type.Optional(Catatan),
    kerusakan: Type.Optional(Type.Enum([...DAMAGE])),
    ditemui_langsung: Type.Optional(Type.Boolean()),
    orang: Type.Array(Orang, { minItems: 1, maxItems: MOST_PEOPLE }),
  },
  hands: Type.Array(
    Type.Object({
      nama_lengkap: Type.String(),
      tiket: Type.String(),
      pin: Type.Union([Type.String(), Type.Null()]),
    }),
  ),
  async run(act, { peristiwa_id, kejadian_id, kode_desa, orang, ...said }) {
    const firsts = orang.map((_, n) =>
      orang.findLastIndex((other, at) => at === 0 || (at <= n && !other.satu_keluarga)),
    )
    const people = orang.map((one, n) => ({ ...said, ...one, kode_desa, n }))
    const families = Map.groupBy(people, ({ n }) => firsts[n])
    return listEvacuees(act, { peristiwa_id, kejadian_id, isMet: said.ditemui_langsung }, [
      ...families.values(),
    ])
  },
})

/** A person as a form or a row lists them. `n` tells them from the others that were sent together. */
export type ListedPerson = Omit<Static<typeof Orang>, 'satu_keluarga'> & {
  n: number
  kode_desa: string
  tanggal_lahir?: string | undefined
  tempat_sekarang?: string | undefined
  kerusakan?: Damage | undefined
}

interface Sending {
  peristiwa_id: string
  kejadian_id: string
  /** The officer has met them herself, so their proposals need no visit. */
  isMet: boolean | undefined
}

/** Puts families on an event's list, and returns each person's ticket. Problem kejadian.tutup. */
export async function listEvacuees(
  act: Act,
  { peristiwa_id, kejadian_id, isMet }: Sending,
  families: readonly (readonly ListedPerson[])[],
): Promise<{ nama_lengkap: string; tiket: string; pin: string | null }[]> {
  const kode_kabkota = families[0]?.[0]?.kode_desa.slice(0, 4) ?? ''
  await requireOpen(act, kejadian_id, kode_kabkota)
  const idOf = ({ n }: ListedPerson): string => uuidFrom(peristiwa_id, String(n))
  const list = families.flatMap((family) =>
    family.map((one) => {
      const tersegel = isSecret(one) || family.some((other) => other.tersegel === 'ya')
      // a member who is not covered must not lead to her tent
      const tempat = tersegel || !family.some(isSecret) ? one.tempat_sekarang?.trim() || undefined : undefined
      const place = { id: idOf(one), familyOf: idOf(family[0] ?? one), kejadian_id, tempat, tersegel }
      const mendesak =
        one.umur === 0
          ? [...new Set([...(one.kebutuhan_mendesak ?? []), 'bayi' as const])]
          : one.kebutuhan_mendesak
      return { ...usulOf(act, one, place), emergency: { tempat, kerusakan: one.kerusakan, mendesak } }
    }),
  )
  const receipts = await proposeIndividu(act, list, submitPendataan)
  const added = await insertReturning<{ perkara_id: string }>(
    act.tx,
    'kejadian_orang',
    list.map(({ perkara_id, familyOf: kepala_id }) => ({ perkara_id, kejadian_id, kepala_id, kode_kabkota })),
    'perkara_id',
    sql`do nothing`,
  )
  await completeListings(act, added, new Map(list.map((one) => [one.perkara_id, one.emergency])), isMet)
  const isi = { kejadian_id, jumlah: receipts.length }
  await recordAudit(act, { jenis: 'pendataan.add_people', kode_kabkota, subject_id: null, isi })
  const receiptOf = new Map(receipts.map((one) => [one.perkara_id, one]))
  return list.map(({ perkara_id, fakta: { nama_lengkap } }) => {
    const { tiket = '', pin = null } = receiptOf.get(perkara_id) ?? {}
    return { nama_lengkap, tiket, pin }
  })
}

async function completeListings(
  act: Act,
  added: readonly { perkara_id: string }[],
  emergencies: ReadonlyMap<string, Emergency>,
  isMet = false,
): Promise<void> {
  const { rows } = await sql<{ perkara_id: string; individu_id: string; kode_kabkota: string }>`
    select perkara_id, individu_id, kode_kabkota from perkara
    where perkara_id = any (${added.map((one) => one.perkara_id)}::uuid[]) and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  await recordEmergencies(
    act,
    rows.map((row) => ({ ...row, emergency: emergencies.get(row.perkara_id) ?? {} })),
  )
  if (!isMet) return
  await skipVisit.take(
    act,
    rows.map(({ perkara_id }) => ({
      perkara_id,
      peristiwa_id: uuidFrom(perkara_id, 'skipVisit'),
      ke: 'terverifikasi_lapangan',
    })),
  )
}

async function requireOpen(act: Act, kejadian_id: string, kode_kabkota: string): Promise<void> {
  const { rows } = await sql`select perkara_id from kejadian
    where perkara_id = ${kejadian_id} and kode_kabkota = ${kode_kabkota} and terbuka`.execute(act.tx)
  if (rows.length === 0) throw new Problem('kejadian.tutup')
}

interface Place {
  id: string
  familyOf: string
  kejadian_id: string
  tempat: string | undefined
  tersegel: boolean
}

function usulOf(
  { now }: Act,
  one: ListedPerson,
  { id, familyOf, kejadian_id, tempat, tersegel }: Place,
): UsulIndividu {
  const { nama_lengkap, nik = null, jenis_kelamin = null, umur, keterangan, nama_pilihan, kode_desa } = one
  const year = Number(dateOf(now).slice(0, 4))
  const fakta: UsulIndividu['fakta'] = {
    ...NOT_ASKED,
    nama_lengkap,
    nik,
    nama_ibu_kandung: null,
    jenis_kelamin,
    telepon: null,
    ...(nama_pilihan && { nama_pilihan }),
    alamat: tempat ?? null,
    kode_desa,
    tanggal_lahir: one.tanggal_lahir ?? (umur === undefined ? null : `${year - umur}-01-01`),
    presisi_tanggal: one.tanggal_lahir ? 'hari' : 'perkiraan',
  }
  return {
    perkara_id: id,
    familyOf,
    acuan: kejadian_id,
    kanal: 'kertas',
    jalur: 'kemensos',
    jenis_usulan: 'masuk_dtks',
    sumber_usulan: 'kemensos',
    program: null,
    fakta,
    no_kk: null,
    kriteria: tickedKriteria([]),
    tersegel,
    bukti: ['belum_ada'],
    kenal: 'semua',
    nomor: null,
    needs: one.akomodasi,
    pernyataan: keterangan?.trim() || null,
  }
}
