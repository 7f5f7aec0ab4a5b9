import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withClient } from '../../src/platform/db/prepare-database.ts'
import { termsOf } from '../support/aid/anggaran.ts'
import { inventOpenSidRows } from '../support/files/opensid-export.ts'
import { finish, type OldRegister, start } from './old-register.ts'
import { lookUp, setTime, type Site, turnTo } from './site.ts'
import { VillageBrowser } from './village-browser.ts'

const BEGUN = '2026-11-03'
const [OPERATOR, HEAD] = ['Sri Lestari', 'Sugeng Riyadi']
export const BLT_RECIPIENTS = 5

/** A real register, set up by the `pasang` of the release in `folder`. `screen` has the two invitations. */
export async function installVillage(folder: string, env: OldRegister['env']): Promise<OldRegister> {
  await finish(folder, ['bin/setara.mjs', 'migrasi'], env)
  await withClient(env.DATABASE_URL, (owner) => setTime(owner, BEGUN, '08:00'))
  const { child, ended, waitFor } = start(folder, ['bin/setara.mjs', 'pasang'], env)
  child.stdin?.write(`ya\nDesa Pasiraman Kidul\n${OPERATOR}\n${HEAD}\n`)
  child.stdin?.end((await waitFor(/AGE-SECRET-KEY-1 .*\n/)).split(' ').at(-1))
  const { code, stdout, stderr } = await ended
  assert.equal(code, 0, stdout + stderr)
  return { env, tokens: {}, screen: stdout }
}

/** Imports OpenSID's residents, pays a round of BLT, and leaves a proposal at each status and each kind of request. Returns lines with tickets. */
export async function leaveVillageOpen(site: Site, screen: string): Promise<string> {
  await turnTo(site, BEGUN)
  const [sri, sugeng] = [new VillageBrowser(site, 'sri'), new VillageBrowser(site, 'sugeng')]
  const [own = '', heads = ''] = screen.match(/\/petugas\/undangan\/\w+/g) ?? []
  await sri.useInvitation(own)
  await sugeng.useInvitation(heads)
  const people = await importResidents(site)
  await decreeBlt(site, [sri, sugeng], people.slice(0, BLT_RECIPIENTS))
  await payRound(site, sri, 1)
  const tickets = []
  // a step takes every proposal that waits for it, so the first one gets furthest
  for (const [at, individu_id] of people.slice(-3).entries()) {
    tickets.push(await fileRequest(sri, 'proposeKeluarga', individu_id))
    for (const step of Object.values(VILLAGE_STEPS).slice(0, 2 - at)) await step(site, sri)
  }
  const [unranked = '', sick = ''] = people.slice(BLT_RECIPIENTS)
  tickets.push(
    await fileRequest(sri, 'requestDesil', unranked),
    await fileRequest(sri, 'requestBpjs', sick, { anggota_bpjs: sick, perlu_berobat: 'ya' }),
  )
  await site.settle()
  return tickets.join('\n')
}

/** Returns a line with the receipt's ticket. */
async function fileRequest(sri: VillageBrowser, tindakan: string, individu_id: string, typed = {}) {
  const receipt = await sri.send(`/petugas/individu/${tindakan}?individu_id=${individu_id}`, typed)
  const [, tiket, pin] =
    /Tiket (\w+), PIN (\d+)/.exec(receipt.replaceAll(/<[^>]*>/g, '')) ?? assert.fail(receipt)
  return `tiket ${tiket} PIN ${pin}`
}

/** What the operator does next with the proposals of a status. */
export const VILLAGE_STEPS: Readonly<Record<string, (site: Site, sri: VillageBrowser) => Promise<unknown>>> =
  {
    diajukan: (_, sri) => sri.send('/petugas/usulan/listUsulan'),
    async daftar_awal(site, sri) {
      const { hari } = site
      await sri.send('/petugas/musyawarah/recordMusyawarah?dasar=sptjm&hadir_perempuan=0&hadir_laki_laki=0', {
        nomor: `140/${hari}`,
        tanggal: hari,
      })
      const musyawarah_id = await lookUp(
        site,
        'select musyawarah_id from musyawarah where tanggal = $1',
        hari,
      )
      await sri.send('/petugas/usulan/decideMusyawarah', { musyawarah_id })
    },
    daftar_akhir: ({ hari }, sri) => sri.send('/petugas/usulan/recordTyping', { diketik_pada: hari }),
  }

/** Opens this month's round, prints its sheet, and ticks everybody off. */
export async function payRound(site: Site, sri: VillageBrowser, nomor_tahap: number): Promise<void> {
  const { rows } = await site.owner.query('select anggaran_id, program from anggaran')
  const [{ anggaran_id, program }] = rows
  const periode = site.hari.slice(0, 7)
  const round = `/petugas/program/${program}/tahap/${periode}`
  await sri.send(`/petugas/anggaran/openTahapDesa?anggaran_id=${anggaran_id}`, {
    nomor_tahap: String(nomor_tahap),
  })
  assert.match(await sri.send(`${round}/tanda-terima.pdf`), /^%PDF/)
  await sri.send(`${round}/tunai`, { tanggal_serah: site.hari, tidak: [] })
}

/** Returns the heads of the families. */
async function importResidents(site: Site): Promise<string[]> {
  const rows = inventOpenSidRows(20)
  const path = join(site.home, 'penduduk.csv')
  writeFileSync(path, [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].join('\n'))
  const flags = [
    '--petugas',
    OPERATOR,
    '--peran',
    'admin_kabkota',
    '--asal',
    'OpenSID',
    '--tanggal',
    site.hari,
  ]
  const { code, stdout, stderr } = await site.runCommand(['impor', 'register', path, ...flags, '--simpan'])
  assert.equal(code, 0, stdout + stderr)
  return lookUp(
    site,
    'select individu_id from anggota_keluarga where hubungan_keluarga = 1 order by individu_id',
  )
}

async function decreeBlt(
  site: Site,
  [sri, sugeng]: readonly [VillageBrowser, VillageBrowser],
  calon_dipilih: readonly string[],
): Promise<void> {
  const terms = { ...termsOf(2026), nama_program: 'BLT Dana Desa', bulan_pertama: 11, jumlah_tahap: 2 }
  const typed = Object.entries(terms).map(([name, value]) => [name, String(value)])
  await sri.send('/petugas/anggaran/createAnggaran', Object.fromEntries(typed))
  const [anggaran_id = ''] = await lookUp(site, 'select anggaran_id from anggaran')
  const actOf = (tindakan: string) => `/petugas/anggaran/${tindakan}?anggaran_id=${anggaran_id}`
  const chosen = { anggaran_id, calon_dipilih, kriteria_blt: 'kehilangan_nafkah' }
  await sri.post(actOf('addPenerima'), { peristiwa_id: randomUUID(), ...chosen })
  await sri.send(actOf('freezeKeputusan'))
  const peristiwa_id = randomUUID()
  const decree = { nomor_sk: '141/01/2026', tanggal_sk: BEGUN, tanggal_musdes: BEGUN }
  await sri.send(actOf('recordKeputusan'), { peristiwa_id, ...decree })
  await sugeng.post(actOf('recordKeputusan'), { peristiwa_id })
}
