import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import sharp from 'sharp'
import { createRandom } from '../../src/records/linkage/columns/records.ts'
import { createDraft, type Draft } from '../../src/channels/lapangan/app/draft.ts'
import {
  findPonsel,
  type Line,
  type Post,
  sendAll,
  takeList,
} from '../../src/channels/lapangan/app/sender.ts'
import { type Shelf, Store } from '../../src/channels/lapangan/app/store.ts'
import { type Bytes, fromBase64, hashOf, importKey } from '../../src/channels/lapangan/app/vault.ts'
import type { Jawaban } from '../../src/fieldwork/kiriman/instrumen/instrumen.ts'
import { API, type TandaTerima, type Tugas } from '../../src/fieldwork/kiriman/protocol.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createFieldOffice, type Family } from '../support/field/field-office.ts'
import { IS_FULL } from '../support/pairwise.ts'

// The app's own store and sender against the whole server. Only the screen, the disk and the network are played.
const FAMILIES = IS_FULL ? 200 : 70
const SEED = 20261110
const NOW = new Date('2026-11-10T09:00:00+07:00')

const office = await createFieldOffice()
after(() => office.close())
const random = createRandom(SEED)
const happens = (chance: number) => random() < chance
const authorization = `Bearer ${await office.tokenOf('asep')}`

const direct: Post = async (path, body) => {
  const isBytes = body instanceof Uint8Array
  const headers = { authorization, 'content-type': `application/${isBytes ? 'octet-stream' : 'json'}` }
  const payload = isBytes ? Buffer.from(body) : JSON.stringify(body)
  const answer = await office.app.inject({ method: 'POST', url: API + path, headers, payload })
  return { status: answer.statusCode, text: answer.body }
}

const perangkat_id = uuidFrom('perangkat')
const ponsel = await findPonsel({ post: direct, perangkat_id })
assert.ok(typeof ponsel === 'object')
const { ponsel_id } = ponsel
const key = await importKey(fromBase64(ponsel.kunci))

const disk = new Map<string, Bytes>()
/** Requests that the phone gave up on, and that are still on their way. */
const delayed: (() => Promise<unknown>)[] = []
const befallen = { kills: 0, lostReceipts: 0, delays: 0, strangers: 0 }
let isCalm = true

class Killed extends Error {}

/** One run of the app. Once it is killed, nothing that it still tries reaches the disk or the network. */
function startApp(): { store: Store; line: Line; isDead: () => boolean } {
  let isDead = false
  const risk = () => {
    if (!isDead && !isCalm && happens(0.012)) {
      isDead = true
      befallen.kills++
    }
    if (isDead) throw new Killed()
  }
  const shelf: Shelf = {
    read: async (name) => disk.get(name),
    names: async (prefix) => [...disk.keys()].filter((name) => name.startsWith(prefix)),
    async write(changes) {
      risk()
      for (const [name, bytes] of changes) {
        if (bytes) disk.set(name, bytes)
        else disk.delete(name)
      }
      risk()
    },
  }
  const post: Post = async (path, body) => {
    risk()
    const isAtRisk = !isCalm && path.includes('/kiriman/')
    if (isAtRisk && happens(0.15)) {
      befallen.delays++
      delayed.push(() => direct(path, body))
      throw new Error('timed out')
    }
    if (isAtRisk && happens(0.05)) {
      befallen.strangers++
      return { status: 200, text: '<html>Beli paket data</html>' }
    }
    const answer = await direct(path, body)
    risk()
    if (!isAtRisk || !happens(0.15)) return answer
    befallen.lostReceipts++
    throw new Error('connection lost')
  }
  return { store: new Store(shelf, ponsel_id, key), line: { post, perangkat_id }, isDead: () => isDead }
}

let running = startApp()

/** Does this, and after each kill starts the app and does it again. */
async function persist(work: (store: Store, line: Line) => Promise<unknown>): Promise<void> {
  for (;;) {
    await work(running.store, running.line).catch((error: unknown) => {
      if (!(error instanceof Killed)) throw error
    })
    if (!running.isDead()) return
    running = startApp()
  }
}

/** Gives the answers one by one. After a kill the form must hold all that was called saved. */
async function fillForm(first: Draft, answers: Jawaban, picture: Bytes | null): Promise<void> {
  const steps = Object.entries(answers)
  let saved = 0
  let isBegun = false
  await persist(async (store) => {
    const found = isBegun ? await store.overview(NOW) : null
    isBegun = true
    if (found?.notes.some(({ kiriman_id }) => kiriman_id === first.kiriman_id)) return
    let draft = found?.drafts.find(({ kiriman_id }) => kiriman_id === first.kiriman_id) ?? first
    for (const [nama, nilai] of steps.slice(0, saved)) assert.deepEqual(draft.jawaban[nama], nilai)
    for (const [nama, nilai] of steps.slice(saved)) {
      draft = { ...draft, jawaban: { ...draft.jawaban, [nama]: nilai } }
      await store.saveDraft(draft)
      saved++
    }
    if (picture && draft.foto.foto_depan === undefined) {
      draft = { ...draft, foto: { foto_depan: await hashOf(picture) } }
      await store.saveDraft(draft, [picture])
    }
    await store.finish(draft)
  })
}

/** Some of the late requests arrive, in any order and at the same time. */
async function deliverLate(chance: number): Promise<void> {
  const all = delayed.splice(0).map((send) => ({ send, place: random() }))
  delayed.push(...all.filter(({ place }) => place >= chance).map(({ send }) => send))
  const now = all.filter(({ place }) => place < chance).sort((a, b) => a.place - b.place)
  await Promise.all(now.map(({ send }) => send()))
}

async function drawPicture(n: number): Promise<Bytes> {
  const create = { width: 16 + n, height: 16, channels: 3, background: '#7a5' } as const
  return new Uint8Array(await sharp({ create }).jpeg().toBuffer())
}

test(`${FAMILIES} families with random kills, lost receipts and reordering: none is lost, none is doubled`, async (t) => {
  const families = new Map<string, Family>()
  for (let n = 0; n < FAMILIES; n++) {
    const family = await office.createFamily(`Warga ${n}`, n % 20 === 0 ? 3 : 1)
    families.set(family.keluarga_id, family)
  }
  assert.equal(await takeList(running.store, running.line, NOW), null)
  const list = await running.store.readList()
  assert.ok(list)
  const visits = list.tugas.filter(({ sasaran }) => sasaran.tujuan === 'kunjungan')
  assert.equal(visits.length, FAMILIES)
  const begin = (tugas: Tugas): Draft => ({
    ...createDraft(tugas, list, NOW),
    anggota: tugas.anggota.map(({ individu_id }) => ({ individu_id, keberadaan: 'tinggal' })),
  })

  isCalm = false
  const forms: { kiriman_id: string; family: Family; isAttempt: boolean; luas: number; foto: string[] }[] = []
  for (const [n, tugas] of visits.entries()) {
    const family = families.get(tugas.sasaran.keluarga_id ?? '')
    assert.ok(family)
    for (const isAttempt of happens(0.15) ? [true, false] : [false]) {
      const draft = begin(tugas)
      const picture = !isAttempt && happens(0.2) ? await drawPicture(n) : null
      const met = {
        hasil: 'ditemui',
        setuju: true,
        tanpa_tempat_tinggal: false,
        luas_lantai: n + 1,
        rekomendasi: 'layak',
      }
      await fillForm(draft, isAttempt ? { hasil: 'belum_ditemui', cara: 'kunjungan' } : met, picture)
      forms.push({
        kiriman_id: draft.kiriman_id,
        family,
        isAttempt,
        luas: n + 1,
        foto: picture ? [await hashOf(picture)] : [],
      })
    }
    if (happens(0.12)) await Promise.all([persist(sendAll), deliverLate(0.4)])
  }
  await persist(sendAll)
  isCalm = true
  assert.equal(await sendAll(running.store, running.line), null)
  await deliverLate(1)
  t.diagnostic(`${forms.length} forms; ${JSON.stringify(befallen)}`)
  for (const times of Object.values(befallen)) assert.ok(times >= FAMILIES / 20, JSON.stringify(befallen))

  const { unsent, drafts } = await running.store.overview(NOW)
  assert.deepEqual([unsent, drafts], [[], []], 'nothing is left on the phone')
  const fates = await direct(`/ponsel/${ponsel_id}/keadaan`, { belum_terkirim: 0 })
  const receipts: TandaTerima[] = JSON.parse(fates.text).kiriman
  const idsOf = (all: readonly { kiriman_id: string }[]) => all.map(({ kiriman_id }) => kiriman_id).sort()
  assert.deepEqual(idsOf(receipts), idsOf(forms), 'the inbox has each form once')
  for (const { kiriman_id, family, isAttempt, luas, foto } of forms) {
    const receipt = receipts.find((one) => one.kiriman_id === kiriman_id)
    assert.deepEqual(receipt?.foto.diterima, foto, family.nama)
    assert.equal(receipt?.status, 'diterapkan', `${family.nama}: ${receipt?.pesan.join(' ')}`)
    const findings = 'temuan t join kiriman k using (terima_id, kode_kabkota) where k.kiriman_id = $1'
    assert.equal(await office.count(findings, kiriman_id), 1, family.nama)
    const once = family.cases.map(() => 1)
    if (isAttempt) {
      // an attempt that its own visit has overtaken is kept without a step
      const steps = await office.countSteps(family, 'missVisit')
      assert.ok(
        steps.every((n) => n <= 1),
        family.nama,
      )
      continue
    }
    assert.deepEqual(await office.countSteps(family), once, family.nama)
    assert.ok(
      await office.count('hunian where keluarga_id = $1 and luas_lantai = $2', family.keluarga_id, luas),
    )
  }
})
