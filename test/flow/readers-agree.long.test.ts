import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { findPlaces } from '../../src/benefits/kelayakan/find-places.ts'
import { runPindah } from '../../src/benefits/pbi/move-insured.ts'
import { findLines } from '../../src/benefits/penetapan/list/find-lines.ts'
import { recordKuota } from '../../src/benefits/penetapan/record-kuota.ts'
import { findAid, listAidLines } from '../../src/administration/loket/family-aid.ts'
import { findAltered } from '../../src/core/kepesertaan/hak/rounds.ts'
import { PASSED_ANSWER } from '../../src/core/kepesertaan/passed-on.ts'
import { nomorSementara } from '../../src/core/penduduk/individu.ts'
import { changeIndividu, unsealIndividu } from '../../src/core/penduduk/change-individu.ts'
import { HUBUNGAN } from '../../src/core/penduduk/keluarga/keluarga.ts'
import { readFilter } from '../../src/measures/bnba/filter.ts'
import { listBnba } from '../../src/measures/bnba/rows.ts'
import { joinKeluarga } from '../../src/records/individu/keluarga/change-keluarga.ts'
import { eraseIndividu } from '../../src/records/individu/erasure/erase-individu.ts'
import { findLosses } from '../../src/records/individu/erasure/find-losses.ts'
import { answerPindah, sendPindah } from '../../src/records/individu/pindah/move-regency.ts'
import { getFamily } from '../../src/records/individu/keluarga/open-family.ts'
import { findPerson } from '../../src/records/individu/open-person.ts'
import { tellKematian } from '../../src/records/padan/kematian/settle-kematian.ts'
import { openAkses } from '../../src/records/individu/akses.ts'
import { assertDerivedTrue, fillDerived } from '../support/bnba/derived.ts'
import { openCase } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { sendOffice, type Who } from '../support/cases.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFive, type Five, payFive } from '../support/records/family-of-five.ts'
import { NOVEMBER } from '../support/aid/kelayakan.ts'
import { playMonth, send } from '../support/aid/ministry.ts'
import { createMitra, createMitraApp, messageOf, searchOf } from '../support/aid/mitra.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { readPaymentList } from '../support/aid/payment-list.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  runWithout,
  type OfficerName,
} from '../support/regency.ts'
import { textOf } from '../support/pages/visitor.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const site = createSampleApp({ cases: caseWeb(regency.setara) })
const partner = createMitraApp(regency)
const ask = createOfficeClient(regency)
after(async () => {
  await site.close()
  await testDb.close()
})

const bukti = 'Akta, dilihat di loket.'
const nikList = new Map<string, string>()

/** Its mother is the head and the payee. */
async function createFamily(nama: string, desil: number, programs: readonly string[]): Promise<Five> {
  const family = await createFive(regency, nama, { desil, ...(programs.length > 0 && { without: 'Bapak' }) })
  for (const individu_id of [family.of('Ibu'), family.of('Sulung')]) {
    const nik = `32010142058400${10 + nikList.size}`
    nikList.set(individu_id, nik)
    const change = { individu_id, fakta: { nik }, sumber: 'dukcapil', tanggal_sumber: '2026-11-01' }
    await act(regency, 'sistem', (a) => changeIndividu(a, change))
  }
  for (const program of programs) await payFive(regency, family, program, ['dibayar'])
  return family
}

function join(individu_id: string, to: Five, mulai: string): Promise<unknown> {
  const nomor_anggota = nomorSementara(to.of('Bapak'))
  const sent = { individu_id, hubungan_keluarga: HUBUNGAN.lainnya, nomor_anggota, mulai, bukti }
  return sendOffice(regency, 'budi', joinKeluarga, { ...sent, peristiwa_id: randomUUID() })
}

function seal(individu_id: string): Promise<unknown> {
  const sent = { peristiwa_id: randomUUID(), individu_id, diminta_oleh: 'diri' } as const
  return sendOffice(regency, 'budi', sealIndividu, sent)
}

const plain = (html: string): string => textOf(html, ' ').replaceAll(/\s+/g, ' ')

async function readOwnPage(individu_id: string, officer: Who = 'budi'): Promise<string> {
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
  const [made] = await act(regency, officer, (a) =>
    openAkses.take(a, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
  )
  return plain((await openCase(site, { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' })).body)
}

async function readFamilyPage(id: string, who: OfficerName = 'sri'): Promise<string> {
  const { statusCode, body } = await ask(who, 'GET', `/petugas/keluarga/${id}?keperluan=dilayani`)
  assert.equal(statusCode, 200)
  return plain(body.split('<main')[1] ?? '')
}

async function askPartner(individu_id: string): Promise<string> {
  const query = { type: 'NIK', value: nikList.get(individu_id) }
  const answer = await partner.inject({
    method: 'POST',
    url: '/registry/sync/search',
    headers: { authorization: `Bearer ${kunci}` },
    payload: messageOf('search', searchOf({ response_entity: 'Member', query_type: 'idtype-value', query })),
  })
  return JSON.stringify(answer.json().message.search_response[0].data.reg_records)
}

async function assertPaid(family: Five, nama: string, periode: string): Promise<void> {
  const ibu = family.of('Ibu')
  assert.ok((await readPaymentList(ask, 'BPNT', periode)).includes(`${nama} ${nikList.get(ibu)}`))
  assert.match(await readOwnPage(ibu), /Sembako Menerima Rp200\.000 .*Rp600\.000/)
  for (const who of ['sri', 'rina'] as const)
    assert.match(await readFamilyPage(ibu, who), new RegExp(`\\(BPNT\\) ${nama} menerima`))
  assert.match(await askPartner(ibu), /BPNT/)
  const losses = await act(regency, 'hendra', async (a) => findLosses(a, await findPerson(a, ibu)))
  assert.ok(losses.programs.includes('BPNT'))
  await assertListed(ibu)
  await assertDerivedTrue(regency, nama)
  await assertListed(ibu)
}

async function assertListed(ibu: string): Promise<void> {
  await act(regency, 'hendra', async (a) => {
    for (const wilayah of [DESA, '3201']) {
      const filter = readFilter({ wilayah, menerima: 'BPNT' }, a.actor)
      const { rows } = await listBnba(a, filter, { columns: [], limit: 99 })
      assert.ok(
        rows.some(({ individu_id }) => individu_id === ibu),
        wilayah,
      )
    }
  })
}

const kunci = await createMitra(regency)
const [asih, bunga, citra, dahlia, endah] = [
  await createFamily('Asih', 1, ['BPNT']),
  await createFamily('Bunga', 1, ['BPNT']),
  await createFamily('Citra', 1, ['BPNT', 'PKH']),
  await createFamily('Dahlia', 1, ['BPNT', 'PKH']),
  await createFamily('Endah', 1, ['BPNT', 'PKH']),
]
const [makmur, jaya] = [await createFamily('Makmur', 9, []), await createFamily('Jaya', 9, [])]

test('recorded aid that is held for its payee shows in the family that one officer has put her in', async () => {
  await runWithout(regency)
  const fitri = await createFamily('Fitri', 1, ['BPNT'])
  await join(fitri.of('Ibu'), await createFamily('Subur', 9, []), '2026-11-05')
  await assertPaid(fitri, 'Ibu Fitri', '2026-11')
})

test('a payee joins another family: every reader agrees with the list, and its head reads nothing of it', async () => {
  await runWithout(regency, [])
  const kuota = { program: 'PKH', kode_kabkota: '3201', periode: '2026-11', jumlah: 3, dasar: 'SK 9/2026' }
  await send(regency, 'ratna', recordKuota, kuota)
  await playMonth(regency, NOVEMBER)
  const ibu = asih.of('Ibu')
  await join(ibu, makmur, '2026-11-15')
  await assertPaid(asih, 'Ibu Asih', '2026-11')
  assert.doesNotMatch(await readOwnPage(makmur.of('Bapak')), /Rp[26]00\.000/)
  const placesOf = (id: string): Promise<string[]> =>
    act(regency, 'budi', async (a) => findPlaces(a, await findPerson(a, id)))
  assert.deepEqual((await placesOf(ibu)).toSorted(), ['BLT_DESA', 'BPNT', 'DTKS'])
  assert.deepEqual(await placesOf(makmur.of('Bapak')), ['DTKS'])
})

test('so they do when her family is left empty, and the register has forgotten that she was in it', async () => {
  const ibu = bunga.of('Ibu')
  await join(ibu, jaya, '2026-07-01')
  for (const child of ['Bayi', 'Tengah', 'Sulung'] as const) await join(bunga.of(child), jaya, '2026-11-15')
  const known = await testDb.owner.query('select keluarga_id from anggota_keluarga where individu_id = $1', [
    ibu,
  ])
  assert.deepEqual(known.rows, [{ keluarga_id: jaya.keluarga_id }])
  await assertPaid(bunga, 'Ibu Bunga', '2026-11')
  assert.match(await readOwnPage(bunga.of('Sulung')), /Sembako Menerima Rp200\.000/)
  const whose = { individu_ids: [ibu], kode_kabkota: '3201', since: '2026-11' }
  const lines = await act(regency, 'budi', (a) => findLines(a, whose))
  assert.equal(lines.find(({ program }) => program === 'BPNT')?.alasan, 'program.masuk_kuota')
})

test('after a move to another regency her page says that the aid comes along, with its amount', async () => {
  const [amount = ''] = /Rp[\d.]+ per tahun/.exec(await readOwnPage(citra.of('Ibu'))) ?? assert.fail()
  const tarno = await appointElsewhere(regency, 'tarno', '3301')
  const pindah_id = randomUUID()
  const move = {
    individu_id: citra.of('Ibu'),
    kode_kabkota_tujuan: '3301',
    sekeluarga: true,
    mulai: '2026-11-20',
  }
  await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id, bukti })
  const answer = { pindah_id, setuju: true, kode_desa: '3301012001', bukti }
  await sendOffice(regency, tarno, answerPindah, { ...answer, peristiwa_id: randomUUID() })
  await runPindah(regency.setara, actor('sistem'))
  const { rows } = await testDb.owner.query(
    "select individu_id from individu where kode_kabkota = '3301' and nama_lengkap = 'Ibu Citra'",
  )
  const page = await readOwnPage(rows[0].individu_id, tarno)
  assert.match(page, /Sembako Menerima Rp200\.000 per bulan.*Bantuan ini ikut pindah/)
  assert.ok(page.includes(amount), page)
  const shown = await act(regency, tarno, async (a) => {
    const family = await getFamily(a, rows[0].individu_id)
    return listAidLines(a, family, await findAid(a, family))
  })
  assert.match(JSON.stringify(shown), /Ibu Citra.*ikut pindah/)
})

const historyOf = async (id: string, who?: OfficerName): Promise<string> =>
  (await readFamilyPage(id, who)).match(/(PKH|Sembako) · .*/)?.[0] ?? ''

test('the family page tells each change with its cause, also after an erasure, but not to the village', async () => {
  const { keluarga_id } = dahlia
  const individu_id = dahlia.of('Ibu')
  assert.match(
    await historyOf(keluarga_id),
    /PKH · Mulai: ditetapkan November 2026 · Ibu Dahlia · Rp[\d.]+ per tahun/,
  )
  assert.equal(await historyOf(keluarga_id, 'rina'), '')
  for (const [who, sumber] of [
    ['rina', 'keluarga'],
    ['asep', 'desa'],
  ] as const) {
    const said = { individu_id, arah: 'meninggal', sumber, bukti }
    await sendOffice(regency, who, tellKematian, { ...said, peristiwa_id: randomUUID() })
  }
  await playMonth(regency, { ...NOVEMBER, periode: '2026-12', benih: 'jagung muda', kuota: null })
  assert.match(
    await historyOf(keluarga_id),
    /Penerimanya berganti Desember 2026 · Sulung Dahlia .*Mulai: ditetapkan November 2026 · bukan anggota lagi/,
  )
  await act(regency, 'sistem', (a) => eraseIndividu(a, individu_id))
  const erased = await historyOf(keluarga_id)
  assert.match(erased, /Tercatat menerima Desember 2026 · Sulung Dahlia/)
  assert.doesNotMatch(erased, /berganti|bukan anggota/)
  const ledger = { kode_kabkota: '3201', program: 'BPNT' }
  assert.deepEqual(await act(regency, 'sistem', (a) => findAltered(a, ledger)), [])
})

test('while the change waits for a second officer, the next list still pays her, and the readers say so', async () => {
  await assertPaid(asih, 'Ibu Asih', '2026-12')
  await assertPaid(bunga, 'Ibu Bunga', '2026-12')
})

test('a sealed member takes the amounts out of the history, and a sealed payee her entries', async () => {
  await seal(endah.of('Bayi'))
  assert.match(await historyOf(endah.keluarga_id), /PKH · Mulai: ditetapkan November 2026 · Ibu Endah/)
  assert.doesNotMatch(await historyOf(endah.keluarga_id), /Rp/)
  await seal(endah.of('Ibu'))
  assert.equal(await historyOf(endah.keluarga_id), '')
  assert.match(await historyOf(endah.of('Ibu'), 'budi'), /Ibu Endah/, 'her case team')
  await seal(asih.of('Ibu'))
  assert.doesNotMatch(await readFamilyPage(makmur.keluarga_id), /BPNT|Asih/)
})

test('a departed payee’s derived row stays true when her old family is sealed and unsealed', async () => {
  const unseal = (individu_id: string): Promise<unknown> =>
    act(regency, 'budi', (a) =>
      unsealIndividu(a, { individu_id, sumber: 'warga', tanggal_sumber: '2026-12-01' }),
    )
  const children = [asih.of('Sulung'), asih.of('Tengah'), asih.of('Bayi')]
  await unseal(asih.of('Ibu'))
  // this stop is hidden with the family
  await testDb.owner.query(
    `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, kode_kabkota, warisan)
     values ($1, 'BPNT', 'berhenti', $2, $3, '2026-12-31', '3201', true)`,
    [randomUUID(), asih.keluarga_id, PASSED_ANSWER],
  )
  await fillDerived(regency)
  for (const id of children) await seal(id)
  await assertDerivedTrue(regency, 'sealing')
  for (const id of children) await unseal(id)
  await assertDerivedTrue(regency, 'unsealing')
})
