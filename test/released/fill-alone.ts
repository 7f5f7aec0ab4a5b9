import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { OFFICERS } from '../../src/demo/simulasi/month/officers.ts'
import { recordLayanan } from '../../src/platform/db/installation/layanan.ts'
import { PIHAK, recordPihakLuar } from '../../src/platform/db/installation/pihak.ts'
import { withClient } from '../../src/platform/db/prepare-database.ts'
import { finish, type OldRegister } from './old-register.ts'
import { answerByFile, answerByHand, handOver, recordOutside } from './outside-parties.ts'
import { createPerson, getPerson, importPeople } from './people.ts'
import { callAct, KABKOTA, setTime, type Site, turnTo } from './site.ts'
import { begin, propose, reactivate } from './stories.ts'
import { bukti, takeMove } from './take-move.ts'

const BEGUN = '2026-11-03'
const TEAM = ['admin', 'kepala', 'verifikator', 'verifikator_lain', 'operator', 'lapangan', 'faskes'] as const
/** The first people receive BPNT. */
const RECIPIENTS = 8
const FIRST_PROPOSED = 20

/** An empty register of the release in `folder`, set as `pasang --pihak sendiri` does. It is for practice, so that tokens may sign. */
export async function installAlone(folder: string, env: OldRegister['env']): Promise<OldRegister> {
  await finish(folder, ['bin/setara.mjs', 'migrasi'], env)
  await withClient(env.DATABASE_URL, async (owner) => {
    await owner.query(`update installation set jenis = 'latihan', kode_wilayah = $1`, [KABKOTA])
    await recordPihakLuar(owner, PIHAK)
    await recordLayanan(owner, [KABKOTA])
    await setTime(owner, BEGUN, '08:00')
  })
  return { env, tokens: {}, screen: '' }
}

/** The office's first month, which leaves cases waiting for the ministry and for BPJS. Returns a line with a ticket. */
export async function leaveAloneOpen(site: Site): Promise<string> {
  await turnTo(site, BEGUN)
  await appointTeam(site)
  await importPeople(site)
  await answerByFile(
    site,
    'BPNT',
    Array.from({ length: RECIPIENTS }, (_, n) => createPerson(n)),
  )
  const proposals = await proposeVerified(site, FIRST_PROPOSED, 5)
  await handOver(site)
  for (const [taken, { individu_id, akar_id }] of proposals.slice(0, 3).entries()) {
    await answerByHand(site, 'DTKS', individu_id, 'ditolak')
    const input = { akar_id, kanal: 'loket', isi: 'Motor itu milik majikan.' }
    const id = await begin(site, 'appeal', 'operator', 'submitKeberatan', input)
    if (taken > 0) await takeMove(site, 'appeal', id, 'verifikator_lain reviewKeberatan')
    if (taken > 1) await recordOutside(site, 'appeal', `perkara/${id}/forwardKeberatan`, {})
  }
  const patient = await getPerson(site, FIRST_PROPOSED + proposals.length)
  const emergency = await reactivate('darurat')(site, 'emergency', patient)
  await takeMove(site, 'emergency', emergency, 'verifikator decideReaktivasi didaftarkan_bpjs')
  const known = { individu_id: (await getPerson(site, 0)).individu_id, dikenal: bukti }
  const { hasil } = await callAct(site, 'ticket', 'operator', `perkara/${randomUUID()}/openAkses`, known)
  await site.settle()
  return `tiket ${hasil?.['tiket']} PIN ${hasil?.['pin']}`
}

async function appointTeam(site: Site): Promise<void> {
  const run = async (...argv: string[]) => {
    const { code, stdout, stderr } = await site.runCommand(['petugas', ...argv])
    assert.equal(code, 0, stdout + stderr)
    return stdout.trim()
  }
  for (const who of TEAM) {
    const { nama, peran } = OFFICERS[who]
    await run('tambah', nama, '--peran', peran, '--wilayah', KABKOTA, '--dasar', 'SK Contoh 2/2026')
    site.tokens[who] = await run('token', nama, '--hari', '366')
  }
  await callAct(site, 'team', 'admin', 'penandatangan/recordPenandatangan', {
    kode_kabkota: KABKOTA,
    nama: OFFICERS.penandatangan.nama,
    jabatan: 'kepala_daerah',
    dasar: 'Keputusan Pelantikan (contoh) 4/2021',
    mulai: '2021-02-26',
  })
}

/** Proposals for these people of `createPerson`, ready for the letter. */
async function proposeVerified(
  site: Site,
  first: number,
  count: number,
): Promise<{ individu_id: string; akar_id: string }[]> {
  const proposals = []
  for (let n = first; n < first + count; n++) {
    const person = await getPerson(site, n)
    const akar_id = await propose('langsung')(site, 'proposal', person)
    await takeMove(site, 'proposal', akar_id, 'lapangan recordVerifikasiLapangan')
    await takeMove(site, 'proposal', akar_id, 'verifikator verifyUsulan layak')
    proposals.push({ individu_id: person.individu_id, akar_id })
  }
  return proposals
}
