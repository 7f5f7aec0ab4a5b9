import assert from 'node:assert/strict'
import { OFFICERS } from '../../src/demo/simulasi/month/officers.ts'
import { IMPORTED, importPeople, listPeople, writePeople } from './people.ts'
import { call, callAct, KABKOTA, type Site } from './site.ts'
import { printLetter } from './sign-letter.ts'
import { readSnapshot } from './snapshot.ts'
import { STORIES, type Story } from './stories.ts'
import { takeMove } from './take-move.ts'

/** The people before this one are the client's. */
const FIRST_LEFT = 40
/** To save time these only open each case: the next release has nearly the same step tables. */
const SUPERSEDED = /^(6b7b3b06|6e643c7c|8eae470d)/

/** With a release's code: leaves a case of each story open at each of its statuses, and a letter unsigned. */
export async function leaveCasesOpen(site: Site, commit: string): Promise<void> {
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
  const people = listPeople(site, FIRST_LEFT)
  for (const { name, open, moves } of listStories(commit))
    for (let taken = 0; taken <= (SUPERSEDED.test(commit) ? 0 : moves.length); taken++) {
      const perkara_id = await open(site, name, (await people.next()).value)
      for (const move of moves.slice(0, taken)) await takeMove(site, name, perkara_id, move)
    }
  await leaveRemarked(site)
}

/** 0.11.0 holds every proposal of such a file. */
async function leaveRemarked(site: Site): Promise<void> {
  const file = writePeople(site, IMPORTED + 10, ['janda', 'rumah bilik'])
  const { code, stdout } = await site.runCommand([
    'impor',
    'usulan',
    file,
    '--petugas',
    OFFICERS.operator.nama,
  ])
  assert.equal(code, 0, stdout)
}

/** The client plays each story once. */
export async function playStories(site: Site, commit: string): Promise<void> {
  const people = listPeople(site, 0)
  for (const { name, open, moves } of listStories(commit)) {
    const perkara_id = await open(site, name, (await people.next()).value)
    const [reader = 'verifikator'] = moves[0]?.split(' ') ?? []
    await call(site, name, reader, `/api/v1/perkara/${perkara_id}`)
    for (const move of moves) await takeMove(site, name, perkara_id, move)
  }
}

function listStories(commit: string): Story[] {
  const acts = readSnapshot(commit).filter((line) => line.startsWith('route POST /api/v1/'))
  return STORIES.filter(
    ({ needs, refusedBy }) =>
      !refusedBy?.test(commit) && (!needs || acts.some((line) => line.endsWith(`/${needs}`))),
  )
}
