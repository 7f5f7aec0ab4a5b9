import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import {
  confirm,
  createRecipients,
  examine,
  handLetter,
  NOVEMBER,
  propose,
  signLetter,
} from '../../../../../test/support/aid/kelayakan.ts'
import { playMonth } from '../../../../../test/support/aid/ministry.ts'
import { createPengesahanTest } from '../../../../../test/support/aid/pengesahan.ts'
import { openCase } from '../../../../../test/support/browser.ts'
import { createCase, type TestCase, verify, WELL_OFF } from '../../../../../test/support/cases.ts'
import { caseWeb } from '../../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../../test/support/citizen/citizen-app.ts'
import { readLetterTexts } from '../../../../../test/support/files/pdf-text.ts'
import { createOfficeClient } from '../../../../../test/support/office-client.ts'
import { textOf } from '../../../../../test/support/pages/visitor.ts'
import { act, type OfficerName } from '../../../../../test/support/regency.ts'
import { recordVerifikasiLapangan } from '../../../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { recordNeeds } from '../../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { recordHunian262 } from '../../../../core/penduduk/hunian/record-hunian.ts'
import { KRITERIA_262, tickedKriteria } from '../../../../core/penduduk/keluarga/keluarga.ts'
import { handTiket } from '../../../../core/perkara/citizen/tiket.ts'

const { testDb, regency } = await createPengesahanTest()
const app = createSampleApp({ cases: caseWeb(regency.setara) })
const ask = createOfficeClient(regency)
after(() => app.close())

async function readVerdict(ticket: { tiket: string; pin: string }): Promise<string> {
  const { body } = await openCase(app, ticket)
  return textOf(/id="putusan">(.*?)<\/div>/s.exec(body)?.[1] ?? '', ' ')
    .replaceAll(/\s+/g, ' ')
    .trim()
}

async function readLetters(): Promise<string> {
  return readLetterTexts((await ask('budi', 'GET', '/petugas/kabar/surat.pdf?untuk=desa')).rawPayload).join()
}

async function recordVisit(
  { perkara_id }: TestCase,
  kriteria: Record<string, boolean>,
  who: OfficerName = 'asep',
): Promise<void> {
  const visit = {
    perkara_id,
    peristiwa_id: randomUUID(),
    ke: 'terverifikasi_lapangan' as const,
    hasil: 'ditemui' as const,
    kunjungan: [{ tanggal: '2026-11-10', cara: 'kunjungan' as const }],
    kriteria,
  }
  await act(regency, who, (a) => recordVerifikasiLapangan.take(a, [visit]))
}

async function refuse({ perkara_id }: TestCase): Promise<void> {
  for (const ke of ['usul_tidak_layak', 'tidak_layak']) await verify(regency, perkara_id, ke)
}

/** A proposal for a family whose walls and toilet the register knows from before. */
async function createKnown(nama: string): Promise<TestCase> {
  const kasus = await createCase(regency, nama, 'diajukan', 'langsung')
  const earlier = {
    ...tickedKriteria([]),
    dinding_bambu: false,
    tanpa_jamban: false,
    keluarga_id: kasus.warga.keluarga_id,
    kode_kabkota: '3201',
    sumber: 'kunjungan',
    tanggal_sumber: '2026-03-01',
  }
  await act(regency, 'sistem', (a) => recordHunian262(a, [earlier]))
  return kasus
}

test('a refusal says what its own visit found, whatever was recorded before or later, and what is refused', async () => {
  const kasus = await createKnown('Bu Siti')
  const { warga } = kasus
  await recordVisit(kasus, {
    kepala_tidak_bekerja: true,
    listrik_450: false,
    tanpa_jamban: false,
    lantai_tanah: false,
    khawatir_makan: false,
  })
  await refuse(kasus)
  const later = {
    keluarga_id: warga.keluarga_id,
    kode_kabkota: '3201',
    sumber: 'kunjungan',
    tanggal_sumber: '2026-11-10',
  }
  await act(regency, 'sistem', (a) => recordHunian262(a, [{ ...tickedKriteria(KRITERIA_262), ...later }]))
  const found =
    'Sesudah kunjungan, tercatat antara lain: listrik di atas 450 watt; punya WC sendiri; lantai lebih baik dari semen kasar.'
  assert.equal(
    await readVerdict(kasus),
    `${found} Penjelasan petugas: ${WELL_OFF.kata} Usulan masuk daftar calon penerima bantuan tidak disetujui.`,
  )
  assert.match(
    (await openCase(app, kasus)).body,
    /keberatan sampai.*Juga dicatat: selalu yakin bisa makan\./s,
  )
  assert.equal((await openCase(app, kasus)).body.match(/boleh mengajukan keberatan/g)?.length, 1)
  const whose = {
    individu_id: warga.individu_id,
    kode_desa: warga.kode_desa,
    kode_kabkota: '3201',
    perkara_id: null,
  }
  await act(regency, 'budi', (a) =>
    recordNeeds(a, [
      { ...whose, akomodasi_id: randomUUID(), taraf: 'tetap', needs: ['mudah'], isShared: true },
    ]),
  )
  const letter = await readLetters()
  assert.equal(letter.split(found).length - 1, 2, 'in easy words, and in the full letter')
  assert.match(
    letter,
    /Alasannya: Sesudah kunjungan[^“]+“[^”]+”\. Usulan masuk daftar [^.]+ tidak disetujui\./,
  )
  assert.doesNotMatch(letter, /kriteria miskin/)
})

test('page and letter name only the last visit’s answers, and none of a visit that an earlier release stored', async () => {
  const [twice, old] = [await createKnown('Bu Ulang'), await createKnown('Bu Lama')]
  await recordVisit(twice, { listrik_450: false })
  await verify(regency, twice.perkara_id, 'perlu_verifikasi_ulang')
  await recordVisit(twice, { kepala_tidak_bekerja: false }, 'dewi')
  await recordVisit(old, { listrik_450: false })
  await testDb.owner.query('update verifikasi set kriteria = null where perkara_id = $1', [old.perkara_id])
  for (const kasus of [twice, old]) await refuse(kasus)
  const found = /Sesudah kunjungan, tercatat: kepala keluarga bekerja\./
  assert.match(await readVerdict(twice), found)
  assert.match(await readVerdict(old), /^Menurut pemeriksaan, keluarga ini belum memenuhi kriteria miskin/)
  const letters = await readLetters()
  assert.match(letters, found)
  assert.match(letters, /Bu Lama/)
  const pages = [(await openCase(app, twice)).body, (await openCase(app, old)).body]
  for (const text of [letters, ...pages]) assert.doesNotMatch(text, /dinding lebih baik/i)
})

test('a removal names its programme and keeps what the officers found, to the end', async () => {
  await createRecipients(regency, ['Bu Sariyem'])
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  const perkara_id = await examine(regency, 'Bu Sariyem')
  await propose(regency, perkara_id)
  await handLetter(regency, perkara_id)
  const [handed] = await act(regency, 'budi', (a) =>
    handTiket(a, [{ perkara_id, kiriman_id: randomUUID(), sebagai: 'subjek', kode_kabkota: '3201' }]),
  )
  const ticket = { tiket: handed?.tiket ?? '', pin: handed?.pin ?? '' }
  const found = `Menurut pemeriksaan, keluarga ini belum memenuhi kriteria miskin. Penjelasan petugas: ${WELL_OFF.kata}`
  const aid = 'Program Sembako (BPNT) untuk Anda'
  assert.equal(await readVerdict(ticket), `${found} Petugas mengusulkan agar ${aid} dihentikan.`)
  await testDb.setJam('2026-12-17T09:00:00+07:00')
  await confirm(regency, perkara_id)
  await signLetter(regency, '2026-12', '2026-12-17')
  assert.equal(await readVerdict(ticket), `${found} Dua petugas setuju agar ${aid} dihentikan.`)
  for (const periode of ['2026-12', '2027-01'])
    await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}`, kuota: null })
  assert.equal(await readVerdict(ticket), `${found} Dengan keputusan ini, ${aid} berhenti.`)
  const [, letter = ''] = (await readLetters()).split(`Dengan keputusan ini, ${aid} berhenti.`)
  assert.ok(letter.split('Kabar untuk')[0]?.includes(WELL_OFF.kata.slice(0, -1)), letter)
})
