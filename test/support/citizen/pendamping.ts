import type { FastifyInstance } from 'fastify'
import type { FileStore } from '../../../src/platform/keys/file-store.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { NewPersetujuan, Pendamping } from '../../../src/fieldwork/pendamping/pendamping.ts'
import { type ActDeps, runAct } from '../../../src/platform/audit/act.ts'
import type { Receipt } from '../../../src/core/perkara/citizen/tiket.ts'
import { addLembaga, addPendamping } from '../../../src/fieldwork/pendamping/pendamping-command.ts'
import { findLembaga } from '../../../src/fieldwork/pendamping/pendamping-store.ts'
import { describeClient, type StatedClient } from '../../../src/fieldwork/pendamping/describe-client.ts'
import { sessionOf } from '../../../src/fieldwork/pendamping/run-pendamping.ts'
import { createSesi } from '../../../src/fieldwork/pendamping/session/session-store.ts'
import { caseOf, startDampingan } from '../../../src/fieldwork/pendamping/start-case.ts'
import { dateOf } from '../../../src/core/periode/wib.ts'
import { runTx } from '../../../src/platform/db/transaction.ts'
import { Reader } from '../browser.ts'
import { changeLembaga } from '../../../src/fieldwork/pendamping/lembaga/lembaga-acts.ts'
import { sendOffice } from '../cases.ts'
import { DESA, type Regency } from '../regency.ts'

/** A companion from an organisation that is accredited in the district of Pondok Rajeg. */
export async function createPendampingForTest(
  { setara }: Pick<Regency, 'setara'>,
  nama: string,
  lembaga = 'Rumah Singgah Melati',
  petugas?: string,
): Promise<Pendamping & { kode: string }> {
  const kecamatan = [DESA.slice(0, 6)]
  const [known] = await findLembaga(setara.db, lembaga)
  const lembaga_id =
    known?.lembaga_id ?? (await addLembaga(setara, { nama: lembaga, dasar: 'SK Dinsos 3/2026', kecamatan }))
  const added = await addPendamping(setara, {
    nama,
    lembaga,
    tanggal_kode_etik: '2026-01-05',
    ...(petugas && { petugas }),
  })
  const petugas_id = petugas === undefined ? null : uuidFrom('petugas', petugas)
  return {
    ...added,
    nama,
    lembaga,
    lembaga_id,
    koordinator: false,
    petugas_id,
    kode_kabkota: '3201',
    kecamatan,
  }
}

/** A companion of an organisation of their own, whose daily limit the head has set. */
export async function createLimited(regency: Regency, nama: string, batas_harian: number) {
  const pendamping = await createPendampingForTest(regency, nama, `Lembaga ${nama}`)
  const [lembaga] = await findLembaga(regency.setara.db, pendamping.lembaga)
  const sent = { peristiwa_id: uuidFrom('batas', nama), lembaga_id: lembaga?.lembaga_id, batas_harian }
  await sendOffice(regency, 'hendra', changeLembaga, sent)
  return pendamping
}

/** Her browser, signed in. */
export async function signInPendamping(
  { setara }: Pick<Regency, 'setara'>,
  app: FastifyInstance,
  { pendamping_id }: Pick<Pendamping, 'pendamping_id'>,
): Promise<Reader> {
  const nobody = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }
  return new Reader(app).setCookie(
    'pendamping',
    await runTx(setara.db, nobody, (tx) => createSesi(tx, pendamping_id)),
  )
}

export interface NewClientCase extends StatedClient {
  id: string
  /** `khusus` without a wish for secrecy is what earlier versions stored. */
  jalur: 'langsung' | 'khusus'
  persetujuan: NewPersetujuan
}

/** The case that Bu Ningsih submits for a client: two witnesses, and no value that another case shares. */
export function dampinganOf(nama: string, change: Partial<NewClientCase> = {}): NewClientCase {
  return {
    id: uuidFrom('dampingan', nama),
    jalur: 'langsung',
    klien: {
      nama_lengkap: nama,
      nik: null,
      tanggal_lahir: '1961-08-17',
      presisi_tanggal: 'hari',
      jenis_kelamin: null,
      telepon: null,
      alamat: null,
      kode_desa: DESA,
    },
    persetujuan: {
      keperluan: ['mengusulkan', 'melengkapi'],
      sampai: '2027-05-10',
      isShared: false,
      bahasa: 'su',
      cara: 'dua_saksi',
      saksi: ['Pak Udin', 'Bu Iis'],
      bukti: null,
    },
    ...change,
  }
}

/** A companion submits a client's case. Returns the client's receipt. */
export async function dampingi(
  { setara }: { setara: ActDeps },
  berkas: FileStore,
  pendamping: Pendamping,
  input: NewClientCase,
): Promise<Receipt & { pin: string }> {
  const today = await runAct(setara, sessionOf(pendamping), async ({ now }) => dateOf(now))
  const described = describeClient(caseOf(pendamping, input.id), input, today)
  const usul = input.jalur === 'khusus' ? { ...described, jalur: input.jalur } : described
  const [receipt] = await startDampingan({ ...setara, berkas }, pendamping, [
    { usul, persetujuan: input.persetujuan },
  ])
  if (!receipt?.pin) throw new Error('a case without a receipt')
  return { ...receipt, pin: receipt.pin }
}
