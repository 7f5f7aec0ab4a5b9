import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { Kiriman } from '../../../src/fieldwork/kiriman/protocol.ts'
import { findHtmlFaults } from '../pages/html.ts'
import { createFieldClient, createWaitingFamily } from '../field/lapangan.ts'
import type { Regency } from '../regency.ts'
import type { Signed } from '../office-client.ts'

const unescape = (text: string): string =>
  text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&')

/** What a browser would send of a page's last form, if nobody touched it. */
function readFilled(page: string): Record<string, string | string[]> {
  const form = page.slice(page.lastIndexOf('<form', page.lastIndexOf('class="send"')))
  const filled: [string, string][] = []
  for (const [tag, kind] of form.matchAll(
    /<(input)[^>]*>|<(?:select|textarea)[^]*?<\/(?:select|textarea)>/g,
  )) {
    const name = / name="([^"]+)"/.exec(tag)?.[1]
    if (!name || (/type="(radio|checkbox)"/.test(tag) && !/ checked/.test(tag))) continue
    const pattern = kind ? / value="([^"]*)"/ : /<option value="([^"]*)" selected|<textarea[^>]*>([^<]*)/
    const [, value, text] = pattern.exec(tag) ?? []
    filled.push([name, unescape(value ?? text ?? '')])
  }
  const groups = Map.groupBy(filled, ([name]) => name)
  return Object.fromEntries(
    [...groups].map(([name, all]) => [
      name,
      all.length > 1 ? all.map(([, one]) => one) : (all[0]?.[1] ?? ''),
    ]),
  )
}

/** A field officer's phone, and the office's pages as an officer uses them. */
export async function createFindingsDesk(regency: Regency) {
  const client = createFieldClient(regency)
  const { ask } = client
  const phone = await client.openPhone('asep')
  const query = async (text: string, ...values: unknown[]) =>
    (await regency.testDb.owner.query(text, values)).rows
  const read = async (url: string, who: Signed = 'budi') => (await ask(who, 'GET', url)).body
  async function openForm(url: string, who: Signed = 'budi', action = url) {
    const page = await read(url, who)
    assert.deepEqual(findHtmlFaults(page), [])
    const filled = readFilled(page)
    return { page, filled, send: (typed: object = {}) => ask(who, 'POST', action, { ...filled, ...typed }) }
  }
  async function begin(...names: string[]) {
    const { keluarga_id, members } = await createWaitingFamily(regency, names)
    const ids = members.map(({ individu_id }) => individu_id)
    const url = `/petugas/keluarga/${keluarga_id}?keperluan=diperbaiki`
    const links = async () =>
      [...(await read(url)).matchAll(/href="(\/petugas\/kiriman\/temuan[^"]+)"/g)].map(
        ([, href = '']) => href,
      )
    const home = ids.map((individu_id) => ({ individu_id, keberadaan: 'tinggal' }))
    return { keluarga_id, members, ids, home, url, links, make: await phone.begin(keluarga_id) }
  }
  async function heldOf({ kiriman_id }: Pick<Kiriman, 'kiriman_id'>) {
    const [{ terima_id }] = await query('select terima_id from kiriman where kiriman_id = $1', kiriman_id)
    const url = `/petugas/kiriman/lihat/${terima_id}`
    const action = '/petugas/kiriman/settleKiriman'
    const settle = async (putusan_kiriman: string, typed: object = {}) =>
      (await openForm(url, 'budi', action)).send({ putusan_kiriman, kata: 'Sudah dibaca.', ...typed })
    const post = (said: object) =>
      ask('budi', 'POST', '/api/v1/kiriman/settleKiriman', {
        peristiwa_id: randomUUID(),
        terima_id,
        kata: 'Ya.',
        ...said,
      })
    return { terima_id, url, settle, post }
  }
  return { ...client, phone, query, read, openForm, begin, heldOf }
}
