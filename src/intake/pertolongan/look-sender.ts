import { sql } from 'kysely'
import { findTargetsOf } from '../../core/kabar/sms-target.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { say } from '../../platform/lib/language.ts'
import type { Reach } from './find-reach.ts'
import { describeDue } from './look-pertolongan.ts'
import { findNewest, findSender, READERS } from './pertolongan.ts'
import type { Pertolongan } from './pertolongan-store.ts'

interface Member {
  individu_id: string
  kode_kabkota: string
  kode_desa: string
  nama_lengkap: string
  hasPhone: boolean
}

const MOST_MEMBERS = 20

/** Who writes, and the family whose notices go to that telephone. Without `reach`, neither is shown. */
export async function lookSender(
  act: Act,
  request: Pertolongan,
  reach: Reach | null,
): Promise<{ sections: Section[]; values: Record<string, string> }> {
  const { content } = request
  const sender = reach && findSender(content)
  const mayRead = READERS.dinas.some((peran) => peran === act.actor.peran)
  const members = sender && mayRead ? await openFamily(act, sender) : []
  const kode = findNewest(content, 'kode_wilayah') ?? members[0]?.kode_desa ?? ''
  const place = [findNewest(content, 'alamat'), ...(await namePlace(act, kode))].filter(Boolean)
  const nama = findNewest(content, 'nama')
  const tentang = findNewest(content, 'tentang')
  const about: Cell[][] = [
    [say('pertolongan.tempat'), place.join(', ') || say('pertolongan.tanpa_tempat')],
    ...(await linkCase(act, findNewest(content, 'perkara_id'))),
  ]
  const rows: Cell[][] = [
    [say('kolom.tenggat'), describeDue(request, act.now)],
    [
      say('pertolongan.nomor'),
      reach ? describePhone(findNewest(content, 'telepon'), reach) : say('pertolongan.pelapor'),
    ],
    ...(nama || tentang ? [[say('pertolongan.nama'), nama ?? say('pertolongan.orang_lain')]] : []),
    ...(tentang ? [] : about),
  ]
  const person = tentang
    ? [{ title: say('pertolongan.dilaporkan'), rows: [[say('pertolongan.nama'), tentang], ...about] }]
    : []
  const family = { title: say('pertolongan.keluarga'), rows: members.map(describeMember) }
  return {
    sections: [
      { title: say('pertolongan.pengirim'), rows },
      ...person,
      ...(members.length > 0 ? [family] : []),
    ],
    values: { kode_desa: kode },
  }
}

function describePhone(telepon: string | null | undefined, { isSilenced, mayCall, replyTo }: Reach): Cell {
  const text = telepon ? `+${telepon}` : say('pertolongan.tanpa_telepon')
  if (mayCall) return { text, href: `tel:${text}` }
  return telepon || isSilenced
    ? { text, tag: say(replyTo === null ? 'jangan_hubungi' : 'pertolongan.jangan_telepon'), tone: 'bad' }
    : text
}

function describeMember({ individu_id, nama_lengkap: text, hasPhone }: Member): Cell[] {
  const href = `/petugas/keluarga/${individu_id}?keperluan=dilayani`
  return [{ text, href, ...(hasPhone && { tag: say('pertolongan.nomor_ini') }) }]
}

/** Nobody who is protected, nor the family that only their number leads to. Each member can read that they were shown. */
async function openFamily(act: Act, nomor: string): Promise<Member[]> {
  const owners = await findOpen(act, await findTargetsOf(act, nomor), true)
  if (owners.length === 0) return []
  const ids = owners.map((one) => one.individu_id)
  const { rows } = await sql<{ individu_id: string }>`
    select a.individu_id from anggota_keluarga own join anggota_keluarga a using (keluarga_id, kode_kabkota)
    where own.individu_id = any (${ids}::uuid[]) and own.sampai is null and a.sampai is null
      and a.individu_id <> all (${ids}::uuid[]) and ${inRegency(act.tx)}`.execute(act.tx)
  const members = [
    ...owners,
    ...(await findOpen(
      act,
      rows.map((row) => row.individu_id),
      false,
    )),
  ]
  await recordAuditBulk(
    act,
    members.map(({ individu_id: subject_id, kode_kabkota }) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id,
      isi: { keperluan: 'dilayani' },
    })),
  )
  return members
}

async function findOpen({ tx }: Act, ids: readonly string[], hasPhone: boolean): Promise<Member[]> {
  const { rows } = await sql<Omit<Member, 'hasPhone'>>`
    select individu_id, kode_kabkota, kode_desa, nama_lengkap from individu
    where individu_id = any (${ids}::uuid[]) and protection_level = 'biasa' and status_hidup = 'hidup' and ${inRegency(tx)}
    order by tanggal_lahir, individu_id limit ${MOST_MEMBERS}`.execute(tx)
  return rows.map((row) => ({ ...row, hasPhone }))
}

async function namePlace({ tx }: Act, kode: string): Promise<string[]> {
  const { rows } = await sql<{ nama: string }>`
    select nama from wilayah where kode in (${kode}, ${kode.slice(0, 6)}, ${kode.slice(0, 4)}) order by kode desc`.execute(
    tx,
  )
  return rows.map((row) => row.nama)
}

/** A form that is not sent yet has no case. */
async function linkCase({ tx }: Act, perkara_id: string | undefined): Promise<Cell[][]> {
  if (perkara_id === undefined) return []
  const { rows } =
    await sql`select from perkara where perkara_id = ${perkara_id} and ${inRegency(tx)}`.execute(tx)
  const link = { text: say('pertolongan.buka_kasus'), href: `/petugas/kasus/${perkara_id}` }
  return rows.map(() => [say('pertolongan.kasus'), link])
}
