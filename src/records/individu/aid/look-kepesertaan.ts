import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { PROGRAM_BANTUAN } from '../../../core/kepesertaan/program-bantuan.ts'
import type { Receives } from '../../../core/kepesertaan/receives.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import type { Cell, FindChoices, Section } from '../../../core/perkara/look.ts'
import { tellSource } from '../tell-facts.ts'
import { formatBantuan } from './look-catatan-bantuan.ts'
import { findFollowed, type Followed } from '../../../core/kepesertaan/follow-payees.ts'
import { findLocalAid } from '../../../core/kepesertaan/local-aid.ts'
import { type Deceased, formatAidState, hasEnded } from './aid-state.ts'
import { formatLocalName, formatLocalState } from './look-local-aid.ts'

/** A person with all their records, and their family. */
interface Recipients {
  records: readonly string[]
  keluarga_id: string | undefined
  /** Other families in the same dwelling. */
  serumah: readonly string[]
  kode_kabkota: string
  isDead?: boolean
}

const COLUMNS = ['label.program', 'label.untuk', 'label.keadaan', 'label.menurut', 'label.pada']

/**
 * The aid of a person, their family, its other members and the families that live with them, from every programme, as the register
 * has it, or had it before an instant.
 */
export async function lookKepesertaan(
  act: Act,
  { records, keluarga_id, serumah, kode_kabkota, isDead }: Recipients,
  before: Date | null = null,
): Promise<Section[]> {
  const own = keluarga_id === undefined ? [] : [keluarga_id]
  const keluargaIds = [...own, ...serumah]
  const members = await findOthers(act, own, records)
  const others = [...members, ...(await findOthers(act, serumah, records))]
  const individuIds = [...records, ...others]
  const found = await findFollowed(act, { individuIds, keluargaIds, kode_kabkota, before })
  const family = { kode_kabkota, individuIds: [...records, ...members], keluarga_id }
  const local = records.length === 0 ? [] : await findLocalAid(act, family, before)
  if (found.length + local.length === 0) return []
  // they stand by name in the family too, where each can read that they were opened
  const facts = await findFaktaBulk(act, members)
  const deceased = isDead ? { records, isLast: members.length === 0 } : undefined
  const whoOf = ({ keluarga_id: of, ...row }: Followed): string => {
    const individu_id = row.isFollowed ? row.penerima_id : row.individu_id
    if (individu_id === null)
      return of === keluarga_id ? say('sebutan.keluarganya') : say('lihat_individu.keluarga_serumah')
    if (records.includes(individu_id)) return say('lihat_individu.orangnya')
    return facts.get(individu_id)?.nama_lengkap ?? say('lihat_individu.keluarga_serumah')
  }
  return [
    {
      title: say('lihat_individu.bantuan_menurut_catatan'),
      columns: COLUMNS.map((name) => say(name)),
      rows: [
        ...found.map((row) => tellRow(row, whoOf(row), deceased)),
        ...local.map((aid) => [
          formatLocalName(act, aid),
          records.includes(aid.individu_id)
            ? say('lihat_individu.orangnya')
            : (facts.get(aid.individu_id)?.nama_lengkap ?? say('sebutan.keluarganya')),
          formatLocalState(act, aid, deceased),
          say('setempat.menurut'),
          '',
        ]),
      ],
    },
  ]
}

/** The other members of these families today, without protected people. */
async function findOthers(
  { tx }: Act,
  families: readonly string[],
  records: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select a.individu_id from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${families}::uuid[]) and a.sampai is null and i.protection_level = 'biasa'
      and a.individu_id <> all (${records}::uuid[])`.execute(tx)
  return rows.map((row) => row.individu_id)
}

function tellRow(row: Receives, who: string, deceased: Deceased | undefined): Cell[] {
  const { program, status, sumber, tanggal_sumber, individu_id } = row
  return [
    formatBantuan(program),
    who,
    formatAidState(status === 'ikut' && hasEnded(deceased, individu_id) ? 'berakhir' : status),
    tellSource(sumber),
    tanggal_sumber ?? say('lihat_individu.belum_dipastikan'),
  ]
}

export const chooseProgram: FindChoices = async () =>
  Object.keys(PROGRAM_BANTUAN).map((value) => ({ value, text: say(`nama_bantuan.${value}`) }))
