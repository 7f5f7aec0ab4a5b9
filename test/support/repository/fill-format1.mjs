// Runs with the code of version 0.1.0, in its folder: adds what its demo does not play, by its own acts, and prints
// what people and officers then hold in their hands.
import { randomUUID } from 'node:crypto'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

const FILES =
  `main/config main/setara jejak/act kunci/berkas simulasi/bulan-petugas petugas/token-store usulan/issue-pin
  usulan/foto-store sanggahan/submit-sanggahan sanggahan/process-sanggahan sanggahan/keberatan penduduk/record-kematian
  pemadanan/judge-pasangan pemadanan/merge-individu pendamping/pendamping-command pendamping/run-pendamping
  pendamping/start-dampingan petugas/petugas-command usulan/start-usulan usulan/list-usulan
  verifikasi/record-verifikasi-lapangan verifikasi/verify-usulan`.split(/\s+/)
const old = {}
for (const file of FILES) Object.assign(old, await import(pathToFileURL(resolve('src', `${file}.ts`)).href))

const config = old.readConfig(process.env)
const setara = await old.openSetara(config)
const { default: pg } = await import('pg')
const owner = new pg.Client({ connectionString: setara.urls.setara_migrasi })
await owner.connect()
const query = async (text, values) => (await owner.query(text, values)).rows
const CITIZEN = { petugas_id: null, peran: 'pembuat', kabkota: '3201', desa: '' }
const as = (who, fn) => old.runAct(setara, who === 'warga' ? CITIZEN : old.actorOf(who, '3201'), fn)

const tokens = {}
for (const who of Object.keys(old.PETUGAS_CONTOH))
  tokens[who] = await old.runAct(setara, old.sistemOf('*'), (act) =>
    old.createToken(act, { petugas_id: old.petugasId(who), hari: 366 }),
  )
const head = {
  nama: 'Nining Kartini',
  peran: 'kepala_opd',
  wilayah: '3201',
  dasar: 'SK 9/2026',
  mulai: '2026-11-01',
}
await old.tambahPetugas(setara, head)
tokens.kepala_lain = await old.tokenPetugas(setara, head.nama, 366)
await query(`insert into jam_demo (pada) values ('2026-11-30T03:00:00Z')`)

const cases = {}
for (const row of await query(`select distinct on (nama) *, case jenis_usulan when 'keluar' then 'keluar' else status end as nama
  from usulan where jalur <> 'khusus' order by nama, usulan_id`))
  cases[row.nama] = {
    ...row,
    ...(await as('operator', (act) => old.issuePin(act, { usulan_id: row.usulan_id }))),
  }
await as('warga', (act) => old.addFoto(act, cases.perlu_dilengkapi, Buffer.from('foto rumah')))

const keberatan_id = randomUUID()
const keberatan = {
  keberatan_id,
  usulan_id: cases.tidak_layak.usulan_id,
  kanal: 'web',
  isi: 'Motor itu milik majikan.',
}
await as('warga', (act) => old.submitKeberatan(act, keberatan))
await as('verifikator_lain', (act) =>
  old.reviewKeberatan(act, { keberatan_id, peristiwa_id: randomUUID(), usul: 'kabul' }),
)

const [objected, dead, ...twins] =
  await query(`select individu_id, nama_lengkap, tanggal_lahir::text, kode_desa from individu
  where status_hidup = 'hidup' and individu_id not in (select individu_id from usulan)
    and individu_id not in (select individu_id from kematian_keterangan) order by individu_id limit 6`)
const sanggahan_id = randomUUID()
const step = () => ({ sanggahan_id, peristiwa_id: randomUUID() })
const told = {
  alasan_sanggahan: 'aset',
  sasaran: objected,
  pembuat: { nama_lengkap: 'Karto Wiryo', telepon: null },
}
cases.penyanggah = await as('warga', (act) =>
  old.submitSanggahan(act, { ...told, sanggahan_id, kanal: 'web', cerita: 'Ada dua mobil di rumahnya.' }),
)
await as('verifikator', (act) => old.screenSanggahan(act, { ...step(), individu_id: objected.individu_id }))
cases.disanggah = await as('verifikator', (act) => old.askAnswer(act, step()))
await as('warga', (act) => old.answerSanggahan(act, { ...step(), kata: 'Itu mobil tetangga.' }))

for (const [who, sumber] of Object.entries({ operator: 'desa', lapangan: 'kunjungan' }))
  await as(who, (act) =>
    old.recordKematian(act, {
      ...dead,
      keterangan_id: randomUUID(),
      arah: 'meninggal',
      sumber,
      bukti: 'Dimakamkan.',
    }),
  )

// two merges, of which the second is undone
await query(`insert into model_pemadanan (model, nama, sidik_model, sidik_data, ambang)
  values ('uji/' || left(encode(sha256('a'), 'hex'), 12), 'uji', sha256('a'), sha256('b'), 5)`)
for (const at of [0, 2]) {
  const pasangan_id = randomUUID()
  await query(
    `insert into pasangan (pasangan_id, individu_id, individu_id_lain, asal, bobot, model, taraf, kode_kabkota)
     select $1, $2, $3, 'ganda', 9.5, model, '{}', '3201' from model_pemadanan where nama = 'uji'`,
    [pasangan_id, twins[at].individu_id, twins[at + 1].individu_id],
  )
  for (const who of ['verifikator', 'verifikator_lain'])
    await as(who, (act) =>
      old.judgePasangan(act, { pasangan_id, telaah_id: randomUUID(), putusan: 'sama', catatan: 'Sama.' }),
    )
  await as('verifikator', (act) => old.mergeIndividu(act, { pasangan_id, penggabungan_id: randomUUID() }))
  if (at > 0) await as('verifikator', (act) => old.unmergeIndividu(act, { pasangan_id }))
}

const { kode_desa } = objected
const [lembaga, kecamatan] = ['Rumah Singgah Melati', [kode_desa.slice(0, 6)]]
await old.tambahLembaga(setara, { nama: lembaga, dasar: 'SK 3/2026', kecamatan })
const added = await old.tambahPendamping(setara, {
  nama: 'Ningsih',
  lembaga,
  tanggal_kode_etik: '2026-01-05',
})
const pendamping = { ...added, nama: 'Ningsih', lembaga, kode_kabkota: '3201', kecamatan }
const unknown = { nik: null, jenis_kelamin: null, telepon: null, alamat: null }
const klien = {
  ...unknown,
  nama_lengkap: 'Sariyem',
  tanggal_lahir: '1961-08-17',
  presisi_tanggal: 'hari',
  kode_desa,
}
const bukti = Buffer.from('ffd8ffe000104a464946', 'hex')
const persetujuan = {
  keperluan: ['mengusulkan'],
  sampai: '2027-05-10',
  bahasa: 'su',
  cara: 'cap_jempol',
  saksi: null,
  bukti,
}
const deps = { berkas: old.openBerkas(old.berkasDir(config)), pendamping }
cases.didampingi = await old.runPendamping(setara, pendamping, (act) =>
  old.startDampingan(act, deps, { usulan_id: randomUUID(), jalur: 'langsung', klien, persetujuan }),
)

// a case in each status on the way, and two for test/released/client-format1.ts
await query(`update jam_demo set pada = '2026-12-02T03:00:00Z'`)
const free = await query(`select individu_id, keluarga_id, i.kode_desa, nama_lengkap, tanggal_lahir::text
  from individu i join anggota_keluarga a using (individu_id)
  where status_hidup = 'hidup' and a.sampai is null and a.hubungan_keluarga = 1 and tanggal_lahir is not null
    and keluarga_id not in (select keluarga_id from usulan where keluarga_id is not null) order by individu_id`)
const visit = {
  hasil: 'ditemui',
  bukti: 'Ditemui di rumahnya.',
  kunjungan: [{ tanggal: '2026-12-02', cara: 'kunjungan' }],
}
const kata = 'Petugas sudah memeriksa. Anda boleh bertanya di kantor desa.'
const refusal = { alasan: 'mampu', bukti: 'Rumah dua lantai, dua mobil.', kata }
const TO_REFUSAL = [
  ['lapangan', old.recordVerifikasiLapangan, visit],
  ['verifikator', old.verifyUsulan, { hasil: { ke: 'usul_tidak_layak', ...refusal } }],
  ['kepala', old.confirmTidakLayak, { hasil: { ke: 'tidak_layak', ...refusal } }],
]
async function propose(jalur, taken, { usulan_id = randomUUID(), jenis_usulan = 'masuk_dtks' } = {}) {
  const sumber_usulan = jalur === 'kemensos' ? 'kemensos' : 'warga'
  await as('warga', async (act) => {
    await old.startUsulan(act, {
      ...free.pop(),
      usulan_id,
      jalur,
      jenis_usulan,
      program: null,
      sumber_usulan,
      periode: '2026-12',
    })
    await old.submitUsulan(act, { usulan_id })
  })
  for (const [who, take, input] of TO_REFUSAL.slice(0, taken))
    await as(who, (act) => take(act, { usulan_id, verifikasi_id: randomUUID(), ...input }))
  return usulan_id
}
for (const jalur of ['langsung', 'khusus', 'kemensos'])
  for (const taken of [0, 1, 2]) await propose(jalur, taken)
for (const jenis_usulan of ['keluar', 'perubahan']) await propose('langsung', 0, { jenis_usulan })
await propose('desa', 0)
const usulan_ids = [await propose('desa', 0)]
await as('operator', (act) => old.listUsulan(act, { act_id: randomUUID(), usulan_ids }))
for (const isReviewed of [false, true]) {
  const ids = { keberatan_id: randomUUID(), usulan_id: await propose('langsung', 3) }
  await as('warga', (act) => old.submitKeberatan(act, { ...keberatan, ...ids }))
  const review = { keberatan_id: ids.keberatan_id, peristiwa_id: randomUUID(), usul: 'kabul' }
  if (isReviewed) await as('verifikator_lain', (act) => old.reviewKeberatan(act, review))
}
await propose('langsung', 3, { usulan_id: '00000000-0000-4000-8000-000000000002' })

const TO_FINDING = [
  ['verifikator', old.screenSanggahan],
  ['verifikator', old.askAnswer],
  ['warga', old.answerSanggahan, { kata }],
  ['lapangan', old.verifySanggahan, { kata }],
]
async function object(taken, id = randomUUID()) {
  const { individu_id: _person, keluarga_id: _family, ...sasaran } = free.pop()
  await as('warga', (act) =>
    old.submitSanggahan(act, { ...told, sasaran, sanggahan_id: id, kanal: 'web', cerita: kata }),
  )
  for (const [who, take, input] of TO_FINDING.slice(0, taken))
    await as(who, (act) => take(act, { sanggahan_id: id, peristiwa_id: randomUUID(), ...input }))
}
for (const taken of [1, 2, 4]) await object(taken)
await object(0, '00000000-0000-4000-8000-000000000001')

await query('delete from jam_demo')
await owner.end()
await setara.close()
console.log(JSON.stringify({ tokens, cases, keberatan_id, dead }))
