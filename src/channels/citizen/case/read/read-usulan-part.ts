import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import type { Perkara } from '../../../../core/perkara/perkara-store.ts'
import { findProgramsOf } from '../../../../benefits/program/daerah.ts'
import type { Usulan } from '../../../../intake/usulan/details.ts'
import { listFoto } from '../../../../intake/usulan/foto-store.ts'
import type { PendampingOfCase, RujukanPart, UsulanPart } from '../own-case.ts'

/** The part of a proposal that is not in other kinds of case, as the holder of its ticket may see it. */
export async function readUsulanPart(
  act: Act,
  perkara: Perkara,
  rujukan: RujukanPart | null,
): Promise<UsulanPart> {
  const { jenis_usulan, program } = perkara.rinci as Usulan
  return {
    ...{ jenis_usulan, program },
    isDaerah: program !== null && (await findProgramsOf(act, perkara.kode_kabkota)).includes(program),
    rujukan,
    pendamping: await findPendamping(act, perkara),
    fotoList: await listFoto(act, perkara.perkara_id),
  }
}

/** The companion, while a consent is valid: the client may see who it is and withdraw the consent. */
async function findPendamping(
  act: Act,
  { perkara_id, kode_kabkota }: Perkara,
): Promise<PendampingOfCase | null> {
  const { rows } = await sql<PendampingOfCase>`
    select d.nama, l.nama as lembaga, p.waktu, p.sampai, p.keperluan, p.cara
    from persetujuan p join pendamping d on d.pendamping_id = p.pendamping_id
    join lembaga l on l.lembaga_id = d.lembaga_id
    where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} and p.dicabut_pada is null
      and p.sampai > (jam() at time zone 'Asia/Jakarta')::date`.execute(act.tx)
  return rows[0] ?? null
}
