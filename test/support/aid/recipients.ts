import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { decideDaftar } from '../../../src/measures/published/daftar/decide-daftar.ts'
import { sendOffice } from '../cases.ts'
import type { Regency } from '../regency.ts'
import { atFileStart } from '../lane.ts'

let decisions = 0
atFileStart(() => (decisions = 0))

/** The ministry opens or closes the lists of Kabupaten Bogor. */
export async function decideLists(regency: Regency, terbuka: boolean, dasar: string): Promise<void> {
  decisions += 1
  const peristiwa_id = uuidFrom('daftar', dasar, String(decisions))
  const keadaan_daftar = terbuka ? 'terbuka' : 'tertutup'
  await sendOffice(regency, 'ratna', decideDaftar, {
    ...{ peristiwa_id, kode_kabkota: '3201', keadaan_daftar, dasar },
  })
  await sendOffice(regency, 'lestari', decideDaftar, { peristiwa_id })
}

/**
 * Writes a decision of a month: the people in `yes` receive Sembako, those in `no` do not yet. Each is a separate
 * family unless `keluarga` says otherwise.
 */
export async function createPenerima(
  { testDb: { owner }, petugas }: Regency,
  desa: string,
  periode: string,
  yes: readonly string[],
  no: readonly string[] = [],
  keluarga: Readonly<Record<string, string>> = {},
): Promise<void> {
  const penetapan_id = uuidFrom('penetapan', periode)
  const kode_kabkota = desa.slice(0, 4)
  await owner.query(
    `insert into benih (periode, tujuan, komitmen, dijanjikan_pada, benih, dibuka_pada)
     values ($1, 'penetapan', sha256('padi'), jam() - interval '1 day', 'padi', jam())`,
    [periode],
  )
  await owner.query(
    `insert into penetapan (penetapan_id, periode, dasar, benih, penugasan_id, petugas_id, tugas, penugasan_kedua_id,
       petugas_kedua_id, tugas_kedua)
     select $1, $2, 'SK uji', 'padi', m.penugasan_id, m.petugas_id, '', p.penugasan_id, p.petugas_id, ''
     from penugasan m, penugasan p where m.peran = 'menteri' and p.peran = 'pusdatin' and p.petugas_id = $3`,
    [penetapan_id, periode, petugas.ratna],
  )
  await owner.query(
    `insert into penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
     values ($1, 'menteri', '', (jam() at time zone 'Asia/Jakarta')::date, $2) on conflict do nothing`,
    [petugas.lestari, kode_kabkota],
  )
  await owner.query(
    `insert into penetapan_kabkota (periode, penetapan_id, akar, jumlah, manifes, petugas_id, tugas, kode_kabkota)
     values ($1, $2, sha256('x'), $3, '{}', $4, '', $5)`,
    [periode, penetapan_id, yes.length + no.length, petugas.lestari, kode_kabkota],
  )
  for (const [at, individu_id] of [...yes, ...no].entries())
    await owner.query(
      `insert into penetapan_butir (keluarga_id, individu_id, nomor, baru, periode, sejak, program, alasan, kode_desa, kode_kabkota)
       values ($1, $2, $3::int, true, $4, $4, 'BPNT',
         case when $3 is null then 'program.di_luar_kuota' else 'program.masuk_kuota' end, $5, $6)`,
      [
        ...[keluarga[individu_id] ?? individu_id, individu_id, at < yes.length ? at + 1 : null],
        ...[periode, desa, kode_kabkota],
      ],
    )
}
