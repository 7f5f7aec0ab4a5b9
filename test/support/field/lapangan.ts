import assert from 'node:assert/strict'
import { createCipheriv, hash, randomBytes, randomUUID } from 'node:crypto'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { type NewEntry, recordNeeds } from '../../../src/core/penduduk/akomodasi/akomodasi-store.ts'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { submitUsulan } from '../../../src/intake/usulan/submit-usulan.ts'
import { findDaysOff } from '../../../src/core/periode/holidays.ts'
import { insertTindakLanjut } from '../../../src/benefits/verifikasi/kunjungan/tindak-lanjut-store.ts'
import { apiRoutes } from '../../../src/channels/lapangan/api-routes.ts'
import type { Jawaban } from '../../../src/fieldwork/kiriman/instrumen/instrumen.ts'
import { storeKiriman } from '../../../src/fieldwork/kiriman/kiriman-store.ts'
import { pageRoutes } from '../../../src/channels/lapangan/page-routes.ts'
import {
  API,
  type Daftar,
  type Kiriman,
  type Ponsel,
  type TandaTerima,
} from '../../../src/fieldwork/kiriman/protocol.ts'
import { allOfficeRoutes } from '../office-routes.ts'
import { createOfficeDeps } from '../../../src/main/assembly/office.ts'
import { actOn, createCase } from '../cases.ts'
import type { Prepare } from '../acts/occasion.ts'
import { clientOf, createOfficeApp, tokenOf, type Signed } from '../office-client.ts'
import { orang } from '../people.ts'
import { act, createCitizen, DESA, type Regency } from '../regency.ts'

/** A family whose members each have a proposal that waits for a visit. The first is its head. Use each name once. */
export async function createWaitingFamily(
  regency: Regency,
  names: readonly string[],
  jalur: 'langsung' | 'khusus' = 'langsung',
) {
  const keluarga_id = uuidFrom('keluarga', ...names)
  const people = names.map((nama) =>
    orang(nama, { kode_desa: DESA, pekerjaan: 19, tanggal_sumber: '2026-11-01' }),
  )
  const members = people.map(({ individu_id }) => ({
    individu_id,
    perkara_id: uuidFrom('usulan', individu_id),
  }))
  await act(regency, 'sistem', async (sistem) => {
    await createIndividuBulk(sistem, people)
    await createKeluargaBulk(sistem, [{ keluarga_id, kode_desa: DESA, no_kk: null, sumber: 'warga' }])
    const rows = members.map(({ individu_id }, n) => {
      const hubungan_keluarga = n === 0 ? HUBUNGAN.kepala_keluarga : HUBUNGAN.anak
      return {
        keluarga_id,
        individu_id,
        hubungan_keluarga,
        dari: '2020-01-01',
        kode_kabkota: DESA.slice(0, 4),
      }
    })
    await addAnggotaBulk(sistem, rows)
  })
  const said = { kanal: 'web', jenis_usulan: 'masuk_dtks', sumber_usulan: 'warga', ke: 'diajukan' } as const
  for (const one of members) {
    const input = {
      ...said,
      ...one,
      jalur,
      keluarga_id,
      kode_desa: DESA,
      peristiwa_id: uuidFrom(one.perkara_id),
    }
    await actOn(regency, one.perkara_id, 'warga', (own) => submitUsulan.take(own, [input]))
  }
  return { keluarga_id, members }
}

/** The least that a visit to a family answers. */
export const MET: Jawaban = {
  hasil: 'ditemui',
  setuju: true,
  tanpa_tempat_tinggal: false,
  rekomendasi: 'layak',
}

/** The officers' pages with those of field work, and phones that speak the protocol. */
export function createFieldClient({ setara }: Regency) {
  const deps = createOfficeDeps(setara, loadWilayah())
  const app = createOfficeApp(allOfficeRoutes(deps), apiRoutes(deps), pageRoutes(deps))
  const ask = clientOf(app)
  const upload = (who: Signed, url: string, payload: Buffer | FormData) => {
    const type = Buffer.isBuffer(payload) && { 'content-type': 'application/octet-stream' }
    return app.inject({
      method: 'POST',
      url,
      payload,
      headers: { ...type, authorization: `Bearer ${tokenOf(who)}` },
    })
  }
  async function openPhone(who: Signed, perangkat_id: string = randomUUID()) {
    const ponsel = (await ask(who, 'POST', `${API}/ponsel`, { perangkat_id })).json<Ponsel>()
    const url = `${API}/ponsel/${ponsel.ponsel_id}`
    let nomor = 0
    const download = async (punya: string[] = []) =>
      (await ask(who, 'POST', `${url}/daftar`, { punya })).json<Daftar>()
    const sendBytes = async (kiriman_id: string, bytes: Buffer) => {
      const answer = await upload(who, `${url}/kiriman/${kiriman_id}`, bytes)
      assert.equal(answer.statusCode, 200, answer.body)
      return answer.json<TandaTerima>()
    }
    /** Downloads the list and returns a maker of submissions for one of its tasks. */
    async function begin(tugas_id: string) {
      const { daftar_id, hari, tugas } = await download()
      const own = tugas.find((one) => one.tugas_id === tugas_id)
      assert.ok(own, 'the task is on the list')
      const anggota = own.anggota.map(({ individu_id, awal }) => ({ ...awal, individu_id }))
      const fixed = {
        versi: 1,
        daftar_id,
        sasaran: own.sasaran,
        tanggal: hari,
        jawaban: MET,
        anggota,
        foto: [],
      }
      return (said: Partial<Kiriman> = {}): Kiriman => ({
        ...fixed,
        kiriman_id: randomUUID(),
        nomor: ++nomor,
        ...said,
      })
    }
    return {
      ponsel,
      url,
      download,
      begin,
      sendBytes,
      send: (kiriman: Kiriman) => sendBytes(kiriman.kiriman_id, Buffer.from(JSON.stringify(kiriman))),
      sendFoto: (kiriman_id: string, bytes: Buffer, sidik = hash('sha256', bytes)) =>
        upload(who, `${url}/kiriman/${kiriman_id}/foto/${sidik}`, bytes),
      report: async (belum_terkirim = 0) =>
        (await ask(who, 'POST', `${url}/keadaan`, { belum_terkirim })).json<{ kiriman: TandaTerima[] }>()
          .kiriman,
    }
  }
  return { app, ask, upload, openPhone }
}

/** A rescue file as an upload. A text stands as a line of its own. */
export function rescueOf(
  ponsel: Ponsel,
  lines: readonly (readonly [jenis: string, kiriman_id: string, bytes: Buffer] | string)[],
): FormData {
  const sealed = lines.map((line) => {
    if (typeof line === 'string') return line
    const [jenis, kiriman_id, bytes] = line
    const iv = randomBytes(12)
    const cipher = createCipheriv('aes-256-gcm', Buffer.from(ponsel.kunci, 'base64'), iv)
    const isi = Buffer.concat([iv, cipher.update(bytes), cipher.final(), cipher.getAuthTag()]).toString(
      'base64',
    )
    return JSON.stringify({ jenis, kiriman_id, isi })
  })
  const form = new FormData()
  const head = JSON.stringify({ jenis: 'setara-lapangan', ponsel_id: ponsel.ponsel_id })
  form.set('berkas', new Blob([[head, ...sealed].join('\n')]), 'penyelamat.jsonl')
  return form
}

/** Stores needs as the social office would, by default as the person's whole record. */
export function giveNeeds(
  regency: Regency,
  entry: Pick<NewEntry, 'individu_id' | 'needs'> & Partial<NewEntry>,
) {
  const usual = {
    akomodasi_id: randomUUID(),
    kode_kabkota: '3201',
    taraf: 'tetap',
    perkara_id: null,
  } as const
  return act(regency, 'budi', (own) => recordNeeds(own, [{ ...usual, ...entry }]))
}

/** A proposal in this status, of somebody who signs. */
export async function createSigner(regency: Regency, nama: string, status: string): Promise<string> {
  const { perkara_id, warga } = await createCase(regency, nama, status, 'langsung')
  await giveNeeds(regency, { individu_id: warga.individu_id, needs: ['isyarat'] })
  return perkara_id
}

export const LAPANGAN_INPUTS: Readonly<Record<string, Prepare>> = {
  async recordPertemuan({ regency, periode, hari }) {
    const perkara_id = await createSigner(regency, `Belum terpenuhi ${periode}`, 'terverifikasi_lapangan')
    return { perkara_id, tanggal: hari }
  },
  async recordArahan({ regency, periode }) {
    return { perkara_id: await createSigner(regency, `Didekati ${periode}`, 'diajukan') }
  },
  async settleTindakLanjut({ regency, periode, hari }) {
    const { individu_id, keluarga_id } = await createCitizen(regency, `Ditemukan ${periode}`)
    const arrival = { kiriman_id: randomUUID(), bytes: Buffer.from('{'), ponsel: null, dari_berkas: false }
    const tindak_lanjut_id = randomUUID()
    await act(regency, 'asep', async (own) => {
      const finding = {
        tindak_lanjut_id,
        induk_id: tindak_lanjut_id,
        terima_id: (await storeKiriman(own, arrival)).terima_id,
        jenis: 'meninggal',
        individu_id,
        keluarga_id,
        petugas_id: regency.petugas.asep,
        isi: { tanggal: hari, versi: 1, orang: { keberadaan: 'meninggal' }, keluarga: {} },
        waktu: own.now,
        kode_desa: DESA,
      } as const
      await insertTindakLanjut(own, finding, await findDaysOff(own, DESA.slice(0, 4), own.now))
    })
    return { tindak_lanjut_id }
  },
  async settleKiriman({ regency }) {
    const arrival = {
      kiriman_id: randomUUID(),
      bytes: Buffer.from('{"terpotong'),
      ponsel: null,
      dari_berkas: false,
    }
    const { terima_id } = await act(regency, 'asep', (own) => storeKiriman(own, arrival))
    return { terima_id, putusan_kiriman: 'dikembalikan' }
  },
}
