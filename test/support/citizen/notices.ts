import assert from 'node:assert/strict'
import type { KodeKabar } from '../../../src/core/kabar/kabar.ts'
import { insertKabar } from '../../../src/core/kabar/kabar-store.ts'
import { saveTarget } from '../../../src/core/kabar/sms-target.ts'
import type { Purpose } from '../../../src/platform/db/prepare-database.ts'
import { createJobs } from '../../../src/main/assembly/job-list.ts'
import { readConfig } from '../../../src/main/settings/config.ts'
import { clientOf, createOfficeApp, doorsOf } from '../office-client.ts'
import { act, createCitizen, DESA, type Regency } from '../regency.ts'

/** Notices to people with a telephone, the jobs that send them, and the letters that the village office sees. */
export function createNotices(
  regency: Regency,
  settings: Readonly<Record<string, string>>,
  purpose: Purpose = 'nyata',
) {
  const office = createOfficeApp(doorsOf(regency))
  const place = { kode_desa: DESA, kode_kabkota: '3201' }
  const run = async (nama: string, more: Readonly<Record<string, string>> = {}) => {
    const job = createJobs({ ...regency.setara, purpose, config: readConfig({ ...settings, ...more }) })[nama]
    await (job ?? assert.fail(`no job ${nama}`)).run({}, '1')
  }
  const givePhone = (individu_id: string, nomor: string) =>
    act(regency, 'rina', (rina) => saveTarget(rina, [{ individu_id, kode_kabkota: '3201', nomor }]))
  return {
    givePhone,
    async person(nama: string, nomor: string): Promise<string> {
      const { individu_id } = await createCitizen(regency, nama)
      await givePhone(individu_id, nomor)
      return individu_id
    },
    tell: (individu_id: string, kode: KodeKabar = 'individu.berubah') =>
      act(regency, 'rina', (rina) =>
        insertKabar(rina, [{ ...place, individu_id, kode, pembawa: 'desa', periode: '2026-11' }]),
      ),
    send: (more?: Readonly<Record<string, string>>) => run('kabar.sms', more),
    async letters(): Promise<string> {
      await run('kabar.surat')
      return (await clientOf(office)('rina', 'GET', '/petugas/kabar')).body
    },
    /** Each notice of a person as `kanal status hasil`. */
    async states(individu_id: string): Promise<string[]> {
      const { rows } = await regency.testDb.owner.query<{ state: string }>(
        `select concat_ws(' ', kanal, status, hasil) as state from kabar left join sms_kirim using (kabar_id, kode_kabkota)
         where individu_id = $1 order by 1`,
        [individu_id],
      )
      return rows.map(({ state }) => state)
    },
    close: () => office.close(),
  }
}
