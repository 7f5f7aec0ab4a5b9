import assert from 'node:assert/strict'
import { createDesk, GO_ON, listOpen } from './berkas.ts'

type Desk = Awaited<ReturnType<typeof createDesk>>
type Sent = Parameters<Desk['send']>

/** Three registers, of which one gets each file by page, one by API, and one by command. */
export async function openThreeDoors() {
  const desks = [await createDesk(), await createDesk(), await createDesk()] as const
  const [page, api, command] = desks
  /** Asserts that all three store the same, or ask the same. Returns the questions that held the file at first. */
  async function send(...[door, file, sending = {}]: Sent): Promise<string[]> {
    const say = (more: object) => ({ ...sending, jawaban: { ...sending.jawaban, ...more } })
    const call = async (more: object) =>
      listOpen(await (await api.sendApi(door, file, say({ kolom_benar: 'ya', ...more }))).progress())
    const first = await call({})
    const run = await command.send(door, file, sending)
    assert.deepEqual(listOpen(run.asked ?? {}), first)
    const left = first.length > 0 ? await call(GO_ON) : []
    if (first.length > 0) await command.send(door, file, say(GO_ON))
    const look = (more: object) => page.sendPage(door, file, say({ 'periksa.isi': '', ...more }))
    const shown = await look(left.length > 0 || sending.jawaban ? { tampilkan: 'ya' } : {})
    // a guess that could harm stands filled in on the page
    assert.deepEqual(
      left.filter((parameter) => !(parameter in shown.fields) && !shown.asked.includes(parameter)),
      [],
    )
    const text = sending.jawaban ? shown.text : shown.preview
    if (left.length === 0) assert.equal(text.includes('Perlu dijawab'), first.length > 0, text)
    if (left.length === 0 && sending.jawaban) await look({})
    await page.testDb.owner.query('delete from susunan')
    const stored = await page.stored(sending.wilayah?.slice(0, 4))
    for (const desk of [api, command])
      assert.deepEqual(await desk.stored(sending.wilayah?.slice(0, 4)), stored)
    return first
  }
  return { send, stored: api.stored, close: () => Promise.all(desks.map((desk) => desk.close())) }
}
