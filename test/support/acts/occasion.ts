import { recordCetakan } from '../../../src/administration/surat/cetakan-store.ts'
import { findSurat } from '../../../src/administration/surat/surat.ts'
import { handLetter } from '../aid/kelayakan.ts'
import type { Samples } from './forms.ts'
import { Readable } from 'node:stream'
import { sql } from 'kysely'
import { hourOf } from '../../../src/platform/audit/opening-budget.ts'
import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import { assignFamilies } from '../../../src/records/individu/keluarga/assign-families.ts'
import { createKelompok } from '../../../src/records/kelompok/acts.ts'
import { createImporFiles } from '../../../src/intake/impor/store/impor-files.ts'
import { runAct } from '../../../src/platform/audit/act.ts'
import { approveImpor } from '../../../src/intake/impor/register/approve-impor.ts'
import { continueImpor } from '../../../src/intake/impor/impor-jobs.ts'
import type { ImporDeps } from '../../../src/intake/impor/store/impor-run.ts'
import { runTakeBack } from '../../../src/intake/impor/take-back/run-take-back.ts'
import { getImpor } from '../../../src/intake/impor/store/impor-store.ts'
import { type ImporInput, resumeImpor, runImpor } from '../../../src/intake/impor/run-impor.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { appointPenandatangan, freeze } from '../aid/pengesahan.ts'
import { createPenugasan, createPetugas } from '../../../src/core/petugas/petugas-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { createCase, sendOffice } from '../cases.ts'
import { createPasangan, modelOf, putModel } from '../records/pasangan.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../citizen/pendamping.ts'
import { createByNik } from '../aid/pbi.ts'
import { act, actor, createCitizen, DESA, type OfficerName, type Regency } from '../regency.ts'

/** Each act runs in its own month, because a month has only one batch, quota or decision. */
export interface Occasion {
  regency: Regency
  periode: string
  /** The tenth of the month, when all windows are open. */
  hari: string
  /** The act will be taken with nobody else on the installation. */
  isStandIn?: boolean
}

/** Creates what must exist before an act, and returns the field values that its schema doesn't describe. */
export type Prepare = (at: Occasion) => Promise<Samples> | Samples

export async function patientOf(regency: Regency, periode: string): Promise<string> {
  const nik = `3201015708${periode.replace('-', '')}`
  await createByNik(regency, `Dirawat ${periode}`, nik)
  return nik
}

/** An officer has used up this hour's budget of people to look up. */
export async function fillBudget(regency: Regency, nama: OfficerName): Promise<string> {
  return act(regency, nama, async (a) => {
    const hour = hourOf(a)
    const row = { ...hour, orang: [], jumlah: 1, penuh_pada: a.now }
    await insertRows(a.tx, 'bukaan', [row], sql`do nothing`)
    return hour.bukaan_id
  })
}

export async function shelterOf({ regency, periode }: Occasion): Promise<string> {
  const peristiwa_id = uuidFrom('rumah singgah', periode)
  const house = {
    jenis_kelompok: 'rumah_singgah',
    nama: 'Rumah Singgah Melati',
    kode_desa: DESA,
    kontak: 'Bu Ida',
  }
  await sendOffice(regency, 'budi', createKelompok, { peristiwa_id, ...house })
  return peristiwa_id
}

/** An import that is finished, or waits until somebody has seen its findings. */
export async function imporOf(
  { regency, periode, hari }: Occasion,
  nama: OfficerName = 'rina',
  purpose: Pick<ImporInput, 'tujuan' | 'asal'> = {},
  run: typeof runImpor = runImpor,
): Promise<string> {
  const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(regency.setara.db) }
  const chunks = Readable.from([Buffer.from(`nama_lengkap,kode_desa,catatan\nWagiman,${DESA},${periode}\n`)])
  const input = { chunks, nama_berkas: `usulan-${periode}.csv`, tanggal: hari, ...purpose }
  if (purpose.tujuan === 'register') await finishRegisters(regency, deps)
  const { impor_id } = await run(deps, actor(nama), input)
  return impor_id
}

/** Runs the jobs that earlier acts left: no register is stored while another is taken back. */
async function finishRegisters({ testDb }: Regency, deps: ImporDeps): Promise<void> {
  const { rows } = await testDb.owner.query(`select impor_id from impor where tujuan = 'register'`)
  for (const isi of rows) {
    await continueImpor(deps, actor('sistem'), isi)
    await runTakeBack(deps, actor('sistem'), isi)
  }
}

/** `runImpor` for a register that its sender has stored. */
export const storeRegister: typeof runImpor = async (deps, sender, input) => {
  const { impor_id } = await runImpor(deps, sender, input)
  const approved = await runAct(deps, sender, async (act) => {
    await approveImpor.run(act, { peristiwa_id: uuidFrom(impor_id), impor_id }, null)
    return getImpor(act, impor_id)
  })
  return resumeImpor(deps, sender, approved)
}

/** A meeting rejected a person without a telephone, and the letter about it is waiting. */
export async function letterOf({ regency, periode }: Occasion): Promise<string> {
  const { perkara_id } = await createCase(regency, `Tanpa telepon ${periode}`, 'perlu_dilengkapi')
  const { rows } = await regency.testDb.owner.query<{ kabar_id: string }>(
    'select kabar_id from kabar where perkara_id = $1',
    [perkara_id],
  )
  return rows[0]?.kabar_id ?? ''
}

/** A print with a letter that waits in Rina's village. */
export async function printOf({ regency, periode }: Occasion): Promise<string> {
  await createCase(regency, `Surat dicetak ${periode}`, 'perlu_dilengkapi')
  const cetakan_id = uuidFrom('cetakan', periode)
  await act(regency, 'rina', async (rina) =>
    recordCetakan(rina, cetakan_id, await findSurat(rina, cetakan_id)),
  )
  return cetakan_id
}

/** A letter that Rina has recorded as handed over. */
export async function deliveryOf({ regency, periode }: Occasion): Promise<string> {
  const { perkara_id } = await createCase(regency, `Salah catat ${periode}`, 'tidak_disepakati')
  await handLetter(regency, perkara_id)
  const { rows } = await regency.testDb.owner.query<{ surat_id: string }>(
    'select surat_id from kabar where perkara_id = $1',
    [perkara_id],
  )
  return rows[0]?.surat_id ?? ''
}

export async function pairOf({ regency, periode }: Occasion): Promise<string> {
  const [one, other] = [
    await createCitizen(regency, `Ganda ${periode}`),
    await createCitizen(regency, `Ganda juga ${periode}`),
  ]
  return createPasangan(regency, one.individu_id, other.individu_id)
}

/** Bogor is asked about one of its people, who may also be registered in Cilacap. */
export async function askRegency({ regency, periode }: Occasion): Promise<string> {
  const here = await createCitizen(regency, `Pindah ${periode}`)
  const there = await createCitizen(regency, `Pindah juga ${periode}`, '3301012001')
  const [first, second] = here.individu_id < there.individu_id ? [here, there] : [there, here]
  const pasangan_id = uuidFrom('lintas', periode)
  await putModel(regency, modelOf('uji'))
  await act(regency, 'sistem', async ({ tx }) => {
    const pair = {
      ...{ pasangan_id, individu_id: first.individu_id, individu_id_lain: second.individu_id },
      ...{ asal: 'ganda', bobot: 9.5, model: modelOf('uji') },
      ...{
        kode_kabkota: first.kode_desa.slice(0, 4),
        kode_kabkota_lain: second.kode_desa.slice(0, 4),
      },
    }
    await insertRows(tx, 'pasangan', [{ ...pair, taraf: {} }])
    await sql`
      insert into tugas_lintas (pasangan_id, individu_id, individu_id_lain, kode_kabkota_lain, asal, kolom_sama, batas,
        kode_kabkota)
      values (${pasangan_id}, ${here.individu_id}, ${there.individu_id}, '3301', 'ganda', '{tanggal_lahir}',
        ${`${periode}-28`}, '3201')`.execute(tx)
  })
  return pasangan_id
}

/** A name of its own for each key. Names that differ only in figures would be taken for one person's, and enter no list. */
export function inventName(key: string): string {
  const letters = uuidFrom(key)
    .slice(0, 8)
    .replaceAll(/\d/g, (digit) => 'gklmnprstw'.charAt(Number(digit)))
  return letters.replaceAll(/(.)(.)(.)(.)/g, '$1a$2i$3u$4 ').trim()
}

export async function batchOf({ regency, periode }: Occasion) {
  await appointPenandatangan(regency)
  await createCase(regency, inventName(`Surat ${periode}`), 'layak')
  return freeze(regency, periode, { periode })
}

/** A case that a companion submitted for a client. */
export async function clientOf({ regency, periode }: Occasion): Promise<string> {
  const pendamping = await createPendampingForTest(regency, `Pendamping ${periode}`)
  const dampingan = dampinganOf(`Klien ${periode}`)
  const persetujuan = { ...dampingan.persetujuan, sampai: `${Number(periode.slice(0, 4)) + 1}-01-01` }
  const { perkara_id } = await dampingi(regency, regency.setara.berkas, pendamping, {
    ...dampingan,
    persetujuan,
  })
  return perkara_id
}

export async function officerOf({ regency, periode }: Occasion) {
  const petugas_id = uuidFrom('petugas', periode)
  const term = { mulai: '2022-01-01', sampai: null, dasar: 'SK 1/2022' }
  await act(regency, 'sistem', async (a) => {
    await createPetugas(a, { petugas_id, nama: `Petugas ${periode}` })
    await createPenugasan(a, { petugas_id, peran: 'verifikator', kode_wilayah: DESA.slice(0, 4), ...term })
  })
  const { rows } = await regency.testDb.owner.query<{ penugasan_id: string }>(
    'select penugasan_id from penugasan where petugas_id = $1',
    [petugas_id],
  )
  return { petugas_id, penugasan_id: rows[0]?.penugasan_id ?? '' }
}

/** A new person with this name, and the day on which something happened to them. */
export function lived(nama: string) {
  return async ({ regency, periode, hari }: Occasion) => ({
    individu_id: (await createCitizen(regency, `${nama} ${periode}`)).individu_id,
    mulai: hari,
  })
}

/** A visit that the village was given for a family whose data are old. */
export async function visitOf(at: Occasion): Promise<string | undefined> {
  await lived('Lama tidak dikunjungi')(at)
  const { regency, periode } = at
  const visits = { kode_desa: DESA, pengunjung_id: regency.petugas.asep, jumlah_kunjungan: 100 }
  await sendOffice(regency, 'rina', assignFamilies, { peristiwa_id: uuidFrom('bagi', periode), ...visits })
  const { rows } = await regency.testDb.owner.query<{ kunjungan_id: string }>(
    'select kunjungan_id from kunjungan_keluarga where hasil is null limit 1',
  )
  return rows[0]?.kunjungan_id
}

/** A background job of this regency that has used up its tries. */
export async function failJob({ testDb: { owner } }: Regency, kode_kabkota = '3201'): Promise<string> {
  const { rows } = await owner.query<{ id: string }>(
    `select id from graphile_worker.add_job('pbi.kirim', json_build_object('kode_kabkota', $1::text))`,
    [kode_kabkota],
  )
  const id = rows[0]?.id ?? ''
  await owner.query(
    `update graphile_worker._private_jobs set attempts = max_attempts, last_error = $2 where id = $1`,
    [id, 'pbi.kirim 08006\n    at rahasia'],
  )
  return id
}

/** Only a file whose aid counts is taken back by two. */
export async function giveAid(regency: Regency, impor_id: unknown): Promise<void> {
  const { keluarga_id } = await createCitizen(regency, `Penerima ${String(impor_id).slice(0, 4)}`)
  await regency.testDb.owner.query(
    `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, kode_kabkota, warisan, created_at)
     select impor_id, 'PKH', 'ikut', $2, 'impor', tanggal, '3201', true, created_at from impor where impor_id = $1`,
    [impor_id, keluarga_id],
  )
}
