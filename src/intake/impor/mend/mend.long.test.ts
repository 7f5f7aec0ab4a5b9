import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { Readable } from 'node:stream'
import { after, test } from 'node:test'
import { createDesk } from '../../../../test/support/files/berkas.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { endAnggota } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { approveImpor } from '../register/approve-impor.ts'
import { settleSusunan } from '../susunan/settle-susunan.ts'
import { resumeImpor, startImpor } from '../run-impor.ts'
import { getImpor } from '../store/impor-store.ts'
import { firstIdOf } from './mend-aid.ts'
import { textOf } from '../../../../test/support/files/berkas-doors.ts'
import { openKept } from '../store/impor-run.ts'

const desk = await createDesk()
after(() => desk.close())
const { deps, testDb } = desk
const THEN = '2026-10-01'
const read = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const inVillage = async (kode_desa: string) =>
  (await desk.stored()).filter((one) => one.kode_desa === kode_desa)
const file = (lines: readonly string[]) => `${lines.join('\n')}\n`

/** Leaves in the register what the first reading made of the file `sent`: the values of `understood`, under that file's ids. */
async function storeAsFirstRead(
  tujuan: 'usulan' | 'register',
  sent: string,
  understood: string,
): Promise<void> {
  await testDb.setJam('2026-11-05T09:00:00+07:00')
  const actor = await desk.officer(tujuan === 'usulan' ? 'operator_desa' : 'admin_kabkota')
  const act = <T>(fn: (own: Act) => Promise<T>) => runAct(deps, actor, fn)
  const chunks = Readable.from([Buffer.from(understood)])
  const purpose = tujuan === 'register' && { tujuan, asal: 'SIKS-NG' }
  const { impor_id } = await startImpor(deps, actor, {
    chunks,
    nama_berkas: 'lama',
    tanggal: THEN,
    ...purpose,
  })
  const hash = (purpose ? 'register/' : '') + createHash('sha256').update(sent).digest('hex')
  const sidik = deps.keystore.blindIndex('berkas', hash)
  await read('update impor set sidik_bi = $2, sidik_lama = null where impor_id = $1', impor_id, sidik)
  const resume = async () => resumeImpor(deps, actor, await act((own) => getImpor(own, impor_id)))
  // the first reading asked nothing about families of one
  const [run, begun] = [{ ...deps, act }, await resume()]
  const said = { jawaban: { tanpa_kk: 'sendiri' } }
  await settleSusunan(run, begun, await openKept(run, begun), { said, acceptsColumns: true })
  await resume()
  if (purpose) await act((own) => approveImpor.run(own, { peristiwa_id: uuidFrom(impor_id), impor_id }, null))
  await resume()
  for (const fact of await read("select * from kepesertaan where created_at = jam() and sumber = 'impor'"))
    await read(
      'update kepesertaan set kepesertaan_id = $2, warisan = true, catatan_id = null, pencatat_id = null where kepesertaan_id = $1',
      fact.kepesertaan_id,
      firstIdOf({ ...fact, tanggal_sumber: THEN }),
    )
  await testDb.setJam('2026-11-10T09:00:00+07:00')
}

/** The page of a register that is checked, and not stored yet. */
async function previewRegister(text: string): Promise<string> {
  const actor = await desk.officer('admin_kabkota')
  const sent = await desk.doors.request(
    actor,
    `/impor/usulan?tujuan=register&asal=SIKS-NG&tanggal=${THEN}&kolom_benar=ya`,
    { type: 'text/csv', payload: text },
  )
  const { impor_id } = sent.json()
  await resumeImpor(deps, actor, await runAct(deps, actor, (act) => getImpor(act, impor_id)))
  return textOf((await desk.doors.request(actor, `/petugas/impor/${impor_id}`)).body)
}

async function withPerson(
  nama: string,
  fn: (act: Act, individu_id: string) => Promise<unknown>,
): Promise<void> {
  const [{ individu_id }] = await read('select individu_id from individu where nama_lengkap = $1', nama)
  await runAct(deps, await desk.officer('operator_desa'), (act) => fn(act, individu_id))
}

const change = (nama: string, sumber: string, fakta: Partial<IndividuFakta>) =>
  withPerson(nama, (act, individu_id) =>
    changeIndividu(act, { individu_id, fakta, sumber, tanggal_sumber: THEN }),
  )

const HEAD = 'no_kk,nik,nama_lengkap,tanggal_lahir,nama_ibu_kandung,hubungan_keluarga,kode_desa,disabilitas'

test('the same proposals again mend disability, family, birth date and NIK, but not what an officer corrected', async () => {
  const sent = file([
    HEAD,
    '3204051103150001,3204051303770001,Kosasih Waru,1977-03-13,Lilis,kepala keluarga,3204052006,TIDAK CACAT',
    '3204051103150001,3204055211800002,Enok Angsana,1980-11-12,Kokom,istri,3204052006,TIDAK CACAT',
    '3204051103150001,0320405200600005,Darsa Ketapang,2003-05-16,Enok,anak,3204052006,CACAT NETRA/BUTA',
  ])
  const understood = file([
    HEAD,
    ',3204051303770001,Kosasih Waru,,Lilis,kepala keluarga,3204052006,lainnya',
    ',3204055211800002,Enok Angsana,,Kokom,istri,3204052006,lainnya',
    ',,Darsa Ketapang,,Enok,anak,3204052006,lainnya',
    ',,Kepala Dusun,,Kokom,,3204052006,',
  ])
  await storeAsFirstRead('usulan', sent, understood)
  await change('Darsa Ketapang', 'impor', { nik: '0320405200600005' })
  await change('Enok Angsana', 'petugas', { disabilitas: ['berjalan'], tanggal_lahir: '1981-11-12' })
  const { text } = await desk.send('usulan', { name: 'lagi.csv', bytes: sent })
  const stored = await inVillage('3204052006')
  assert.deepEqual(
    stored.map((one) => [
      one.nik,
      one.tanggal_lahir,
      one.disabilitas,
      one.no_kk,
      one.keluarga.length,
      one.usulan.length,
    ]),
    [
      [null, '2003-05-16', ['melihat'], '3204051103150001', 3, 1],
      ['3204055211800002', '1981-11-12', ['berjalan'], '3204051103150001', 3, 1],
      [null, null, null, null, 1, 1],
      ['3204051303770001', '1977-03-13', [], '3204051103150001', 3, 1],
    ],
  )
  assert.match(
    text,
    /padahal bukan orang.*Tarik atas permintaan.*\n {2}Baris 5: Kepala Dusun \/petugas\/kasus\//,
  )
  assert.match(text, /Tidak diubah.*\n {2}Baris 3: Enok Angsana \(tanggal lahir/)
  await desk.send('usulan', { name: 'lagi.csv', bytes: sent })
  assert.deepEqual(await inVillage('3204052006'), stored, 'a third time changes nothing')
})

const REGISTER = `${HEAD},status_dasar,pkh,jamban,air,desil`
const rightRows = (kode_desa: string, n: number) => [
  REGISTER,
  `320406110315000${n},320406230378000${n},Wahyu Meranti,1978-03-23,Iis,kepala keluarga,${kode_desa},TIDAK CACAT,Hidup,X,Tidak punya sendiri,Ledeng,6-10`,
  `320406110315000${n},320406441083000${n},Rukmini Trembesi,1983-10-04,Iis,istri,${kode_desa},,Wafat,X,,,`,
  `320406110315000${n},0,Tatang Cendana,2003-10-24,Rukmini,anak,${kode_desa},,Hidup,X,,,`,
  `320406120315000${n},320406280377000${n},Yayan Kenanga,1977-03-28,Yoyoh,kepala keluarga,${kode_desa},,Hidup,ya,Tidak ada,,2`,
  `320406120315000${n},320406500982000${n},Yoyoh Angsana,1982-09-10,Nenden,istri,${kode_desa},,Wafat,ya,,,2`,
]
const wrongRows = (kode_desa: string, n: number) => [
  REGISTER,
  `,320406230378000${n},Wahyu Meranti,,Iis,kepala keluarga,${kode_desa},lainnya,,ya,sendiri,,`,
  `,320406441083000${n},Rukmini Trembesi,,Iis,istri,${kode_desa},,,ya,,,`,
  `,,Tatang Cendana,,Rukmini,anak,${kode_desa},,,ya,,,`,
  `320406120315000${n},320406280377000${n},Yayan Kenanga,,Yoyoh,kepala keluarga,${kode_desa},,,ya,,,2`,
  `320406120315000${n},320406500982000${n},Yoyoh Angsana,,Nenden,istri,${kode_desa},,,ya,,,2`,
]

for (const [title, kode_desa, n, ending] of [
  ['the very same register', '3204062003', 1, ''],
  ['the register, saved anew,', '3204061002', 2, '\n'],
] as const)
  test(`${title} mends aid, toilet, decile and family, and takes the dead out unless they are listed`, async () => {
    const sent = file(rightRows(kode_desa, n))
    await storeAsFirstRead('register', sent, file(wrongRows(kode_desa, n)))
    await read("update individu set terdaftar_sejak = '2026-10' where nama_lengkap = 'Yoyoh Angsana'")
    const preview = await previewRegister(sent + ending)
    assert.match(preview, /Rukmini Trembesi Hidup dan tinggal di sini \w+ Dikeluarkan dari register/)
    assert.match(preview, /Yoyoh Angsana Hidup.*Laporan kematian: menjadi tugas verifikator/)
    const { text } = await desk.send(
      'register',
      { name: 'lagi.csv', bytes: sent + ending },
      ending ? { tanggal: THEN } : {},
    )
    const [rukmini, tatang, wahyu, yayan, yoyoh, ...more] = await inVillage(kode_desa)
    assert.deepEqual(more, [])
    assert.deepEqual([rukmini?.status_hidup, rukmini?.keluarga, yoyoh?.status_hidup], ['batal', [], 'hidup'])
    assert.deepEqual(
      [
        wahyu?.disabilitas,
        wahyu?.keluarga,
        wahyu?.bantuan,
        wahyu?.hunian?.['jamban'],
        wahyu?.hunian?.['air'],
      ],
      [[], ['Tatang Cendana', 'Wahyu Meranti'], [], null, 3],
    )
    assert.deepEqual([tatang?.tanggal_lahir, tatang?.desil], ['2003-10-24', { desil: 6, desil_sampai: 10 }])
    assert.deepEqual([yayan?.bantuan, yayan?.hunian?.['jamban']], [['PKH'], 6])
    assert.match(text, /Baris 6: Yoyoh Angsana.*Laporan kematian: menunggu verifikator/)
    assert.match(text, /keliru tercatat sebagai penerima.*\n {2}Baris \d: .*\(pkh\)/)
    assert.match(text, /dikeluarkan dari register.*\n {2}Baris 3: Rukmini Trembesi/)
  })

test('the same register again takes a total out, and brings nobody back into a family that they have left', async () => {
  const rows = [HEAD, '3204071103150001,3204071409750001,Oman Gaharu,1975-09-14,Iis,anak,3204072005,']
  await storeAsFirstRead('register', file(rows), file([...rows, ',,Dusun Dua,,Iis,,3204072005,']))
  await withPerson('Oman Gaharu', (act, individu_id) => endAnggota(act, individu_id, '2026-11-01'))
  await desk.send('register', { name: 'lagi.csv', bytes: file(rows) })
  assert.deepEqual(
    (await inVillage('3204072005')).map((one) => [one.nama_lengkap, one.status_hidup, one.keluarga]),
    [
      ['Dusun Dua', 'batal', []],
      ['Oman Gaharu', 'hidup', []],
    ],
  )
})

test('a corrected file of proposals takes a false disability away, and leaves an officer’s correction', async () => {
  const rows = (word: string) =>
    file([
      HEAD,
      `3204081103150001,3204081411770001,Enjang Waru,1977-11-14,Tuti,kepala keluarga,3204082003,${word}`,
    ])
  await desk.send('usulan', { name: 'satu.csv', bytes: rows('lainnya') })
  await change('Enjang Waru', 'petugas', { nama_ibu_kandung: 'Tuti Mahoni' })
  await desk.send('usulan', { name: 'dua.csv', bytes: rows('Tidak cacat') })
  const [enjang] = await inVillage('3204082003')
  assert.deepEqual([enjang?.disabilitas, enjang?.nama_ibu_kandung], [[], 'Tuti Mahoni'])
})
