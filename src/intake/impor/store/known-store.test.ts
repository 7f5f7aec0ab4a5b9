import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, actor, createRegency, createCitizen, DESA } from '../../../../test/support/regency.ts'
import { createPasangan, mergePasangan } from '../../../../test/support/records/pasangan.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { createImporFiles } from './impor-files.ts'
import { imporUsulan } from '../impor-usulan.ts'
import { findFamilies, findKnown } from './known-store.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const dir = await mkdtemp(join(tmpdir(), 'setara-known-'))
after(async () => {
  await testDb.close()
  await rm(dir, { recursive: true })
})

const NIK = { 'Siti Sariyem': '3201014107600001', 'Siti Sarijem': '3201014107600002' } as const
const SOURCES = { sumber: 'warga', tanggal_sumber: '2026-11-02' } as const
type Nama = keyof typeof NIK

async function createWithNik(nama: Nama): Promise<string> {
  const { individu_id } = await createCitizen(regency, nama)
  await act(regency, 'rina', (a) => changeIndividu(a, { individu_id, ...SOURCES, fakta: { nik: NIK[nama] } }))
  return individu_id
}

test('a file with the data of a merged record means the person: the case is theirs, and they are in one family', async () => {
  const [a, b] = [await createWithNik('Siti Sariyem'), await createWithNik('Siti Sarijem')]
  await mergePasangan(regency, await createPasangan(regency, a, b))
  const [merged] = (await testDb.owner.query('select individu_id, digabung_ke from individu where digabung'))
    .rows
  const lebur: Nama = merged.individu_id === a ? 'Siti Sariyem' : 'Siti Sarijem'
  const akar: string = merged.digabung_ke
  const known = await act(regency, 'rina', (own) => findKnown(own, [NIK[lebur]]))
  assert.deepEqual(known.get(NIK[lebur]), {
    ...{ individu_id: akar, kode_kabkota: '3201' },
    ...{ nama_lengkap: lebur, tanggal_lahir: '1961-08-17' },
  })

  await testDb.owner.query(`update anggota_keluarga set sampai = '2026-11-09' where individu_id = $1`, [akar])
  const found = await act(regency, 'rina', (own) => findFamilies(own, [{ individu_id: akar }]))
  assert.deepEqual([...found.keys()], [akar], 'the other record’s family is theirs')

  const path = join(dir, 'a.csv')
  await writeFile(
    path,
    `nik;nama_lengkap;kode_desa;nama_ibu_kandung\n${NIK[lebur]};${lebur};${DESA};Ponirah\n`,
  )
  const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(testDb.db) }
  const input = { path, nama_berkas: 'a.csv', tanggal: '2026-11-10', kamus: 'siak' as const }
  const { laporan } = await imporUsulan(
    { ...input, wilayah: deps.wilayah, hasil: join(dir, 'hasil.csv') },
    { deps, actor: actor('rina') },
  )
  assert.match(laporan.join('\n'), /1 usulan disimpan/)
  const { rows } = await testDb.owner.query('select individu_id from perkara')
  assert.deepEqual(rows, [{ individu_id: akar }])
  const today = await testDb.owner.query(
    'select individu_id from anggota_keluarga where individu_id = any($1) and sampai is null',
    [[a, b]],
  )
  assert.deepEqual(today.rows, [{ individu_id: merged.individu_id }])
})
