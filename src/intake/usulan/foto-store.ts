import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAudit, recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { MAX_FOTO } from '../../core/foto/foto.ts'
import type { NewFoto } from '../../core/foto/read-foto.ts'
import { hashFoto, sealFoto, unsealFoto } from '../../core/foto/seal-foto.ts'
import { usulan } from './steps.ts'

/** A photo of a case, without its picture data. */
export interface Foto {
  foto_id: string
  waktu: Date
  /** False after the picture was erased. */
  isAda: boolean
  hasSmall: boolean
  /** An officer added it; else somebody who holds the ticket. */
  isByPetugas: boolean
  /** The person added it with the ticket that a letter gave her. */
  isFromLetter: boolean
}

type OwnCaseRef = Pick<PerkaraRow, 'perkara_id' | 'akar_id' | 'individu_id' | 'kode_kabkota' | 'tenggat'>

/**
 * Adds a picture from readFoto to a proposal that is still open. The same picture sent again is the same
 * photo. Returns 'cukup' when the sender's side, officers or the ticket's holders, already has three.
 * Problem perkara.langkah_salah when the case has ended.
 */
export async function addFoto(
  act: Act,
  perkara: OwnCaseRef,
  picture: NewFoto,
  isFromLetter = false,
): Promise<'ada' | 'cukup'> {
  const { perkara_id, akar_id, kode_kabkota } = perkara
  const sidik = hashFoto(picture)
  const foto_id = uuidFrom(perkara_id, 'foto', sidik)
  const known = await listFoto(act, perkara_id)
  if (known.some((foto) => foto.foto_id === foto_id)) return 'ada'
  if (perkara.tenggat === null) throw new Problem('perkara.langkah_salah')
  const own = known.filter(({ isByPetugas }) => isByPetugas === (act.actor.petugas_id !== null))
  if (own.length >= MAX_FOTO) return 'cukup'
  const subject_id = subjectOf(usulan, perkara)
  const { petugas_id, peran } = act.actor
  const row = {
    ...{ foto_id, perkara_id, akar_id, kode_kabkota, petugas_id, peran, urutan: known.length + 1 },
    dari_surat: isFromLetter || null,
    ...(await sealFoto(act, { table: 'foto', foto_id, subject_id }, picture)),
  }
  // When two photos are added at once, the second violates the key `foto_urut`, and `runAct` retries it.
  await insertRows(act.tx, 'foto', [row])
  const isi = { foto_id, sidik }
  await recordAudit(act, { jenis: 'usulan.add_foto', kode_kabkota, perkara_id, subject_id, isi })
  return 'ada'
}

/** The photos of a case that the session may see, oldest first. */
export async function listFoto(act: Act, perkara_id: string): Promise<Foto[]> {
  const { rows } = await sql<Foto>`
    select foto_id, waktu, isi_enc is not null as "isAda", kecil_enc is not null as "hasSmall",
      petugas_id is not null as "isByPetugas", dari_surat is true as "isFromLetter"
    from foto where perkara_id = ${perkara_id} order by urutan`.execute(act.tx)
  return rows
}

/**
 * A picture, for the person who sent it. Problem foto.tidak_ada when it does not belong to this case or was erased.
 */
export async function readFoto(act: Act, perkara_id: string, foto_id: string): Promise<Buffer> {
  const found = await findFoto(act, foto_id)
  if (found.perkara_id !== perkara_id) throw new Problem('foto.tidak_ada')
  return found.jpeg
}

/**
 * A picture, for an officer. Writes an audit entry that the person can read. Problem foto.tidak_ada, also when it is
 * out of scope.
 */
export async function openFoto(
  act: Act,
  foto_id: string,
  keperluan: Keperluan,
  isSmall = false,
): Promise<Buffer> {
  const { jpeg, subject_id, perkara_id, kode_kabkota } = await findFoto(act, foto_id, isSmall)
  const isi = { foto_id, keperluan }
  await recordAudit(act, { jenis: 'usulan.open_foto', kode_kabkota, perkara_id, subject_id, isi })
  return jpeg
}

async function findFoto(act: Act, foto_id: string, isSmall = false) {
  const column = isSmall ? sql`f.kecil_enc` : sql`f.isi_enc`
  const { rows } = await sql<
    Pick<OwnCaseRef, 'perkara_id' | 'individu_id' | 'kode_kabkota'> & { isi_enc: Buffer }
  >`
    select ${column} as isi_enc, p.perkara_id, p.individu_id, p.kode_kabkota from foto f
    join perkara p on p.perkara_id = f.perkara_id and p.kode_kabkota = f.kode_kabkota
    where f.foto_id = ${foto_id} and ${column} is not null`.execute(act.tx)
  const [row] = rows
  if (!row) throw new Problem('foto.tidak_ada')
  const { isi_enc, ...perkara } = row
  const subject_id = subjectOf(usulan, perkara)
  const place = { table: 'foto', foto_id, subject_id } as const
  return {
    ...perkara,
    subject_id,
    jpeg: await unsealFoto(act, place, isi_enc, isSmall ? 'kecil' : 'besar'),
  }
}

/** How long pictures are kept after the end of a case, so that they are available for an appeal. */
const KEPT_DAYS = 90

/** Erases the pictures of cases that ended more than KEPT_DAYS ago, unless an appeal is open. The rows stay. */
export async function eraseOldFoto(act: Act): Promise<number> {
  const { rows } = await sql<{ foto_id: string; perkara_id: string; kode_kabkota: string }>`
    update foto f set isi_enc = null, kecil_enc = null, dihapus_pada = jam()
    from perkara p join peristiwa e
      on e.perkara_id = p.perkara_id and e.urutan = p.urutan and e.kode_kabkota = p.kode_kabkota
    where p.perkara_id = f.perkara_id and p.kode_kabkota = f.kode_kabkota and f.isi_enc is not null
      and p.tenggat is null and e.waktu < jam() - ${KEPT_DAYS} * interval '1 day'
      and not exists (select from perkara k
        where k.akar_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota and k.tenggat is not null)
    returning f.foto_id, f.perkara_id, f.kode_kabkota`.execute(act.tx)
  await recordAuditBulk(
    act,
    rows.map(({ foto_id, perkara_id, kode_kabkota }) => ({
      jenis: 'usulan.erase_foto',
      ...{ kode_kabkota, perkara_id, subject_id: null },
      isi: { foto_id },
    })),
  )
  return rows.length
}

/** The ids of the kept photos of the case `p`, in order. */
export function fotoIdsSql(isHidden: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`array(select f.foto_id::text from foto f where f.perkara_id = p.perkara_id and f.kode_kabkota = p.kode_kabkota
    and f.isi_enc is not null and not (${isHidden}) order by f.urutan)`
}
