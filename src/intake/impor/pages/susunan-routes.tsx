import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { readOptionalCell } from '../../../core/penduduk/cell.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { openKept } from '../run-impor.ts'
import { arrangeImpor, type Arranged } from '../susunan/arrange-impor.ts'
import { KOLOM, kolomOf } from '../read/column-names.ts'
import { previewRows } from '../susunan/preview-rows.ts'
import { villagesOf } from './village-field.tsx'
import { needsVillage, type Seen, seeColumns } from '../susunan/settle-susunan.ts'
import { type FileColumn, SusunanPage } from './susunan-page.tsx'
import type { Susunan } from '../read/susunan.ts'

type OpenRun = (request: FastifyRequest, impor_id: string) => Promise<{ run: ImporRun; impor: Impor }>

const EXAMPLES = 3
const LONGEST_EXAMPLE = 40

/** The page on which an officer confirms the columns of a file, at `path`/:impor_id/kolom. */
export function addSusunanPage(app: FastifyInstance, path: string, openRun: OpenRun): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: Type.Object({ impor_id: Uuid }) }
  const url = `${path}/:impor_id/kolom`
  routes.get(url, { schema }, async (request, reply) => {
    const waiting = await openWaiting(openRun, request, request.params.impor_id)
    const { kolom, bulan_dulu, kode_desa } = waiting.susunan
    const arranged = { kolom, bulan_dulu, kode_desa, kamus: waiting.impor.kamus }
    const page = await pageOf(request, path, waiting, arranged, null)
    return sendAnswer(reply, htmlAnswer(renderPage(page)))
  })
  const body = Type.Record(Type.String({ maxLength: 20 }), Type.String({ maxLength: 40 }))
  routes.post(url, { schema: { ...schema, body } }, async (request, reply) => {
    const waiting = await openWaiting(openRun, request, request.params.impor_id)
    const { run, impor, susunan } = waiting
    const arranged = readArranged(request.body, susunan.kolom.length)
    let galat: string | null = null
    if (request.body['lihat'] === undefined)
      try {
        await arrangeImpor(run, requireActor(request), impor, arranged)
        return sendAnswer(reply, redirectAnswer(`${path}/${impor.impor_id}`))
      } catch (error) {
        if (!(error instanceof Problem) || error.code !== 'masukan.tidak_sah') throw error
        galat =
          error.data['isian'] === 'kode_desa'
            ? 'Pilih desanya.'
            : 'Pilih kolom nama atau NIK, dan pakai tiap pilihan untuk satu kolom saja.'
      }
    const page = await pageOf(request, path, waiting, arranged, galat)
    return sendAnswer(reply, htmlAnswer(renderPage(page), galat === null ? 200 : 422))
  })
}

interface Waiting extends Seen {
  run: ImporRun
  impor: Impor
  susunan: Susunan
}

/** A file that waits for its columns. Problem impor.tidak_ada for any other. */
async function openWaiting(openRun: OpenRun, request: FastifyRequest, impor_id: string): Promise<Waiting> {
  const { run, impor } = await openRun(request, impor_id)
  const { susunan } = impor
  const isMine = impor.petugas_id === requireActor(request).petugas_id
  const seen =
    isMine && impor.tahap === 'disusun' ? await seeColumns(run, impor, await openKept(run, impor)) : null
  if (!seen || !susunan) throw new Problem('impor.tidak_ada')
  return { ...seen, run, impor, susunan }
}

function readArranged(body: Readonly<Record<string, string>>, width: number): Arranged {
  const kolom = Array.from({ length: width }, (_, n) => KOLOM.find((one) => one === body[`kolom.${n}`]) ?? '')
  return {
    ...{ kolom, bulan_dulu: body['bulan_dulu'] === 'ya', kode_desa: body['kode_desa'] ?? '' },
    kamus: body['kamus'] === 'dtks' ? 'dtks' : 'siak',
  }
}

async function pageOf(
  request: FastifyRequest,
  path: string,
  { run, impor, records, guess, susunan }: Waiting,
  arranged: Arranged,
  galat: string | null,
) {
  const { kamus, ...said } = arranged
  const preview = await previewRows(
    records,
    { susunan: { ...susunan, ...said }, kamus },
    { ...run, ...impor },
  )
  const rows = records.filter(({ baris }) => baris > susunan.baris_judul).map(({ cells }) => cells)
  const judul = records.find(({ baris }) => baris === susunan.baris_judul)?.cells ?? []
  const columns = susunan.kolom.map((_, n): FileColumn => {
    const filled = new Set(rows.map((cells) => readOptionalCell(cells[n]).slice(0, LONGEST_EXAMPLE)))
    filled.delete('')
    return { judul: judul[n] ?? '', contoh: [...filled].slice(0, EXAMPLES), clue: guess.clues[n] ?? '' }
  })
  const { impor_id, nama_berkas } = impor
  const choices = kolomOf(impor.tujuan)
  const at = `${path}/${impor_id}`
  const villages = villagesOf(run.wilayah, requireActor(request)).map((one) => ({
    ...one,
    isSelected: one.value === arranged.kode_desa,
  }))
  const asks = needsVillage(impor, { ...susunan, ...said, kode_desa: '' }) ? { villages } : null
  const file = { at, nama_berkas, columns, arranged, choices, preview, galat, village: asks }
  return <SusunanPage {...{ context: pageContext(request), ...file }} />
}
