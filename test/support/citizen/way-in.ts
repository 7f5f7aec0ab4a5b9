import { after } from 'node:test'
import { changeIndividu } from '../../../src/core/penduduk/change-individu.ts'
import { CODE_JOB } from '../../../src/administration/akses/code/code.ts'
import { createJobs } from '../../../src/main/assembly/job-list.ts'
import { createTestDatabase } from '../database.ts'
import { createFive, type Five, payFive } from '../records/family-of-five.ts'
import { act, createRegency, type Regency, runWithout } from '../regency.ts'
import { createSmsc } from '../outside/smsc.ts'
import { createWholeApp } from '../whole-app.ts'

/** The whole site of a regency on its own, with an SMS operator on this machine. */
export async function openSiteWithSms() {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  await runWithout(regency)
  const smsc = await createSmsc()
  const { alamat, user, sandi, nomor } = smsc.options
  const { app, whole } = createWholeApp(regency, 'nyata', {
    SETARA_SMPP_ALAMAT: alamat,
    SETARA_SMPP_PENGGUNA: user,
    SETARA_SMPP_SANDI: sandi,
    SETARA_SMPP_NOMOR: nomor,
  })
  after(async () => {
    await app.close()
    await smsc.close()
    await testDb.close()
  })
  const job = createJobs(whole)[CODE_JOB]
  /** Runs the waiting jobs that send codes, each twice as after a crash. Returns what the telephones got. */
  const deliver = async (): Promise<{ nomor: string; kode: string }[]> => {
    const { rows } = await testDb.owner.query(
      'delete from graphile_worker._private_jobs where starts_with(key, $1) returning payload',
      [CODE_JOB],
    )
    for (const { payload } of [...rows, ...rows]) await job?.run(payload, '1')
    return smsc.terkirim
      .splice(0)
      .map((sms) => ({ nomor: sms.nomor, kode: /\d{6}/.exec(sms.text)?.[0] ?? '' }))
  }
  return { testDb, regency, app, whole, smsc, deliver }
}

/** A listed family that never proposed, and was paid Rp600.000. Its mother was born on 2 May 1984. */
export async function createPaid(regency: Regency, nama: string, telepon?: string): Promise<Five> {
  const family = await createFive(regency, nama, { desil: 1 })
  await payFive(regency, family, 'BPNT', ['dibayar', 'dibayar'])
  if (telepon) await recordPhone(regency, family.of('Ibu'), telepon)
  return family
}

export async function recordPhone(regency: Regency, individu_id: string, telepon: string): Promise<void> {
  const change = { individu_id, fakta: { telepon }, sumber: 'petugas', tanggal_sumber: '2026-11-10' }
  await act(regency, 'sistem', (a) => changeIndividu(a, change))
}
