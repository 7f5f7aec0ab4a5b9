import { sql } from 'kysely'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { seal, unseal } from '../../platform/keys/cipher.ts'
import { sidikOf } from '../../platform/keys/file-store.ts'
import type { BothKeys } from './both-keys.ts'
import { readOldFile, storeOf } from './files.ts'
import { copy, type Part, type Row, type Work } from './part.ts'

interface Consent extends Row {
  perkara_id: string
  individu_id: string
  pendamping_id: string
  kode_desa: string
  kode_kabkota: string
  saksi_enc: Buffer | null
  bukti_sidik: Buffer | null
  _old_id: string
  _hari: string
}

const FILE_HEAD = Buffer.of(1)
const placeOf = (id: string) => ['persetujuan', 'bukti', id, FILE_HEAD[0]].join('\0')
const witnessCell = (id: string) => ({ table: 'persetujuan', column: 'saksi_enc', id })

/** A consent had an id of its own. Today its witnesses and its evidence are bound to the case. */
async function convertConsent(row: Consent, keys: BothKeys, work: Work): Promise<Row> {
  const { perkara_id, individu_id, saksi_enc, bukti_sidik, _old_id } = row
  const witnesses = saksi_enc && keys.open(individu_id, witnessCell(_old_id), saksi_enc)
  const file = bukti_sidik && readOldFile(work, bukti_sidik.toString('hex'))
  const evidence = file && unseal(keys.oldKey(individu_id), placeOf(_old_id), file.subarray(FILE_HEAD.length))
  const kept =
    evidence &&
    (await storeOf(work).put(
      seal(keys.newKey(individu_id), placeOf(perkara_id), evidence, FILE_HEAD),
      'personKey',
    ))
  return {
    ...row,
    saksi_enc: witnesses && keys.seal(individu_id, witnessCell(perkara_id), witnesses),
    bukti_sidik: kept && Buffer.from(kept, 'hex'),
    bukti_bi: evidence && work.act.keystore.blindIndex('berkas', sidikOf(evidence)),
  }
}

async function noteDays(rows: readonly Consent[], { act }: Work): Promise<void> {
  const days = rows.map(({ pendamping_id, _hari: hari, kode_desa, kode_kabkota }) => {
    return { pendamping_id, hari, kode_kecamatan: kode_desa.slice(0, 6), kode_kabkota }
  })
  await insertRows(act.tx, 'pendamping_hari', days, sql`do nothing`)
}

export const COMPANIONS: readonly Part[] = [
  copy({ nama: 'lembaga', from: 'lembaga', into: 'lembaga' }),
  copy({ nama: 'pendamping', from: 'pendamping', into: 'pendamping' }),
  copy({ nama: 'kode pendaftaran pendamping', from: 'pendamping_daftar', into: 'pendamping_daftar' }),
  copy({
    nama: 'kunci sandi pendamping',
    from: 'pendamping_kunci',
    into: 'pendamping_kunci',
    select: `select k.*, d.kedaluwarsa as kode_kedaluwarsa from pendamping_kunci k join pendamping_daftar d using (kode_hash)`,
  }),
  copy<Consent>({
    nama: 'persetujuan, dengan buktinya',
    from: 'persetujuan',
    into: 'persetujuan',
    // The hashes of telephone and address keep their old key: they still show which of these consents share one.
    select: `select usulan_id as perkara_id, persetujuan_id as _old_id, individu_id, individu_id as _subject, pendamping_id, kode_desa,
        keperluan, sampai, bahasa, cara, saksi_enc, bukti_sidik, telepon_bi, alamat_bi, waktu, hari as _hari, nomor_hari,
        nomor_terbuka, dicabut_pada, dicabut_lewat, kode_kabkota,
        (select u.jalur = 'khusus' from usulan u where u.usulan_id = p.usulan_id) as tersegel
      from persetujuan p`,
    prepare: noteDays,
    convert: convertConsent,
  }),
  copy({
    nama: 'panggilan balik',
    from: 'panggilan_balik',
    into: 'panggilan_balik',
    isSigned: true,
    convert: ({ usulan_id: perkara_id, ...row }) => ({ ...row, perkara_id, peran: 'verifikator' }),
  }),
]
