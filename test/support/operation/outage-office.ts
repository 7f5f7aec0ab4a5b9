import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { FastifyInstance } from 'fastify'
import { dateOf } from '../../../src/core/periode/wib.ts'
import { addPetugas, invitePetugas, tokenPetugas } from '../../../src/core/petugas/petugas-command.ts'
import { appSecret, getUndangan, NOBODY } from '../../../src/core/petugas/sign-in.ts'
import type { ActDeps } from '../../../src/platform/audit/act.ts'
import { runTx } from '../../../src/platform/db/transaction.ts'
import { codeAt } from '../../../src/platform/lib/codes/totp.ts'
import { Reader } from '../browser.ts'

const ROLES = ['operator_desa', 'verifikator', 'kepala_opd', 'admin_kabkota']
const SANDI = 'tujuh perahu menuju muara'
const STEP_MS = 30_000

/** The officers of one regency, who have their invitations and have never signed in. */
export interface Office {
  /** Each sets a password, signs out, and signs in with it. */
  signIn(): Promise<Reader[]>
  /** A field officer records a home visit. Returns the status of the answer. */
  visit(perkara_id: string): Promise<number>
}

export async function openOffice(setara: ActDeps, app: FastifyInstance, wilayah: string): Promise<Office> {
  const add = (peran: string): Promise<string> =>
    addPetugas(setara, { nama: `Jaga ${peran} ${wilayah}`, peran, wilayah, dasar: 'SK 2/2026' })
  const invitations: string[] = []
  for (const peran of ROLES) invitations.push(await invitePetugas(setara, await add(peran)))
  const token = await tokenPetugas(setara, await add('petugas_lapangan'), 1)
  return {
    signIn: () =>
      Array.fromAsync(invitations, (path, n) =>
        signIn(setara, new Reader(app, `10.250.${n}.1`), path, `jaga${wilayah}${n}`),
      ),
    async visit(perkara_id) {
      const answer = await app.inject({
        method: 'POST',
        url: `/api/v1/perkara/${perkara_id}/recordVerifikasiLapangan`,
        headers: { authorization: `Bearer ${token}` },
        payload: {
          peristiwa_id: randomUUID(),
          ke: 'terverifikasi_lapangan',
          hasil: 'ditemui',
          kunjungan: [{ tanggal: dateOf(await readClock(setara)), cara: 'kunjungan' }],
          bukti: 'Ditemui di rumah bersama ketua RT.',
        },
      })
      return answer.statusCode
    },
  }
}

async function signIn(setara: ActDeps, officer: Reader, path: string, nama_masuk: string): Promise<Reader> {
  const secret = appSecret(setara.keystore, await getUndangan(setara.db, path.split('/').at(-1) ?? ''))
  // a code counts once
  for (const [ahead, form] of [`${path}/sandi`, '/petugas/masuk/sandi'].entries()) {
    await officer.post('/petugas/keluar')
    const angka = codeAt(secret, Math.floor((await readClock(setara)).getTime() / STEP_MS) + ahead)
    const { statusCode } = await officer.post(form, { nama_masuk, sandi: SANDI, angka })
    assert.deepEqual([statusCode, officer.path], [200, '/petugas'])
  }
  return officer
}

function readClock({ db }: ActDeps): Promise<Date> {
  return runTx(db, NOBODY, async (_tx, now) => now)
}

/** Follows an officer's links to one page of each kind. Returns the status of each kind. */
export async function walkOffice(officer: Reader): Promise<Map<string, number>> {
  const seen = new Map<string, number>()
  const paths = ['/petugas']
  for (const path of paths) {
    const kind = path.replace(/[0-9a-f-]{36}|\d+/g, '_').replace(/\?.*/, '')
    if (seen.has(kind) || /panduan|\.pdf/.test(kind)) continue
    const { statusCode, body } = await officer.get(path)
    seen.set(kind, statusCode)
    for (const [, link = ''] of body.matchAll(/href="(\/petugas[^"#]*)/g))
      paths.push(link.replaceAll('&amp;', '&'))
  }
  return seen
}
