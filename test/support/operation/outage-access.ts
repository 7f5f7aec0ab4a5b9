import type { FastifyInstance } from 'fastify'
import {
  findCodeOwner,
  findCredential,
  insertCredential,
} from '../../../src/fieldwork/pendamping/session/passkey-store.ts'
import { addLembaga, addPendamping } from '../../../src/fieldwork/pendamping/pendamping-command.ts'
import { createSesi, findSesi } from '../../../src/fieldwork/pendamping/session/session-store.ts'
import { addPetugas } from '../../../src/core/petugas/petugas-command.ts'
import { NOBODY } from '../../../src/core/petugas/sign-in.ts'
import { hashToken } from '../../../src/core/petugas/token.ts'
import type { ActDeps } from '../../../src/platform/audit/act.ts'
import { withClient } from '../../../src/platform/db/prepare-database.ts'
import { runTx } from '../../../src/platform/db/transaction.ts'
import { hashKode } from '../../../src/platform/keys/one-time-code.ts'

const KEY = 'kunci-bank-untuk-latihan'
const DECIDERS = 'penugasan_id, petugas_id, tugas, penugasan_kedua_id, petugas_kedua_id, tugas_kedua'

/** The partner `bank-jaga`, written as the tables' owner. Returns a probe of whether its key works. */
export async function admitMitra(
  { setara, app }: { setara: ActDeps; app: FastifyInstance },
  url: string,
  wilayah: string,
): Promise<() => Promise<boolean>> {
  for (const nama of ['Ratna', 'Joko'])
    await addPetugas(setara, { nama, peran: 'pusdatin', wilayah: '', dasar: 'SK 3/2026' })
  await withClient(url, async (owner) => {
    const { rows } = await owner.query<{ three: string }>(
      `select format('%L, %L, %L', penugasan_id, petugas_id, kode_wilayah) as three from penugasan
       where peran = 'pusdatin' limit 2`,
    )
    const [id, deciders] = [crypto.randomUUID(), rows.map(({ three }) => three).join()]
    await owner.query(`insert into mitra (mitra_id, kode) values ($1, 'bank-jaga')`, [id])
    await owner.query(
      `insert into mitra_izin (izin_id, mitra_id, nama, tujuan, dasar, program, wilayah, kolom, batas_semenit, sampai,
         cara_tanda, alamat_balik, ${DECIDERS})
       values ($1, $1, 'Bank Jaga', 'Menyalurkan', 'PKS 1', '{BPNT}', $2, '{}', 60, '2999-01-01', 'tanpa', '{}', ${deciders})`,
      [id, [wilayah]],
    )
    await owner.query(
      `insert into mitra_kunci (kunci_hash, mitra_id, ${DECIDERS}) values ($1, $2, ${deciders})`,
      [hashToken(KEY), id],
    )
  })
  const headers = { authorization: `Bearer ${KEY}` }
  return async () => (await app.inject({ url: '/mitra/izin', headers })).statusCode === 200
}

/** The companion Maya of Rumah Jaga. Returns a probe of whether her passkey or her session works. */
export async function admitPendamping(setara: ActDeps, kecamatan: string): Promise<() => Promise<boolean>> {
  const lembaga = await addLembaga(setara, { nama: 'Rumah Jaga', dasar: 'SK 4/2026', kecamatan: [kecamatan] })
  const { kode } = await addPendamping(setara, { nama: 'Maya', lembaga, tanggal_kode_etik: '2026-01-05' })
  const [kredensial, kode_hash] = [Buffer.from('maya'), hashKode(kode)]
  const session = await runTx(setara.db, NOBODY, async (tx) => {
    const owner = await findCodeOwner(tx, kode_hash)
    if (!owner) throw new Error('the code is not known')
    const { nama: _, ...coded } = owner
    await insertCredential(tx, { ...coded, kredensial, kode_hash, kunci_publik: kredensial, penghitung: 0 })
    return createSesi(tx, owner.pendamping_id)
  })
  return async () =>
    (await findSesi(setara.db, session)) !== null ||
    (await runTx(setara.db, NOBODY, (tx) => findCredential(tx, kredensial))) !== null
}
