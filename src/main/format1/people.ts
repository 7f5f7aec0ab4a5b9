// oxlint-disable no-underscore-dangle -- such a column of an old row is read, and not written (part.ts)
import { sql } from 'kysely'
import { senderIndex, targetCell } from '../../core/kabar/sms-target.ts'
import type { IndividuFakta, ProtectionLevel, Sumber } from '../../core/penduduk/individu.ts'
import { faktaCell, sealRow } from '../../core/penduduk/individu-store.ts'
import { findProof, type KeteranganKematian } from '../../core/penduduk/kematian/kematian.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { createSubjectKeys } from '../../platform/keys/keys-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { BothKeys } from './both-keys.ts'
import { copy, copyRows, noteChange, type Part, readBatches, type Row, type Work } from './part.ts'

interface Version extends Row, Sumber {
  individu_id: string
  versi: number
  _facts: Buffer
}

const NEWEST = `individu i cross join lateral (
  select * from individu_versi v where v.individu_id = i.individu_id and v.kode_kabkota = i.kode_kabkota
  order by versi desc limit 1) v`
const FACTS = 'i.individu_id, i.individu_id as _subject, v.versi, v.isi_enc as _facts'

function openFacts({ individu_id, versi, _facts }: Version, keys: BothKeys): Buffer {
  return keys.open(
    individu_id,
    { table: 'individu_versi', column: 'isi_enc', id: `${individu_id}/${versi}` },
    _facts,
  )
}

const readFacts = (row: Version, keys: BothKeys): IndividuFakta => JSON.parse(openFacts(row, keys).toString())

/** Everybody gets a new key. So does a wish to leave, which today has a key of its own. */
async function writeKeys(work: Work): Promise<void> {
  const query = `select subjek_id as subject_id, kode_kabkota from kunci.kunci_subjek
    union all select usulan_id, kode_kabkota from usulan where jenis_usulan = 'keluar'`
  for await (const rows of readBatches<{ subject_id: string; kode_kabkota: string }>(work.old, query))
    await createSubjectKeys({ ...work.act, tx: work.act.tx.withoutPlugins() }, rows)
}

const people = copy<Version & { protection_level: ProtectionLevel; _is_doubted: boolean }>({
  nama: 'orang',
  from: 'individu',
  into: 'individu',
  select: `select ${FACTS}, v.sumber, v.tanggal_sumber, i.protection_level, i.status_padan, i.terdaftar_sejak, i.created_at,
    i.nik_bi is null as _is_doubted from ${NEWEST}`,
  convert: (row, keys, { act }) => ({
    ...row,
    ...sealRow(act, { ...readFacts(row, keys), ...row, nik_diragukan: row._is_doubted }),
  }),
})

/** Today the newest version stands in the person's row, and an earlier one has the time at which it was replaced. */
function writeVersions(work: Work): Promise<void> {
  return copyRows<Version>(work, {
    from: 'individu_versi',
    into: 'individu_versi',
    select: `select * from (
        select individu_id, individu_id as _subject, versi, sumber, tanggal_sumber, isi_enc as _facts, kode_kabkota,
          lead(created_at) over (partition by individu_id, kode_kabkota order by versi) as created_at
        from individu_versi) v where created_at is not null`,
    convert: (row, keys) => ({
      ...row,
      fakta_enc: keys.seal(row.individu_id, faktaCell(row.individu_id, row.versi), openFacts(row, keys)),
    }),
  })
}

const claims = copy<Version>({
  nama: 'NIK',
  from: 'nik_indeks',
  where: '(nik_bi, individu_id) in (select nik_bi, individu_id from individu)',
  into: 'nik_indeks',
  select: `select ${FACTS}, i.kode_kabkota from ${NEWEST}
    join nik_indeks n on n.nik_bi = i.nik_bi and n.individu_id = i.individu_id`,
  convert(row, keys, { act }) {
    const { individu_id, kode_kabkota } = row
    return {
      individu_id,
      kode_kabkota,
      nik_bi: act.keystore.blindIndex('nik', readFacts(row, keys).nik ?? ''),
    }
  },
})

const families = copy<Row & { _id: string; no_kk_bi: Buffer | null; no_kk_enc: Buffer | null }>({
  nama: 'keluarga',
  from: 'keluarga',
  into: 'keluarga',
  select: 'select *, keluarga_id as _id, keluarga_id as _subject from keluarga',
  sealed: { no_kk_enc: 'no_kk_enc' },
  convert(row, keys, { act }) {
    if (row.no_kk_bi === null || row.no_kk_enc === null) return row
    const no_kk = keys.open(row._id, { table: 'keluarga', column: 'no_kk_enc', id: row._id }, row.no_kk_enc)
    return { ...row, no_kk_bi: act.keystore.blindIndex('no_kk', no_kk.toString()) }
  },
})

const statements = copy({
  nama: 'keterangan kematian',
  from: 'kematian_keterangan',
  into: 'kematian_keterangan',
  select: `select k.*, i.kode_desa, k.individu_id as _subject, k.individu_id || '/' || k.urutan as _id
    from kematian_keterangan k join individu i using (individu_id, kode_kabkota)`,
  sealed: { bukti_enc: 'bukti_enc' },
  isSigned: true,
  finish: writeDeaths,
})

interface Dead {
  individu_id: string
  kode_kabkota: string
  said: (KeteranganKematian & { urutan: number; waktu: string })[]
}

/** Format 1 took one officer's word for a death. Today it takes two, and nobody can be made up as the second. */
async function writeDeaths(work: Work): Promise<void> {
  const query = `select individu_id, kode_kabkota, (
      select coalesce(jsonb_agg(k order by urutan), '[]') from kematian_keterangan k
      where k.individu_id = i.individu_id and k.kode_kabkota = i.kode_kabkota) as said
    from individu i where status_hidup = 'meninggal'`
  for await (const dead of readBatches<Dead>(work.old, query)) {
    const rows = dead.flatMap(({ individu_id, kode_kabkota, said }) => {
      // the family's word to two officers was a death then, and stays one
      const old = said.map((one) => ({
        ...one,
        isOldProof: one.sumber === 'keluarga' && one.arah === 'meninggal',
      }))
      const [first, second] = findProof(old)
      if (!first || !second) return []
      return {
        kematian_id: uuidFrom('kematian', individu_id),
        individu_id,
        kode_kabkota,
        urutan: first.urutan,
        sumber: first.sumber,
        oleh: first.petugas_id ?? '',
        urutan_kedua: second.urutan,
        sumber_kedua: second.sumber,
        oleh_kedua: second.petugas_id ?? '',
        waktu: second.waktu,
        sebelum_aturan: true,
      }
    })
    await insertRows(work.act.tx, 'kematian', rows)
    const text = 'kematian yang dicatat satu petugas saja baru berlaku sesudah petugas kedua mencatatnya'
    noteChange(work, text, dead.length - rows.length)
  }
  await sql`update individu i set kematian_id = k.kematian_id from kematian k
    where k.individu_id = i.individu_id and k.kode_kabkota = i.kode_kabkota`.execute(work.act.tx)
}

const telephones = copy<Row & { individu_id: string; nomor_enc: Buffer }>({
  nama: 'nomor untuk SMS',
  from: 'sms_tujuan',
  into: 'sms_tujuan',
  select: 'select *, individu_id as _subject, individu_id as _id from sms_tujuan',
  sealed: { nomor_enc: 'nomor_enc' },
  convert(row, keys, { act }) {
    const nomor = keys.open(row.individu_id, targetCell(row.individu_id), row.nomor_enc)
    return { ...row, pengirim_bi: senderIndex(act.keystore, nomor.toString()) }
  },
})

export const PEOPLE: readonly Part[] = [
  { ...people, write: (work) => writeKeys(work).then(() => people.write(work)) },
  {
    nama: 'versi data orang',
    table: 'individu_versi',
    before: 'individu_versi',
    after: '(select versi from individu union all select versi from individu_versi) v',
    write: writeVersions,
  },
  claims,
  families,
  copy({ nama: 'keanggotaan keluarga', from: 'anggota_keluarga', into: 'anggota_keluarga' }),
  copy({
    nama: 'keadaan rumah',
    from: 'hunian',
    into: 'hunian',
    convert: ({ kriteria_262: _computed, ...row }) => row,
  }),
  copy({ nama: 'desil', from: 'desil', into: 'desil' }),
  statements,
  telephones,
  copy({ nama: 'putaran pemadanan', from: 'pemadanan_putaran', into: 'pemadanan_putaran' }),
  copy({
    nama: 'jawaban Dukcapil',
    from: 'pemadanan',
    where: `status <> 'layanan_gangguan'`,
    into: 'pemadanan',
    convert: ({ usulan_id: _inItsStep, ...row }) => row,
  }),
  copy({
    nama: 'keadaan pemadanan',
    from: 'padan_individu',
    into: 'padan_individu',
    select:
      'select individu_id, pemadanan_id, versi, diperiksa_pada, kedaluwarsa, kode_kabkota from padan_individu',
  }),
]
