import assert from 'node:assert/strict'
import { randomBytes, randomUUID } from 'node:crypto'
import type { FastifyInstance, LightMyRequestResponse } from 'fastify'
import { hashKode } from '../../src/platform/keys/one-time-code.ts'
import { insertKunci } from '../../src/core/petugas/kunci-store.ts'
import { invitePetugas } from '../../src/core/petugas/petugas-command.ts'
import { openSession } from '../../src/core/petugas/session-store.ts'
import { findUndangan } from '../../src/core/petugas/undangan-store.ts'
import { Reader } from './browser.ts'
import { act, type OfficerName, type Regency } from './regency.ts'

type Fields = Readonly<Record<string, string | readonly string[]>>

/** An officer with a real session. */
export interface Account {
  petugas_id: string
  browser: Reader
  /** Sends a form, and signs it when the page asks for that. */
  send(path: string, fields: Fields): Promise<LightMyRequestResponse>
}

/** Uses the invitation in this text as a device with a passkey would, and signs in. */
export async function useLink(regency: Regency, app: FastifyInstance, text: string): Promise<Account> {
  const [, kode = ''] = /\/petugas\/undangan\/(\w+)/.exec(text) ?? []
  const kunci_id = randomBytes(16)
  const petugas_id = await act(regency, 'sistem', async ({ tx }) => {
    const undangan = await findUndangan(tx, hashKode(kode))
    assert.ok(undangan, text)
    const key = { kredensial: kunci_id, kunci_publik: randomBytes(8), penghitung: 0 }
    await insertKunci(tx, undangan, 'Chrome, Android', key)
    return undangan.petugas_id
  })
  const begun = await openSession(regency.testDb.db, { kunci_id }, { perangkat: 'Uji', perangkat_hash: null })
  const browser = new Reader(app).setCookie('petugas', begun?.session ?? '')
  async function send(path: string, fields: Fields): Promise<LightMyRequestResponse> {
    const sent = { peristiwa_id: randomUUID(), ...fields }
    const answer = await browser.post(path, sent)
    const [, sidik] = /name="isi_tanda" value="(\w+)\./.exec(answer.body) ?? []
    if (sidik === undefined) return answer
    await regency.testDb.owner.query(
      `insert into tanda_kunci (tanda_id, peristiwa_id, petugas_id, kunci_id, sidik, acak, tanda)
       values (gen_random_uuid(), $1, $2, $3, decode($4, 'hex'), $5, '{}')`,
      [sent.peristiwa_id, petugas_id, kunci_id, sidik, randomBytes(16)],
    )
    return browser.post(path, sent)
  }
  return { petugas_id, browser, send }
}

/** An officer of the test's regency, who got their link from the command line. */
export async function signIn(regency: Regency, app: FastifyInstance, nama: OfficerName): Promise<Account> {
  return useLink(regency, app, await invitePetugas(regency.setara, regency.petugas[nama]))
}

/** The words of a page. */
export async function readPage({ browser }: Account, path: string): Promise<string> {
  return (await browser.get(path)).body.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
}

/** The secret of an app for codes, as a page shows it. */
export function readBase32(text: string): Buffer<ArrayBuffer> {
  const bits = text
    .replaceAll(' ', '')
    .replaceAll(/./g, (one) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(one).toString(2).padStart(5, '0'))
  return Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)))
}
