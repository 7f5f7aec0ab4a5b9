import assert from 'node:assert/strict'
import { OFFICERS } from '../../src/demo/simulasi/month/officers.ts'
import { IMPORTED, importPeople, listPeople, writePeople } from './people.ts'
import { callAct, FIRST_DAY, KABKOTA, lookUp, type Site, turnTo } from './site.ts'
import { printLetter } from './sign-letter.ts'
import { STORIES } from './stories.ts'
import { takeMove } from './take-move.ts'

/** With a release's code: leaves a case of each story open at each of its statuses, and a letter unsigned. Returns `screen`. */
export async function leaveCasesOpen(site: Site, screen: string): Promise<string> {
  await turnTo(site, FIRST_DAY)
  await importPeople(site)
  await printLetter(site, 'usulan')
  const kuota = {
    program: 'PBI',
    kode_kabkota: KABKOTA,
    periode: '2026-12',
    jumlah: 50,
    dasar: 'SK Contoh 4/2026',
  }
  await callAct(site, 'quota', 'pusdatin', 'kuota/recordKuota', kuota)
  const people = listPeople(site, 0)
  for (const { name, open, moves } of STORIES)
    for (let taken = 0; taken <= moves.length; taken++) {
      const perkara_id = await open(site, name, (await people.next()).value)
      for (const move of moves.slice(0, taken)) await takeMove(site, name, perkara_id, move)
    }
  await leaveRemarked(site)
  return screen
}

/** A file of proposals that waits for an answer about its column of remarks. */
async function leaveRemarked(site: Site): Promise<void> {
  const file = writePeople(site, IMPORTED + 10, ['janda', 'rumah bilik'])
  const { stdout, stderr } = await site.runCommand([
    'impor',
    'usulan',
    file,
    '--petugas',
    OFFICERS.operator.nama,
  ])
  assert.equal(
    (await lookUp(site, `select impor_id from impor where tahap = 'disusun'`)).length,
    1,
    stdout + stderr,
  )
}
