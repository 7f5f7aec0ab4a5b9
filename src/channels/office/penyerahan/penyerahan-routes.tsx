import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { type Static, Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { isPenyerah, requirePenyerah } from '../../../benefits/penyerahan/assign-penyerahan.ts'
import { PENYERAHAN } from '../../../benefits/penyerahan/look-penyerahan.ts'
import { asLeavingRow, readMutasiRows } from '../../../benefits/penyerahan/mutasi-rows.ts'
import {
  findFamilies,
  findLetters,
  getPenyerahan,
  type Penyerahan,
  tickFamily,
} from '../../../benefits/penyerahan/penyerahan-store.ts'
import { readRows } from '../../../benefits/penyerahan/read-rows.ts'
import { listFiles, writeFile } from '../../../benefits/penyerahan/write-files.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { sendExport, Signature } from '../lists/export-routes.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { FamilyPage, PenyerahanPage } from './penyerahan-pages.tsx'

const ONE = `${PENYERAHAN}/:penyerahan_id`
const One = Type.Object({ penyerahan_id: Uuid })
const OneFile = Type.Object({ penyerahan_id: Uuid, nama: Type.String({ maxLength: 40 }) })
const OneFamily = Type.Object({ penyerahan_id: Uuid, nomor: Type.String({ pattern: '^[0-9]{1,7}$' }) })

/**
 * GET /petugas/penyerahan/:penyerahan_id: a hand-over and how far it is. .../berkas/:nama: one of its files, for the officer's signature.
 * .../keluarga/:nomor: one family, to type into the ministry's system.
 */
export function addPenyerahanPages(scope: FastifyInstance, deps: OfficeDeps): void {
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(ONE, { schema: { params: One } }, async (request, reply) => {
    const html = await runAct(deps, requireActor(request), async (act) => {
      const penyerahan = await getPenyerahan(act, request.params.penyerahan_id)
      const mayTake = await isPenyerah(act, penyerahan.kode_kabkota)
      return renderPage(
        <PenyerahanPage
          frame={await readFrame(act, deps, atOf(request))}
          penyerahan={penyerahan}
          letters={await findLetters(act, penyerahan)}
          files={mayTake ? await listFiles(act, penyerahan) : null}
          families={await findFamilies(act, penyerahan)}
        />,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
  const read = (params: Static<typeof OneFile>) => async (act: Act) => {
    const penyerahan = await takePenyerahan(act, params.penyerahan_id)
    const { penyerahan_id, kode_kabkota, kegiatan, waktu } = penyerahan
    const file = await writeFile({ act, wilayah: deps.wilayah, penyerahan }, params.nama)
    const isi = { nama: params.nama, penyerahan_id }
    await recordAudit(act, { jenis: 'penyerahan.take', kode_kabkota, subject_id: null, isi })
    const nama = `${kegiatan}-${dateOf(waktu)}-${params.nama}`
    return { ...file, nama, kode_kabkota, from: `${PENYERAHAN}/${penyerahan_id}` }
  }
  routes.get(`${ONE}/berkas/:nama`, { schema: { params: OneFile } }, (request, reply) =>
    sendExport(request, reply, deps, read(request.params)),
  )
  routes.post(`${ONE}/berkas/:nama`, { schema: { params: OneFile, body: Signature } }, (request, reply) =>
    sendExport(request, reply, deps, read(request.params), request.body),
  )
  addFamilyPage(scope, deps)
}

function addFamilyPage(scope: FastifyInstance, deps: OfficeDeps): void {
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  const path = `${ONE}/keluarga/:nomor`
  routes.get(path, { schema: { params: OneFamily } }, async (request, reply) => {
    const nomor = Number(request.params.nomor)
    const html = await runAct(deps, requireActor(request), async (act) => {
      const penyerahan = await takePenyerahan(act, request.params.penyerahan_id)
      const { penyerahan_id, kode_kabkota } = penyerahan
      const families = await findFamilies(act, penyerahan)
      const at = families.findIndex(({ nomor_keluarga }) => nomor_keluarga === nomor)
      if (at < 0) throw new Problem('penyerahan.tidak_ada')
      const isi = { nomor_keluarga: nomor, penyerahan_id }
      await recordAudit(act, { jenis: 'penyerahan.take', kode_kabkota, subject_id: null, isi })
      const frame = await readFrame(act, deps, atOf(request))
      const reports = await readMutasiRows(act, penyerahan, nomor)
      const rows = [...(await readRows(act, deps.wilayah, penyerahan, nomor)), ...reports.map(asLeavingRow)]
      return renderPage(
        <FamilyPage frame={frame} penyerahan={penyerahan} families={families} at={at} rows={rows} />,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
  const body = Type.Object({ diketik: Type.Enum(['ya', 'belum']) })
  routes.post(path, { schema: { params: OneFamily, body } }, async (request, reply) => {
    const family = { nomor_keluarga: Number(request.params.nomor), diketik: request.body.diketik === 'ya' }
    const next = await runAct(deps, requireActor(request), async (act) => {
      const penyerahan = await takePenyerahan(act, request.params.penyerahan_id)
      await tickFamily(act, penyerahan, family)
      const open = (await findFamilies(act, penyerahan)).filter(({ diketik }) => !diketik)
      return open.find(({ nomor_keluarga }) => nomor_keluarga >= family.nomor_keluarga) ?? open[0]
    })
    const page = `${PENYERAHAN}/${request.params.penyerahan_id}`
    return sendAnswer(reply, redirectAnswer(next ? `${page}/keluarga/${next.nomor_keluarga}` : page))
  })
}

/** The hand-over, for somebody who may see its people. Problems: penyerahan.tidak_ada, penyerahan.bukan_penyerah. */
async function takePenyerahan(act: Act, penyerahan_id: string): Promise<Penyerahan> {
  const penyerahan = await getPenyerahan(act, penyerahan_id)
  await requirePenyerah(act, penyerahan.kode_kabkota)
  return penyerahan
}
