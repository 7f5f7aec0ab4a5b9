import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after } from 'node:test'
import { renewPin } from '../../../src/administration/loket/give-pin.ts'
import type { KegiatanPengesahan } from '../../../src/benefits/pengesahan/pengesahan.ts'
import { signIn } from '../accounts.ts'
import { openCase } from '../browser.ts'
import { caseWeb } from '../citizen/case-web.ts'
import { createSampleApp } from '../citizen/citizen-app.ts'
import { scan, upload } from '../aid/pengesahan.ts'
import { act, type Regency } from '../regency.ts'
import { mainOf, textOf } from './visitor.ts'
import { createWholeApp } from '../whole-app.ts'

/** The words of a page, without its menu. */
export const wordsOf = ({ body }: { body: string }) => textOf(mainOf(body), ' ')

/**
 * The head Hendra, the staff Budi and Sri, and the village's operator Rina, each with a session and a passkey, on the day that the clock
 * shows. The head records the regent, who signs on paper.
 */
export async function openOffice(regency: Regency, hari: string, app = createWholeApp(regency).app) {
  const citizens = createSampleApp({ cases: caseWeb(regency.setara) })
  after(() => Promise.all([app.close(), citizens.close()]))
  const hendra = await signIn(regency, app, 'hendra')
  const budi = await signIn(regency, app, 'budi')
  const sri = await signIn(regency, app, 'sri')
  const rina = await signIn(regency, app, 'rina')
  const penandatangan_id = randomUUID()
  await hendra.send('/petugas/penandatangan/recordPenandatangan', {
    peristiwa_id: penandatangan_id,
    kode_kabkota: '3201',
    nama: 'Drs. Ade Suhendar',
    jabatan: 'kepala_daerah',
    dasar: 'Kepmendagri 1/2026',
    mulai: hari,
  })

  /** Budi sends the form, Hendra confirms it. Returns the first answer that is no success, or the last. */
  async function sendByTwo(path: string, fields: Readonly<Record<string, string>>) {
    const peristiwa_id = randomUUID()
    const first = await budi.send(path, { ...fields, peristiwa_id })
    return first.statusCode === 200 ? hendra.send(path, { peristiwa_id, dilihat: 'ya' }) : first
  }

  const record = (path: string, fields: Readonly<Record<string, string>>) =>
    sendByTwo(path, { nomor_dokumen: 'TT/12/2026', tanggal_dokumen: hari, ...fields })

  const freeze = (kegiatan: KegiatanPengesahan, peristiwa_id = randomUUID()) =>
    hendra.send('/petugas/pengesahan/freezeBatch', {
      peristiwa_id,
      kode_kabkota: '3201',
      periode: hari.slice(0, 7),
      kegiatan,
      penjelasan: 'Pabrik baru memberi pekerjaan tetap.',
    })

  /** Freezes this month's list, prints its letter, and endorses it with a scan. Returns the address of the batch. */
  async function endorse(kegiatan: KegiatanPengesahan): Promise<string> {
    const pengesahan_id = randomUUID()
    const frozen = await freeze(kegiatan, pengesahan_id)
    assert.equal(frozen.statusCode, 200, wordsOf(frozen))
    const page = `/petugas/pengesahan/${pengesahan_id}`
    const [, kode_cek = ''] = /Kode cek (\S{9})/.exec(wordsOf(await hendra.browser.get(page))) ?? []
    const letter = { pengesahan_id, penandatangan_id, nomor_surat: `460/${kegiatan}`, tanggal_surat: hari }
    await hendra.send('/petugas/pengesahan/printSurat', letter)
    const berkas = await upload(regency, scan(kegiatan))
    const signed = { pengesahan_id, tanda_tangan: 'basah', berkas, kode_cek }
    const endorsed = await sendByTwo('/petugas/pengesahan/recordPengesahan', signed)
    assert.equal(endorsed.statusCode, 200, wordsOf(endorsed))
    return page
  }

  /** The words of a case's page, for its person. */
  async function read(perkara_id: string): Promise<string> {
    const { rows } = await regency.testDb.owner.query<{ tiket: string }>(
      'select tiket from tiket where perkara_id = $1 order by sebagai desc limit 1',
      [perkara_id],
    )
    return wordsOf(
      await openCase(citizens, await act(regency, 'budi', (a) => renewPin(a, perkara_id, rows[0]))),
    )
  }

  return { app, hendra, budi, sri, rina, sendByTwo, record, freeze, endorse, read }
}
