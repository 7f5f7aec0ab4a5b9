import { sql } from 'kysely'
import { NATIONAL_ROLES } from '../../platform/db/transaction.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { findUnlisted, type Person } from '../individu/public.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { Cell, FindChoices, Look, Section } from '../../core/perkara/look.ts'
import { leaveKelompok } from './acts.ts'
import { findKelompok, type Kelompok, openContact } from './kelompok-store.ts'
import { shownName } from '../../core/penduduk/individu.ts'

const KINDS: Readonly<Record<Kelompok['jenis_kelompok'], string>> = {
  panti: 'panti',
  rumah_singgah: 'rumah singgah',
  komunitas_adat: 'komunitas adat',
  lembaga: 'lembaga',
}
const MOST = 200
const ID = /^[0-9a-f-]{36}$/

/** The groups of the region; or one of them, with its contact and the people who live there. */
export async function lookKelompok(act: Act, find: string): Promise<Look> {
  const one = ID.test(find) ? (await findKelompok(act, find, 1))[0] : undefined
  if (one) return lookOne(act, one)
  const list = (await findKelompok(act, null, MOST)).filter(({ nama }) =>
    nama.toLowerCase().includes(find.toLowerCase()),
  )
  const rows = list.map(({ kelompok_id, nama, jenis_kelompok, desa, jumlah }): Cell[] => [
    { text: nama, href: `/petugas/kelompok?cari=${kelompok_id}` },
    KINDS[jenis_kelompok],
    desa,
    String(jumlah),
  ])
  return {
    hasMore: list.length === MOST,
    sections: [{ title: 'Kelompok', columns: ['Nama', 'Jenis', 'Desa', 'Orang'], rows }],
  }
}

/** Every member gets an entry that they can read. Who is protected is neither named nor counted. */
async function lookOne(act: Act, kelompok: Kelompok): Promise<Look> {
  const { kelompok_id, kode_kabkota, nama, jenis_kelompok, desa } = kelompok
  const add = (tindakan: string, text: string) => ({
    text,
    href: `/petugas/kelompok/${tindakan}?kelompok_id=${kelompok_id}`,
  })
  const { rows } = await sql<{ individu_id: string; dari: string }>`
    select a.individu_id, a.dari from anggota_kelompok a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.kelompok_id = ${kelompok_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
      and i.protection_level = 'biasa'
    order by i.nama_norm, a.individu_id`.execute(act.tx)
  const ids = rows.map((row) => row.individu_id)
  const facts = await findFaktaBulk(act, ids)
  await recordAuditBulk(
    act,
    ids.map((subject_id) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id,
      isi: { keperluan: 'dilayani' },
    })),
  )
  const unlisted = await findUnlisted(act, ids)
  const people = rows.flatMap(({ individu_id, dari }): Cell[][] => {
    const fakta = facts.get(individu_id)
    if (!fakta) return []
    const lahir = fakta.tanggal_lahir ?? 'belum diketahui'
    return [[{ text: shownName(fakta), href: `/petugas/individu/${individu_id}` }, lahir, dari]]
  })
  return {
    title: nama,
    sections: [
      {
        title: nama,
        rows: [
          ['Jenis', KINDS[jenis_kelompok]],
          ['Desa', desa],
          ['Yang bisa dihubungi', await openContact(act, kelompok)],
          ['Orang yang sudah tercatat', add('enterKelompok', 'masukkan ke sini')],
          ['Orang yang belum tercatat', add('listAnggota', 'tulis namanya')],
          ...(unlisted.length > 0
            ? [[`Belum diusulkan: ${unlisted.length}`, add('proposeAnggota', 'usulkan semuanya')]]
            : []),
        ],
      },
      { title: `Orangnya: ${people.length}`, columns: ['Nama', 'Lahir', 'Sejak'], rows: people },
    ],
  }
}

/** The group in which a person lived on a day, and for who may record it, how they leave it. Others read nothing of it. */
export async function lookOwnKelompok(
  act: Act,
  { individu_id, records, kode_kabkota }: Person,
  hari: string,
): Promise<Section[]> {
  // the ministry has no grant on these tables
  if (NATIONAL_ROLES.includes(act.actor.peran)) return []
  const { rows } = await sql<{ kelompok_id: string; nama: string; dari: string; isNow: boolean }>`
    select k.kelompok_id, k.nama, a.dari, a.sampai is null as "isNow" from anggota_kelompok a
    join kelompok k on k.kelompok_id = a.kelompok_id and k.kode_kabkota = a.kode_kabkota
    where a.individu_id = any (${records}::uuid[]) and a.kode_kabkota = ${kode_kabkota}
      and a.dari <= ${hari}::date and (a.sampai is null or a.sampai > ${hari}::date)`.execute(act.tx)
  if (rows.length === 0) return []
  const mayLeave = leaveKelompok.oleh.some((peran) => peran === act.actor.peran)
  const leave = {
    text: 'Tidak lagi di sana',
    href: `/petugas/kelompok/leaveKelompok?individu_id=${individu_id}`,
  }
  const list = rows.map(({ kelompok_id, nama, dari, isNow }): Cell[] => [
    { text: nama, href: `/petugas/kelompok?cari=${kelompok_id}` },
    dari,
    isNow && mayLeave ? leave : '',
  ])
  return [
    { title: 'Tinggal di panti, rumah singgah, atau komunitas', columns: ['Di', 'Sejak', ''], rows: list },
  ]
}

export const chooseKelompok: FindChoices = async (act) =>
  (await findKelompok(act, null, MOST)).map(({ kelompok_id: value, nama: text }) => ({ value, text }))
