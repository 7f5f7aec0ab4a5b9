import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { isPenyerah } from '../assign-penyerahan.ts'
import { takePenyerahan } from '../export-penyerahan.ts'
import { formatPenyerahan, PENYERAHAN } from '../look-penyerahan.ts'
import { asLeavingRow, readMutasiRows } from '../mutasi-rows.ts'
import {
  type Family,
  findCasesOf,
  findFamilies,
  findLetters,
  getPenyerahan,
  type Penyerahan,
  tickFamily,
} from '../penyerahan-store.ts'
import { readRows, readTypedRows } from '../read-rows.ts'
import { listFiles } from '../write-files.ts'
import { groupFamilies, linkFamily, readMembers, recordShown } from '../../../core/perkara/families.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { RECORDERS } from '../../../core/perkara/steps.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { FamilyPage, PenyerahanPage } from './penyerahan-pages.tsx'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { lookDtsenSheet } from '../dtsen/read-dtsen.ts'

const ONE = `${PENYERAHAN}/:penyerahan_id`
const One = Type.Object({ penyerahan_id: Uuid })
const OneFamily = Type.Object({ penyerahan_id: Uuid, nomor: Type.String({ pattern: '^[0-9]{1,7}$' }) })

/**
 * GET /petugas/penyerahan/:penyerahan_id: a hand-over and how far it is.
 * .../keluarga/:nomor: one family, to type into the ministry's system.
 */
export function addPenyerahanPages(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: ONE,
    peran: RECORDERS,
    params: One,
    isIndonesian: true,
    async show(act, { params }) {
      const penyerahan = await getPenyerahan(act, params.penyerahan_id)
      const mayTake = await isPenyerah(act, penyerahan.kode_kabkota)
      const families = await findFamilies(act, penyerahan)
      const title = say('penyerahan.judul', { daftar: formatPenyerahan(penyerahan) })
      const body = (
        <PenyerahanPage
          title={title}
          mayRecord={act.actor.peran === 'verifikator'}
          penyerahan={penyerahan}
          letters={await findLetters(act, penyerahan)}
          files={mayTake ? await listFiles(act, penyerahan) : null}
          families={families}
          names={mayTake ? await lookNames(act, deps, penyerahan, families) : []}
        />
      )
      return { title, body }
    },
  })
  addFamilyPage(scope, deps)
}

const MOST_NAMED = 50

/** One row for each of the first families, those that are not typed yet before the others. The annex has them all. */
async function lookNames(
  act: Act,
  { wilayah }: PageDeps,
  penyerahan: Penyerahan,
  all: readonly Family[],
): Promise<Section[]> {
  const first = all.toSorted((one, other) => Number(one.diketik) - Number(other.diketik)).slice(0, MOST_NAMED)
  const numbers = await findCasesOf(act, penyerahan, first)
  const members = await readMembers(act, [...numbers.keys()])
  if (members.length === 0) return []
  await recordShown(act, members, 'penyerahan')
  const rows = groupFamilies(members).map((family): Cell[] => {
    const nomor = numbers.get(family[0].perkara_id)
    const isTyped = first.some(({ nomor_keluarga, diketik }) => nomor_keluarga === nomor && diketik)
    const href = `${PENYERAHAN}/${penyerahan.penyerahan_id}/keluarga/${nomor}`
    return [
      ...linkFamily(family),
      wilayah.nama(family[0].kode_desa),
      { text: say(isTyped ? 'penyerahan.diketik' : 'penyerahan.buka'), href },
    ]
  })
  const columns = ['batch.keluarga', 'batch.bersama', 'kolom.desa', 'penyerahan.isian'].map((key) => say(key))
  const title = say(all.length > MOST_NAMED ? 'penyerahan.nama_awal' : 'penyerahan.nama', {
    jumlah: MOST_NAMED,
  })
  return [{ title, columns, rows }]
}

function addFamilyPage(scope: FastifyInstance, deps: PageDeps): void {
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  const path = `${ONE}/keluarga/:nomor`
  addPage(scope, deps, {
    path,
    peran: RECORDERS,
    params: OneFamily,
    isIndonesian: true,
    async show(act, { params }) {
      const nomor = Number(params.nomor)
      const penyerahan = await takePenyerahan(act, params.penyerahan_id)
      const { penyerahan_id, kode_kabkota } = penyerahan
      const families = await findFamilies(act, penyerahan)
      const at = families.findIndex(({ nomor_keluarga }) => nomor_keluarga === nomor)
      if (at < 0) throw new Problem('penyerahan.tidak_ada')
      const isi = { nomor_keluarga: nomor, penyerahan_id }
      await recordAudit(act, { jenis: 'penyerahan.take', kode_kabkota, subject_id: null, isi })
      const reports = await readMutasiRows(act, penyerahan, nomor)
      const rows = [...(await readRows(act, deps.wilayah, penyerahan, nomor)), ...reports.map(asLeavingRow)]
      const title = say('penyerahan.keluarga', { nomor: at + 1, semua: families.length })
      const dtsen = lookDtsenSheet(act, await readTypedRows(act, penyerahan, rows))
      return {
        title,
        body: (
          <FamilyPage
            title={title}
            penyerahan={penyerahan}
            families={families}
            at={at}
            rows={rows}
            dtsen={dtsen}
          />
        ),
      }
    },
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
