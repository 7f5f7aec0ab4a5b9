import { sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf, uuidFrom } from '../../../platform/lib/uuid.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { KodeKabkota } from '../../../core/perkara/fields.ts'
import type { LookAbout, Section } from '../../../core/perkara/look.ts'
import { drawRows } from '../../../core/work/draw-rows.ts'
import { pairsSql } from '../list-pasangan.ts'
import { findOrang, type OrangPasangan } from '../pasangan-store.ts'
import { pickTujuan } from '../telaah/telaah.ts'
import { recordsOf, triagePairs } from './triage-pairs.ts'

interface PairRow {
  pasangan_id: string
  individu_id: string
  individu_id_lain: string
  urutan: number | null
  /** Who has said "the same" already. */
  petugas_pertama: string | null
}

export interface CertainPair extends PairRow {
  tujuan: OrangPasangan
  lebur: OrangPasangan
}

/** The regency's certain pairs that wait for this officer, checked against today's register. */
export async function readCertain(act: Act, kode_kabkota: string): Promise<CertainPair[]> {
  await triagePairs(act, kode_kabkota, 'batch')
  const { rows } = await sql<PairRow>`
    ${pairsSql(act, sql`p.kode_kabkota = ${kode_kabkota} and p.pilahan = 'pasti'`)}
    select pasangan_id, individu_id, individu_id_lain, urutan, petugas_pertama from daftar
    where saringan = 'pasti' order by pasangan_id`.execute(act.tx)
  const people = await findOrang(act, rows.flatMap(recordsOf))
  return rows.flatMap((row) => {
    const [a, b] = recordsOf(row).map((id) => people.get(id))
    return a && b ? { ...row, ...pickTujuan(a, b) } : []
  })
}

/** Changes when a pair joins or leaves the batch, or gets a judgement. */
export function digestOf(pairs: readonly CertainPair[]): string {
  return uuidFrom('pasti', pairs.map(({ pasangan_id, urutan }) => `${pasangan_id} ${urutan}`).join())
}

/** The batch, and the pairs that this officer must read. Each officer gets a draw that nobody can foresee. */
export const aboutCertain: LookAbout = async (act, { kode_kabkota: typed }) => {
  const kode_kabkota = Value.Check(KodeKabkota, typed) ? typed : ownKabkota(act)
  const pairs = await readCertain(act, kode_kabkota)
  const seed = act.keystore.blindIndex('tindakan', `pasti ${act.actor.petugas_id}`).toString('hex')
  const drawn = drawRows(pairs, ({ pasangan_id }) => pasangan_id, seed)
  return {
    title: say('pasti.judul', { jumlah: pairs.length }),
    sections:
      pairs.length === 0
        ? [{ title: say('antrean_kosong'), rows: [] }]
        : [lookBatch(pairs, kode_kabkota), await lookDrawn(act, drawn, kode_kabkota)],
    beside: [],
    links: [],
    presets: [],
    values: {},
    back: { href: '/petugas/telaah', text: say('menu.telaah') },
    chosen: { kode_kabkota, daftar_pasangan: digestOf(pairs) },
  }
}

function lookBatch(pairs: readonly CertainPair[], kode_kabkota: string): Section {
  const seconded = pairs.filter(({ petugas_pertama }) => petugas_pertama !== null).length
  const effects = [
    ...(seconded > 0 ? [say('pasti.digabung', { jumlah: seconded })] : []),
    ...(seconded < pairs.length ? [say('pasti.menunggu', { jumlah: pairs.length - seconded })] : []),
  ]
  return {
    title: say('pasti.sama'),
    rows: [
      [say('persetujuan.akibat'), [...effects, say('pasti.tetap')].join(' ')],
      [say('pasti.keliru'), say('pasti.keliru.langkah')],
    ],
    next: { href: `/petugas/telaah?saringan=pasti&wilayah=${kode_kabkota}`, text: say('pasti.semua') },
  }
}

async function lookDrawn(act: Act, drawn: readonly CertainPair[], kode_kabkota: string): Promise<Section> {
  const facts = await findFaktaBulk(act, drawn.flatMap(recordsOf))
  const isi = { keperluan: 'ganda' }
  await recordAuditBulk(
    act,
    [...facts.keys()].map((subject_id) => ({ jenis: 'individu.open', kode_kabkota, subject_id, isi })),
  )
  const codes = [...facts.values()].map(({ kode_desa }) => kode_desa)
  const { rows: villages } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah where kode = any (${codes}::text[])`.execute(act.tx)
  const formatRecord = ({ individu_id, kode_desa }: OrangPasangan): string => {
    const fakta = facts.get(individu_id)
    const desa = villages.find(({ kode }) => kode === kode_desa)?.nama
    return [fakta && shownName(fakta), fakta?.alamat, desa].filter(Boolean).join(', ')
  }
  return {
    title: say('pasti.baca', { jumlah: drawn.length }),
    columns: ['pasti.tujuan', 'pasti.lebur', 'tanggal_lahir', 'nama_ibu_kandung', 'pasangan_id'].map((key) =>
      say(key),
    ),
    rows: drawn.map(({ pasangan_id, tujuan, lebur }) => [
      formatRecord(tujuan),
      formatRecord(lebur),
      facts.get(tujuan.individu_id)?.tanggal_lahir ?? '',
      facts.get(tujuan.individu_id)?.nama_ibu_kandung ?? '',
      { text: say('pasti.buka', { kode: kodeOf(pasangan_id) }), href: `/petugas/telaah/${pasangan_id}` },
    ]),
  }
}
