import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { createOffice } from '../../../test/support/aid/paying-office.ts'
import { fillQuestions, Reader } from '../../../test/support/browser.ts'
import { createCase, WELL_OFF } from '../../../test/support/cases.ts'
import { Trainee } from '../../../test/support/pages/trainee.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { act, createCitizen, DESA } from '../../../test/support/regency.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { addPetugas, tokenPetugas } from '../../core/petugas/petugas-command.ts'
import { COLLEAGUES, OFFICERS } from '../../demo/simulasi/month/officers.ts'
import { submitKeberatan } from '../../oversight/keberatan/submit-keberatan.ts'
import { doorOf } from './demo-door.ts'

const OFFER = /^\/coba\/.*nama=/
const WORDS = 'Sudah kami periksa di rumahnya.'

/** A visitor of the demo, who has only the links and forms of the page before them. */
class Guest extends Trainee {
  async open(path: string): Promise<void> {
    this.page = mainOf((await this.reader.get(path)).body)
  }

  /** Takes a step on the page of a case. */
  take(perkara_id: string, langkah: string, typed: Readonly<Record<string, string>> = {}): Promise<void> {
    const fields = Object.entries({ langkah, ...typed }).map(([name, said]) => [
      `${perkara_id}.${name}`,
      said,
    ])
    return this.send(`value="${langkah}`, Object.fromEntries(fields))
  }

  async goOnAs({ nama }: { nama: string }): Promise<void> {
    assert.match(textOf(this.page, ' '), new RegExp(`Lanjutkan sebagai ${nama}`))
    await this.follow(OFFER)
  }
}

test('a visitor of the demo is offered each further officer that a matter needs', async (t) => {
  const office = await createOffice(t, 'BPNT')
  const { regency } = office
  const { app, whole } = createWholeApp(regency, 'contoh')
  t.after(() => app.close())
  for (const { nama, peran } of COLLEAGUES) {
    const wilayah = ['pusdatin', 'menteri'].includes(peran) ? '' : '3201'
    await addPetugas(whole, { nama, peran, wilayah, dasar: 'SK Uji', mulai: '2022-01-01' })
  }
  const guest = new Guest(app, '')
  const readCase = async (jenis: string): Promise<{ perkara_id: string; status: string }> =>
    (await regency.testDb.owner.query('select * from perkara where jenis = $1', [jenis])).rows[0]

  await t.test('an objection: the field officer, and a verifier who has not screened it', async () => {
    await createCitizen(regency, 'Sariyem')
    await objectTo(app, 'Sariyem')
    const { perkara_id } = await readCase('sanggahan')
    const page = `/petugas/kasus/${perkara_id}`
    await guest.open(doorOf('verifikator', page))
    assert.doesNotMatch(guest.page, /Lanjutkan sebagai/, 'it is the visitor’s own turn')
    await guest.take(perkara_id, 'screenSanggahan.disaring')
    await guest.follow(new RegExp(page))
    await guest.take(perkara_id, 'askAnswer.menunggu_jawaban')
    await guest.follow(/^\/petugas\/(tugas|kasus|sanggahan)/)
    await guest.goOnAs(OFFICERS.lapangan)
    await guest.take(perkara_id, 'recordTold.menunggu_jawaban')
    await guest.follow(new RegExp(page))
    await guest.take(perkara_id, 'answerSanggahan.menunggu_kunjungan', {
      kata: 'Saya masih tinggal di sini.',
    })
    await guest.follow(new RegExp(page))
    await guest.take(perkara_id, 'verifySanggahan.diverifikasi', { kata: WORDS })
    await guest.goOnAs(OFFICERS.verifikator_lain)
    await guest.take(perkara_id, 'concludeSanggahan.tidak_terbukti', { kata: WORDS })
    assert.equal((await readCase('sanggahan')).status, 'tidak_terbukti')
    assert.doesNotMatch(guest.page, /Lanjutkan sebagai/)
  })

  await t.test('an appeal: a verifier and a head who had no part in the refusal', async () => {
    const { perkara_id: akar_id } = await createCase(regency, 'Karto', 'terverifikasi_lapangan', 'langsung')
    await guest.open(doorOf('verifikator', `/petugas/kasus/${akar_id}`))
    await guest.take(akar_id, 'verifyUsulan.usul_tidak_layak', WELL_OFF)
    await guest.goOnAs(OFFICERS.kepala)
    await guest.take(akar_id, 'confirmTidakLayak.tidak_layak', WELL_OFF)
    const perkara_id = randomUUID()
    const keberatan = { perkara_id, peristiwa_id: randomUUID(), akar_id, isi: 'Mobil itu milik tamu.' }
    await act(regency, 'rina', (own) =>
      submitKeberatan.take(own, [{ ...keberatan, ke: 'diajukan', kanal: 'loket' }]),
    )
    await guest.open(doorOf('verifikator', `/petugas/kasus/${perkara_id}`))
    await guest.goOnAs(OFFICERS.verifikator_lain)
    await guest.take(perkara_id, 'reviewKeberatan.ditelaah', { alasan: 'kabul' })
    await guest.goOnAs(OFFICERS.kepala_lain)
    await guest.take(perkara_id, 'decideKeberatan.dikabulkan', { kata: WORDS })
    assert.equal((await readCase('keberatan')).status, 'dikabulkan')
  })

  await t.test('a correction of what is owed: the head', async () => {
    const ani = await office.add('Ani')
    await office.decide('2026-12')
    const meant = {
      program: 'BPNT',
      periode: '2026-12',
      individu_id: ani.individu_id,
      jenis_temuan: 'hak_keliru',
    }
    await guest.open(doorOf('verifikator'))
    await guest.open(`/petugas/pembayaran/resolveTemuan?${new URLSearchParams(meant)}`)
    await guest.send('rupiah_hak', {
      jawaban_temuan: 'diralat',
      rupiah_hak: '150000',
      keterangan_temuan: WORDS,
    })
    await guest.goOnAs(OFFICERS.kepala)
    await guest.send('Setujui dan simpan')
    assert.equal((await office.account(ani, '2026-12'))[0], 150_000)
  })

  await t.test('a bank’s corrected report: the head', async () => {
    const [{ acuan } = {}] = await office.take()
    const authorization = `Bearer ${await tokenPetugas(whole, OFFICERS.kepala.nama, 1)}`
    for (const [keadaan, ralat] of Object.entries({ dibayar: 'tidak', dikembalikan: 'ya' })) {
      const table = `nik;program;periode;keadaan;tanggal;jumlah\n${acuan};BPNT;2026-12;${keadaan};2026-12-28;150000`
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
      const bacaan = { 'kolom.5': 'jumlah', 'semua.ralat': ralat }
      const payload = { peristiwa_id: randomUUID(), berkas_pembayaran, bacaan }
      const url = '/api/v1/pembayaran/recordPembayaran'
      const { statusCode, body } = await app.inject({
        method: 'POST',
        url,
        headers: { authorization },
        payload,
      })
      assert.equal(statusCode, 200, body)
    }
    await guest.open(doorOf('verifikator'))
    await guest.open('/petugas/pembayaran/resolveTemuan?program=BPNT&periode=2026-12&jenis_temuan=diralat')
    await guest.send('keterangan_temuan', { jawaban_temuan: 'sesuai', keterangan_temuan: WORDS })
    await guest.goOnAs(OFFICERS.kepala)
    await guest.send('Setujui dan simpan')
    const open = await regency.testDb.owner.query('select from usul_tindakan where diambil_pada is null')
    assert.equal(open.rowCount, 0)
  })

  await t.test('a real register offers nobody', async () => {
    const { app: real } = createWholeApp(regency)
    const { perkara_id } = await createCase(regency, 'Tumini', 'diajukan', 'langsung')
    const page = `/petugas/kasus/${perkara_id}`
    await guest.open(doorOf('verifikator', page))
    assert.match(guest.page, /Lanjutkan sebagai/)
    const { statusCode, body } = await real.inject({
      url: page,
      headers: { cookie: guest.reader.cookieHeader() },
    })
    assert.equal(statusCode, 200)
    assert.doesNotMatch(body, /Lanjutkan sebagai|\/coba/)
    await real.close()
  })
})

async function objectTo(app: FastifyInstance, nama_lengkap: string): Promise<void> {
  await fillQuestions(new Reader(app), '/sanggah', {
    alasan: { alasan: 'pindah' },
    tempat: { kode_desa: DESA, alamat: '' },
    nama: { nama_lengkap },
    lahir: { hari: '17', bulan: '08', tahun: '1961' },
    cerita: { cerita: 'Rumahnya kosong sejak Lebaran.' },
    pelapor: { nama_pelapor: 'Euis Rohaeti', telepon: '' },
  })
}
