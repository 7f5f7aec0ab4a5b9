import assert from 'node:assert/strict'
import { createFieldClient, createWaitingFamily, MET } from '../field/lapangan.ts'
import type { AnyAct } from '../../../src/core/perkara/act.ts'
import { openKejadian } from '../../../src/intake/kejadian/acts.ts'
import { addPeople } from '../../../src/intake/kejadian/add-people.ts'
import { announceSurvei } from '../../../src/measures/survei/announce-survei.ts'
import { drawBlok, recordKerangka } from '../../../src/measures/survei/draw-blok.ts'
import { addCacah, drawKeluarga } from '../../../src/measures/survei/record-cacah.ts'
import { addWawancara } from '../../../src/measures/survei/record-wawancara.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sendOffice } from '../cases.ts'
import { take } from '../aid/kelayakan.ts'
import { act, DESA } from '../regency.ts'
import { ANNOUNCEMENT, FRAME_HEAD, uploadOf } from '../measures/survei.ts'
import { MOTHER, NEIGHBOUR, seal } from './people.ts'
import type { Register } from './registers.ts'

// These ids are those that an act gets for a field of that name (acts.ts).
export const KEJADIAN = uuidFrom('kejadian_id')
const SURVEI = uuidFrom('survei_id')

/** A flood and its list, a survey that asks the mother and the neighbour, and visits with the field app. */
export async function workInField(register: Register, hasProtected: boolean): Promise<void> {
  await listFlood(register, hasProtected)
  await survey(register)
  await visit(register, 'Sumarni Dikunjungi')
  if (!hasProtected) return
  await seal(register, await visit(register, 'Rukmini Dikunjungi'))
}

async function listFlood(register: Register, hasProtected: boolean): Promise<void> {
  const flood = { jenis_kejadian: 'bencana', nama: 'Banjir', nomor_kejadian: '12', dasar: 'SK 12/2026' }
  await take(register, KEJADIAN, 'ratna', openKejadian, {
    ...flood,
    kode_kabkota: '3201',
    berlaku_sampai: '2027-12-01',
  })
  const hiding = [
    { nama_lengkap: 'Ningrum Tenda', tersegel: 'ya' },
    { nama_lengkap: 'Anak Tenda', umur: 4, satu_keluarga: true },
  ]
  const orang = [{ nama_lengkap: 'Mak Iyah' }, ...(hasProtected ? hiding : [])]
  const list = { kejadian_id: KEJADIAN, kode_desa: DESA, tempat_sekarang: 'Tenda 3', orang }
  await sendOffice(register, 'asep', addPeople, { ...list, peristiwa_id: uuidFrom('tenda') })
}

async function survey(register: Register): Promise<void> {
  const asked = [MOTHER, NEIGHBOUR].map(({ nama_lengkap, nik, tanggal_lahir }, n) => ({
    blok: 1,
    nomor: n + 1,
    hasil_wawancara: 'selesai',
    miskin: true,
    setuju_tautan: true,
    anggota_survei: [{ nama_lengkap, nik, tanggal_lahir }],
  }))
  const cacah = asked.map(({ nomor }) => ({ nomor, nama_kepala: `Kepala ${nomor}`, alamat: 'Dekat sumur' }))
  const steps: [AnyAct, object][] = [
    [recordKerangka, { berkas_kerangka: uploadOf([FRAME_HEAD, ['desa', 'RT 1', DESA, 2]]) }],
    [drawBlok, { jumlah_blok: 1 }],
    [addCacah, { blok: 1, cacah }],
    [drawKeluarga, {}],
    ...asked.map((answer): [AnyAct, object] => [addWawancara, answer]),
  ]
  await act(register, 'ayu', (own) => announceSurvei.call(own, { ...ANNOUNCEMENT, peristiwa_id: SURVEI }))
  for (const [n, [declared, input]] of steps.entries()) {
    const sent = { ...input, survei_id: SURVEI, peristiwa_id: uuidFrom(SURVEI, String(n)) }
    await act(register, 'ayu', (own) => declared.call(own, sent))
  }
}

/** A field officer visits somebody new, and sends the answers from his phone. */
async function visit(register: Register, nama: string): Promise<{ individu_id: string }> {
  const { keluarga_id, members } = await createWaitingFamily(register, [nama])
  const { app, openPhone } = createFieldClient(register)
  const phone = await openPhone('asep', uuidFrom('perangkat'))
  const perkara = members.map(({ perkara_id }) => ({ perkara_id, urutan: 1 }))
  const { daftar_id, hari } = await phone.download()
  const { status } = await phone.send({
    kiriman_id: uuidFrom('kiriman', nama),
    nomor: 0,
    versi: 1,
    daftar_id,
    sasaran: { tujuan: 'kunjungan', kode_wilayah: DESA, keluarga_id, perkara },
    tanggal: hari,
    jawaban: MET,
    anggota: members.map(({ individu_id }) => ({ individu_id, keberadaan: 'tinggal' })),
    foto: [],
  })
  await app.close()
  assert.equal(status, 'diterapkan')
  return members[0] ?? assert.fail()
}
